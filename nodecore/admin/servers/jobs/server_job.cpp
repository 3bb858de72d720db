// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/server_job.h"

#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/servers/jobs/adopt_job.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/placement.h"
#include "nodecore/admin/servers/jobs/power_jobs.h"
#include "nodecore/admin/servers/jobs/rebuild_job.h"
#include "nodecore/admin/servers/jobs/rolling_jobs.h"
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
        [&] { return namesServers ? checkPlacement(request) : Result<void>(); });
}

// A cluster that exists is only started by the command that has created it.
Result<void> turnCreationIntoStart(JobRequest& request, const ManagedCluster& cluster)
{
    const ClusterRecord& record = cluster.record;
    const bool hasOtherServer = std::ranges::any_of(request.servers, [&](const QString& server) {
        return record.nodesOn(server).isEmpty() && !record.aliases.values().contains(server);
    });
    if (hasOtherServer || request.cluster != record.name ||
        changedSettings(record.settings, request) != record.settings)
        return failure(
            ErrorCode::Conflict,
            u"%1 already holds the cluster %2 on %3, with its own settings. Nothing was changed. Start "
            "it without servers; \"ringctl cluster join\", \"replace\" and \"configure\" change it. A new "
            "cluster needs another name or folder."_s.arg(cluster.folder, record.name,
                                                          record.servers().join(u", "_s)));
    request = {.kind = JobKind::Start};
    return {};
}

// Decides which job is meant, given the one that is unfinished.
Result<void> settleRequest(JobRequest& request, const ManagedCluster& cluster)
{
    using enum JobKind;
    const std::optional<JobRequest>& unfinished = cluster.record.unfinished;
    if (!unfinished)
        return request.kind == Create && !cluster.record.id.isEmpty()
                   ? turnCreationIntoStart(request, cluster)
                   : Result<void>();
    if (request.kind == Continue || (request.kind == Start && unfinished->kind == Create))
        request = *unfinished;
    if (request.kind == Abandon && unfinished->kind == Create)
        return failure(
            ErrorCode::Conflict,
            u"%1 was never complete. Continue its creation, or destroy it."_s.arg(cluster.record.name));
    JobRequest same = request;
    same.isForced = unfinished->isForced;
    const bool supersedes =
        unfinished->kind == Upgrade && (request.kind == GoBack || request.kind == Upgrade);
    if (same == *unfinished || supersedes || !isKeptInRecord(request.kind))
        return {};
    return failure(
        ErrorCode::Conflict,
        u"A job is unfinished: %1. Nothing was changed. Finish it with \"ringctl cluster continue\", or "
        "give it up with \"ringctl cluster %2\"."_s.arg(
            titleOf(*unfinished),
            unfinished->kind == Create ? u"destroy "_s + cluster.record.name : u"abandon"_s));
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
        return failure(ErrorCode::Conflict, u"This cluster cannot start a node with --rejoin."_s);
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
            return settleRequest(request, cluster).and_then([&] {
                const bool mayFindNone = request.kind == JobKind::Create || request.kind == JobKind::Adopt ||
                                         request.kind == JobKind::Destroy;
                return mayFindNone ? Result<void>() : cluster.checkAnyPresent();
            });
        });
}

Result<void> runPlannedJob(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    std::optional<JobRequest>& unfinished = cluster.record.unfinished;
    const JobKind kind = job.request.kind;
    const bool owns = isKeptInRecord(kind) || (unfinished && unfinished->kind == kind);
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
        .and_then([&] { return owns && !isFirstRecord ? cluster.save() : Result<void>(); })
        .and_then([&] { return job.run(); })
        .and_then([&] {
            if (!owns)
                return Result<void>();
            unfinished.reset();
            return cluster.save();
        });
}

} // namespace

Result<void> runServerJob(Job& job, const QString& folder, ServerShell& shell, const PlanReady& planReady)
{
    ManagedCluster cluster(folder, shell, job);
    return completeRebuildRequest(cluster)
        .and_then([&] { return checkRequest(job.request); })
        .and_then([&] { return openFor(cluster); })
        .and_then([&] { return planServerJob(cluster, shell); })
        .and_then([&] { return planReady() ? runPlannedJob(cluster) : Result<void>(); });
}

} // namespace ringmaster
