// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/unfinished_job.h"

#include "nodecore/admin/servers/node_settings.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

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
    request = {
        .kind = JobKind::Start, .addresses = request.addresses, .peerAddresses = request.peerAddresses};
    return {};
}

bool mendsCluster(JobKind kind)
{
    using enum JobKind;
    return kind == Replace || kind == Retire || kind == Renew || kind == NewAuthority;
}

// The servers that a request adds, replaces or retires.
QSet<QString> serversChangedBy(const JobRequest& request, const ClusterRecord& record)
{
    const QStringList named = request.servers + request.nodes;
    QSet<QString> servers(request.servers.begin(), request.servers.end());
    for (const NodeRecord& node : record.nodes + record.formerPlaces) {
        if (std::ranges::any_of(
                named, [&](const QString& name) { return node.name == name || record.isOn(node, name); }))
            servers.insert(node.server);
    }
    return servers;
}

// True if the unfinished job makes no sense after the other one.
bool supersedes(const JobRequest& request, const JobRequest& unfinished, const ClusterRecord& record)
{
    using enum JobKind;
    if (unfinished.kind == Upgrade)
        return request.kind == GoBack || request.kind == Upgrade;
    if (unfinished.kind == Maintain)
        return request.kind == Maintain && unfinished.progress.server.isEmpty();
    if (unfinished.kind == Renew)
        return request.kind == NewAuthority;
    return QList{Add, Replace, Retire}.contains(unfinished.kind) &&
           QList{Replace, Retire}.contains(request.kind) &&
           serversChangedBy(request, record).intersects(serversChangedBy(unfinished, record));
}

} // namespace

Result<void> settleRequest(ManagedCluster& cluster)
{
    using enum JobKind;
    JobRequest& request = cluster.job.request;
    const std::optional<JobRequest>& unfinished = cluster.record.unfinished;
    if (request.kind == Create && !cluster.record.id.isEmpty() && (!unfinished || unfinished->kind != Create))
        return turnCreationIntoStart(request, cluster);
    if (!unfinished)
        return {};
    if (request.kind == Continue || (request.kind == Start && unfinished->kind == Create))
        request = *unfinished;
    if (request.kind == Abandon && unfinished->kind == Create)
        return failure(
            ErrorCode::Conflict,
            u"%1 was never complete. Continue its creation, or destroy it."_s.arg(cluster.record.name));
    JobRequest same = request;
    same.isForced = unfinished->isForced;
    same.progress = unfinished->progress;
    if (same == *unfinished)
        request.progress = same.progress;
    if (same == *unfinished || !isKeptInRecord(request.kind))
        return {};
    if (supersedes(request, *unfinished, cluster.record)) {
        if (unfinished->kind != Upgrade)
            cluster.job.addNote(u"This ends the unfinished job: %1."_s.arg(titleOf(*unfinished)));
        return {};
    }
    if (mendsCluster(request.kind) && unfinished->kind != Create) {
        cluster.isBesideUnfinished = true;
        cluster.job.addNote(
            u"Another job stays unfinished: %1. Continue it afterwards."_s.arg(titleOf(*unfinished)));
        return {};
    }
    return failure(
        ErrorCode::Conflict,
        u"A job is unfinished: %1. Nothing was changed. Finish it with \"ringctl cluster continue\", or "
        "give it up with \"ringctl cluster %2\"."_s.arg(
            titleOf(*unfinished),
            unfinished->kind == Create ? u"destroy "_s + cluster.record.name : u"abandon"_s));
}

} // namespace ringmaster
