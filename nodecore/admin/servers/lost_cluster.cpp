// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/lost_cluster.h"

#include "nodecore/admin/backup/backup_folder.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/io/tls/pki_folder.h"

#include <QFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString recordFileOfBackups(const QString& backupFolder)
{
    return backupFolder + u'/' + recordBesideBackups;
}

Result<std::optional<ClusterRecord>> recordOfBackups(const QString& backupFolder)
{
    constexpr qint64 mostBytes = 4LL * 1024 * 1024;
    QFile file(recordFileOfBackups(backupFolder));
    if (!file.exists())
        return std::nullopt;
    const QByteArray json = file.open(QIODevice::ReadOnly) ? file.read(mostBytes) : QByteArray();
    const Result<ClusterRecord> record = ClusterRecord::fromCopy(json, file.fileName());
    if (record)
        return *record;
    if (record.error().code == ErrorCode::Newer)
        return std::unexpected(record.error());
    return failure(ErrorCode::Damaged,
                   u"%1 is damaged or cannot be read. Without this file, the cluster is "
                   "rebuilt without its options and its schedule."_s.arg(file.fileName()));
}

// The record has only the values with which the cluster was founded.
// Values that were the default for the lost cluster become the default for the new one, so that N can grow.
void inheritReplication(NodeSettings& settings, const LostCluster& lost, const JobRequest& request)
{
    const Replication& saved = lost.manifest.replication;
    const int usual =
        lost.record ? defaultReplicasOf(lost.record->activeNodes().size()) : Replication().replicas;
    if (saved == Replication() || changed({}, {usual, {}, {}}) == saved) {
        for (const QString& name : {u"replicas"_s, u"read-quorum"_s, u"write-quorum"_s})
            settings.remove(name);
        return;
    }
    const int nodes = static_cast<int>(request.servers.size()) * request.nodesPerServer;
    const int replicas = request.settings.contains(u"replicas"_s)
                             ? request.settings.value(u"replicas"_s).toInt()
                             : std::min(saved.replicas, nodes);
    settings.insert(u"replicas"_s, QString::number(replicas));
    settings.insert(u"read-quorum"_s, QString::number(std::min(saved.readQuorum, replicas)));
    settings.insert(u"write-quorum"_s, QString::number(std::min(saved.writeQuorum, replicas)));
}

} // namespace

Result<LostCluster> LostCluster::read(const JobRequest& request, const std::optional<ClusterRecord>& known)
{
    const Result<Manifest> manifest =
        BackupFolder::open(request.backupFolder, BackupFolder::Access::Read)
            .and_then([&](const BackupFolder& folder) { return folder.manifest(request.backupNumber); });
    if (!manifest)
        return std::unexpected(manifest.error());
    return recordOfBackups(request.backupFolder).transform([&](const std::optional<ClusterRecord>& saved) {
        const bool isKnownLater =
            known && (saved ? known->id == saved->id && known->revision > saved->revision
                            : known->name == manifest->cluster);
        return LostCluster{*manifest, isKnownLater ? known : saved};
    });
}

JobRequest LostCluster::completed(JobRequest request) const
{
    if (request.cluster.isEmpty())
        request.cluster = manifest.cluster;
    NodeSettings settings = record ? record->settings : NodeSettings();
    // The restore adds the prefixes that the cluster had at the time of the backup.
    settings.remove(u"strict"_s);
    settings.remove(u"index"_s);
    inheritReplication(settings, *this, request);
    request.settings = changedSettings(settings, request);
    request.unset.clear();
    if (!record)
        return request;
    const NodeRecord model = record->activeNodes().first();
    if (request.httpPort == JobRequest().httpPort && request.peerPort == JobRequest().peerPort) {
        request.httpPort = model.httpPort - model.place;
        request.peerPort = model.peerPort - model.place;
    }
    if (record->backup)
        request.backup = ScheduleChange::to(*record->backup);
    return request;
}

Result<void> keepRecordWithBackups(const ClusterRecord& record, const QString& backupFolder)
{
    return writeSecret(recordFileOfBackups(backupFolder), record.copy());
}

} // namespace ringmaster
