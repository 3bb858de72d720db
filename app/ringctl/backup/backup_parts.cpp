// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/backup/backup_parts.h"

#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/protocol/strict_prefixes_json.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

QCommandLineOption backupNumberOption()
{
    return {u"number"_s, u"The backup's number, as \"backup list\" shows it (default: the newest)."_s,
            u"N"_s};
}

Result<std::optional<int>> backupNumberOf(const Invocation& in)
{
    if (!in.isSet(u"number"_s))
        return std::nullopt;
    return in.intValue(u"number"_s, 1, 1'000'000'000).transform([](int number) {
        return std::optional(number);
    });
}

Result<VerifiedBackup> verifiedBackupOf(const Invocation& in)
{
    const Result<std::optional<int>> number = backupNumberOf(in);
    if (!number)
        return std::unexpected(number.error());
    Progress progress(u"verifying"_s, segmentCount);
    return VerifiedBackup::open(in.arguments.at(0), *number,
                                [&](int segments, qint64 keys) { progress.show(keys, segments); });
}

QString backupText(const Manifest& manifest)
{
    const BackupCounts counts = manifest.counts();
    QString text = u"Backup %1 of the cluster %2, as of %3: %4"_s.arg(
        QString::number(manifest.number), shown(manifest.cluster.toUtf8()),
        timeText(manifest.began.toMSecsSinceEpoch()), counted(counts.keys, u"key"_s));
    if (counts.siblings > counts.keys)
        text += u" with %1"_s.arg(counted(counts.siblings, u"sibling"_s));
    if (manifest.hasUsers())
        text += u", the users"_s;
    if (manifest.hasAlerts())
        text += u", the alerts' settings"_s;
    text += u", %1."_s.arg(bytesText(manifest.bytes()));
    if (manifest.strict && !manifest.strict->isEmpty())
        text += u" Strict prefixes: %1."_s.arg(shown(manifest.strict->describe().toUtf8()));
    if (!manifest.indexed.isEmpty())
        text += u" %1 are indexed."_s.arg(shown(keysUnderText(manifest.indexed).toUtf8()));
    if (!manifest.missing.isEmpty())
        text += u" Made without %1."_s.arg(shown(manifest.missing.join(u", "_s).toUtf8()));
    return text;
}

void warnOfLostStrictness(const QStringList& warnings)
{
    for (const QString& warning : warnings)
        note(u"WARNING: "_s + shown(warning.toUtf8()));
}

QJsonObject strictGapJson(const StrictGap& gap, RestoreMode mode)
{
    const auto listOf = [&](RestoredKind kind) {
        return strictPrefixesJson(
            StrictPrefixes::from(gap.prefixesOf(kind, mode)).value_or(StrictPrefixes()));
    };
    return {{u"added"_s, listOf(RestoredKind::Strict)},
            {u"ordinary"_s, listOf(RestoredKind::Ordinary)},
            {u"refused"_s, listOf(RestoredKind::Refused)}};
}

QJsonObject indexGapJson(const IndexGap& gap, RestoreMode mode)
{
    return {{u"added"_s, prefixesJson(gap.added(mode))}, {u"left_out"_s, prefixesJson(gap.leftOut(mode))}};
}

void reportIndexGap(const Invocation& in, const IndexGap& gap, RestoreMode mode)
{
    if (const QString addition = gap.additionText(mode); !in.json && !addition.isEmpty())
        print(shown(addition.toUtf8()));
    for (const QString& warning : gap.warnings(mode))
        note(u"ringctl: warning: "_s + shown(warning.toUtf8()));
}

ExitCode backupExitCodeFor(const Error& error)
{
    if (error.code == ErrorCode::Malformed) // a node has refused a request; the command line is right
        return ExitCode::Failed;
    return error.code == ErrorCode::QuorumNotMet ? ExitCode::Quorum : exitCodeFor(error);
}

ExitCode failBackup(const Error& error, bool json)
{
    return fail(backupExitCodeFor(error), u"failed"_s, error.message, json);
}

} // namespace ringmaster::ctl
