// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses names and addresses for the nodes of a local cluster.
#pragma once

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/local_cluster.h"

namespace ringmaster {

// The nodes of a new cluster. Fails with Unavailable if one of the requested ports is in use.
[[nodiscard]] Result<ClusterFile> newClusterFile(const LocalClusterSpec& spec);

// Node `number` (from 1) of an existing cluster. Uses the next free port if its own is in use.
[[nodiscard]] Result<ClusterFile::Node> additionalNode(const ClusterFile& file, int number);

// Returns the file with a free port in place of each port of these nodes that is in use. Fails with Conflict
// if one of the other nodes has a peer address of the file and belongs to another cluster of the same name:
// members remember each other's addresses and know their cluster by its name, so the two clusters would mix.
// folder: of the cluster.
[[nodiscard]] Result<ClusterFile> withFreePorts(ClusterFile file, const QStringList& names,
                                                const QString& folder, const QList<RunningNode>& others);

// How to start the node that has this place in the file. folder: of the cluster.
NodeProcessSpec processSpecOf(const ClusterFile& file, qsizetype index, const QString& folder);

} // namespace ringmaster
