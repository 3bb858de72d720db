// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl restore.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/backup/backup_parts.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/key_pages.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/removal_run.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/base/json_document.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/protocol/words/backup_words.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<RestoreOptions> restoreOptionsFrom(const Invocation& in)
{
    const bool replaces = in.isSet(u"replace"_s);
    if (replaces && in.isSet(u"undelete"_s))
        return failure(ErrorCode::Malformed, u"--replace includes --undelete. Give only one of them."_s);
    if (in.isSet(u"prune"_s) && !replaces)
        return failure(ErrorCode::Malformed, u"--prune needs --replace."_s);
    RestoreOptions options{.prefix = in.value(u"prefix"_s).toUtf8()};
    // An unset "$PREFIX" must not take everything back.
    if (in.isSet(u"prefix"_s) && options.prefix.isEmpty())
        return failure(ErrorCode::Malformed, u"--prefix is empty. Leave it out to restore all keys."_s);
    if (replaces || in.isSet(u"undelete"_s))
        options.mode = replaces ? RestoreMode::Replace : RestoreMode::Undelete;
    return options;
}

// Sentences about what the restore may take back. Empty if nothing, so that it needs no confirmation.
QStringList consequencesOf(const Invocation& in, const RestoreOptions& options, bool isForeign)
{
    QStringList sentences;
    if (options.mode == RestoreMode::Replace) {
        sentences.append(u"Every key of the backup gets its values back; later values are replaced."_s);
        sentences.append(in.isSet(u"prune"_s)
                             ? u"Keys that the backup does not have are deleted."_s
                             : u"Keys that the backup does not have stay (--prune deletes them)."_s);
    } else if (options.mode == RestoreMode::Undelete) {
        sentences.append(
            u"Keys without a value get that of the backup, even if they were deleted on purpose."_s);
    }
    if (isForeign && options.mode == RestoreMode::Replace)
        sentences.prepend(u"The backup is of another cluster."_s);
    else if (isForeign)
        sentences.append(
            u"The backup is of another cluster. Its values are added beside those that are here, also "
            "to keys that were deleted here."_s);
    if (!sentences.isEmpty() && !options.prefix.isEmpty())
        sentences.append(
            u"Of the keys, only those with the prefix %1 are concerned."_s.arg(shown(options.prefix)));
    if (in.isSet(u"users"_s))
        sentences.append(u"Users, grants and tokens become those of the backup: later ones are removed, and "
                         "revoked ones become valid again."_s);
    return sentences;
}

// Returns the sorted hashes of the keys with a value. Of two keys with one hash, none is pruned.
Result<std::vector<size_t>> savedKeyHashes(const VerifiedBackup& backup)
{
    std::vector<size_t> hashes;
    for (const SavedSegment& segment : backup.manifest().segments) {
        const Result<SegmentContents> contents = backup.folder().load(segment);
        if (!contents)
            return tl::make_unexpected(contents.error());
        for (const auto& [slot, held] : *contents) {
            for (const SetRecord& record : held.records) {
                if (hasValue(record))
                    hashes.push_back(qHash(record.key.bytes()));
            }
        }
    }
    std::ranges::sort(hashes);
    return hashes;
}

// Deletes the keys that the backup does not have, and counts them. Never deletes a reserved key.
Result<void> pruneKeys(const Invocation& in, const VerifiedBackup& backup, const QByteArray& prefix,
                       qint64& pruned)
{
    const Result<std::vector<size_t>> saved = savedKeyHashes(backup);
    if (!saved)
        return tl::make_unexpected(saved.error());
    RemovalRun remover(in.nodes, u"pruning"_s, 0);
    Interrupt interrupt;
    QObject::connect(&interrupt, &Interrupt::interrupted, &remover, &RemovalRun::stop);
    NodeClient client(in.nodes);
    for (KeyPages pages(client, prefix); !pages.atEnd();) {
        const auto page = pages.next(KeyPages::maxPerPage);
        if (!page)
            return failure(ErrorCode::Unavailable, page.error().message);
        std::vector<KeyToRemove> keys;
        for (const QByteArray& key : *page) {
            if (!isReservedKey(key) && !std::ranges::binary_search(*saved, qHash(key)))
                keys.push_back({key});
        }
        const QList<RemovalRun::Left> left = remover.remove(std::move(keys));
        pruned = remover.removed();
        if (remover.isStopped())
            return failure(ErrorCode::Unavailable, u"Interrupted."_s);
        if (!left.isEmpty())
            return failure(ErrorCode::Unavailable,
                           u"%1: %2"_s.arg(shown(left.first().key), left.first().why.message));
    }
    return {};
}

