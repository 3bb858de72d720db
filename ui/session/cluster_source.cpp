// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/cluster_source.h"

#include "nodecore/admin/health/health_check.h"

#include <algorithm>

namespace ringmaster {

QList<ProcessStatus> withServing(QList<ProcessStatus> processes, const ClusterSnapshot& snapshot)
{
    for (ProcessStatus& process : processes) {
        if (process.state != ProcessState::Running)
            continue;
        const MemberSnapshot* member =
            snapshot.connected ? findMember(snapshot.members, process.node) : nullptr;
        const bool hasStarted =
            member != nullptr && (member->reachable ? member->state == MemberState::Ready
                                                    : process.uptimeSeconds > longestStartSeconds);
        process.state = hasStarted ? ProcessState::Serving : ProcessState::Starting;
    }
    return processes;
}

ClusterSnapshot withProcesses(ClusterSnapshot snapshot, const QList<ProcessStatus>& processes)
{
    QStringList silent;
    for (MemberSnapshot& member : snapshot.members) {
        const auto process = std::ranges::find(processes, member.name, &ProcessStatus::node);
        if (process == processes.end() || member.hasAnswered || !process->isSeen() || process->isAwake())
            continue;
        member.reachable = false;
        member.isAwaited = false;
        member.unreachableMs = std::max(member.unreachableMs, process->sinceMs);
        member.requestsPerSecond = 0;
        silent.append(member.name);
    }
    for (MemberSnapshot& member : snapshot.members)
        member.cannotReach.removeIf([&](const QString& other) { return silent.contains(other); });
    return snapshot;
}

NodeClient& ClusterSource::clientOf(const QString& member)
{
    return m_clients.setAddress(member, addressOf(member));
}

QUrl ClusterSource::addressOf(const QString& member) const
{
    const MemberSnapshot* found = findMember(snapshot().members, member);
    return found != nullptr ? found->url() : QUrl();
}

void ClusterSource::checkHealth(const QList<Finding>& earlier, QObject* context,
                                std::function<void(ClusterHealth)> done)
{
    ringmaster::checkHealth(client(), {}, earlier, context, std::move(done));
}

QList<ProcessStatus> ClusterSource::processes() const
{
    const NodeProcesses* managed = nodeProcesses();
    return managed != nullptr ? withServing(managed->status(), snapshot()) : QList<ProcessStatus>();
}

void ClusterSource::act(const QString& node, NodeAct act)
{
    if (NodeProcesses* managed = nodeProcesses())
        managed->act(node, act);
    else if (!managesProcesses())
        Q_EMIT refused(tr("These nodes run elsewhere; they are started and stopped there."));
}

} // namespace ringmaster
