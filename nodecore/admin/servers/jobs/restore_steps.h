// SPDX-License-Identifier: GPL-3.0-or-later
// The steps that bring the backup of a request into a new cluster. Each can be repeated.
#pragma once

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Reads the whole backup, so that a damaged one is found before a server is changed.
void addVerification(Job& job, const Manifest& manifest);
// Restores the prefixes, the keys and the users, and then the schedule: no empty cluster is ever backed up.
void addRestore(ManagedCluster& cluster);

} // namespace ringmaster
