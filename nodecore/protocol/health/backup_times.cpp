// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/backup_times.h"

#include <QRegularExpression>
#include <QTime>
#include <QVariant>

namespace ringmaster {

using namespace Qt::StringLiterals;

std::optional<BackupTimes> backupTimesOf(const QString& when)
{
    static const QRegularExpression interval(u"\\Aevery (\\d{1,2}) ?([mh])\\z"_s);
    if (when == u"hourly")
        return BackupTimes{.calendar = when, .interval = std::chrono::hours(1)};
    if (const QTime time = QTime::fromString(when, u"h:mm"_s); time.isValid())
        return BackupTimes{.calendar = u"*-*-* "_s + time.toString(u"HH:mm"_s),
                           .interval = std::chrono::days(1)};
    const QRegularExpressionMatch match = interval.match(when);
    const int count = match.captured(1).toInt();
    const bool isMinutes = match.captured(2) == u"m";
    const int whole = isMinutes ? 60 : 24;
    if (count <= 0 || count >= whole || whole % count != 0)
        return std::nullopt;
    if (isMinutes)
        return BackupTimes{.calendar = u"*-*-* *:0/%1"_s.arg(count), .interval = std::chrono::minutes(count)};
    return BackupTimes{.calendar = u"*-*-* 0/%1:00"_s.arg(count), .interval = std::chrono::hours(count)};
}

QStringList backupServersIn(const QJsonValue& schedule)
{
    const QStringList servers = schedule["servers"_L1].toVariant().toStringList();
    const QString only = schedule["server"_L1].toString(); // Earlier releases know only one server.
    return servers.isEmpty() && !only.isEmpty() ? QStringList{only} : servers;
}

} // namespace ringmaster
