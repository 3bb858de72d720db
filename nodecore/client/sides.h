// SPDX-License-Identifier: GPL-3.0-or-later
// The groups into which a network split divides the running members, and what each group can do. Pure.
#pragma once

#include "nodecore/client/cluster_ring.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/engine/ring/availability.h"

namespace ringmaster {

struct ClusterSide {
    QStringList members;       // connected by working links; sorted like the snapshot
    Availability availability; // for requests through these members
    friend bool operator==(const ClusterSide&, const ClusterSide&) = default;
};

// Returns the largest side first. A cluster that is not split has one side, or none if no member runs. ring:
// made from the snapshot.
QList<ClusterSide> sidesOf(const ClusterSnapshot& snapshot, const ClusterRing& ring);

} // namespace ringmaster
