// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Renew and NewAuthority. Nodes load changed certificates by themselves, so none restarts.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planRenewal(ManagedCluster& cluster);
[[nodiscard]] Result<void> planNewAuthority(ManagedCluster& cluster);

enum class NodeKeys { Keep, Replace };
// Certifies the nodes, saves the record, and then sends the certificates: no key reaches a server that the
// record could not revoke. Only a node in the phase New gets a key if it has none.
[[nodiscard]] Result<void> certifyNodes(ManagedCluster& cluster, const QStringList& nodes, NodeKeys keys);

} // namespace ringmaster
