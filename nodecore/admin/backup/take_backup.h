// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a backup of a running cluster. resources/manual/operating/backup.md says what it contains.
#pragma once

#include "nodecore/admin/backup/backup_folder.h"
#include "nodecore/admin/backup/cluster_port.h"

namespace ringmaster {

struct BackupOptions {
    QList<QUrl> nodes;            // to ask for the members
    std::optional<int> keep = {}; // afterwards, remove all backups but this many; at least 1
    std::chrono::milliseconds patience = std::chrono::seconds(30); // with a segment that cannot be read
    std::function<void(int segments, qint64 keys)> progress = {};  // after each segment
};

struct BackupReport {
    Manifest manifest;
    qint64 fetchedBytes = 0; // from the nodes
    qint64 writtenBytes = 0; // to new data files
    int removedBackups = 0;
    QStringList warnings; // sentences
};

// Adds a backup to the folder. Copies only the slots that differ from the newest backup, or from an
// interrupted one. After an error or an interruption the earlier backups are unchanged, and the next call
// continues. Errors: Conflict if the folder belongs to another cluster; QuorumNotMet if as many members
// cannot be read as SourceSurvey::copiesOfWrite().
[[nodiscard]] Result<BackupReport> takeBackup(ClusterPort& port, BackupFolder& folder,
                                              const BackupOptions& options);

} // namespace ringmaster
