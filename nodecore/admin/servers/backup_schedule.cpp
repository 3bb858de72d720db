// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/backup_schedule.h"

#include "nodecore/protocol/health/backup_times.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

ScheduleChange ScheduleChange::to(const BackupSchedule& schedule)
{
    return {
        .servers = schedule.servers, .when = schedule.when, .keep = schedule.keep, .handTo = schedule.handTo};
}

BackupSchedule ScheduleChange::appliedTo(BackupSchedule schedule) const
{
    if (!servers.isEmpty())
        schedule.servers = servers;
    schedule.when = when.value_or(schedule.when);
    schedule.keep = keep.value_or(schedule.keep);
    schedule.handTo = handTo.value_or(schedule.handTo);
    return schedule;
}

Result<void> checkSchedule(const BackupSchedule& schedule)
{
    constexpr qsizetype longestCommand = 4000;
    static const QRegularExpression control(u"\\p{Cc}"_s);
    if (schedule.keep < 1 || schedule.keep > BackupSchedule::mostKept)
        return failure(ErrorCode::Malformed, u"Keep 1 to %1 backups."_s.arg(BackupSchedule::mostKept));
    if (schedule.handTo.size() > longestCommand || schedule.handTo.contains(control))
        return failure(ErrorCode::Malformed,
                       u"The command for backups must be one line of at most %1 characters. Put a longer one "
                       "into a script on the servers."_s.arg(longestCommand));
    return calendarOf(schedule.when).transform([](const QString&) {});
}

Result<QString> calendarOf(const QString& when)
{
    if (const std::optional<BackupTimes> times = backupTimesOf(when))
        return times->calendar;
    return failure(
        ErrorCode::Malformed,
        u"\"%1\" is no time for backups. Use one such as 03:00, hourly, \"every 15m\" or \"every 6h\"; "
        "the interval must divide an hour or a day."_s.arg(when));
}

QJsonObject scheduleJson(const BackupSchedule& schedule)
{
    return scheduleJson(ScheduleChange::to(schedule));
}

QJsonObject scheduleJson(const ScheduleChange& change)
{
    // Earlier releases know only one server.
    QJsonObject json{{u"server"_s, change.servers.value(0)},
                     {u"servers"_s, QJsonArray::fromStringList(change.servers)}};
    if (change.when)
        json.insert("when"_L1, *change.when);
    if (change.keep)
        json.insert("keep"_L1, *change.keep);
    if (change.handTo)
        json.insert("hand_to"_L1, *change.handTo);
    return json;
}

std::optional<BackupSchedule> scheduleFrom(const QJsonValue& value)
{
    const std::optional<ScheduleChange> change = scheduleChangeFrom(value);
    return change ? std::optional(change->appliedTo({})) : std::nullopt;
}

std::optional<ScheduleChange> scheduleChangeFrom(const QJsonValue& value)
{
    if (!value.isObject())
        return std::nullopt;
    ScheduleChange change{.servers = backupServersIn(value)};
    if (value["when"_L1].isString())
        change.when = value["when"_L1].toString();
    if (value["keep"_L1].isDouble())
        change.keep = value["keep"_L1].toInt();
    if (value["hand_to"_L1].isString())
        change.handTo = value["hand_to"_L1].toString();
    return change;
}

} // namespace ringmaster
