// SPDX-License-Identifier: GPL-3.0-or-later
// The processes of a local cluster, in the terms in which a server reports its own.
#pragma once

#include "nodecore/admin/servers/server_status.h"

namespace ringmaster {

class NodeProcess;

// The state is Running, Paused, Stopped, or Ended with its problem. A node that was killed has Ended too.
ProcessStatus processStatusOf(const NodeProcess& node);

// Returns the nodes that are still started, in the order of cluster.json; none if the folder holds no local
// cluster. Reads a few small files for each node, and waits for no node.
QList<ProcessStatus> localProcessesIn(const QString& folder);

} // namespace ringmaster
