// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that the servers reach each other's ports, before a new node depends on them.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// The uploaded ringctl listens in place of these nodes, which must not run, and all servers try their ports.
// Their servers also try the ports of the nodes that run. A server without ringctl takes no part. Fails with
// Conflict if a port is closed.
[[nodiscard]] Result<void> checkPortsBetween(const ManagedCluster& cluster, const QStringList& nodes);

} // namespace ringmaster
