// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Start and Stop, for all nodes at once. A server that does not answer keeps no other from its part,
// but the job then fails.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Also brings each server's files, certificates, units and timer up to date, and moves nodes to new
// addresses.
[[nodiscard]] Result<void> planStart(ManagedCluster& cluster);
[[nodiscard]] Result<void> planStop(ManagedCluster& cluster);

} // namespace ringmaster
