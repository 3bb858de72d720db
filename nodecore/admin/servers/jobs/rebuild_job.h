// SPDX-License-Identifier: GPL-3.0-or-later
// The job Create for a cluster that succeeds another one: with a saved authority, a backup, or both. Without
// either, these functions leave the job as it is.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Completes the request from its backup, so that the record has all that another run needs. Call this first.
[[nodiscard]] Result<void> completeRebuildRequest(ManagedCluster& cluster);
// Call this after ManagedCluster::open(). Forgets the record, in memory, if no server holds its cluster any
// more; the job then founds a new cluster in the same folder.
[[nodiscard]] Result<void> forgetLostCluster(ManagedCluster& cluster);
// Plans the steps of planCreation(), with the authority before them and the restore after them.
[[nodiscard]] Result<void> planSuccession(ManagedCluster& cluster);

} // namespace ringmaster
