// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs that restart the nodes on servers one after the other: Configure, Upgrade and GoBack.
// rolling_steps.h has their steps.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planConfiguration(ManagedCluster& cluster);
// If a node does not return, that node gets its previous build again, and the job stays unfinished.
[[nodiscard]] Result<void> planUpgrade(ManagedCluster& cluster);
[[nodiscard]] Result<void> planGoingBack(ManagedCluster& cluster);

} // namespace ringmaster
