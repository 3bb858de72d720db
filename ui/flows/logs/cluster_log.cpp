// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/cluster_log.h"

#include "nodecore/base/env/log_line.h"

#include <algorithm>

namespace ringmaster {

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
    for (Followed& log : m_logs) {
        for (const QString& line : log.tail.takeNew()) {
            if (const std::optional<LogLineParts> parts = readTextLine(line)) {
                log.lastMs = std::max(log.lastMs, parts->atMs);
                records.append({log.lastMs, parts->severity, log.node, parts->text});
            } else if (!line.isEmpty()) {
                records.append({log.lastMs, Severity::Warning, log.node, line});
            }
        }
    }
    std::stable_sort(records.begin(), records.end(),
                     [](const LogRecord& a, const LogRecord& b) { return a.atMs < b.atMs; });
    return records;
}

} // namespace ringmaster
