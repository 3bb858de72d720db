// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/server_job.h"

#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/servers/jobs/adopt_job.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/maintenance_job.h"
#include "nodecore/admin/servers/jobs/mend_job.h"
#include "nodecore/admin/servers/jobs/placement.h"
#include "nodecore/admin/servers/jobs/power_jobs.h"
#include "nodecore/admin/servers/jobs/rebuild_job.h"
#include "nodecore/admin/servers/jobs/rejoin_job.h"
#include "nodecore/admin/servers/jobs/replace_job.h"
#include "nodecore/admin/servers/jobs/rolling_jobs.h"
#include "nodecore/admin/servers/jobs/unfinished_job.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/admin/servers/record_json.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<void> checkRequest(const JobRequest& request)
{
    using enum JobKind;
    if (request.kind == Create && !isFolderName(request.cluster))
        return failure(ErrorCode::Malformed,
                       u"A cluster's name has 1 to 64 letters, digits, dots, underscores "
                       "and hyphens, and begins with a letter or a digit."_s);
    const bool namesServers =
        request.kind == Create || request.kind == Add || request.kind == Replace || request.kind == Adopt;
    return checkSettings(request).and_then(
        [&] { return namesServers ? checkPlacement(request) : checkAddresses(request); });
}

Result<void> planAbandonment(ManagedCluster& cluster)
{
    if (!cluster.record.unfinished)
        return {};
    cluster.job.add(
        {{}, u"Forget the job: %1"_s.arg(titleOf(*cluster.record.unfinished)), [&cluster](const Step&) {
             cluster.record.unfinished.reset();
             return cluster.save();
         }});
    cluster.job.addNote(u"What the job has done stays. Nodes may differ until the next job of its kind."_s);
    return {};
}

Result<void> planServerJob(ManagedCluster& cluster, ServerShell& shell)
{
    using enum JobKind;
    switch (cluster.job.request.kind) {
    case Create:
        return planSuccession(cluster);
    case Start:
        return planStart(cluster);
    case Rejoin:
        return planRejoin(cluster);
    case Mend:
        return planMending(cluster);
    case Stop:
        return planStop(cluster);
    case Add:
        return planAddition(cluster);
    case Replace:
        return planReplacement(cluster);
    case Retire:
        return planRetirement(cluster);
    case Configure:
        return planConfiguration(cluster);
    case Upgrade:
        return planUpgrade(cluster);
    case GoBack:
        return planGoingBack(cluster);
    case Maintain:
        return planMaintenance(cluster);
    case Renew:
        return planRenewal(cluster);
    case NewAuthority:
        return planNewAuthority(cluster);
    case Schedule:
        return planSchedule(cluster);
    case BackUp:
        return planBackup(cluster);
    case Adopt:
        return planAdoption(cluster, shell);
    case Destroy:
        return planDestruction(cluster);
    case Abandon:
        return planAbandonment(cluster);
    case Continue:
        break; // no job is unfinished
    }
    return {};
}

Result<void> planWithDueCertificates(ManagedCluster& cluster, ServerShell& shell)
{
    using enum JobKind;
    const JobKind kind = cluster.job.request.kind;
    if (QList{Create, Adopt, Start, Mend, Renew, NewAuthority, Destroy}.contains(
            kind)) // these see to it themselves
        return planServerJob(cluster, shell);
    // A rolling job writes the nodes into the record as they were when it was planned.
    if (QList{Configure, Upgrade, GoBack, Maintain}.contains(kind))
        return checkCertificatesValid(cluster)
            .and_then([&] { return planServerJob(cluster, shell); })
            .transform([&] { addDueCertificates(cluster); });
    addDueCertificates(cluster);
    return planServerJob(cluster, shell);
}

Result<void> openFor(ManagedCluster& cluster)
{
    JobRequest& request = cluster.job.request;
    if (request.kind == JobKind::Adopt ||
        (request.kind == JobKind::Create && !ClusterRecord::isIn(cluster.folder)))
        return {};
    // The findings depend on the job, so it is taken from this machine's record before the servers are asked.
    if (const auto stored = ClusterRecord::read(cluster.folder);
        request.kind == JobKind::Continue && stored && stored->unfinished)
        request.installed = stored->unfinished->installed;
    return cluster.open()
        .and_then([&] { return forgetLostCluster(cluster); })
        .and_then([&] { return cluster.checkLocks(); })
        .and_then([&] {
            return settleRequest(cluster).and_then([&] {
                const bool mayFindNone = request.kind == JobKind::Create || request.kind == JobKind::Adopt ||
                                         request.kind == JobKind::Destroy || request.kind == JobKind::Mend;
                return mayFindNone ? Result<void>() : cluster.checkAnyPresent();
            });
        });
}

Result<void> runPlannedJob(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    std::optional<JobRequest>& unfinished = cluster.record.unfinished;
    const JobKind kind = job.request.kind;
    const bool owns =
        !cluster.isBesideUnfinished && (isKeptInRecord(kind) || (unfinished && unfinished->kind == kind));
    const bool savesRecord = owns || cluster.isBesideUnfinished;
    if (!job.hasSteps() && !(owns && unfinished)) {
        // The last save of an earlier run may not have reached all servers.
        return cluster.hasOutdatedCopy() ? cluster.lock().and_then([&] { return cluster.save(); })
                                         : Result<void>();
    }
    if (owns)
        unfinished = job.request;
    // These two write their first record when they have its authority.
    const bool isFirstRecord = kind == JobKind::Create || kind == JobKind::Adopt;
    if (isFirstRecord)
        rememberClusterFolder(cluster.folder);
    return (kind == JobKind::Adopt && !owns ? Result<void>() : cluster.lock())
        .and_then([&] { return savesRecord && !isFirstRecord ? cluster.save() : Result<void>(); })
        .and_then([&] { return job.run(); })
        .and_then([&] {
            if (owns)
                unfinished.reset();
            return savesRecord ? cluster.save() : Result<void>();
        });
}

} // namespace

Result<void> runServerJob(Job& job, const QString& folder, ServerShell& shell, const PlanReady& planReady)
{
    ManagedCluster cluster(folder, shell, job);
    return completeRebuildRequest(cluster)
        .and_then([&] { return checkRequest(job.request); })
        .and_then([&] { return openFor(cluster); })
        .and_then([&] { return planWithDueCertificates(cluster, shell); })
        .and_then([&] { return planReady() ? runPlannedJob(cluster) : Result<void>(); });
}

} // namespace ringmaster
