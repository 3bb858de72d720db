// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/cluster_log.h"

#include "nodecore/base/env/log_line.h"

#include <algorithm>

namespace ringmaster {

QList<LogRecord> recordsOfLines(const QStringList& lines, const QString& node, qint64& lastMs)
{
    QList<LogRecord> records;
    for (const QString& line : lines) {
        if (const std::optional<LogLineParts> parts = readTextLine(line)) {
            lastMs = std::max(lastMs, parts->atMs);
            records.append({lastMs, parts->severity, node, parts->text});
        } else if (!line.isEmpty()) {
            records.append({lastMs, Severity::Warning, node, line});
        }
    }
    return records;
}

void ClusterLog::follow(const QString& node, const QString& file)
{
    const bool isFollowed =
        std::any_of(m_logs.begin(), m_logs.end(), [&](const Followed& log) { return log.node == node; });
    if (!isFollowed)
        m_logs.append({.node = node, .tail = LogTail(file)});
}

QList<LogRecord> ClusterLog::takeNew()
{
    QList<LogRecord> records;
    for (Followed& log : m_logs)
        records += recordsOfLines(log.tail.takeNew(), log.node, log.lastMs);
    std::stable_sort(records.begin(), records.end(),
                     [](const LogRecord& a, const LogRecord& b) { return a.atMs < b.atMs; });
    return records;
}

} // namespace ringmaster
