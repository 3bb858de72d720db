// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/local_status.h"

#include "nodecore/admin/launch/local/new_nodes.h"

namespace ringmaster {

ProcessStatus processStatusOf(const NodeProcess& node)
{
    using enum ProcessStatus::State;
    ProcessStatus status{.node = node.spec().name, .state = Stopped, .pid = node.pid()};
    if (node.pid() != 0) {
        status.state = node.isSuspended() ? Paused : Running;
    } else if (node.state() == NodeProcess::State::Died) {
        status.state = Ended;
        status.problem = node.lastProblem();
        status.needsRejoin = node.obstacle() == NodeObstacle::DamagedData;
    }
    return status;
}

QList<ProcessStatus> localProcessesIn(const QString& folder)
{
    const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
    QList<ProcessStatus> processes;
    for (qsizetype index = 0; index < file.nodes.size(); ++index) {
        if (file.nodes.at(index).isDone)
            continue;
        NodeProcess node(processSpecOf(file, index, folder), {});
        node.adoptRunning();
        processes.append(processStatusOf(node));
    }
    return processes;
}

} // namespace ringmaster
