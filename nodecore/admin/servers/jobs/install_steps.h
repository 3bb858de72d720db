// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that bring nodes onto servers and take them off again.
#pragma once

#include "nodecore/admin/servers/jobs/placement.h"

namespace ringmaster {

// Uploads, checks the ports between the servers and the options, and certifies the nodes. The nodes can then
// be started. If a check fails, the servers are left as they were, and the job is forgotten.
// afterPortCheck: adds steps that cannot be taken back.
void addInstallation(ManagedCluster& cluster, const Newcomers& newcomers,
                     const std::function<void()>& afterPortCheck = {});
// The nodes are on the ring now.
[[nodiscard]] Result<void> admitNodes(ManagedCluster& cluster, const QStringList& nodes);

// Lets systemd supervise the server's nodes where it can.
[[nodiscard]] Result<void> superviseNodesOn(const ManagedCluster& cluster, const QString& server);
// Adds a note for each of these servers whose nodes would stay down after a reboot.
void noteServersWithoutSystemd(ManagedCluster& cluster, const QStringList& servers);

// Returns the newest peer protocol of the node's build, or fails if the build refuses the node's options.
[[nodiscard]] Result<int> checkNodeOptions(const ManagedCluster& cluster, const NodeRecord& node);

enum class NodeData { Keep, Delete };
// Ends the nodes and removes their files; all files of the cluster if `isLast`. Backups stay.
[[nodiscard]] Result<void> removeFromServer(const ManagedCluster& cluster, const QString& server,
                                            const QStringList& nodes, NodeData data, bool isLast);
// Removes the cluster's files from the folder of this machine, and the folder if it is empty then.
void removeRecordFolder(const QString& folder);

} // namespace ringmaster
