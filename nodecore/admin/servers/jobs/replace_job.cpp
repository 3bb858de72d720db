// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/replace_job.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/refill_steps.h"
#include "nodecore/admin/servers/jobs/retire_steps.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <QDeadlineTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using NewServers = QMap<QString, QString>; // by node; as the request names them

constexpr qint64 leastBytesOfWellServer = 1'000'000'000;

// The node with another name that takes or has taken this one's tokens; null if there is none.
const NodeRecord* successorOfNode(const ClusterRecord& record, const QString& name)
{
    const auto found = std::ranges::find_if(record.nodes, [&name](const NodeRecord& node) {
        return node.replaces == name && node.phase != NodeRecord::Phase::Retired;
    });
    return found == record.nodes.end() ? nullptr : &*found;
}

// Also those that an earlier run has already replaced by `server`.
QStringList nodesMeantBy(const ClusterRecord& record, const QString& named, const QString& server)
{
    QStringList names;
    for (const NodeRecord& node : record.nodes) {
        const NodeRecord* successor = successorOfNode(record, node.name);
        const bool counts = node.phase != NodeRecord::Phase::Retired ||
                            (successor != nullptr && record.isOn(*successor, server));
        if (counts && (node.name == named || record.isOn(node, named)))
            names.append(node.name);
    }
    for (const NodeRecord& place : record.formerPlaces) {
        const NodeRecord& node = *record.node(place.name);
        const bool counts =
            node.phase != NodeRecord::Phase::Retired && (node.isRefilled || record.isOn(node, server));
        if (counts && record.isOn(place, named))
            names.append(place.name);
    }
    return names;
}

Result<NewServers> newServersOf(const ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    const ClusterRecord& record = cluster.record;
    if (request.nodes.isEmpty() || request.servers.size() != request.nodes.size() ||
        request.nodesPerServer != 1)
        return failure(ErrorCode::Malformed,
                       u"Name one new server for each of %1. It gets as many nodes as the old one has."_s.arg(
                           request.nodes.join(u", "_s)));
    NewServers servers;
    for (qsizetype index = 0; index < request.nodes.size(); ++index) {
        const QStringList names = nodesMeantBy(record, request.nodes.at(index), request.servers.at(index));
        if (names.isEmpty())
            return std::unexpected(record.noSuchNode(request.nodes.at(index)));
        for (const QString& name : names)
            servers.insert(name, request.servers.at(index));
    }
    return servers;
}

bool isNodeWell(const ManagedCluster& cluster, const NodeRecord& node)
{
    if (cluster.found.value(node.server).status.freeBytes < leastBytesOfWellServer)
        return false;
    NodeClient client({node.url()});
    const auto health = cluster.job.await<QJsonObject>(
        [&](QObject* context, auto done) { client.json(route::health, context, done); });
    return health && !health->contains(field::storage);
}

// True for the result of an earlier run, and for the node that such a run has added beside the old one.
bool needsNoReplacement(const ManagedCluster& cluster, const NewServers& servers, const NodeRecord& node)
{
    const ClusterRecord& record = cluster.record;
    if (node.phase == NodeRecord::Phase::Retired)
        return true;
    if (!record.isOn(node, servers.value(node.name)))
        return false;
    if (servers.contains(node.replaces) && record.node(node.replaces)->phase != NodeRecord::Phase::Retired)
        return true;
    const auto former = std::ranges::find(record.formerPlaces.rbegin(), record.formerPlaces.rend(), node.name,
                                          &NodeRecord::name);
    const bool hasMoved = former != record.formerPlaces.rend();
    if (node.phase != NodeRecord::Phase::Member || !cluster.processOf(node).isAlive() ||
        (!hasMoved && node.replaces.isEmpty()))
        return false;
    return record.unfinished == cluster.job.request || isNodeWell(cluster, node);
}

// Returns an empty snapshot if no node answers. Waits until the members have noticed which nodes have ended.
ClusterSnapshot ringForReplacement(const ManagedCluster& cluster, const QStringList& nodes)
{
    const QDeadlineTimer deadline(cluster.job.waits.failureDetection);
    for (;;) {
        ClusterSnapshot ring = membersAt(cluster.job, cluster.memberUrls()).value_or(ClusterSnapshot());
        const bool isBehind = std::ranges::any_of(nodes, [&](const QString& name) {
            const MemberSnapshot* member = findMember(ring.members, name);
            return member != nullptr && member->reachable &&
                   !cluster.processOf(*cluster.record.node(name)).isAlive();
        });
        if (!isBehind || deadline.hasExpired() ||
            !pauseUnlessStopped(std::chrono::milliseconds(250), cluster.job.stop))
            return ring;
    }
}

