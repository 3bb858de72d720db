// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs that restart one node after the other: Configure, Upgrade and GoBack. A node that was stopped on
// purpose stays down, and takes the change at its next start.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// If a node does not return, all nodes get their previous settings again.
[[nodiscard]] Result<void> planConfiguration(ManagedCluster& cluster);
// If a node does not return, that node gets its previous build again, and the job stays unfinished.
[[nodiscard]] Result<void> planUpgrade(ManagedCluster& cluster);
[[nodiscard]] Result<void> planGoingBack(ManagedCluster& cluster);

// "cache-mb = 128, history as by default"
QString settingsText(const JobRequest& request);

} // namespace ringmaster
