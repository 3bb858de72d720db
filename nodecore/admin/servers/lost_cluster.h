// SPDX-License-Identifier: GPL-3.0-or-later
// What is left of a cluster that has lost its servers: a backup, and the record that lies beside it. Blocks
// on the disk.
#pragma once

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/servers/cluster_record.h"

namespace ringmaster {

inline constexpr QLatin1StringView recordBesideBackups("cluster-record.json");

struct LostCluster {
    Manifest manifest;
    std::optional<ClusterRecord> record; // a backup of an earlier release has none

    // Reads the backup that the request names. known: the record of this machine, which is taken if it is a
    // later one of the same cluster.
    [[nodiscard]] static Result<LostCluster> read(const JobRequest& request,
                                                  const std::optional<ClusterRecord>& known = {});

    // Returns the request with the name, the settings, the ports and the schedule of this cluster, where it
    // has none of its own. N, R and W shrink to the number of new nodes.
    JobRequest completed(JobRequest request) const;
};

// Keeps a copy of the record in a folder that has backups. scripts/run_backup.sh does the same on a server.
[[nodiscard]] Result<void> keepRecordWithBackups(const ClusterRecord& record, const QString& backupFolder);

} // namespace ringmaster