// The process of a node that is being refilled is that of an earlier run.
bool stillRuns(const ManagedCluster& cluster, const NodeRecord& node)
{
    return cluster.processOf(node).isAlive() && !node.isRefilled;
}

bool hasTokens(const NodeRecord& node, const ClusterSnapshot& ring)
{
    const MemberSnapshot* member = findMember(ring.members, node.name);
    if (member == nullptr)
        return node.phase == NodeRecord::Phase::Member || node.isRefilled;
    return member->tokens > 0 && !hasLeftRing(*member);
}

Result<void> checkReplaceable(const ManagedCluster& cluster, const ClusterSnapshot& ring,
                              const NodeRecord& node, const QString& server)
{
    const ServerFindings found = cluster.found.value(node.server);
    if (const QString problem = found.problemOfFiles(node.name);
        !problem.isEmpty() && found.nodes.value(node.name).hasStore && cluster.record.isOn(node, server))
        return failure(
            ErrorCode::Conflict,
            u"%1 still has its store, which a replacement would set aside. %2"_s.arg(node.name, problem));
    if (ring.members.isEmpty() && stillRuns(cluster, node))
        return failure(
            ErrorCode::Unavailable,
            u"%1 is running, and no member tells this machine whether it is needed. \"ringctl health\" says why; or stop %1 first."_s
                .arg(node.name));
    const MemberSnapshot* member = findMember(ring.members, node.name);
    const bool isReached = member != nullptr && member->reachable && !node.isRefilled;
    const bool hasOnlyCopies = writeQuorumOf(cluster.record, ring) == 1 && hasTokens(node, ring);
    const bool isNeeded =
        stillRuns(cluster, node) ? isReached && (hasOnlyCopies || isNodeWell(cluster, node)) : isReached;
    if (!isNeeded)
        return {};
    if (cluster.record.unfinished == cluster.job.request)
        return failure(
            ErrorCode::Conflict,
            u"%1 serves again. Give the job up with \"ringctl cluster abandon\", or stop %1 first."_s.arg(
                node.name));
    return failure(
        ErrorCode::Conflict,
        u"%1 is running. Add %2 and retire %1, which keeps all replicas meanwhile; or stop %1 first."_s.arg(
            node.name, server));
}

bool takesNewName(const ManagedCluster& cluster, const ClusterSnapshot& ring, const NewServers& servers)
{
    if (cluster.job.request.servers.size() != 1 || servers.size() != 1 || ring.members.isEmpty())
        return false;
    const NodeRecord& node = *cluster.record.node(servers.firstKey());
    if (const NodeRecord* successor = successorOfNode(cluster.record, node.name))
        return cluster.record.isOn(*successor, servers.first());
    const bool isCalm = std::ranges::none_of(ring.members, [](const MemberSnapshot& member) {
        return member.state == MemberState::Pending || member.state == MemberState::Leaving ||
               member.isBeingFilled || (member.reachable && !member.takesWrites);
    });
    return isCalm && node.phase == NodeRecord::Phase::Member && !stillRuns(cluster, node) &&
           ring.replicas > 1 && membersDown(ring.members) == QStringList{node.name} &&
           hasReachableMajority(ring.members);
}

// For nodes that have never joined, or have left the ring.
void addDropping(ManagedCluster& cluster, const QStringList& nodes)
{
    for (const QString& name : nodes) {
        const NodeRecord node = *cluster.record.node(name);
        cluster.job.addNote(u"%1 has no place on the ring, so it is only retired."_s.arg(name));
        cluster.job.add({name, u"Take it off the list of members"_s, [&cluster, node](const Step& step) {
                             const Result<void> stopped =
                                 cluster.processOf(node).isAlive()
                                     ? cluster.agent(node.server).act(node.name, NodeAct::Stop)
                                     : Result<void>();
                             return stopped.and_then(
                                 [&] { return removeMembers(step, cluster.memberUrls(), {node.name}); });
                         }});
        addFarewell(cluster, name, NodeData::Keep);
    }
}

