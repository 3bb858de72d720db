// SPDX-License-Identifier: GPL-3.0-or-later
// cluster merge, cluster accept-loss.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/cluster/store_report.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/strict_versions.h"
#include "nodecore/base/json_document.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/store_words.h"
#include "nodecore/protocol/words/strict_words.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ClientResult<QJsonObject> fetchStore(NodeClient& client)
{
    return await<QJsonObject>([&](QObject* context, auto done) { client.json(route::store, context, done); });
}

ClientResult<QJsonObject> postToStore(NodeClient& client, const QString& path)
{
    return await<QJsonObject>([&](QObject* context, auto done) { client.post(path, {}, context, done); });
}

// Returns the node's last report of the merge.
ClientResult<QJsonObject> mergeFolder(NodeClient& client, const QString& folder)
{
    constexpr std::chrono::milliseconds interval{100};
    const QString name = QString::fromLatin1(QUrl::toPercentEncoding(folder));
    auto store = postToStore(client, u"%1?%2=%3"_s.arg(route::mergeStore, store_word::folder, name));
    while (store && store->value(store_word::merge)[store_word::running].toBool()) {
        pauseFor(interval);
        store = fetchStore(client);
    }
    return store.transform(
        [](const QJsonObject& answer) { return answer.value(store_word::merge).toObject(); });
}

// Returns an empty string if the merge is complete.
QString problemOfMerge(const QJsonObject& merge)
{
    if (merge.isEmpty())
        return u"The node has restarted meanwhile. Run the command again."_s;
    const QString problem = merge.value(store_word::problem).toString();
    if (const qint64 skipped = merge.value(store_word::skipped).toInteger(); skipped > 0)
        return u"Skipped %1. Keep the folder: it may have their only copy. %2"_s
            .arg(counted(skipped, u"key"_s), problem)
            .trimmed();
    return problem;
}

void noteSkippedKeys(const QJsonObject& merge)
{
    const QJsonArray named = merge.value(store_word::firstSkipped).toArray();
    for (const QJsonValue skipped : named)
        note(
            u"ringctl: %1: %2"_s.arg(shown(bytesField(skipped.toObject(), field::key).value_or(QByteArray())),
                                     skipped[field::message].toString()));
    if (const qint64 rest = merge.value(store_word::skipped).toInteger() - named.size();
        rest > 0 && !named.isEmpty())
        note(u"ringctl: %1 more were skipped. Settle the keys above, and the next merge names further ones."_s
                 .arg(rest));
}

// The node leaves strict keys out until all members have skipped their version numbers, as for a restore.
ClientResult<QJsonObject> mergeWithStrictKeys(const Invocation& in, NodeClient& client, const QString& folder)
{
    ClientResult<QJsonObject> merge = mergeFolder(client, folder);
    const qint64 highest = merge ? merge->value(strict_word::version).toInteger() : 0;
    if (highest <= 0)
        return merge;
    PoolPort port;
    const Result<void> skipped = surveyCluster(port, in.nodes).and_then([&](const SourceSurvey& cluster) {
        return skipStrictVersions(port, cluster, highest);
    });
    if (skipped)
        return mergeFolder(client, folder);
    merge->insert(store_word::problem, skipped.error().message);
    return merge;
}

ExitCode mergeFolders(const Invocation& in, NodeClient& client, const QStringList& folders)
{
    QJsonArray merges;
    bool isComplete = true;
    for (const QString& folder : folders) {
        const auto merge = mergeWithStrictKeys(in, client, folder);
        if (!merge)
            return fail(merge.error(), in.json);
        merges.append(*merge);
        const QString problem = problemOfMerge(*merge);
        isComplete = isComplete && problem.isEmpty();
        if (!in.json)
            print(u"%1: merged %2. %3"_s.arg(
                folder, counted(merge->value(store_word::merged).toInteger(), u"key"_s),
                problem.isEmpty() ? u"Repair now copies them to their other replicas."_s : problem));
        noteSkippedKeys(*merge);
    }
    if (in.json)
        printJson({{field::node, in.arguments.first()}, {u"merges"_s, merges}});
    return isComplete ? ExitCode::Ok : ExitCode::Failed;
}

