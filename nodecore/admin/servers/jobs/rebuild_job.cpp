// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rebuild_job.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/restore_steps.h"
#include "nodecore/admin/servers/lost_cluster.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/tls/pki_folder.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool succeedsAnother(const JobRequest& request)
{
    return request.kind == JobKind::Create && (request.rebuilds || !request.authority.isEmpty());
}

std::optional<ClusterRecord> storedRecordIn(const QString& folder)
{
    const Result<ClusterRecord> record = ClusterRecord::read(folder);
    return record ? std::optional(*record) : std::nullopt;
}

// Beside the record's folder, which a creation removes if its checks fail.
QString asideFolderOf(const QString& folder, const ClusterRecord& lost)
{
    return u"%1.lost-%2"_s.arg(folder, lost.id.left(8));
}

// Each file is durable in its new place before the record goes, so this can be repeated.
Result<void> setRecordAside(const QString& folder, const ClusterRecord& lost)
{
    const QString aside = asideFolderOf(folder, lost);
    const QDir pki(pkiFolderIn(folder));
    Result<void> copied = makeFolder(aside).and_then([&] { return keepRecordWithBackups(lost, aside); });
    for (const QString& file : pki.entryList(QDir::Files)) {
        copied =
            copied.and_then([&] { return readPemFile(pki.filePath(file)); })
                .and_then([&](const QByteArray& text) { return writeSecret(aside + u'/' + file, text); });
    }
    return copied.transform([&] { QFile::remove(ClusterFile::pathIn(folder)); });
}

// Makes the authority in `source` that of the new record, and returns its key.
Result<QByteArray> takeAuthorityIn(ManagedCluster& cluster, const QString& source)
{
    cluster.record.authority = QString::fromUtf8(readPemFile(source + u"/ca.crt"_s).value_or(QByteArray()));
    if (const std::optional<QByteArray> key = cluster.authority().keyIn(source))
        return *key;
    cluster.record.authority.clear();
    return failure(ErrorCode::Foreign, u"%1 does not hold a valid authority: ca.crt and its ca.key. Name a "
                                       "folder of \"ringctl cluster save-authority\"."_s.arg(source));
}

// Returns the key of the authority that the request names, or else of the one that this machine has kept for
// the lost cluster. It is empty if there is none.
Result<QByteArray> inheritAuthority(ManagedCluster& cluster, const std::optional<ClusterRecord>& lost)
{
    if (const QString& named = cluster.job.request.authority; !named.isEmpty())
        return takeAuthorityIn(cluster, named);
    if (!lost)
        return QByteArray();
    const QString usualFolder = QDir(serversFolder()).filePath(lost->name);
    for (const QString& source : {pkiFolderIn(cluster.folder), asideFolderOf(cluster.folder, *lost),
                                  asideFolderOf(usualFolder, *lost)}) {
        if (ClusterRecord copy = *lost; ClusterAuthority({}, copy).keyIn(source))
            return takeAuthorityIn(cluster, source);
    }
    return QByteArray();
}

// Somebody else may have the lost servers' disks now.
void revokeLostNodes(ManagedCluster& cluster, const ClusterRecord& lost)
{
    ClusterAuthority authority = cluster.authority();
    authority.addRevocationsOf(lost.authority);
    for (const NodeRecord& node : lost.nodes)
        authority.revoke(node.certificate);
}

void noteWhatIsNotInherited(Job& job, const LostCluster& lost)
{
    if (!lost.record)
        job.addNote(u"The backup has no record of its cluster, so the nodes' options and the schedule of "
                    "backups are not restored."_s);
    const int replicas = job.request.settings.value(u"replicas"_s).toInt();
    if (replicas > 0 && replicas < lost.manifest.replication.replicas)
        job.addNote(
            u"N is %1, and was %2. Raise it with \"ringctl cluster set\" when there are enough nodes."_s
                .arg(replicas)
                .arg(lost.manifest.replication.replicas));
}

// Adds the steps that come before the first record is written.
Result<void> planInheritance(ManagedCluster& cluster, const std::optional<ClusterRecord>& stored)
{
    Job& job = cluster.job;
    std::optional<ClusterRecord> lost = stored;
    if (job.request.rebuilds) {
        const Result<LostCluster> left = LostCluster::read(job.request, stored);
        if (!left)
            return std::unexpected(left.error());
        noteWhatIsNotInherited(job, *left);
        addVerification(job, left->manifest);
        lost = left->record;
    }
    const Result<QByteArray> key = inheritAuthority(cluster, lost);
    if (!key)
        return std::unexpected(key.error());
    if (stored)
        job.add({{},
                 u"Set the lost cluster's record and keys aside, in %1"_s.arg(
                     asideFolderOf(cluster.folder, *stored)),
                 [&cluster, old = *stored](const Step&) { return setRecordAside(cluster.folder, old); }});
    if (key->isEmpty()) {
        job.addNote(
            u"WARNING: without the saved authority, the cluster gets a new one. All clients then need "
            "the new ca.crt, and users need new certificates."_s);
        return {};
    }
    if (lost) {
        revokeLostNodes(cluster, *lost);
        job.addNote(
            u"The keys of the lost nodes are revoked. If their servers return, destroy the old cluster there: it would serve beside the new one."_s);
    }
    job.add({{},
             u"Take the saved authority, which the clients trust"_s,
             [&cluster, kept = *key](const Step&) { return cluster.authority().keepKey(kept); }});
    return {};
}

} // namespace

Result<void> completeRebuildRequest(ManagedCluster& cluster)
{
    JobRequest& request = cluster.job.request;
    if (request.kind != JobKind::Create || !request.rebuilds)
        return {};
    const std::optional<ClusterRecord> stored = storedRecordIn(cluster.folder);
    const JobRequest begun = stored ? stored->unfinished.value_or(JobRequest()) : JobRequest();
    if (begun.rebuilds && begun.servers == request.servers && begun.backupFolder == request.backupFolder &&
        begun.backupNumber == request.backupNumber) {
        request = begun;
        return {};
    }
    return LostCluster::read(request, stored).and_then([&](const LostCluster& lost) {
        request = lost.completed(request);
        return checkSchedule(request.backup.value_or(ScheduleChange()).appliedTo({}));
    });
}

Result<void> forgetLostCluster(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    if (!succeedsAnother(request) || cluster.record.unfinished == request)
        return {};
    QStringList holders = cluster.record.servers();
    holders.removeIf([&](const QString& server) { return !cluster.holdsCluster(server); });
    if (holders.isEmpty()) {
        cluster.record = {};
        cluster.found.clear();
    }
    if (holders.isEmpty() || !request.rebuilds)
        return {};
    return failure(
        ErrorCode::Conflict,
        u"%1 is not lost: it is still on %2. Nothing was changed. \"ringctl restore\" writes a backup "
        "into it. To build a second cluster from the backup, give that one another name and "
        "folder."_s.arg(cluster.record.name, holders.join(u", "_s)));
}

Result<void> planSuccession(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    const bool isNew = succeedsAnother(request) && cluster.record.id.isEmpty();
    const std::optional<ClusterRecord> stored = isNew ? storedRecordIn(cluster.folder) : std::nullopt;
    return (isNew ? planInheritance(cluster, stored) : Result<void>())
        .and_then([&] { return planCreation(cluster); })
        .transform([&] {
            if (stored && request.sshConfig.isEmpty())
                cluster.record.sshConfig = stored->sshConfig;
            if (request.rebuilds)
                addRestore(cluster);
        });
}

} // namespace ringmaster
