// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of a local cluster, which cluster.json keeps as arguments of ringnode and as Redis addresses.
#pragma once

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/servers/job_request.h"

namespace ringmaster {

// Like checkSettings(), and also refuses the options that a local cluster sets itself.
[[nodiscard]] Result<void> checkLocalSettings(const JobRequest& request);
// Asks "ringnode --check", and blocks meanwhile. folder: of the cluster; it need not exist yet.
[[nodiscard]] Result<void> checkLocalOptions(const QString& program, const ClusterFile& file,
                                             const QString& folder);

// Returns the options of a command line of ringnode.
NodeSettings settingsOfArguments(const QStringList& arguments);
// "redis" has the port of the first node.
NodeSettings settingsOf(const ClusterFile& file);

// arguments: of a ClusterFile. Leaves "redis" out, because each node has its own port.
QStringList withSettings(QStringList arguments, JobRequest request);
// With "redis" the nodes take free ports from that one on; with 6379 they take any, or keep their own.
[[nodiscard]] Result<ClusterFile> withSettings(ClusterFile file, const JobRequest& request);
// Writes the request into the folder's cluster.json, or fails without changes. Restarts nothing.
[[nodiscard]] Result<void> storeSettings(const QString& folder, const JobRequest& request);

} // namespace ringmaster
