// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs that give a cluster its nodes and take them away: Create, Add, Retire and Destroy.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// The record is empty, or is that of an earlier run.
[[nodiscard]] Result<void> planCreation(ManagedCluster& cluster);
[[nodiscard]] Result<void> planAddition(ManagedCluster& cluster);
[[nodiscard]] Result<void> planRetirement(ManagedCluster& cluster);
[[nodiscard]] Result<void> planDestruction(ManagedCluster& cluster);

// Fails unless this machine can change the ring: that takes the authority's key, and a cluster that answers.
[[nodiscard]] Result<ClusterSnapshot> membersForChange(ManagedCluster& cluster);
// Adds the steps of nodes that join a running cluster, or of one that takes the tokens of `replaced`.
[[nodiscard]] Result<void> planJoining(ManagedCluster& cluster, const ClusterSnapshot& members,
                                       const QString& replaced = {});

// Fails unless the request has the cluster's name.
[[nodiscard]] Result<void> checkTypedName(const JobRequest& request, const QString& cluster);

} // namespace ringmaster
