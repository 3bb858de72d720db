// SPDX-License-Identifier: GPL-3.0-or-later
// Says in a job's plan whether the job gives up acknowledged writes.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Returns W. ring: as a node has told it; empty if none answers.
int writeQuorumOf(const ClusterRecord& record, const ClusterSnapshot& ring);
// Adds a note if a write may be only on the nodes whose stores are given up, or on them and on nodes that are
// down or being refilled.
void noteRiskOfLoss(ManagedCluster& cluster, const ClusterSnapshot& ring, const QStringList& givenUp);
// For a local cluster, of which the ring tells everything.
void noteRiskOfLoss(Job& job, const ClusterSnapshot& ring, const QStringList& givenUp);

} // namespace ringmaster
