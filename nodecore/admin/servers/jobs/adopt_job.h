// SPDX-License-Identifier: GPL-3.0-or-later
// The job Adopt: this machine takes over a cluster from the record on its servers. For a cluster that the
// release 622b8899 has launched, which has no record, it makes one. No node restarts.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// The cluster is not opened yet.
[[nodiscard]] Result<void> planAdoption(ManagedCluster& cluster, ServerShell& shell);

} // namespace ringmaster
