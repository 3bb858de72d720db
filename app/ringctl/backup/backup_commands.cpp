// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl backup, backup list and backup verify.
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/backup/backup_parts.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/backup/take_backup.h"
#include "nodecore/admin/servers/lost_cluster.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

void reportBackup(const Invocation& in, const BackupReport& report, double seconds)
{
    if (in.json) {
        QJsonObject json = report.manifest.summary();
        json.insert("fetched_bytes"_L1, report.fetchedBytes);
        json.insert("written_bytes"_L1, report.writtenBytes);
        json.insert("removed_backups"_L1, report.removedBackups);
        json.insert("warnings"_L1, QJsonArray::fromStringList(report.warnings));
        return printJson(json);
    }
    for (const QString& warning : report.warnings)
        note(u"ringctl: warning: "_s + warning);
    print(backupText(report.manifest));
    QString work = u"Wrote %1 of new data in %2 s."_s.arg(bytesText(report.writtenBytes),
                                                          QString::number(seconds, 'f', 1));
    if (report.removedBackups > 0)
        work += u" Removed %1."_s.arg(counted(report.removedBackups, u"old backup"_s));
    print(work);
}

ExitCode backUp(const Invocation& in)
{
    BackupOptions options{in.nodes};
    if (in.isSet(u"keep"_s)) {
        const Result<int> keep = in.intValue(u"keep"_s, 1, 1'000'000);
        if (!keep)
            return fail(keep.error(), in.json);
        options.keep = *keep;
    }
    if (const auto refused = refuseRoleBelow(in, UserRole::Operator))
        return *refused;
    if (const auto members = membersOf(in); !members)
        return fail(members.error(), in.json);
    Result<BackupFolder> folder = BackupFolder::open(in.arguments.at(0), BackupFolder::Access::Write);
    if (!folder)
        return fail(folder.error(), in.json);
    InterruptiblePort port;
    Progress progress(u"copying"_s, segmentCount);
    options.progress = [&](int segments, qint64 keys) { progress.show(keys, segments); };
    Result<BackupReport> report = takeBackup(port, *folder, options);
    progress.clear();
    if (!report)
        return failBackup(report.error(), in.json);
    if (const Result<ClusterRecord> record = ClusterRecord::read(in.folder); in.shell && record) {
        if (const Result<void> kept = keepRecordWithBackups(*record, folder->path()); !kept)
            report->warnings.append(kept.error().message);
    }
    reportBackup(in, *report, progress.seconds());
    return ExitCode::Ok;
}

ExitCode listBackups(const Invocation& in)
{
    const Result<BackupFolder> folder = BackupFolder::open(in.arguments.at(0), BackupFolder::Access::Read);
    if (!folder)
        return fail(folder.error(), in.json);
    if (folder->numbers().isEmpty())
        return fail(folder->manifest().error(), in.json);
    ExitCode code = ExitCode::Ok;
    QJsonArray backups;
    QList<QStringList> rows;
    for (const int number : folder->numbers()) {
        const Result<Manifest> manifest = folder->manifest(number);
        if (!manifest) {
            code = ExitCode::Failed;
            backups.append(QJsonObject{{u"number"_s, number}, {u"problem"_s, manifest.error().message}});
            rows.append({QString::number(number), {}, {}, {}, {}, manifest.error().message});
            continue;
        }
        backups.append(manifest->summary());
        const QString missing = shown(manifest->missing.join(u", "_s).toUtf8());
        rows.append({QString::number(number), timeText(manifest->began.toMSecsSinceEpoch()),
                     shown(manifest->cluster.toUtf8()), QString::number(manifest->counts().keys),
                     bytesText(manifest->bytes()),
                     manifest->missing.isEmpty() ? QString() : u"made without "_s + missing});
    }
    if (in.json)
        printJson({{u"backups"_s, backups}});
    else
        print(table({u"NUMBER"_s, u"AS OF"_s, u"CLUSTER"_s, u"KEYS"_s, u"SIZE"_s, {}}, rows, {0, 3, 4}));
    return code;
}

ExitCode verifyBackup(const Invocation& in)
{
    const Result<VerifiedBackup> backup = verifiedBackupOf(in);
    if (!backup)
        return fail(backup.error(), in.json);
    if (in.json)
        printJson(backup->manifest().summary());
    else
        print(backupText(backup->manifest()) + u"\nIt is complete, and all checksums are correct."_s);
    return ExitCode::Ok;
}

} // namespace

// "backup" comes first, because the last command whose name fits is taken.
QList<Command> backupCommands()
{
    return {
        {.name = u"backup"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"Add a backup of the running cluster to a folder."_s,
         .help =
             u"The backup has every write that was acknowledged before it began, with all siblings, the "
             "strict and indexed prefixes and the users. It reads all members; if some cannot be read, it "
             "warns, and if "
             "W or more cannot, it "
             "fails "
             "(exit code 4). Backups in one folder share unchanged data, and only changed slots are copied. "
             "After an interruption the next backup continues. The files are not encrypted; only their owner "
             "can read them. See also: backup list, backup verify, restore."_s,
         .options = {{u"keep"_s, u"Afterwards remove all backups but the newest N (default: keep all)."_s,
                      u"N"_s}},
         .run = backUp},
        {.name = u"backup list"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"List the backups in a folder."_s,
         .help = u"SIZE includes the data that a backup shares with others."_s,
         .options = {},
         .run = listBackups,
         .asksNodes = false},
        {.name = u"backup verify"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"Read a backup and verify all its checksums."_s,
         .help = u"Needs no cluster. If the backup is damaged or incomplete, it names the file and the "
                 u"place, and the "
                 "exit code is 1."_s,
         .options = {backupNumberOption()},
         .run = verifyBackup,
         .asksNodes = false},
        fetchCommand(),
        restoreCommand()};
}

} // namespace ringmaster::ctl
