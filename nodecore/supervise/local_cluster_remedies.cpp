// SPDX-License-Identifier: GPL-3.0-or-later
// LocalCluster: the remedies for nodes that cannot start.
#include "nodecore/sqlite/set_aside.h"
#include "nodecore/supervise/cluster_folder.h"
#include "nodecore/supervise/local_cluster.h"
#include "nodecore/supervise/new_nodes.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> LocalCluster::moveToFreePorts()
{
    QStringList blocked;
    for (const NodeProcess* each : nodes()) {
        if (each->obstacle() == NodeObstacle::PortInUse)
            blocked.append(each->spec().name);
    }
    const Result<void> moved = withFreePorts(file(), blocked, spec().folder, runningNodes())
                                   .and_then([this](const ClusterFile& next) { return replaceFile(next); });
    if (!moved)
        return moved;
    for (const QString& name : std::as_const(blocked))
        startWithPresentSpec(*node(name));
    return {};
}

Result<QString> LocalCluster::setDataAside(NodeProcess& node)
{
    const bool canBeFilled = std::any_of(nodes().begin(), nodes().end(), [&node](const NodeProcess* other) {
        return other != &node && other->state() == NodeProcess::State::Serving;
    });
    if (!canBeFilled)
        return failure(ErrorCode::Unavailable,
                       u"No other node serves, so none could fill %1 again. Nothing was "
                       "changed. Start the other nodes first."_s.arg(node.spec().name));
    const Result<QString> folder = setStoreAside(dataFolderIn(node.spec().folder));
    if (folder)
        startWithPresentSpec(node);
    return folder;
}

void LocalCluster::readmit(NodeProcess& node)
{
    startWithPresentSpec(node, {u"--rejoin"_s, u"--standby"_s});
}

// The spec may be out of date: the node that founded the cluster, for example, was given nobody to join.
void LocalCluster::startWithPresentSpec(NodeProcess& node, const QStringList& onceArguments)
{
    if (node.pid() != 0)
        return;
    node.setSpec(processSpecOf(file(), nodes().indexOf(&node), spec().folder));
    node.start(onceArguments);
}

} // namespace ringmaster
