// SPDX-License-Identifier: GPL-3.0-or-later
// When the servers of a cluster make backups, and where they keep them. Plain values.
#pragma once

#include "nodecore/base/result.h"

#include <QJsonObject>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct BackupSchedule {
    static constexpr int mostKept = 1'000'000;

    QStringList servers = {};               // each has a timer, and makes and keeps backups of its own
    QString when = QStringLiteral("03:00"); // each day at HH:MM of the server, "hourly", or "every 15m"
    int keep = 14;
    QString handTo = {}; // a command for sh, which each of the servers runs after a good backup
    friend bool operator==(const BackupSchedule&, const BackupSchedule&) = default;
};

// Names only what it changes, so that a machine with an old record cannot undo the changes of another.
struct ScheduleChange {
    QStringList servers = {};
    std::optional<QString> when = {};
    std::optional<int> keep = {};
    std::optional<QString> handTo = {}; // an empty text ends the hand-over

    static ScheduleChange to(const BackupSchedule& schedule);
    BackupSchedule appliedTo(BackupSchedule schedule) const;
    friend bool operator==(const ScheduleChange&, const ScheduleChange&) = default;
};

// Checks all but the servers.
[[nodiscard]] Result<void> checkSchedule(const BackupSchedule& schedule);
// Returns BackupSchedule::when as systemd's OnCalendar, or fails with examples.
[[nodiscard]] Result<QString> calendarOf(const QString& when);

QJsonObject scheduleJson(const BackupSchedule& schedule);
QJsonObject scheduleJson(const ScheduleChange& change);
std::optional<BackupSchedule> scheduleFrom(const QJsonValue& value);
std::optional<ScheduleChange> scheduleChangeFrom(const QJsonValue& value);

} // namespace ringmaster
