// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/backup_jobs.h"

#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/servers/lost_cluster.h"

#include <QThread>

namespace ringmaster::backup_jobs {

namespace {

bool isThreadInterrupted()
{
    return QThread::currentThread()->isInterruptionRequested();
}

class ThreadPort final : public PoolPort {
public:
    bool isInterrupted() const override { return isThreadInterrupted(); }
};

std::function<void(int, qint64)> progressOf(BackupStage stage, const ReportProgress& report)
{
    return [stage, report](int segments, qint64 keys) { report({stage, segments, keys}); };
}

Result<VerifiedBackup> verified(const BackupChoice& choice, const ReportProgress& report)
{
    return VerifiedBackup::open(choice.folder, choice.number, progressOf(BackupStage::Verifying, report),
                                isThreadInterrupted);
}

ListedBackup entryOf(int number, const Result<Manifest>& manifest)
{
    if (!manifest)
        return {.number = number, .problem = manifest.error().message};
    return {.number = number,
            .began = manifest->began,
            .cluster = manifest->cluster,
            .counts = manifest->counts(),
            .hasUsers = manifest->hasUsers(),
            .hasAlerts = manifest->hasAlerts(),
            .bytes = manifest->bytes(),
            .missing = manifest->missing};
}

} // namespace

Result<BackupListing> list(const QString& folder)
{
    if (!QFileInfo::exists(folder))
        return BackupListing();
    return BackupFolder::open(folder, BackupFolder::Access::Read).transform([](const BackupFolder& opened) {
        BackupListing listing{.backups = {}, .hasUnfinished = opened.unfinished().has_value()};
        for (const int number : opened.numbers())
            listing.backups.prepend(entryOf(number, opened.manifest(number)));
        return listing;
    });
}

Result<BackupReport> make(const QString& folder, const QList<QUrl>& nodes,
                          const std::optional<ClusterRecord>& record, const ReportProgress& report)
{
    Result<BackupFolder> opened = BackupFolder::open(folder, BackupFolder::Access::Write);
    if (!opened)
        return std::unexpected(opened.error());
    ThreadPort port;
    Result<BackupReport> made =
        takeBackup(port, *opened, {.nodes = nodes, .progress = progressOf(BackupStage::Copying, report)});
    if (const Result<void> kept = made && record ? keepRecordWithBackups(*record, folder) : Result<void>();
        !kept)
        made->warnings.append(kept.error().message);
    return made;
}

Result<FetchReport> fetch(const QString& folder, const ServerAgent& server,
                          const std::shared_ptr<ServerShell>& /*shell*/, const ReportProgress& report)
{
    return fetchBackups(server, folder, [&report](qint64 bytes, qint64 total) {
        report({BackupStage::Fetching, static_cast<int>(segmentCount * bytes / std::max<qint64>(total, 1))});
    });
}

Result<void> verify(const BackupChoice& choice, const ReportProgress& report)
{
    return verified(choice, report).transform([](const VerifiedBackup&) {});
}

Result<RestorePreview> preview(const BackupChoice& choice, const QList<QUrl>& nodes, RestoreOptions options,
                               const ReportProgress& report)
{
    const Result<VerifiedBackup> backup = verified(choice, report);
    if (!backup)
        return std::unexpected(backup.error());
    ThreadPort port;
    options.progress = progressOf(BackupStage::Comparing, report);
    return surveyCluster(port, nodes).and_then([&](const SourceSurvey& target) {
        return previewRestore(port, target, *backup, options, WallTime{QDateTime::currentMSecsSinceEpoch()});
    });
}

Result<RestoreSummary> restore(const BackupChoice& choice, const QList<QUrl>& nodes, RestoreOptions options,
                               const ReportProgress& report)
{
    const Result<VerifiedBackup> backup = verified(choice, report);
    if (!backup)
        return std::unexpected(backup.error());
    ThreadPort port;
    options.progress = progressOf(BackupStage::Restoring, report);
    options.pruneProgress = [&report](qint64 keys) { report({BackupStage::Pruning, segmentCount, keys}); };
    return surveyCluster(port, nodes).transform([&](const SourceSurvey& target) {
        return restoreWhole(port, target, *backup, options);
    });
}

} // namespace ringmaster::backup_jobs
