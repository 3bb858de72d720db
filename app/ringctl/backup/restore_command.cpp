// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl restore.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/backup/backup_parts.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/backup/restore_preview.h"
#include "nodecore/admin/backup/strict_prefix_restore.h"
#include "nodecore/admin/backup/whole_restore.h"
#include "nodecore/base/json_document.h"
#include "nodecore/protocol/words/backup_words.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostPreviewedKeys = 5;

struct EffectWords {
    RestoreEffect effect;
    QLatin1StringView word; // for JSON
    QLatin1StringView text;
};

constexpr std::array effectWords{
    EffectWords{RestoreEffect::Added, "added"_L1, "absent, and would be restored"_L1},
    EffectWords{RestoreEffect::AddedBeside, "added_beside"_L1,
                "would get saved values beside the present ones"_L1},
    EffectWords{RestoreEffect::Replaced, "replaced"_L1, "changed since, and would be replaced"_L1},
    EffectWords{RestoreEffect::Pruned, "pruned"_L1, "not in the backup, and would be deleted"_L1},
    EffectWords{
        RestoreEffect::Refused, "refused"_L1,
        "strict only in the backup, strict here and saved with siblings, or a counter, set or map that does not fit; would NOT be restored"_L1},
    EffectWords{RestoreEffect::LeftDeleted, "left_deleted"_L1,
                "deleted since or lost, and would NOT be restored; --undelete restores them"_L1},
    EffectWords{RestoreEffect::LeftChanged, "left_changed"_L1,
                "changed since, and would be kept; --replace goes back"_L1},
    EffectWords{RestoreEffect::LeftNew, "left_new"_L1, "not in the backup, and would be kept"_L1},
    EffectWords{RestoreEffect::LeftExpired, "left_expired"_L1,
                "expired in the backup, and would not be restored"_L1},
    EffectWords{RestoreEffect::Unchanged, "unchanged"_L1, "holding all saved values already"_L1}};

void printPreviewJson(const Manifest& manifest, const RestorePreview& preview, const RestoreOptions& options)
{
    RestoreEffects effects = preview.effectsOf(options);
    QJsonObject all;
    for (const EffectWords& words : effectWords) {
        const KeySample& keys = effects[words.effect];
        QJsonArray first;
        for (const QByteArray& key : keys.first) {
            QJsonObject one;
            setBytesField(one, u"key"_s, key);
            first.append(one);
        }
        all.insert(words.word, QJsonObject{{u"count"_s, keys.count}, {u"first"_s, first}});
    }
    printJson({{u"backup"_s, manifest.summary()},
               {u"dry_run"_s, true},
               {u"effects"_s, all},
               {u"missing_prefixes"_s, strictGapJson(preview.strict, options.mode)},
               {u"missing_indexes"_s, indexGapJson(preview.indexes, options.mode)},
               {u"missing"_s, QJsonArray::fromStringList(preview.missing)}});
}

void printPreviewText(const RestorePreview& preview, const RestoreOptions& options)
{
    if (const QString addition = preview.strict.additionText(options.mode); !addition.isEmpty())
        print(shown(addition.toUtf8()));
    for (const auto& [effect, keys] : preview.effectsOf(options)) {
        const auto words = std::ranges::find(effectWords, effect, &EffectWords::effect);
        print(u"  %1: %2"_s.arg(counted(keys.count, u"key"_s), words->text));
        if (effect == RestoreEffect::Unchanged)
            continue;
        for (const QByteArray& key : keys.first.mid(0, mostPreviewedKeys))
            print(u"    "_s + shown(key));
        if (keys.count > mostPreviewedKeys)
            print(u"    and %1 more"_s.arg(keys.count - mostPreviewedKeys));
    }
    if (!preview.missing.isEmpty())
        note(u"ringctl: warning: %1 cannot be read. A restore needs every replica of a key."_s.arg(
            shown(preview.missing.join(u", "_s).toUtf8())));
    print(u"This was a dry run. Nothing was written."_s);
}

// --dry-run: prints what a restore with these options would change.
ExitCode reportPreview(const Invocation& in, const VerifiedBackup& backup, const SourceSurvey& target,
                       RestoreOptions options)
{
    InterruptiblePort port;
    Progress progress(u"comparing"_s, segmentCount);
    options.progress = [&](int segments, qint64 keys) { progress.show(keys, segments); };
    const Result<RestorePreview> preview =
        previewRestore(port, target, backup, options, WallTime{QDateTime::currentMSecsSinceEpoch()});
    progress.clear();
    if (!preview)
        return failBackup(preview.error(), in.json);
    warnOfLostStrictness(preview->strict.warnings(options.mode));
    reportIndexGap(in, preview->indexes, options.mode);
    if (in.json)
        printPreviewJson(backup.manifest(), *preview, options);
    else
        printPreviewText(*preview, options);
    return ExitCode::Ok;
}