ExitCode mergeSetAside(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    const auto member = memberNamed(in, in.arguments.first());
    if (!member)
        return fail(member.error(), in.json);
    NodeClient client(QList<QUrl>{member->url()});
    const auto store = fetchStore(client);
    if (!store && !member->reachable)
        return fail(ExitCode::Conflict, u"conflict"_s,
                    u"%1 is down. Start it, and try again."_s.arg(member->name), in.json);
    if (!store)
        return fail(store.error(), in.json);
    QStringList folders;
    for (const QJsonValue folder : store->value(store_word::setAside).toArray())
        folders += folder[store_word::folder].toString();
    if (in.isSet(u"folder"_s)) {
        const QString wanted = in.value(u"folder"_s);
        if (!folders.contains(wanted))
            return fail(
                ExitCode::Usage, u"usage"_s,
                u"%1 has no folder \"%2\" that is set aside and not merged yet; see \"ringctl status\"."_s
                    .arg(member->name, wanted),
                in.json);
        folders = {wanted};
    }
    if (folders.isEmpty())
        return fail(ExitCode::Conflict, u"conflict"_s,
                    u"%1 has no data that is set aside and not merged yet."_s.arg(member->name), in.json);
    if (!in.json)
        print(u"To merge into the cluster, from %1: %2. No later write is replaced, but values that were "
              u"deleted "
              u"since may return."_s.arg(member->name, folders.join(u", "_s)));
    if (const auto declined = confirm(in))
        return *declined;
    return mergeFolders(in, client, folders);
}

ExitCode acceptLoss(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    const auto members = membersOf(in);
    if (!members)
        return fail(members.error(), in.json);
    const StoreReport report = StoreReport::of(*members);
    const QStringList nodes = report.nodesWithLoss();
    if (!nodes.isEmpty()) {
        if (!in.json)
            print(report.lossLines().join(u'\n') + u"\nFrom now on, what is lost will read as absent."_s);
        if (const auto declined = confirm(in))
            return *declined;
    }
    for (const MemberSnapshot& member : *members) {
        if (!nodes.contains(member.name))
            continue;
        NodeClient client(QList<QUrl>{member.url()});
        if (const auto accepted = postToStore(client, route::acceptLoss); !accepted)
            return fail(accepted.error(), in.json);
    }
    if (in.json)
        printJson({{u"accepted_on"_s, QJsonArray::fromStringList(nodes)}});
    else
        print(nodes.isEmpty() ? u"No reachable node reports a loss."_s
                              : u"The loss is accepted on %1."_s.arg(nodes.join(u", "_s)));
    return ExitCode::Ok;
}

} // namespace

QList<Command> storeCommands()
{
    return {
        {.name = u"cluster merge"_s,
         .arguments = u"NODE"_s,
         .argumentCount = 1,
         .summary = u"Merge data that a node has set aside back into the cluster."_s,
         .help =
             u"\"ringctl status\" names such data. No later write is replaced, and versions that were "
             u"written without knowing each other become siblings. Values whose deletes have been reaped "
             u"return. A strict key gets the folder's value only if it has none, and only once: a repeated "
             u"merge brings back no lock that was released since. Users and access tokens are left out. The "
             u"folder "
             u"is kept; delete it afterwards, unless keys were skipped.\nExit code 6 "
             u"if there is nothing to merge, 1 if keys were skipped."_s,
         .options = {{u"folder"_s, u"Only this folder, for example set-aside-2. Default: all."_s, u"NAME"_s},
                     yesOption()},
         .run = mergeSetAside},
        {.name = u"cluster accept-loss"_s,
         .arguments = {},
         .summary = u"Go on without writes that were lost with their disks."_s,
         .help =
             u"If all replicas of some keys have lost their data folders, reads of those keys fail instead "
             u"of calling them absent, because the disks may only be unmounted. This command ends that, and "
             u"the report of any loss in \"ringctl status\".\nExit code 6 while a replica that may have the "
             u"data is down."_s,
         .options = {yesOption()},
         .run = acceptLoss}};
}

} // namespace ringmaster::ctl
