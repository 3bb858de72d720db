// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces members without a change of the ring: each starts on its new server with its old name, a new key
// and an empty store, and the other members refill it. That needs no majority, and waits for no member that
// is down.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// servers: the new one of each node, as the request names it. ring: empty if no node answers.
[[nodiscard]] Result<void> addRefill(ManagedCluster& cluster, const ClusterSnapshot& ring,
                                     const QMap<QString, QString>& servers);

// Adds steps that wait until these nodes are refilled, or a note if other nodes are down.
void addWaitForRefill(ManagedCluster& cluster, const QStringList& nodes);

// Returns the members that have lost their store and are not refilled yet, apart from these.
QStringList emptyMembersBesides(const ClusterSnapshot& ring, const QStringList& nodes);
// Waits until there is no such member, and returns the ring. Fails if a refill cannot end.
[[nodiscard]] Result<ClusterSnapshot> awaitOtherRefills(const Step& step, const ManagedCluster& cluster,
                                                        const QStringList& nodes);

// Fails unless a member runs that could refill these nodes.
[[nodiscard]] Result<void> checkSomeMemberStays(const ManagedCluster& cluster, const QStringList& emptied);

} // namespace ringmaster