// A new node cannot link with one whose certificate has expired, as it may on a full disk.
bool canRefillOthers(const ManagedCluster& cluster, const NodeRecord& node)
{
    return stillRuns(cluster, node) &&
           isAccepted(stateOfCertificate(cluster.processOf(node).certificate, cluster.record,
                                         QDateTime::currentDateTimeUtc()));
}

// Nodes that can refill nobody come first. The others follow server by server, and only while no other member
// is empty, because each may hold the last copy of writes that an empty one needs.
NewServers nextTurnOf(const ManagedCluster& cluster, const ClusterSnapshot& ring, const NewServers& servers)
{
    const auto nodesWith = [&](auto condition) {
        NewServers some = servers;
        some.removeIf(
            [&](NewServers::iterator each) { return !condition(*cluster.record.node(each.key())); });
        return some;
    };
    const NewServers down =
        nodesWith([&](const NodeRecord& node) { return !canRefillOthers(cluster, node); });
    if (!down.isEmpty() || !emptyMembersBesides(ring, servers.keys()).isEmpty())
        return down;
    const QString server = cluster.record.node(servers.firstKey())->server;
    return nodesWith([&server](const NodeRecord& node) { return node.server == server; });
}

Result<void> addRefillsInTurn(ManagedCluster& cluster, const ClusterSnapshot& ring, const NewServers& servers)
{
    const NewServers first = nextTurnOf(cluster, ring, servers);
    if (!first.isEmpty()) {
        const Result<void> added = checkSomeMemberStays(cluster, first.keys()).and_then([&] {
            return addRefill(cluster, ring, first);
        });
        if (!added)
            return added;
    }
    NewServers rest = servers;
    rest.removeIf([&first](NewServers::iterator each) { return first.contains(each.key()); });
    const auto planRest = [&cluster, rest](const Step& step) {
        return awaitOtherRefills(step, cluster, rest.keys())
            .and_then([&](const ClusterSnapshot& filled) {
                cluster.examineAgain();
                return addRefillsInTurn(cluster, filled, rest);
            })
            .and_then([&] { return cluster.save(); });
    };
    if (!rest.isEmpty())
        cluster.job.add({rest.keys().join(u", "_s),
                         u"Wait until no other member is empty, and plan the replacement"_s, planRest});
    return {};
}

Result<void> planUnderOldNames(ManagedCluster& cluster, const ClusterSnapshot& ring, NewServers servers)
{
    QStringList dropped;
    for (const QString& name : servers.keys()) {
        const NodeRecord* successor = successorOfNode(cluster.record, name);
        if (successor != nullptr && !hasTokens(*successor, ring))
            dropped.append(successor->name);
        if (!hasTokens(*cluster.record.node(name), ring))
            dropped.append(name);
    }
    dropped.removeDuplicates();
    servers.removeIf([&dropped](NewServers::iterator each) { return dropped.contains(each.key()); });
    addDropping(cluster, dropped);
    return servers.isEmpty() ? Result<void>() : addRefillsInTurn(cluster, ring, servers);
}

} // namespace

Result<void> planReplacement(ManagedCluster& cluster)
{
    const Result<NewServers> named = newServersOf(cluster).and_then([&](const NewServers& servers) {
        return cluster.authority().checkKey().transform([&] { return servers; });
    });
    if (!named)
        return std::unexpected(named.error());
    std::ignore = cluster.connectToNodes(); // root's certificate may be due; the job can be planned without
    NewServers servers = *named;
    servers.removeIf([&](NewServers::iterator each) {
        return needsNoReplacement(cluster, *named, *cluster.record.node(each.key()));
    });
    if (servers.isEmpty())
        return {};
    const ClusterSnapshot ring = ringForReplacement(cluster, servers.keys());
    for (const auto& [name, server] : std::as_const(servers).asKeyValueRange()) {
        if (const Result<void> may = checkReplaceable(cluster, ring, *cluster.record.node(name), server);
            !may)
            return may;
    }
    if (!takesNewName(cluster, ring, servers))
        return planUnderOldNames(cluster, ring, servers);
    const QString old = servers.firstKey();
    noteRiskOfLoss(cluster, ring, {old});
    return planJoining(cluster, ring, old).transform([&] { addFarewell(cluster, old, NodeData::Keep); });
}

} // namespace ringmaster
