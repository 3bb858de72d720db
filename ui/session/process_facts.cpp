// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/process_facts.h"

#include <algorithm>

namespace ringmaster {

bool isRunning(NodeProcess::State state)
{
    return state != NodeProcess::State::Stopped && state != NodeProcess::State::Died;
}

ClusterSnapshot withProcesses(ClusterSnapshot snapshot, const QList<ProcessFacts>& processes)
{
    QStringList silent;
    for (MemberSnapshot& member : snapshot.members) {
        const auto process = std::find_if(processes.begin(), processes.end(),
                                          [&](const ProcessFacts& p) { return p.name == member.name; });
        if (process == processes.end() || member.hasAnswered || process->isUnseen ||
            (isRunning(process->state) && !process->isPaused))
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

} // namespace ringmaster
