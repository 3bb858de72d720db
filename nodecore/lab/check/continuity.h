// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how much a cluster still promises about a key, after its members or its ring have changed. Pure.
//
// The exceptions are those of resources/manual/guarantees.md. Killed nodes, cut links, full disks and
// wrong clocks are no exceptions.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

namespace ringmaster::check {

// Ordered: a later value promises less.
enum class Continuity {
    Steady,
    // A single primary may be cut off and still use the old ring. Only strict majorities must overlap.
    RingChanged,
    // A disk was lost, a member was removed, or N has changed. No read has to see an earlier write.
    StoreLost,
};

// Returns the number of primaries of a key: N, or fewer if the ring has fewer members.
int replicasIn(const ClusterSnapshot& cluster);
// Returns the names of the members that have tokens.
QStringList ringMembers(const ClusterSnapshot& cluster);
// Returns the addresses of the ring's reachable members.
QList<QUrl> reachableUrls(const ClusterSnapshot& cluster);

// Needs only the members of the snapshots, not their tokens. Pass one snapshot twice to find changes that are
// under way.
Continuity continuityBetween(const ClusterSnapshot& before, const ClusterSnapshot& now);

} // namespace ringmaster::check
