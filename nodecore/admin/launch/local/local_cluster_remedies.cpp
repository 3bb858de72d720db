// SPDX-License-Identifier: GPL-3.0-or-later
// LocalCluster: the remedies for nodes that cannot start.
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/io/sqlite/set_aside.h"

#include <QDir>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The nodes of the known clusters that do not run now may start later.
QList<RunningNode> possibleNodes()
{
    QList<RunningNode> nodes = runningNodes();
    for (const QString& folder : knownClusterFolders(nodes)) {
        const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
        for (const ClusterFile::Node& node : file.nodes)
            nodes.append({.pid = 0,
                          .name = node.name,
                          .cluster = file.cluster,
                          .httpAddress = node.http,
                          .dataFolder = dataFolderIn(QDir(folder).filePath(node.name)),
                          .peerAddress = node.peer});
    }
    return nodes;
}

} // namespace

Result<void> LocalCluster::moveToFreePorts()
{
    QStringList blocked;
    for (const NodeProcess* each : nodes()) {
        if (each->obstacle() == NodeObstacle::PortInUse)
            blocked.append(each->spec().name);
    }
    const Result<void> moved = withFreePorts(file(), blocked, spec().folder, possibleNodes())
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
        return other != &node && other->state() == ProcessState::Serving;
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
    NodeProcessSpec present = processSpecOf(file(), nodes().indexOf(&node), spec().folder);
    // The node's own arguments may have --standby or --replace.
    present.extraArguments = withServices(node.spec().extraArguments, servicesIn(present.extraArguments));
    node.setSpec(std::move(present));
    node.start(onceArguments);
}

} // namespace ringmaster
