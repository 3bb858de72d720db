// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/growth_jobs.h"

#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/former_places.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/jobs/retire_steps.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/protocol/health/finding.h"

#include <QUuid>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<void> startNewNode(const Step& step, const ManagedCluster& cluster, const QString& name,
                          bool isFounder)
{
    const NodeRecord& node = *cluster.record.node(name);
    return cluster.agent(node.server)
        .call({u"start_node"_s, name, isFounder ? u"first"_s : QString()})
        .and_then([&] { return awaitNode(step, name, node.url(), cluster.checkOf(name)); });
}

QString startText(const NodeRecord& node)
{
    return u"Start on %1 at %2"_s.arg(node.server, node.url().authority());
}

QStringList namesOfMembers(const ClusterSnapshot& cluster)
{
    QStringList names;
    for (const MemberSnapshot& member : cluster.members)
        names.append(member.name);
    return names;
}

} // namespace

Result<void> planJoining(ManagedCluster& cluster, const ClusterSnapshot& members, const QString& replaced)
{
    const Result<Newcomers> newcomers = placeNodes(cluster, namesOfMembers(members), replaced);
    if (!newcomers)
        return std::unexpected(newcomers.error());
    if (!newcomers->nodes.isEmpty())
        addInstallation(cluster, *newcomers);
    for (const QString& name : newcomers->nodes) {
        const NodeRecord node = *cluster.record.node(name);
        // The cluster knows the node from an earlier run, so its name must not get a new key.
        if (findMember(members.members, name) != nullptr &&
            cluster.processOf(node).state == ProcessState::Missing)
            return failure(ErrorCode::Conflict, cluster.processOf(node).problem);
        const ChangeRequest change{.kind = node.replaces.isEmpty() ? ChangeWish::Kind::Join
                                                                   : ChangeWish::Kind::Replace,
                                   .node = name,
                                   .replaces = node.replaces};
        const Result<QString> moved = checkRingChange(cluster.job, cluster.memberUrls(), change);
        if (!moved)
            return std::unexpected(moved.error());
        cluster.job.add({name, startText(node), [&cluster, name](const Step& step) {
                             return cluster.connectToNodes().and_then(
                                 [&] { return startNewNode(step, cluster, name, false); });
                         }});
        const QString what =
            node.replaces.isEmpty() ? u"Join the ring"_s : u"Take the place of %1"_s.arg(node.replaces);
        cluster.job.add({name, u"%1: %2"_s.arg(what, *moved), [&cluster, change](const Step& step) {
                             return changeRing(step, cluster.memberUrls(), change).and_then([&] {
                                 return admitNodes(cluster, {change.node});
                             });
                         }});
    }
    return {};
}

Result<ClusterSnapshot> membersForChange(ManagedCluster& cluster)
{
    return cluster.authority()
        .checkKey()
        .and_then([&] { return checkCertificatesValid(cluster); })
        .and_then([&] { return cluster.connectToNodes(); })
        .and_then([&] { return membersAt(cluster.job, cluster.memberUrls()); });
}

Result<void> planCreation(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    ClusterRecord& record = cluster.record;
    if (record.id.isEmpty()) {
        record.id = QUuid::createUuid().toString(QUuid::Id128);
        record.name = request.cluster;
        record.sshConfig = request.sshConfig;
        record.serverFolder = request.serverFolder.isEmpty() ? u"ringmaster/"_s + record.name
                                                             : serverFolderOf(request.serverFolder);
        // N is for the founder of the cluster; it keeps its own afterwards. Two nodes can serve with N=3.
        const qsizetype count = request.servers.size() * request.nodesPerServer;
        record.settings = {
            {u"replicas"_s, count == 1 ? QString(autoReplicas) : QString::number(Replication().replicas)}};
        record.settings.insert(request.settings);
    }
    const Result<Newcomers> newcomers = placeNodes(cluster);
    if (!newcomers || newcomers->nodes.isEmpty())
        return newcomers.transform([](const Newcomers&) {});
    Job& job = cluster.job;
    const QString made = record.authority.isEmpty() ? u"the cluster's authority"_s : u"root's certificate"_s;
    job.add({{}, u"Make %1, in %2"_s.arg(made, pkiFolderIn(cluster.folder)), [&cluster](const Step&) {
                 ClusterAuthority authority = cluster.authority();
                 return (cluster.record.authority.isEmpty() ? authority.create() : Result<void>())
                     .and_then([&] { return cluster.save(); })
                     .and_then([&] { return authority.certifyRoot(); });
             }});
    addInstallation(cluster, *newcomers);
    const bool hasRun = std::ranges::any_of(
        record.nodes, [&](const NodeRecord& node) { return cluster.processOf(node).hasData; });
    if (hasRun) // a node that is on the ring may wait for the others
        job.add({{}, u"Start the nodes that have run before"_s, [&cluster](const Step&) {
                     Result<void> started;
                     for (const NodeRecord& node : cluster.record.activeNodes()) {
                         if (started && cluster.processOf(node).hasData)
                             started = cluster.agent(node.server).act(node.name, NodeAct::Start);
                     }
                     return started;
                 }});
    // One after the other: nodes that choose their tokens at the same time get uneven shares.
    for (const QString& name : newcomers->nodes) {
        const bool isFirst = name == newcomers->nodes.first();
        job.add({name, startText(*record.node(name)), [&cluster, name, isFirst, hasRun](const Step& step) {
                     return (isFirst ? cluster.connectToNodes() : Result<void>()).and_then([&] {
                         return startNewNode(step, cluster, name, isFirst && !hasRun);
                     });
                 }});
    }
    job.add({{}, u"Keep the record on each server"_s, [&cluster, nodes = newcomers->nodes](const Step&) {
                 return admitNodes(cluster, nodes);
             }});
    if (const QString shared =
            problemOfSharedServers(record.nodes, record.settings.value(u"replicas"_s).toInt());
        !shared.isEmpty())
        job.addNote(shared);
    job.addNote(u"The authority's key stays on this machine. Save a copy: without it, no server can be added "
                "until all clients get a new authority."_s);
    return {};
}

