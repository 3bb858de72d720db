// SPDX-License-Identifier: GPL-3.0-or-later
// The acts of the page Backups, each from the opening of the folder to its result. They block on the disk and
// on the nodes, so they run on the thread of a BackupWorker, and stop when that thread is asked to.
#pragma once

#include "nodecore/admin/backup/restore_preview.h"
#include "nodecore/admin/backup/take_backup.h"
#include "nodecore/admin/backup/whole_restore.h"
#include "nodecore/admin/servers/backup_fetch.h"

namespace ringmaster {

enum class BackupStage : quint8 { Copying, Verifying, Comparing, Restoring, Pruning, Fetching };

struct BackupProgress {
    BackupStage stage = BackupStage::Copying;
    int segments = 0; // of segmentCount
    qint64 keys = 0;
};
using ReportProgress = std::function<void(const BackupProgress&)>;

struct ListedBackup {
    int number = 0;
    QString problem = {}; // why the manifest cannot be read; the other fields are then empty
    QDateTime began = {};
    QString cluster = {};
    BackupCounts counts = {};
    bool hasUsers = false;
    bool hasAlerts = false;
    qint64 bytes = 0;
    QStringList missing = {}; // members that were not read
};

struct BackupListing {
    QList<ListedBackup> backups; // the newest first
    bool hasUnfinished = false;
};

struct BackupChoice {
    QString folder;
    int number = 0;
};

namespace backup_jobs {

// A folder that does not exist has no backups.
[[nodiscard]] Result<BackupListing> list(const QString& folder);
// record: of a cluster on servers, which is kept beside the backups.
[[nodiscard]] Result<BackupReport> make(const QString& folder, const QList<QUrl>& nodes,
                                        const std::optional<ClusterRecord>& record,
                                        const ReportProgress& report);
// Stops with the agent's stop token. shell: keeps the agent's shell alive.
[[nodiscard]] Result<FetchReport> fetch(const QString& folder, const ServerAgent& server,
                                        const std::shared_ptr<ServerShell>& shell,
                                        const ReportProgress& report);
[[nodiscard]] Result<void> verify(const BackupChoice& choice, const ReportProgress& report);
[[nodiscard]] Result<RestorePreview> preview(const BackupChoice& choice, const QList<QUrl>& nodes,
                                             RestoreOptions options, const ReportProgress& report);
// After an error, nothing was written. A restore that stops later says so in its summary.
[[nodiscard]] Result<RestoreSummary> restore(const BackupChoice& choice, const QList<QUrl>& nodes,
                                             RestoreOptions options, const ReportProgress& report);

} // namespace backup_jobs

} // namespace ringmaster
