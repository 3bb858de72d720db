// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of a schedule of backups that both the manager and the nodes read from the cluster's record.
#pragma once

#include <QJsonValue>
#include <QStringList>

#include <chrono>
#include <optional>

namespace ringmaster {

struct BackupTimes {
    QString calendar = {}; // as systemd's OnCalendar
    std::chrono::seconds interval{0};
};

// when: "03:00", "hourly", "every 15m" or "every 6h". Returns nothing for any other text, and for an interval
// that divides neither an hour nor a day.
std::optional<BackupTimes> backupTimesOf(const QString& when);
// The servers that make the backups.
QStringList backupServersIn(const QJsonValue& schedule);

} // namespace ringmaster
