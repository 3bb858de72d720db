// SPDX-License-Identifier: GPL-3.0-or-later
// The node processes of a cluster on this machine: their report, and the commands that act on them.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster::ctl {

QString stateName(const LocalCluster& cluster, const NodeProcess& node);
QJsonObject clusterJson(const LocalCluster& cluster);
void printCluster(const LocalCluster& cluster);
qsizetype servingNodes(const LocalCluster& cluster);
void stopAndWait(LocalCluster& cluster);
void stopAndWait(const QList<NodeProcess*>& nodes);

ExitCode stopLocalCluster(const Invocation& in);
ExitCode showLocalCluster(const Invocation& in);
// These two take the node from the first argument.
ExitCode actOnLocalNode(const Invocation& in, NodeAct act);
[[nodiscard]] Result<QStringList> localLogOf(const Invocation& in, int lines);

} // namespace ringmaster::ctl