Result<RestoreOptions> restoreOptionsFrom(const Invocation& in)
{
    const bool replaces = in.isSet(u"replace"_s);
    if (replaces && in.isSet(u"undelete"_s))
        return failure(ErrorCode::Malformed, u"--replace includes --undelete. Give only one of them."_s);
    if (in.isSet(u"prune"_s) && !replaces)
        return failure(ErrorCode::Malformed, u"--prune needs --replace."_s);
    const Result<BulkOptions> job = bulkOptionsOf(in);
    if (!job)
        return std::unexpected(job.error());
    RestoreOptions options{.prefix = in.value(u"prefix"_s).toUtf8(),
                           .patience = job->patience,
                           .addsStrictPrefixes = !in.isSet(u"ordinary"_s),
                           .prunes = in.isSet(u"prune"_s),
                           .includesUsers = in.isSet(u"users"_s)};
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
            "to keys that were deleted here. A strict key keeps a value that it has."_s);
    if (!sentences.isEmpty() && !options.prefix.isEmpty())
        sentences.append(
            u"Of the keys, only those with the prefix %1 are concerned."_s.arg(shown(options.prefix)));
    if (in.isSet(u"users"_s))
        sentences.append(
            u"Users, grants and tokens become those of the backup: later ones are removed, and "
            "revoked ones become valid again. If the backup has alerts, this cluster sends its alerts to the same receivers."_s);
    return sentences;
}

struct UsersWords {
    QLatin1StringView word; // for JSON
    QLatin1StringView text;
};

UsersWords usersWordsOf(UsersOutcome outcome, const RestoreOptions& options)
{
    switch (outcome) {
    case UsersOutcome::NotInBackup:
        return {"none"_L1, options.includesUsers ? "not in the backup; those of the cluster stay"_L1 : ""_L1};
    case UsersOutcome::LeftOut:
        return {"left_out"_L1, "NOT restored; --users restores them"_L1};
    case UsersOutcome::Failed:
        return {"failed"_L1, "NOT restored"_L1};
    case UsersOutcome::Restored:
        break;
    }
    return {"restored"_L1, "as in the backup"_L1};
}

void printRestoreJson(const Manifest& manifest, const RestoreSummary& summary, const UsersWords& users)
{
    const RestoreReport& report = summary.report;
    QJsonArray refused;
    for (const auto& [key, why] : report.firstRefused) {
        QJsonObject one{{u"message"_s, why}};
        setBytesField(one, u"key"_s, key);
        refused.append(one);
    }
    QJsonObject json{{u"backup"_s, manifest.summary()}, {u"complete"_s, report.isComplete()},
                     {u"pruned"_s, summary.pruned},     {u"users"_s, users.word},
                     {u"refused"_s, report.refused},    {u"first_refused"_s, refused}};
    for (const Word<RestoreOutcome>& outcome : wordsOf<RestoreOutcome>)
        json.insert(outcome.word, report.count(outcome.value));
    json.insert("expired"_L1, report.expired);
    json.insert("missing_prefixes"_L1, strictGapJson(report.strict, report.mode));
    json.insert("missing_indexes"_L1, indexGapJson(report.indexes, report.mode));
    if (report.stoppedBy)
        json.insert("message"_L1, report.stoppedBy->message);
    printJson(json);
}

void printRestoreText(const RestoreSummary& summary, const UsersWords& users, double seconds)
{
    const RestoreReport& report = summary.report;
    const auto line = [](qint64 count, const QString& noun, const QString& text) {
        if (count > 0)
            print(u"  %1: %2"_s.arg(counted(count, noun), text));
    };
    print(u"Restored %1 in %2 s."_s.arg(counted(report.count(RestoreOutcome::Written), u"key"_s),
                                        QString::number(seconds, 'f', 1)));
    line(report.count(RestoreOutcome::Unchanged), u"key"_s, u"holding all saved values already"_s);
    line(report.count(RestoreOutcome::Newer), u"key"_s,
         u"changed since, and kept; --replace goes back, unless the saved value has expired"_s);
    line(report.count(RestoreOutcome::Deleted), u"key"_s,
         u"deleted since or lost, and NOT restored; --undelete restores them"_s);
    line(report.expired, u"key"_s, u"expired since the backup, and NOT restored"_s);
    line(summary.pruned, u"key"_s, u"not in the backup, and deleted"_s);
    if (!users.text.isEmpty())
        print(u"  users and tokens: "_s + users.text);
    if (summary.alerts != UsersOutcome::NotInBackup)
        print(u"  the alerts' settings: "_s + usersWordsOf(summary.alerts, {}).text);
    line(report.refused, u"key"_s, u"refused by this cluster, and NOT restored completely"_s);
    for (const auto& [key, why] : report.firstRefused)
        note(u"ringctl: %1: %2"_s.arg(shown(key), why));
    if (report.stoppedBy)
        note(
            u"ringctl: %1\n  The restore is incomplete. Run the same command again; it writes nothing twice."_s
                .arg(report.stoppedBy->message));
}

