// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Renew and NewAuthority, and the certificates that any job renews. All of it needs only ssh, and
// only the servers that answer: the others get theirs from the first job after their return. Nodes load
// changed certificates by themselves, so none restarts.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planRenewal(ManagedCluster& cluster);
[[nodiscard]] Result<void> planNewAuthority(ManagedCluster& cluster);

// Adds a step for the certificates that are due, or a note if this machine lacks the authority's key. See
// certificate_rules.h; a certificate is also due if it lacks an address of its node.
void addDueCertificates(ManagedCluster& cluster);
// True if the certificate on the node's server lacks one of its addresses, or a DNS name of the request.
bool lacksHostOf(const ManagedCluster& cluster, const NodeRecord& node);
// Fails with the remedy if the nodes would refuse this machine or each other.
[[nodiscard]] Result<void> checkCertificatesValid(const ManagedCluster& cluster);

enum class NodeKeys { Keep, Replace };
// Certifies the nodes, saves the record, and then sends the certificates: no key reaches a server that the
// record could not revoke. A member that has no key gets one only in the job Mend. A key that
// is revoked, or that another authority has certified, is always replaced.
[[nodiscard]] Result<void> certifyNodes(ManagedCluster& cluster, const QStringList& nodes, NodeKeys keys);

} // namespace ringmaster
