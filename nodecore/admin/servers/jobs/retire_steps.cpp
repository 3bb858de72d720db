// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/retire_steps.h"

#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A removed member cannot hand its data over once its key is revoked, and the cluster would wait a day for
// it.
Result<void> stopAwaiting(const Job& job, const QList<QUrl>& cluster, const QString& node)
{
    return membersAt(job, cluster).and_then([&](const ClusterSnapshot& members) -> Result<void> {
        const MemberSnapshot* member = findMember(members.members, node);
        if (member == nullptr || !member->mayGiveBack)
            return {};
        NodeClient client(cluster);
        const auto told = job.await<QJsonObject>([&](QObject* context, auto done) {
            client.post(route::remove, {{field::node, node}, {field::lost, true}}, context, done);
        });
        return told ? Result<void>() : failure(ErrorCode::Unavailable, told.error().message);
    });
}

QList<QUrl> urlsWithout(const ManagedCluster& cluster, const QString& node)
{
    QList<QUrl> urls = cluster.memberUrls();
    urls.removeOne(cluster.record.node(node)->url()); // its replacement may have the same address
    return urls;
}

Result<void> removeRetiredNode(const ManagedCluster& cluster, const NodeRecord& node, NodeData data)
{
    const bool isLast = cluster.record.nodesOn(node.server).size() == 1;
    return removeFromServer(cluster, node.server, {node.name}, data, isLast);
}

Result<void> addRemovals(Job& job, const QList<QUrl>& others, const QStringList& nodes)
{
    return checkRemovals(job, others, nodes).transform([&](const QString& moved) {
        const QString what = nodes.size() == 1
                                 ? u"Remove it from the ring; the other nodes restore its replicas"_s
                                 : u"Remove them from the ring; the other nodes restore their replicas"_s;
        job.add({nodes.join(u", "_s), u"%1: %2"_s.arg(what, moved),
                 [others, nodes](const Step& step) { return removeMembers(step, others, nodes); }});
    });
}

QList<QUrl> urlsOfStaying(const ManagedCluster& cluster, const QStringList& leaving)
{
    QList<QUrl> staying = cluster.memberUrls();
    for (const QString& name : leaving)
        staying.removeOne(cluster.record.node(name)->url());
    return staying;
}

// For nodes that run, or have no place on the ring.
Result<void> addHandovers(ManagedCluster& cluster, const ClusterSnapshot& members, const QStringList& nodes)
{
    const QList<QUrl> staying = urlsOfStaying(cluster, nodes);
    for (const QString& name : nodes) {
        const std::optional<ChangeRequest> change = departureOf(members, name);
        if (const Result<void> added = change ? addDeparture(cluster.job, staying, *change) : Result<void>();
            !added)
            return added;
        const MemberSnapshot* member = findMember(members.members, name);
        const bool handsOver = change ? change->kind == ChangeWish::Kind::Leave
                                      : member != nullptr && member->state != MemberState::Removed;
        addFarewell(cluster, name, handsOver ? NodeData::Delete : NodeData::Keep);
    }
    return {};
}

Result<void> addRetirementOfDead(ManagedCluster& cluster, const ClusterSnapshot& members,
                                 const QStringList& dead)
{
    for (const QString& name : dead) {
        if (!hasReachableMajority(members.members) &&
            cluster.processOf(*cluster.record.node(name)).state == ProcessState::Running)
            return failure(
                ErrorCode::Conflict,
                u"%1 runs, but is cut off, and may serve on the other side of a split. Repair the network, or stop %1 first."_s
                    .arg(name));
    }
    return addRemovals(cluster.job, urlsOfStaying(cluster, dead), dead).transform([&] {
        noteRiskOfLoss(cluster, members, dead);
        for (const QString& name : dead)
            addFarewell(cluster, name, NodeData::Keep);
    });
}

} // namespace

std::optional<ChangeRequest> departureOf(const ClusterSnapshot& cluster, const QString& node)
{
    const MemberSnapshot* member = findMember(cluster.members, node);
    if (member == nullptr || hasLeftRing(*member) ||
        (member->reachable && member->state == MemberState::Standby))
        return std::nullopt;
    return ChangeRequest{.kind = member->reachable ? ChangeWish::Kind::Leave : ChangeWish::Kind::Remove,
                         .node = node};
}

Result<void> addDeparture(Job& job, const QList<QUrl>& others, const ChangeRequest& change)
{
    if (change.kind == ChangeWish::Kind::Remove)
        return addRemovals(job, others, {change.node});
    return checkRingChange(job, others, change).transform([&](const QString& moved) {
        job.add({change.node, u"Hand its data to the other nodes: "_s + moved,
                 [others, change](const Step& step) { return changeRing(step, others, change); }});
    });
}

