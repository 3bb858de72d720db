// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/backup_fields.h"

#include "ui/session/words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString readScheduleField(JobField field, const QString& text, ScheduleChange& change)
{
    const BackupSchedule shown = change.appliedTo({});
    if (field == JobField::When)
        change.when = text.isEmpty() || text == change.when ? std::nullopt : std::optional(text);
    if (field == JobField::BackupServers)
        change.servers = wordsInField(text) == shown.servers ? QStringList() : wordsInField(text);
    if (field == JobField::HandTo)
        change.handTo = text == shown.handTo ? std::nullopt : std::optional(text);
    if (field != JobField::Keep)
        return {};
    int keep = shown.keep;
    const QString wrong = readCount(text, 1, BackupSchedule::mostKept, keep);
    change.keep = keep == shown.keep ? std::nullopt : std::optional(keep);
    return wrong;
}

QStringList scheduleArguments(const ScheduleChange& change)
{
    QStringList words;
    if (change.when)
        words << u"--when"_s << *change.when;
    if (change.keep)
        words << u"--keep"_s << QString::number(*change.keep);
    if (!change.servers.isEmpty())
        words << u"--on"_s << change.servers.join(u',');
    if (change.handTo)
        words << u"--hand-to"_s << *change.handTo;
    return words.isEmpty() ? QStringList{u"--on"_s, {}} : words; // changes nothing, and restores the timers
}

} // namespace

JobFieldSpec specOfBackupField(JobField field)
{
    using Input = JobFieldSpec::Input;
    using Spec = JobFieldSpec;
    switch (field) {
    case JobField::Scheduled:
        return {"jobScheduled", Input::Flag, Spec::tr("Make backups")};
    case JobField::When:
        return {"jobWhen", Input::Line, Spec::tr("When"), Spec::tr("03:00, hourly or every 15m")};
    case JobField::Keep:
        return {"jobKeep", Input::Line, Spec::tr("Backups kept"), QString::number(BackupSchedule().keep)};
    case JobField::BackupServers:
        return {"jobBackupServer", Input::Line, Spec::tr("On the servers"),
                Spec::tr("the first, or db1 db2")};
    case JobField::HandTo:
        return {"jobHandTo", Input::Line, Spec::tr("Then run"),
                uR"(rclone sync "$BACKUP_FOLDER" "s3:bucket/$BACKUP_NAME")"_s};
    case JobField::BackupNumber:
        return {"jobBackupNumber", Input::Line, Spec::tr("Backup no."), Spec::tr("the newest")};
    default:
        return {"jobBackupFolder", Input::Folder, Spec::tr("Backups"),
                Spec::tr("their folder on this machine")};
    }
}

JobFieldSet scheduleFields()
{
    using enum JobField;
    return {{Scheduled, When, Keep, BackupServers, HandTo}};
}

JobFieldSet rebuildFields()
{
    using enum JobField;
    return {{Cluster, Servers, BackupFolder, Authority},
            {BackupNumber, PerServer, Zones, Addresses, PeerAddresses, ServerFolder, BasePort, Bundle,
             SshConfig}};
}

JobWords rebuildWords(const JobRequest& request)
{
    return {request.cluster.isEmpty()
                ? JobWords::tr("Rebuild a cluster from a backup")
                : JobWords::tr("Rebuild %1 from a backup").arg(visibleText(request.cluster)),
            JobWords::tr(
                "For a cluster that has lost all its servers. New servers get its keys, users, settings "
                "and schedule. With the saved authority, clients keep their certificates and access tokens."),
            JobWords::tr("Rebuild")};
}

JobTexts backupTextsOf(const JobRequest& request)
{
    const BackupSchedule schedule = request.backup.value_or(ScheduleChange()).appliedTo({});
    return {
        {JobField::Scheduled, request.backup ? u"true"_s : QString()},
        {JobField::When, schedule.when},
        {JobField::Keep, QString::number(schedule.keep)},
        {JobField::BackupServers, schedule.servers.join(u' ')},
        {JobField::HandTo, schedule.handTo},
        {JobField::BackupFolder, request.backupFolder},
        {JobField::BackupNumber, request.backupNumber ? QString::number(*request.backupNumber) : QString()}};
}

QString readBackupField(JobField field, const QString& text, JobRequest& request)
{
    if (field == JobField::BackupFolder) {
        request.backupFolder = pathInField(text);
        return text.isEmpty() ? JobFieldSpec::tr("Choose the folder that has the backups.") : QString();
    }
    if (field == JobField::BackupNumber) {
        int number = 0;
        const QString wrong = readCount(text, 1, std::numeric_limits<int>::max(), number);
        request.backupNumber = text.isEmpty() ? std::nullopt : std::optional(number);
        return wrong;
    }
    if (field == JobField::Scheduled)
        request.backup =
            text.isEmpty() ? std::nullopt : std::optional(request.backup.value_or(ScheduleChange()));
    return request.backup ? readScheduleField(field, text, *request.backup) : QString();
}

QStringList backupArguments(const JobRequest& request)
{
    if (request.kind == JobKind::Schedule)
        return request.backup ? scheduleArguments(*request.backup) : QStringList{u"--off"_s};
    QStringList words;
    if (request.rebuilds)
        words << u"--from-backup"_s << request.backupFolder;
    if (request.backupNumber)
        words << u"--number"_s << QString::number(*request.backupNumber);
    return words;
}

} // namespace ringmaster
