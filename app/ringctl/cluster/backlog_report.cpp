// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/backlog_report.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/protocol/words/backlog_words.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>
#include <array>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct BackgroundTask {
    QLatin1StringView section; // of the statistics
    QLatin1StringView name;
    QLatin1StringView item;
};

constexpr std::array<BackgroundTask, 2> backgroundTasks{{
    {field::reaper, "Reaping"_L1, "tombstone"_L1},
    {"expiry"_L1, "Expiry"_L1, "expired key"_L1},
}};

// The sum over the nodes that are behind. Each item has one leader, so none counts twice.
struct ClusterBacklog {
    QStringList nodes;
    qint64 items = 0;
    qint64 overdueMs = 0;
    QString reason;
};

ClusterBacklog backlogOf(const BackgroundTask& task, const StatsByNode& stats)
{
    constexpr qint64 toleratedMs = 60'000;
    constexpr qsizetype longestReason = 300;
    ClusterBacklog sum;
    for (auto node = stats.begin(); node != stats.end(); ++node) {
        const QJsonValue section = node->value(task.section);
        const qint64 items = section[backlog_word::items].toInteger();
        const qint64 overdueMs = section[backlog_word::overdueMs].toInteger();
        const QString reason = section[field::waitsFor].toString();
        if (items == 0 || (overdueMs <= toleratedMs && reason.isEmpty()))
            continue;
        sum.nodes += node.key();
        sum.items += items;
        sum.overdueMs = std::max(sum.overdueMs, overdueMs);
        if (sum.reason.isEmpty())
            sum.reason = reason.left(longestReason);
    }
    return sum;
}

} // namespace

QStringList BacklogReport::lines() const
{
    QStringList lines;
    for (const BackgroundTask& task : backgroundTasks) {
        const ClusterBacklog backlog = backlogOf(task, stats);
        if (backlog.nodes.isEmpty())
            continue;
        lines += u"%1 is %2 and up to %3 s behind on %4%5."_s.arg(
            task.name, counted(backlog.items, task.item), QString::number(backlog.overdueMs / 1000),
            backlog.nodes.join(u", "_s),
            backlog.reason.isEmpty() ? QString() : u": %1"_s.arg(backlog.reason));
    }
    return lines;
}

QString BacklogReport::fingerprint() const
{
    QStringList parts;
    for (const BackgroundTask& task : backgroundTasks)
        parts += backlogOf(task, stats).nodes.join(u',');
    return parts.join(u';');
}

void BacklogReport::addTo(QJsonObject& member, const QString& node) const
{
    for (const BackgroundTask& task : backgroundTasks) {
        if (const QJsonValue object = stats[node].value(task.section); object.isObject())
            member.insert(task.section, object);
    }
}

} // namespace ringmaster::ctl