Result<void> addRetirement(ManagedCluster& cluster, const ClusterSnapshot& members, const QStringList& nodes)
{
    QList<NodeRecord> rest = cluster.record.activeNodes();
    const bool wasShared = !problemOfSharedServers(rest, members.replicas).isEmpty();
    const bool takesSeveral =
        rest.removeIf([&nodes](const NodeRecord& node) { return nodes.contains(node.name); }) > 1;
    // The cluster plans one node at a time, and knows nothing of servers.
    const QString risk = takesSeveral && rest.size() < members.replicas
                             ? u"Fewer nodes than N=%1 would be left."_s.arg(members.replicas)
                         : wasShared ? QString()
                                     : problemOfSharedServers(rest, members.replicas);
    if (!risk.isEmpty() && !cluster.job.request.isForced)
        return failure(ErrorCode::Conflict,
                       u"Refused. %1 Add a server first, or accept this with --force."_s.arg(risk));
    QStringList dead;
    QStringList others;
    for (const QString& name : nodes) {
        const std::optional<ChangeRequest> change = departureOf(members, name);
        (change && change->kind == ChangeWish::Kind::Remove ? dead : others).append(name);
    }
    if (dead.isEmpty())
        return addHandovers(cluster, members, others);
    const Result<void> added = addRetirementOfDead(cluster, members, dead);
    // The cluster cannot plan a handover before the dead members are gone.
    if (added && !others.isEmpty())
        cluster.job.add(
            {others.join(u", "_s), u"Plan the retirement"_s, [&cluster, others](const Step& step) {
                 return membersAt(step.job(), cluster.memberUrls()).and_then([&](const ClusterSnapshot& now) {
                     return addHandovers(cluster, now, others);
                 });
             }});
    return added;
}

void addRemovalOfLeftovers(ManagedCluster& cluster, const QStringList& nodes, NodeData data)
{
    QMap<QString, QStringList> byServer;
    for (const QString& name : nodes) {
        if (const NodeRecord& node = *cluster.record.node(name); node.isLeftBehind)
            byServer[node.server].append(name);
    }
    cluster.examineKnown(byServer.keys());
    for (const auto& [server, names] : std::as_const(byServer).asKeyValueRange()) {
        const ServerFindings found = cluster.found.value(server);
        if (!found.status.answers || !found.unwritable.isEmpty()) {
            cluster.job.addNote(
                u"%1 cannot be changed now, so what the retired %2 has left stays there."_s.arg(
                    server, names.join(u", "_s)));
            continue;
        }
        if (found.clusterId != cluster.record.id)
            continue;
        if (data == NodeData::Keep)
            cluster.job.addNote(
                u"The data of %1 stays on %2, in %3."_s.arg(names.join(u", "_s), server, found.folder));
        cluster.job.add({server, u"Stop the retired %1, and remove its files"_s.arg(names.join(u", "_s)),
                         [&cluster, data, on = server, left = names](const Step&) {
                             return removeFromServer(cluster, on, left, data,
                                                     cluster.record.nodesOn(on).isEmpty())
                                 .transform([&] {
                                     for (const QString& name : left)
                                         cluster.record.node(name)->isLeftBehind = false;
                                 });
                         }});
    }
}

void addFarewell(ManagedCluster& cluster, const QString& name, NodeData data)
{
    const NodeRecord node = *cluster.record.node(name);
    if (node.phase == NodeRecord::Phase::Retired)
        return;
    Job& job = cluster.job;
    addMoveOfSchedule(cluster, name);
    // Before the revocation, because the record's servers are those of the nodes that are not retired: a job
    // that is continued would not look at this one again.
    if (cluster.holdsCluster(node.server) && !cluster.found.value(node.server).unwritable.isEmpty()) {
        job.addNote(cluster.found.value(node.server).problemOfDisk() + u" The files of %1 stay."_s.arg(name));
    } else if (cluster.holdsCluster(node.server)) {
        const bool keepsData = data == NodeData::Keep && cluster.processOf(node).hasData;
        job.add({name, u"Stop it, and remove its files from %1"_s.arg(node.server),
                 [&cluster, node, data](const Step&) {
                     return removeRetiredNode(cluster, node, data).transform([&] {
                         cluster.found[node.server].nodes.remove(node.name);
                     });
                 }});
        if (keepsData)
            job.addNote(u"%1 has not handed its data over, so %2/%1/data stays on %3."_s.arg(
                name, node.folder, node.server));
    } else if (!cluster.found.value(node.server).status.answers) {
        job.addNote(
            u"%1 does not answer, so %2 stays there. Its key no longer opens the cluster. If the server returns, retire it again to stop the node and remove its files."_s
                .arg(node.server, node.folder));
    }
    job.add({name, u"Revoke its key"_s, [&cluster, node](const Step& step) {
                 return stopAwaiting(step.job(), urlsWithout(cluster, node.name), node.name).and_then([&] {
                     cluster.authority().revoke(node.certificate);
                     const ServerFindings server = cluster.found.value(node.server);
                     NodeRecord& retired = *cluster.record.node(node.name);
                     retired.phase = NodeRecord::Phase::Retired;
                     retired.isLeftBehind = !server.status.answers || !server.unwritable.isEmpty();
                     return cluster.save();
                 });
             }});
    for (const QString& server : cluster.record.servers()) {
        if (server != node.server && !cluster.found.value(server).status.answers)
            job.addNote(u"%1 does not answer, and still accepts the key of %2. When it is back, start the "
                        "cluster again."_s.arg(server, name));
    }
}

} // namespace ringmaster
