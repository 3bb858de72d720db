// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that take nodes out of a cluster on servers for good.
#pragma once

#include "nodecore/admin/servers/jobs/install_steps.h"

namespace ringmaster {

// How the member gets off the ring: it leaves if it runs, and is removed if it does not. Nothing if it has no
// place on the ring.
std::optional<ChangeRequest> departureOf(const ClusterSnapshot& cluster, const QString& node);
// Checks the change, and adds its step.
[[nodiscard]] Result<void> addDeparture(Job& job, const QList<QUrl>& others, const ChangeRequest& change);

// Takes the nodes off the ring, and adds the farewell of each. A node's data is deleted only if the node has
// handed it over. REQUIRES: none of them is retired.
[[nodiscard]] Result<void> addRetirement(ManagedCluster& cluster, const ClusterSnapshot& members,
                                         const QStringList& nodes);
// Adds steps for those of the nodes that were retired while their servers were away.
void addRemovalOfLeftovers(ManagedCluster& cluster, const QStringList& nodes, NodeData data);
// For a node that is off the ring by then: revokes its key, and removes it from its server if that answers.
void addFarewell(ManagedCluster& cluster, const QString& node, NodeData data);

} // namespace ringmaster
