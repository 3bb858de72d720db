// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster that the window of the release 622b8899 has launched over ssh. Its servers have FOLDER/n1 with
// data, tls, node.log, node.pid and cluster.name, and an installed ringnode.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Makes the record from what the examined servers hold, with the adoption as its unfinished job.
[[nodiscard]] Result<void> recordEarlierLaunch(ManagedCluster& cluster, const QString& serverFolder);
// Adds the steps that give the servers the record and the nodes a supervisor.
[[nodiscard]] Result<void> addSupervisionOfLaunch(ManagedCluster& cluster, bool hasAuthorityKey);

} // namespace ringmaster
