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
// Returns only the members of the sides, in the same order.
QList<QStringList> groupsOf(const ClusterSnapshot& snapshot);

using CutLink = QPair<QString, QString>; // the smaller name first
// Returns the links between running members that fail in one or both directions; sorted.
QList<CutLink> cutLinksOf(const ClusterSnapshot& snapshot);

// Returns the snapshot without cuts, in which only the members are reachable that `member` reaches.
ClusterSnapshot seenFrom(const QString& member, const ClusterSnapshot& snapshot);

// The part of availabilityOf() for a cluster with cut links. The slots are those of the largest side.
// REQUIRES: cutLinksOf(snapshot) is not empty.
Availability availabilityWithCuts(const ClusterSnapshot& snapshot, const ClusterRing& ring);

} // namespace ringmaster
