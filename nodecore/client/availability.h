// SPDX-License-Identifier: GPL-3.0-or-later
// Determines from a snapshot of the cluster whether every key can be read and written. Pure.
#pragma once

#include "nodecore/client/cluster_ring.h"
#include "nodecore/engine/ring/reach/what_if.h"

namespace ringmaster {

// If no node has answered, the availability is unknown, and the sentence is the snapshot's problem. ring:
// made from the snapshot.
Availability availabilityOf(const ClusterSnapshot& snapshot, const ClusterRing& ring);
inline Availability availabilityOf(const ClusterSnapshot& snapshot)
{
    return availabilityOf(snapshot, ClusterRing(snapshot));
}

// Returns the members with the ids of ClusterRing.
std::vector<MemberReach> reachOf(const ClusterSnapshot& snapshot);
// Answers what would still be possible without some members; see WhatIf. lost: indices into snapshot.members.
LossForecast forecastWithout(const QList<int>& lost, const ClusterSnapshot& snapshot,
                             const ClusterRing& ring);

} // namespace ringmaster