// What has become of the users.
struct UsersOutcome {
    QLatin1StringView word; // for JSON
    QLatin1StringView text;
};

struct RestoreSummary {
    RestoreReport report;
    qint64 pruned = 0;
    UsersOutcome users;
    double seconds = 0;
};

void printRestoreJson(const Manifest& manifest, const RestoreSummary& summary)
{
    const RestoreReport& report = summary.report;
    QJsonArray refused;
    for (const auto& [key, why] : report.firstRefused) {
        QJsonObject one{{u"message"_s, why}};
        setBytesField(one, u"key"_s, key);
        refused.append(one);
    }
    QJsonObject json{
        {u"backup"_s, manifest.summary()}, {u"complete"_s, !report.stoppedBy && report.refused == 0},
        {u"pruned"_s, summary.pruned},     {u"users"_s, summary.users.word},
        {u"refused"_s, report.refused},    {u"first_refused"_s, refused}};
    for (const Word<RestoreOutcome>& outcome : wordsOf<RestoreOutcome>)
        json.insert(outcome.word, report.count(outcome.value));
    if (report.stoppedBy)
        json.insert("message"_L1, report.stoppedBy->message);
    printJson(json);
}

void printRestoreText(const RestoreSummary& summary)
{
    const RestoreReport& report = summary.report;
    const auto line = [](qint64 count, const QString& noun, const QString& text) {
        if (count > 0)
            print(u"  %1: %2"_s.arg(counted(count, noun), text));
    };
    print(u"Restored %1 in %2 s."_s.arg(counted(report.count(RestoreOutcome::Written), u"key"_s),
                                        QString::number(summary.seconds, 'f', 1)));
    line(report.count(RestoreOutcome::Unchanged), u"key"_s, u"already as in the backup"_s);
    line(report.count(RestoreOutcome::Newer), u"key"_s,
         u"changed since, and kept; --replace goes back, unless the saved value has expired"_s);
    line(report.count(RestoreOutcome::Deleted), u"key"_s,
         u"deleted since or lost, and NOT restored; --undelete restores them"_s);
    line(summary.pruned, u"key"_s, u"not in the backup, and deleted"_s);
    if (!summary.users.text.isEmpty())
        print(u"  users and tokens: "_s + summary.users.text);
    line(report.refused, u"key"_s,
         u"damaged in this cluster or beyond its limits, and NOT restored completely"_s);
    for (const auto& [key, why] : report.firstRefused)
        note(u"ringctl: %1: %2"_s.arg(shown(key), why));
    if (report.stoppedBy)
        note(
            u"ringctl: %1\n  The restore is incomplete. Run the same command again; it writes nothing twice."_s
                .arg(report.stoppedBy->message));
}

// Adds a failure to the report of the keys.
UsersOutcome restoreUsersIfAsked(const Invocation& in, const VerifiedBackup& backup,
                                 const SourceSurvey& target, RestoreReport& report)
{
    const bool isAsked = in.isSet(u"users"_s);
    if (backup.manifest().counts().reserved == 0)
        return {"none"_L1, isAsked ? "not in the backup; those of the cluster stay"_L1 : ""_L1};
    if (!isAsked)
        return {"left_out"_L1, "NOT restored; --users restores them"_L1};
    if (!report.stoppedBy) {
        InterruptiblePort port;
        const RestoreReport users = restoreUsers(port, target, backup);
        report.stoppedBy = users.stoppedBy;
        if (users.refused > 0)
            report.stoppedBy =
                Error{ErrorCode::Conflict, u"The users: "_s + users.firstRefused.first().second};
    }
    if (report.stoppedBy)
        return {"failed"_L1, "NOT restored"_L1};
    return {"restored"_L1, "as in the backup"_L1};
}

