// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/index_commands.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/json_document.h"
#include "nodecore/client/listing/range_calls.h"
#include "nodecore/engine/index/index_catalog.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"

#include <QDeadlineTimer>
#include <QMap>

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct IndexBuild {
    QByteArray prefix;
    QList<QUrl> nodes;            // not empty; when one fails, the next one is asked
    std::chrono::seconds timeout; // counts from the last progress of any member
    std::function<void(const ClientIndex&)> progressed;
};

constexpr std::chrono::milliseconds indexPollInterval{100};

QStringList membersIn(const ClientIndex& index, IndexView::Stage stage)
{
    QStringList names;
    for (const ClientIndex::OnMember& member : index.members) {
        if (member.stage == stage)
            names.append(member.node);
    }
    return names;
}

// Adds an index, and waits while the members build it.
class IndexWait {
public:
    explicit IndexWait(IndexBuild build)
        : m_build(std::move(build))
    {}

    // A node may die before it has told the others, so the next node is asked to add the index again.
    ClientResult<ClientIndex> run()
    {
        for (;; m_build.nodes.append(m_build.nodes.takeFirst())) {
            ClientResult<ClientIndex> index = addThrough(m_build.nodes.first());
            const bool mayPass = !index && (index.error().status == 0 || index.error().status >= 500);
            if (!mayPass || m_deadline.hasExpired())
                return index;
            pauseFor(indexPollInterval);
        }
    }

private:
    ClientResult<ClientIndex> addThrough(const QUrl& node)
    {
        NodeClient client({node});
        const auto added = await<QList<ClientIndex>>(
            [&](QObject* context, auto done) { addIndex(client, m_build.prefix, context, done); });
        // A node with a full disk passes the prefix on, and stores it later.
        if (!added && added.error().word != ErrorWord::ReadOnly)
            return std::unexpected(added.error());
        for (;; pauseFor(indexPollInterval)) {
            ClientResult<ClientIndex> index = stateAt(client);
            if (!index || membersIn(*index, IndexView::Stage::Building).isEmpty())
                return index;
            noteProgress(*index);
            if (m_deadline.hasExpired())
                return index;
        }
    }

    ClientResult<ClientIndex> stateAt(NodeClient& client) const
    {
        const auto all = await<QList<ClientIndex>>(
            [&](QObject* context, auto done) { listIndexes(client, context, done); });
        if (!all)
            return std::unexpected(all.error());
        if (const auto index = std::ranges::find(*all, m_build.prefix, &ClientIndex::prefix);
            index != all->end())
            return *index;
        ClientError removed;
        removed.status = httpStatusOf(ErrorWord::Conflict);
        removed.word = ErrorWord::Conflict;
        removed.message = u"The index was removed before it was complete."_s;
        return std::unexpected(removed);
    }

    void noteProgress(const ClientIndex& index)
    {
        QMap<QString, int> percents;
        for (const ClientIndex::OnMember& member : index.members)
            percents.insert(member.node, member.percent);
        if (std::exchange(m_percents, percents) == percents)
            return;
        m_deadline.setRemainingTime(m_build.timeout);
        m_build.progressed(index);
    }

    IndexBuild m_build;
    QDeadlineTimer m_deadline{m_build.timeout};
    QMap<QString, int> m_percents;
};

// Returns the state of the index when no member builds it any more, or at the timeout. So the index may be
// incomplete. Fails if the cluster refuses the index, if somebody removes it, or if no node answers.
ClientResult<ClientIndex> buildIndex(IndexBuild build)
{
    return IndexWait(std::move(build)).run();
}

using IndexStage = IndexView::Stage;

ClientResult<QList<ClientIndex>> indexesOfCluster(const Invocation& in)
{
    NodeClient client(in.nodes);
    return await<QList<ClientIndex>>(
        [&](QObject* context, auto done) { listIndexes(client, context, done); });
}

QString indexTitle(const QByteArray& prefix)
{
    return prefix.isEmpty() ? u"The index of all keys"_s : u"The index of \"%1\""_s.arg(shown(prefix));
}

// "n1 complete, n2 40 %, n3 disk full".
QString indexProgressText(const ClientIndex& index)
{
    QStringList parts;
    for (const ClientIndex::OnMember& member : index.members) {
        const QString stage = member.stage == IndexStage::Building
                                  ? u"%1 %"_s.arg(member.percent)
                                  : QString(member.stage.text()).replace(u'_', u' ');
        parts.append(member.node + u' ' + stage);
    }
    return parts.join(u", "_s);
}

void printIndexesJson(const QList<ClientIndex>& indexes)
{
    QJsonArray all;
    for (const ClientIndex& index : indexes)
        all.append(answerJson(index));
    printJson({{range_word::indexes, all}});
}

ExitCode runIndexList(const Invocation& in)
{
    const auto indexes = indexesOfCluster(in);
    if (!indexes)
        return fail(indexes.error(), in.json);
    QList<QStringList> rows;
    for (const ClientIndex& index : *indexes)
        rows.append({index.prefix.isEmpty() ? u"'' (all keys)"_s : shown(index.prefix),
                     index.isComplete ? u"complete"_s : u"incomplete"_s, indexProgressText(index)});
    if (in.json)
        printIndexesJson(*indexes);
    else if (rows.isEmpty())
        note(u"No key is indexed. Add a prefix with \"ringctl index add PREFIX\"."_s);
    else
        print(table({u"PREFIX"_s, u"STATE"_s, u"MEMBERS"_s}, rows));
    return ExitCode::Ok;
}

