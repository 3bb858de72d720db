// SPDX-License-Identifier: GPL-3.0-or-later
// Looks once at all servers of a cluster, for a program that has no Supervisor. Calls block.
#pragma once

#include "nodecore/admin/health/health_check.h"
#include "nodecore/admin/servers/record_copies.h"

namespace ringmaster {

// Looks at the servers, and opens the way to the nodes that run.
ManagerView surveyServers(ServerShell& shell, const QString& folder, ClusterRecord record);

// For a folder without a cluster, as on a machine that has replaced a lost one.
ClusterHealth healthOfUnknownFolder(const QString& folder, const QDateTime& now);

} // namespace ringmaster