// warned: the warnings that the user has seen already.
ExitCode restoreAndReport(const Invocation& in, const VerifiedBackup& backup, const SourceSurvey& target,
                          RestoreOptions options, const QStringList& warned)
{
    Progress progress(u"restoring"_s, segmentCount);
    Progress pruning(u"pruning"_s, 0);
    options.progress = [&](int segments, qint64 keys) { progress.show(keys, segments); };
    options.pruneProgress = [&](qint64 pruned) { pruning.show(pruned, pruned); };
    InterruptiblePort port;
    const RestoreSummary summary = restoreWhole(port, target, backup, options);
    progress.clear();
    pruning.clear();
    const UsersWords users = usersWordsOf(summary.users, options);
    if (in.json)
        printRestoreJson(backup.manifest(), summary, users);
    else
        printRestoreText(summary, users, progress.seconds());
    reportIndexGap(in, summary.report.indexes, options.mode);
    QStringList warnings = summary.report.strict.warnings(options.mode);
    warnings.removeIf([&warned](const QString& warning) { return warned.contains(warning); });
    warnOfLostStrictness(warnings);
    if (summary.report.hasFoundNoKey() && !options.prefix.isEmpty() && !options.prunes) {
        note(u"ringctl: No key of the backup begins with %1."_s.arg(shown(options.prefix)));
        return ExitCode::Absent;
    }
    if (summary.report.stoppedBy)
        return summary.report.stoppedBy->code == ErrorCode::QuorumNotMet ? ExitCode::Quorum
                                                                         : ExitCode::Failed;
    return summary.report.isComplete() ? ExitCode::Ok : ExitCode::Failed;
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
    const bool isDryRun = in.isSet(u"dry-run"_s);
    if (!in.json) {
        const QString into = u"%1 the cluster %2 (%3)."_s.arg(
            isDryRun ? u"Comparing with"_s : u"Restoring into"_s, shown(target->members.cluster.toUtf8()),
            target->sources.front().url.authority());
        print((QStringList{backupText(backup->manifest()), into} + consequences).join(u'\n'));
    }
    const QString onDatabases = backup->manifest().noteOnRedisDatabases(target->members.hasRedisDatabases);
    if (!onDatabases.isEmpty())
        note(onDatabases);
    if (const Result<void> fits = checkProtocolFor(port, *target, *backup); !fits)
        return fail(fits.error(), in.json);
    if (isDryRun)
        return reportPreview(in, *backup, *target, *options);
    const Result<StrictGap> gap = findStrictGap(*target, *backup, *options);
    if (!gap)
        return fail(gap.error(), in.json);
    if (const QString addition = gap->additionText(options->mode); !in.json && !addition.isEmpty())
        print(shown(addition.toUtf8()));
    const QStringList warnings = gap->warnings(options->mode);
    warnOfLostStrictness(warnings);
    if (const auto declined = consequences.isEmpty() ? std::nullopt : confirm(in))
        return *declined;
    return restoreAndReport(in, *backup, *target, *options, warnings);
}

} // namespace

Command restoreCommand()
{
    return {
        .name = u"restore"_s,
        .arguments = u"DIR"_s,
        .argumentCount = 1,
        .summary = u"Write the keys of a backup into the same cluster or a new one."_s,
        .help =
            u"Verifies the whole backup first. Without options it replaces nothing: a new cluster of any "
            u"size gets "
            "every key with its siblings; in the cluster that the backup was made of, later writes and "
            "deletes "
            "stay, and the report counts them. Restored values are new versions, with the time of the "
            "restore. "
            "Strict prefixes that the cluster lacks are added first; if that fails, their keys are refused. "
            "Indexes are added too; if that fails, the restore warns. "
            "All replicas of a key must be up. A restore can be interrupted and repeated."_s,
        .options = {backupNumberOption(),
                    {u"undelete"_s, u"Also restore keys that were deleted since the backup, or lost."_s},
                    {u"replace"_s, u"Go back: give every key of the backup exactly its siblings of then."_s},
                    {u"prune"_s, u"With --replace: delete the keys that the backup does not have."_s},
                    {u"prefix"_s, u"Only keys that begin with this text."_s, u"TEXT"_s},
                    {u"ordinary"_s,
                     u"Add no strict prefix: keys that are not strict here become ordinary."_s},
                    {u"users"_s,
                     u"Also replace the users, grants and access tokens by those of the backup."_s},
                    {u"dry-run"_s, u"Write nothing; count and name the keys that would change or stay."_s},
                    retryOption(),
                    yesOption()},
        .run = restoreFromFolder};
}

} // namespace ringmaster::ctl