QList<QUrl> givenNodesThenMembers(const Invocation& in)
{
    QList<QUrl> nodes = in.nodes;
    for (const MemberSnapshot& member : reachableMembers(membersOf(in).value_or(Members()))) {
        if (member.url().isValid() && !nodes.contains(member.url()))
            nodes.append(member.url());
    }
    return nodes;
}

ExitCode failIncompleteIndex(const Invocation& in, const ClientIndex& index)
{
    QString message =
        u"%1 is added, but not complete: %2."_s.arg(indexTitle(index.prefix), indexProgressText(index));
    if (const QStringList full = membersIn(index, IndexStage::DiskFull); !full.isEmpty())
        message += u" Free disk space on %1."_s.arg(full.join(u", "_s));
    if (const QStringList slow = membersIn(index, IndexStage::Building); !slow.isEmpty())
        message += u" There was no progress within --timeout; see the log of %1."_s.arg(slow.join(u", "_s));
    message += u" The members go on by themselves. Run the command again to wait for them."_s;
    return fail(ExitCode::Failed, u"incomplete"_s, message, in.json);
}

// Only a range can tell whether the reachable members are enough.
ExitCode reportCompleteIndex(const Invocation& in, const ClientIndex& index, const QList<QUrl>& nodes)
{
    if (const QStringList down = membersIn(index, IndexStage::Unreachable); !down.isEmpty()) {
        note(u"ringctl: warning: %1 cannot be reached, and will build the index after returning."_s.arg(
            down.join(u", "_s)));
        NodeClient client(nodes);
        const ClientRange trial{.prefix = index.prefix, .detail = RangeRequest::Detail::Names, .limit = 1};
        auto page = await<ClientRangePage>(
            [&](QObject* context, auto done) { readRange(client, trial, context, done); });
        if (!page) {
            page.error().message.prepend(indexTitle(index.prefix) + u" is added, but ranges fail. "_s);
            return fail(page.error(), in.json);
        }
    }
    if (in.json)
        printJson(answerJson(index));
    else
        print(u"%1 is complete on %2."_s.arg(indexTitle(index.prefix),
                                             membersIn(index, IndexStage::Complete).join(u", "_s)));
    return ExitCode::Ok;
}

ExitCode runIndexAdd(const Invocation& in)
{
    const Result<int> timeout = in.intValue(u"timeout"_s, 1, 86400);
    if (!timeout)
        return fail(timeout.error(), in.json);
    if (const auto invalid = IndexCatalog::whyNotToFound({in.arguments.first().toUtf8()}))
        return fail(ExitCode::Usage, u"usage"_s, invalid->message, in.json);
    if (const auto present = indexesOfCluster(in); !present)
        return fail(present.error(), in.json);
    QDeadlineTimer nextLine;
    const auto showProgress = [&](const ClientIndex& index) {
        if (in.json || !nextLine.hasExpired())
            return;
        nextLine.setRemainingTime(std::chrono::seconds(1));
        note(u"indexing: "_s + indexProgressText(index));
    };
    const IndexBuild build{.prefix = in.arguments.first().toUtf8(),
                           .nodes = givenNodesThenMembers(in),
                           .timeout = std::chrono::seconds(*timeout),
                           .progressed = showProgress};
    const ClientResult<ClientIndex> index = buildIndex(build);
    if (!index)
        return fail(index.error(), in.json);
    return index->isComplete ? reportCompleteIndex(in, *index, build.nodes) : failIncompleteIndex(in, *index);
}

ExitCode runIndexRemove(const Invocation& in)
{
    const QByteArray prefix = in.arguments.first().toUtf8();
    NodeClient client(in.nodes);
    const auto left = await<QList<ClientIndex>>(
        [&](QObject* context, auto done) { removeIndex(client, prefix, context, done); });
    if (!left)
        return fail(left.error(), in.json);
    const auto covers = [&prefix](const ClientIndex& index) { return prefix.startsWith(index.prefix); };
    if (in.json)
        printIndexesJson(*left);
    else if (std::ranges::any_of(*left, covers))
        print(indexTitle(prefix) +
              u" is removed, but its keys stay indexed: a shorter prefix covers them."_s);
    else
        print(indexTitle(prefix) + u" is removed. The keys have kept their values."_s);
    return ExitCode::Ok;
}

} // namespace

QString indexedPrefixesLine(const QByteArrayList& prefixes)
{
    QStringList names;
    for (const QByteArray& prefix : prefixes)
        names.append(u"\"%1\""_s.arg(shown(prefix)));
    return prefixes.contains(QByteArray()) ? u"all keys are indexed"_s
                                           : u"indexed prefixes: "_s + names.join(u", "_s);
}

QList<Command> indexCommands()
{
    return {
        {.name = u"index add"_s,
         .arguments = u"PREFIX"_s,
         .argumentCount = 1,
         .summary = u"Keep the keys with a prefix in order; '' means all keys."_s,
         .help =
             u"The members index existing keys while they serve. The command waits until all reachable members are done; the others follow when they return. It fails if a disk is full, or if too few members are up for a range. The members go on after a failure or Ctrl-C, and the command can be repeated."_s,
         .options = {{u"timeout"_s, u"Stop waiting after this long without progress (default 120)."_s,
                      u"SECONDS"_s, u"120"_s}},
         .run = runIndexAdd},
        {.name = u"index list"_s,
         .arguments = {},
         .summary = u"List the indexed prefixes, and how far each member is."_s,
         .help = {},
         .options = {},
         .run = runIndexList},
        {.name = u"index remove"_s,
         .arguments = u"PREFIX"_s,
         .argumentCount = 1,
         .summary = u"Remove the index of a prefix."_s,
         .help = u"The keys keep their values. Exit code 3 if there is no such index."_s,
         .options = {},
         .run = runIndexRemove}};
}

} // namespace ringmaster::ctl