RestoreSummary restoreKeys(const Invocation& in, const VerifiedBackup& backup, const SourceSurvey& target,
                           RestoreOptions options)
{
    RestoreSummary summary;
    Progress progress(u"restoring"_s, segmentCount);
    options.progress = [&](int segments, qint64 keys) { progress.show(keys, segments); };
    {
        InterruptiblePort port; // pruneKeys() has an Interrupt of its own
        summary.report = restoreBackup(port, target, backup, options);
    }
    progress.clear();
    if (in.isSet(u"prune"_s) && !summary.report.stoppedBy) {
        if (const Result<void> pruned = pruneKeys(in, backup, options.prefix, summary.pruned); !pruned)
            summary.report.stoppedBy = pruned.error();
    }
    // Last, because the credentials of this command may be among those that go.
    summary.users = restoreUsersIfAsked(in, backup, target, summary.report);
    summary.seconds = progress.seconds();
    return summary;
}

ExitCode restoreFromFolder(const Invocation& in)
{
    const Result<RestoreOptions> options = restoreOptionsFrom(in);
    if (!options)
        return fail(options.error(), in.json);
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    const Result<VerifiedBackup> backup = verifiedBackupOf(in);
    if (!backup)
        return fail(Error{backup.error().code, backup.error().message + u" Nothing was written."_s}, in.json);
    if (const auto members = membersOf(in); !members)
        return fail(members.error(), in.json);
    PoolPort port;
    const Result<SourceSurvey> target = surveyCluster(port, in.nodes);
    if (!target)
        return failBackup(target.error(), in.json);
    const QStringList consequences =
        consequencesOf(in, *options, !backup->manifest().isOfCluster(target->clusterIds));
    if (!in.json) {
        const QString into = u"Restoring into the cluster %1 (%2)."_s.arg(
            shown(target->members.cluster.toUtf8()), target->sources.front().url.authority());
        print((QStringList{backupText(backup->manifest()), into} + consequences).join(u'\n'));
    }
    if (const auto declined = consequences.isEmpty() ? std::nullopt : confirm(in))
        return *declined;
    const RestoreSummary summary = restoreKeys(in, *backup, *target, *options);
    if (in.json)
        printRestoreJson(backup->manifest(), summary);
    else
        printRestoreText(summary);
    if (summary.report.stoppedBy)
        return summary.report.stoppedBy->code == ErrorCode::QuorumNotMet ? ExitCode::Quorum
                                                                         : ExitCode::Failed;
    return summary.report.refused > 0 ? ExitCode::Failed : ExitCode::Ok;
}

} // namespace

Command restoreCommand()
{
    return {
        .name = u"restore"_s,
        .arguments = u"DIR"_s,
        .argumentCount = 1,
        .summary = u"Write the keys of a backup into the same cluster or a new one."_s,
        .help = u"Verifies the whole backup first. Without options it replaces nothing: a new cluster of any "
                u"size gets "
                "every key with its siblings; in the cluster that the backup was made of, later writes and "
                "deletes "
                "stay, and the report counts them. Restored values are new versions, with the time of the "
                "restore. "
                "All replicas of a key must be up. A restore can be interrupted and repeated."_s,
        .options = {backupNumberOption(),
                    {u"undelete"_s, u"Also restore keys that were deleted since the backup, or lost."_s},
                    {u"replace"_s, u"Go back: give every key of the backup exactly its siblings of then."_s},
                    {u"prune"_s, u"With --replace: delete the keys that the backup does not have."_s},
                    {u"prefix"_s, u"Only keys that begin with this text."_s, u"TEXT"_s},
                    {u"users"_s, u"Also replace the users, grants and tokens by those of the backup."_s},
                    {u"yes"_s, u"Do not ask for confirmation."_s}},
        .run = restoreFromFolder};
}

} // namespace ringmaster::ctl
