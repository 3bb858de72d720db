// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/resolve_by_rule.h"

#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/conflict_lookup.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/bulk/jobs/resolve_job.h"
#include "nodecore/lab/check/scratch_keys.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

using Resolved = KeyResolution::State;

constexpr qsizetype resolutionPreviewBytes = 80;

QString misuseOfRule(const Invocation& in)
{
    for (const QString& option : {u"take"_s, u"value"_s, u"file"_s, u"edit"_s, u"delete"_s, u"content-type"_s,
                                  u"quorum"_s, u"timeout"_s}) {
        if (in.isSet(option))
            return u"--%1 cannot be combined with --rule."_s.arg(option);
    }
    if (int{in.isSet(u"all"_s)} + int{in.isSet(u"prefix"_s)} + int{!in.arguments.isEmpty()} != 1)
        return u"--rule needs either keys, or --prefix P, or --all."_s;
    if (in.isSet(u"prefix"_s) && in.value(u"prefix"_s).isEmpty())
        return u"--prefix is empty. To resolve every key, use --all."_s;
    return mergeRuleNamed(in.value(u"rule"_s)) ? QString() : u"--rule must be union, newest or node:NAME."_s;
}

// Sorted, and each key once.
Result<QList<Key>> keysToResolve(const Invocation& in, Members members)
{
    QMap<QByteArray, FoundConflict> wanted;
    for (const QString& typed : in.arguments) {
        const auto bytes = keyBytesFrom(in, typed);
        if (!bytes)
            return std::unexpected(bytes.error());
        wanted.insert(*bytes, {});
    }
    const auto prefix = keyBytesFrom(in, in.value(u"prefix"_s));
    if (!prefix)
        return std::unexpected(prefix.error());
    if (in.arguments.isEmpty()) {
        members.removeIf(isGoneForGood);
        const Conflicts found = conflictsOfAll(members);
        for (auto it = found.silent.begin(); it != found.silent.end(); ++it)
            note(u"%1 %2: keys may be missing."_s.arg(it.key(), it.value()));
        wanted = found.byKey;
        // "ringctl check" makes siblings on purpose, and would report their resolution as a violation.
        wanted.removeIf([&](auto it) {
            return !it.key().startsWith(*prefix) || it.key().startsWith(check::commonPrefix);
        });
    }
    QList<Key> keys;
    for (auto it = wanted.cbegin(); it != wanted.cend(); ++it) {
        const auto key = Key::fromBytes(it.key());
        if (!key)
            return std::unexpected(key.error());
        keys.append(*key);
    }
    return keys;
}

QString stateWord(Resolved state)
{
    static const QStringList words{u"unread"_s,  u"decided"_s, u"undecided"_s, u"no_conflict"_s,
                                   u"written"_s, u"changed"_s, u"failed"_s};
    return words.at(static_cast<qsizetype>(state));
}

QString outcomeText(const KeyResolution& one)
{
    switch (one.state) {
    case Resolved::Unread:
        return u"(not read)"_s;
    case Resolved::Decided:
    case Resolved::Written:
        return (one.resolution.value ? preview(one.resolution.value->bytes, resolutionPreviewBytes)
                                     : u"(deleted)"_s) +
               (one.why.isEmpty() ? QString() : u" (%1)"_s.arg(one.why));
    case Resolved::NoConflict:
        return u"(no conflict)"_s;
    case Resolved::Changed:
        return u"(changed since it was read, and left alone)"_s;
    case Resolved::Undecided:
    case Resolved::Failed:
        break;
    }
    return u"(%1: %2)"_s.arg(stateWord(one.state), shown(one.why.toUtf8()));
}

void printPreview(const ResolveJob& resolver)
{
    QList<QStringList> rows;
    QStringList types;
    for (const KeyResolution& one : resolver.keys()) {
        rows.append({shown(one.key.bytes()), QString::number(one.siblingCount), outcomeText(one)});
        types.append(QString::fromLatin1(one.resolution.value.value_or(WholeValue()).contentType));
    }
    QStringList head{u"KEY"_s, u"SIBLINGS"_s, u"BECOMES"_s};
    addColumnIfUsed(head, rows, u"TYPE"_s, types);
    if (!rows.isEmpty())
        print(table(head, rows, {1}));
    print(u"The rule decides %1 of %2."_s.arg(resolver.count(Resolved::Decided))
              .arg(counted(rows.size(), u"key"_s)));
}

QJsonObject resolutionsJson(const ResolveJob& resolver)
{
    QJsonArray keys;
    for (const KeyResolution& one : resolver.keys()) {
        QJsonObject object{{u"state"_s, stateWord(one.state)}, {u"sibling_count"_s, one.siblingCount}};
        setBytesField(object, u"key"_s, one.key.bytes());
        if (const std::optional<WholeValue>& value = one.resolution.value) {
            setBytesField(object, u"value"_s, value->bytes);
            setContentTypeField(object, value->contentType);
        } else if (one.state == Resolved::Decided || one.state == Resolved::Written) {
            object.insert(u"deleted"_s, true);
        }
        if (!one.why.isEmpty())
            object.insert(u"message"_s, one.why);
        keys.append(object);
    }
    return {{u"keys"_s, keys}, {u"written"_s, resolver.count(Resolved::Written)}};
}

void printResolved(const ResolveJob& resolver)
{
    print(u"resolved %1"_s.arg(counted(resolver.count(Resolved::Written), u"key"_s)));
    for (const KeyResolution& one : resolver.keys()) {
        if (one.state == Resolved::Changed || one.state == Resolved::Failed)
            note(shown(one.key.bytes()) + u' ' + outcomeText(one));
    }
}

} // namespace

ExitCode resolveByRule(const Invocation& in)
{
    if (const QString misuse = misuseOfRule(in); !misuse.isEmpty())
        return fail(ExitCode::Usage, u"usage"_s, misuse, in.json);
    const Result<BulkOptions> options = bulkOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    const MergeRule rule = mergeRuleNamed(in.value(u"rule"_s)).value_or(MergeRule());
    NodeClient client(in.nodes);
    const auto cluster = snapshotWithRingOf(client);
    if (!cluster)
        return fail(cluster.error(), in.json);
    const bool isByNode = rule.kind == MergeRule::Kind::Node;
    if (isByNode && findMember(cluster->members, rule.node) == nullptr)
        return fail(ExitCode::Usage, u"usage"_s, u"The cluster has no member %1."_s.arg(rule.node), in.json);
    const auto keys = keysToResolve(in, cluster->members);
    if (!keys)
        return fail(keys.error(), in.json);
    // An unknown dot makes actorNamesFor() ask every member for its actors.
    auto job = std::make_unique<ResolveJob>(
        *cluster, nodesForManyKeys(in),
        ResolveJob::Request{*keys, rule, isByNode ? actorNamesFor(in, {QString()}) : ActorNames()},
        options->patience);
    BulkRun(*job, u"reading"_s).run();
    endIfCancelled(job->report());
    if (!in.json)
        printPreview(*job);
    if (!options->isDryRun && job->count(Resolved::Decided) > 0) {
        if (const auto declined = confirm(in))
            return *declined;
        job = job->realJob();
        BulkRun(*job, u"resolving"_s).run();
        if (!in.json)
            printResolved(*job);
    }
    if (in.json)
        printJson(resolutionsJson(*job));
    if (job->count(Resolved::Failed) > 0)
        return ExitCode::Failed;
    const bool areResolved = job->count(Resolved::Written) + job->count(Resolved::NoConflict) == keys->size();
    return areResolved ? ExitCode::Ok : ExitCode::Conflict;
}

} // namespace ringmaster::ctl