Result<void> planAddition(ManagedCluster& cluster)
{
    const Result<void> planned = membersForChange(cluster).and_then(
        [&](const ClusterSnapshot& members) { return planJoining(cluster, members); });
    if (planned && !cluster.job.hasSteps())
        cluster.job.addNote(
            u"These servers have their nodes. For more on each, raise the number of nodes per server."_s);
    return planned;
}

Result<void> planRetirement(ManagedCluster& cluster)
{
    const ClusterRecord& record = cluster.record;
    QStringList nodes;
    QList<NodeRecord> formerPlaces;
    for (const QString& named : std::as_const(cluster.job.request.nodes)) {
        const qsizetype before = nodes.size() + formerPlaces.size();
        const auto isNamed = [&](const NodeRecord& place) {
            return record.isOn(place, named) ||
                   (place.isLeftBehind && placeOfLeftover(place.server, place.name) == named);
        };
        for (const NodeRecord& node : record.nodes) {
            if (node.name == named || isNamed(node))
                nodes.append(node.name);
        }
        std::ranges::copy_if(record.formerPlaces, std::back_inserter(formerPlaces), isNamed);
        if (nodes.size() + formerPlaces.size() == before)
            return std::unexpected(record.noSuchNode(named));
    }
    nodes.removeDuplicates();
    if (std::ranges::all_of(record.activeNodes(),
                            [&](const NodeRecord& node) { return nodes.contains(node.name); }))
        return failure(ErrorCode::Conflict, u"No node would be left. Destroy the cluster instead."_s);
    addRemovalOfLeftovers(cluster, nodes, NodeData::Keep);
    addClearingOfFormerPlaces(cluster, formerPlaces, NodeData::Keep);
    nodes.removeIf(
        [&record](const QString& name) { return record.node(name)->phase == NodeRecord::Phase::Retired; });
    if (nodes.isEmpty())
        return {};
    return membersForChange(cluster).and_then(
        [&](const ClusterSnapshot& members) { return addRetirement(cluster, members, nodes); });
}

Result<void> planDestruction(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    if (const Result<void> typed = checkTypedName(job.request, cluster.record.name); !typed)
        return typed;
    QStringList nodes;
    for (const NodeRecord& node : std::as_const(cluster.record.nodes))
        nodes.append(node.name);
    addRemovalOfLeftovers(cluster, nodes, NodeData::Delete);
    addClearingOfFormerPlaces(cluster, cluster.record.formerPlaces, NodeData::Delete);
    QList<Job::Task> removals;
    QStringList problems;
    for (const QString& server : cluster.record.servers()) {
        const ServerFindings found = cluster.found.value(server);
        if (!found.status.answers && !job.request.isForced)
            problems.append(found.status.problem + u" With --force, its files and nodes stay."_s);
        if (!found.status.answers)
            job.addNote(
                u"%1 does not answer, so its nodes and %2 stay."_s.arg(server, cluster.agent(server).folder));
        if (found.status.lastBackup)
            job.addNote(u"The backups stay on %1, in %2/backups."_s.arg(server, found.folder));
        if (!cluster.holdsCluster(server))
            continue;
        if (!found.unwritable.isEmpty()) {
            job.addNote(found.problemOfDisk() + u" Its nodes and files stay."_s);
            problems.append(job.request.isForced
                                ? QString()
                                : found.problemOfDisk() + u" With --force, its files and nodes stay."_s);
            continue;
        }
        removals.append({server,
                         u"Stop the nodes, and delete their data and programs in %1"_s.arg(found.folder),
                         [&cluster, server, nodes](const Step&) {
                             return removeFromServer(cluster, server, nodes, NodeData::Delete, true);
                         }});
    }
    job.addTogether(removals);
    job.add({{}, u"Delete the record and the keys in %1"_s.arg(cluster.folder), [&cluster](const Step&) {
                 removeRecordFolder(cluster.folder);
                 return Result<void>();
             }});
    if (!removals.isEmpty())
        job.addNote(
            u"All keys and values of %1 are deleted. This cannot be undone."_s.arg(cluster.record.name));
    return allOf(problems);
}

Result<void> checkTypedName(const JobRequest& request, const QString& cluster)
{
    if (request.cluster == cluster)
        return {};
    return failure(ErrorCode::Conflict, u"This cluster is called %1, not \"%2\". Nothing was changed."_s.arg(
                                            cluster, request.cluster));
}

} // namespace ringmaster
