// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/backup/schedule_command.h"

#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "nodecore/base/typed_text.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<ScheduleChange> scheduleChangeOf(const Invocation& in)
{
    ScheduleChange change;
    if (in.isSet(u"on"_s))
        change.servers = typedList(in.value(u"on"_s));
    if (in.isSet(u"when"_s))
        change.when = in.value(u"when"_s);
    if (in.isSet(u"hand-to"_s))
        change.handTo = in.value(u"hand-to"_s);
    if (!in.isSet(u"keep"_s))
        return change;
    return in.intValue(u"keep"_s, 1, BackupSchedule::mostKept).transform([&change](int count) {
        change.keep = count;
        return change;
    });
}

ExitCode runScheduleCommand(const Invocation& in)
{
    const bool sets =
        in.isSet(u"when"_s) || in.isSet(u"keep"_s) || in.isSet(u"on"_s) || in.isSet(u"hand-to"_s);
    if (QList{sets, in.isSet(u"off"_s), in.isSet(u"now"_s)}.count(true) != 1)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"Give a schedule, such as --when 03:00, or --off, or --now. \"ringctl cluster status\" "
                    "shows the present one."_s,
                    in.json);
    if (!sets)
        return runJob(in, JobRequest{.kind = in.isSet(u"now"_s) ? JobKind::BackUp : JobKind::Schedule});
    return runJob(in, scheduleChangeOf(in).transform([](const ScheduleChange& change) {
        return JobRequest{.kind = JobKind::Schedule, .backup = change};
    }));
}

} // namespace

Command scheduleCommand()
{
    return {
        .name = u"cluster schedule"_s,
        .arguments = {},
        .summary = u"Let servers back the cluster up and verify the backup, on a schedule or now."_s,
        .help =
            u"What you do not name stays as it is. A schedule needs systemd with lingering on its servers. "
            "Each keeps its backups in the folder \"backups\" of the cluster's folder there. \"ringctl "
            "cluster status\" shows the last result."_s,
        .options =
            {{u"when"_s,
              u"A time of day on the server (default 03:00), hourly, or such as \"every 15m\" and \"every 6h\"."_s,
              u"WHEN"_s},
             {u"keep"_s, u"How many backups to keep (default 14)."_s, u"N"_s},
             {u"on"_s,
              u"The servers of the cluster that each make and keep them, with commas (default: the first)."_s,
              u"SERVERS"_s},
             {u"hand-to"_s,
              u"A command that each of these servers runs after a good backup, to copy $BACKUP_FOLDER to a "
              u"place "
              "named $BACKUP_NAME. '' ends that."_s,
              u"COMMAND"_s},
             {u"off"_s, u"End the schedule. The backups stay."_s},
             {u"now"_s,
              u"Make a backup now, on another server if those of the schedule are away. The schedule stays."_s}},
        .run = runScheduleCommand};
}

} // namespace ringmaster::ctl
