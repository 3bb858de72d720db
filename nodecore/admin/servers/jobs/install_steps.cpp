// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/install_steps.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/managed_cluster.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/node_settings.h"

#include <QDir>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using EndpointsByServer = QMap<QString, QStringList>; // "tcp:192.0.2.1:7101"

QStringList tcpEndpointsOf(const NodeRecord& node)
{
    return {u"tcp:"_s + node.peerAddress(), u"tcp:"_s + node.url().authority()};
}

// Returns the lines that the function has told on each server.
Result<QMap<QString, QStringList>> askAbout(const ManagedCluster& cluster, const QString& function,
                                            const EndpointsByServer& endpoints)
{
    const QStringList servers = endpoints.keys();
    std::vector<Result<ToldFacts>> answers(servers.size());
    inParallel(servers.size(), [&](qsizetype index) {
        const QString& server = servers.at(index);
        answers[index] = cluster.agent(server).ask(
            QStringList{function, cluster.record.nodesOn(server).last().build} + endpoints.value(server));
    });
    QMap<QString, QStringList> lines;
    for (qsizetype index = 0; index < servers.size(); ++index) {
        if (!answers[index])
            return failure(ErrorCode::Unavailable, answers[index].error().message);
        lines.insert(servers.at(index), answers[index]->lines(u"says"_s));
    }
    return lines;
}

// One problem for each server that is not reached, with its first closed port.
QStringList problemsOfLinks(const ManagedCluster& cluster, const EndpointsByServer& open,
                            const QMap<QString, QStringList>& told)
{
    QStringList problems;
    for (const auto& [server, endpoints] : open.asKeyValueRange()) {
        for (const QString& endpoint : endpoints) {
            QStringList from = told.keys();
            from.removeIf([&](const QString& other) {
                return !told.value(other).contains(u"unreachable "_s + endpoint);
            });
            if (from.isEmpty())
                continue;
            problems.append(problemOfLink(from, cluster.found.value(server), endpoint));
            break;
        }
    }
    return problems;
}

Result<void> checkWhileListening(const ManagedCluster& cluster, const EndpointsByServer& wanted)
{
    const auto listening = askAbout(cluster, u"listen_on"_s, wanted);
    if (!listening)
        return std::unexpected(listening.error());
    EndpointsByServer open;
    QStringList problems;
    for (const auto& [server, lines] : listening->asKeyValueRange()) {
        const QString said = lines.value(0);
        if (said == u"listening")
            open.insert(server, wanted.value(server));
        else if (said.startsWith("cannot-listen "_L1))
            problems.append(u"%1 cannot listen on %2 (%3). Name one of its own addresses: %4."_s.arg(
                server, said.section(u' ', 1, 1).mid(4), said.section(u' ', 2),
                cluster.found.value(server).status.addresses.join(u", "_s)));
    }
    if (!problems.isEmpty())
        return allOf(problems, ErrorCode::Conflict);
    const EndpointsByServer fresh = open;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (cluster.processOf(node).state == ProcessState::Running)
            open[node.server] += tcpEndpointsOf(node);
    }
    EndpointsByServer toTry;
    for (const QString& from : open.keys()) {
        for (const auto& [to, endpoints] :
             (wanted.contains(from) ? std::as_const(open) : fresh).asKeyValueRange()) {
            if (to != from)
                toTry[from] += endpoints;
        }
    }
    return askAbout(cluster, u"reach"_s, toTry).and_then([&](const QMap<QString, QStringList>& told) {
        return allOf(problemsOfLinks(cluster, open, told), ErrorCode::Conflict);
    });
}

// Checks that the servers reach each other's ports, before a new node depends on them.
// The uploaded ringctl listens in place of these nodes, which must not run, and all servers try their ports.
// Their servers also try the ports of the nodes that run. A server without ringctl takes no part. Fails with
// Conflict if a port is closed.
[[nodiscard]] Result<void> checkPortsBetween(const ManagedCluster& cluster, const QStringList& nodes)
{
    EndpointsByServer wanted;
    for (const QString& name : nodes) {
        const NodeRecord& node = *cluster.record.node(name);
        wanted[node.server] += tcpEndpointsOf(node) << u"udp:"_s + node.peerAddress();
    }
    const Result<void> checked = checkWhileListening(cluster, wanted);
    const auto stopped = askAbout(cluster, u"stop_listening"_s, wanted);
    return checked.and_then([&] { return stopped.transform([](const auto&) {}); });
}

constexpr std::chrono::seconds removalTimeout{600}; // a node closes its store, and a large one is deleted

// A node that has moved can return only while its former place has the valid key.
std::optional<NodeRecord> placeToReturnTo(const ClusterRecord& record, const NodeRecord& node)
{
    const auto former = std::ranges::find(record.formerPlaces.rbegin(), record.formerPlaces.rend(), node.name,
                                          &NodeRecord::name);
    if (former == record.formerPlaces.rend() || former->server == node.server ||
        former->certificate != node.certificate)
        return std::nullopt;
    NodeRecord place = *former;
    place.isLeftBehind = false;
    return place;
}

bool canBeTakenBack(const ManagedCluster& cluster, const QStringList& nodes)
{
    return std::ranges::all_of(nodes, [&](const QString& name) {
        const NodeRecord& node = *cluster.record.node(name);
        const ProcessStatus process = cluster.processOf(node);
        return !process.hasData && !process.isAlive() &&
               (!node.isRefilled || placeToReturnTo(cluster.record, node));
    });
}

// REQUIRES: canBeTakenBack().
Result<void> takeInstallationBack(ManagedCluster& cluster, const Newcomers& newcomers)
{
    ClusterRecord without = cluster.record;
    NodeData data = NodeData::Delete;
    for (const QString& name : newcomers.nodes) {
        const NodeRecord& node = *cluster.record.node(name);
        if (const std::optional<NodeRecord> former = placeToReturnTo(cluster.record, node)) {
            *without.node(name) = *former;
            without.formerPlaces.removeIf([&](const NodeRecord& place) {
                return place.name == name && place.server == former->server;
            });
            data = NodeData::Keep; // the server may have data of that name from an earlier time
        } else {
            without.nodes.removeOne(node);
            ClusterAuthority(cluster.folder, without).revoke(node.certificate);
        }
    }
    for (const QString& server : newcomers.builds.keys()) {
        const bool isLast = without.nodesOn(server).isEmpty();
        if (const auto removed = removeFromServer(cluster, server, newcomers.nodes, data, isLast); !removed)
            return removed;
    }
    if (without.activeNodes().isEmpty()) {
        removeRecordFolder(cluster.folder);
        return {};
    }
    if (!cluster.isBesideUnfinished)
        without.unfinished.reset();
    cluster.record = without;
    return cluster.save();
}

// A check fails with Conflict; other errors are those of a server that was not reached.
Job::Work withTakingBack(ManagedCluster& cluster, const Newcomers& newcomers,
                         const std::function<Result<void>()>& check)
{
    return [&cluster, newcomers, check](const Step&) -> Result<void> {
        const Result<void> checked = check();
        if (checked || checked.error().code != ErrorCode::Conflict ||
            !canBeTakenBack(cluster, newcomers.nodes) || !takeInstallationBack(cluster, newcomers))
            return checked;
        return failure(ErrorCode::Unavailable,
                       checked.error().message + u"\n\nThe servers are as they were."_s);
    };
}

Result<void> checkOptionsOfAll(const ManagedCluster& cluster, const QStringList& nodes)
{
    std::vector<Result<int>> results(nodes.size());
    inParallel(nodes.size(), [&](qsizetype index) {
        results[index] = checkNodeOptions(cluster, *cluster.record.node(nodes.at(index)));
    });
    const auto failed = std::ranges::find_if(results, [](const Result<int>& result) { return !result; });
    return failed == results.end() ? Result<void>() : std::unexpected(failed->error());
}

} // namespace

void addInstallation(ManagedCluster& cluster, const Newcomers& newcomers,
                     const std::function<void()>& afterPortCheck)
{
    QList<Job::Task> claims;
    QList<Job::Task> supervision;
    for (const QString& server : newcomers.builds.keys()) {
        if (!cluster.holdsCluster(server))
            claims.append({server, u"Make the folder %1"_s.arg(cluster.agent(server).folder),
                           [&cluster, server](const Step&) { return cluster.claim(server); }});
        if (cluster.found.value(server).hasSystemd)
            supervision.append(
                {server, u"Ask systemd to supervise the nodes"_s,
                 [&cluster, server](const Step&) { return superviseNodesOn(cluster, server); }});
    }
    Job& job = cluster.job;
    job.addTogether(claims);
    addUploads(cluster, newcomers.builds);
    QStringList idle = newcomers.nodes;
    idle.removeIf(
        [&](const QString& name) { return cluster.processOf(*cluster.record.node(name)).isAlive(); });
    if (!idle.isEmpty()) {
        job.add({{},
                 u"Check the ports between the servers"_s,
                 withTakingBack(cluster, newcomers,
                                [&cluster, idle] { return checkPortsBetween(cluster, idle); })});
        if (afterPortCheck)
            afterPortCheck();
        job.add({{},
                 u"Make the certificates, and check the options"_s,
                 withTakingBack(cluster, newcomers, [&cluster, idle] {
                     return certifyNodes(cluster, idle, NodeKeys::Keep).and_then([&] {
                         return checkOptionsOfAll(cluster, idle);
                     });
                 })});
    }
    job.addTogether(supervision);
    noteServersWithoutSystemd(cluster, newcomers.builds.keys());
}

Result<void> admitNodes(ManagedCluster& cluster, const QStringList& nodes)
{
    for (const QString& name : nodes) {
        NodeRecord& node = *cluster.record.node(name);
        node.phase = NodeRecord::Phase::Member;
        node.isRefilled = false;
        // The findings are from before its installation.
        cluster.found[node.server].clusterId = cluster.record.id;
        cluster.found[node.server].nodes[name].hasKey = true;
    }
    return cluster.save();
}

Result<void> superviseNodesOn(const ManagedCluster& cluster, const QString& server)
{
    QStringList words{u"supervise"_s};
    for (const NodeRecord& node : cluster.record.nodesOn(server)) {
        if (node.phase == NodeRecord::Phase::New || cluster.processOf(node).state != ProcessState::Missing)
            words.append(node.name);
    }
    return cluster.agent(server).ask(words).transform([&](const ToldFacts& told) {
        if (told.has(u"denied"_s))
            cluster.job.addNote(u"The nodes on %1 stay down after a reboot. %2"_s.arg(
                server, cluster.found.value(server).rebootRemedy()));
    });
}

void noteServersWithoutSystemd(ManagedCluster& cluster, const QStringList& servers)
{
    QStringList without = servers;
    without.removeIf([&](const QString& server) { return cluster.found.value(server).hasSystemd; });
    if (!without.isEmpty())
        cluster.job.addNote(
            u"There is no systemd on %1. Nodes there return after a crash, but stay down after a "
            "reboot until you start them."_s.arg(without.join(u", "_s)));
}

Result<int> checkNodeOptions(const ManagedCluster& cluster, const NodeRecord& node)
{
    static const QRegularExpression protocols(u"peer protocols \\d+ to (\\d+)"_s);
    return cluster.agent(node.server)
        .ask(QStringList{u"check_options"_s, node.name, node.build} + argumentsOf(cluster.record, node))
        .transform([](const ToldFacts& told) {
            return protocols.match(told.lines(u"says"_s).join(u' ')).captured(1).toInt();
        });
}

Result<void> removeFromServer(const ManagedCluster& cluster, const QString& server, const QStringList& nodes,
                              NodeData data, bool isLast)
{
    const ServerAgent agent = cluster.agent(server);
    for (const QString& name : nodes) {
        if (cluster.record.node(name)->server != server)
            continue;
        const QStringList words{u"remove_node"_s, name, data == NodeData::Keep ? u"keep-data"_s : QString()};
        if (const Result<void> removed = agent.call(words, {.timeout = removalTimeout}); !removed)
            return removed;
    }
    if (!isLast)
        return {};
    cluster.release(server); // so that nothing renews its lock
    return agent.call({u"leave_server"_s}, {.timeout = removalTimeout});
}

void removeRecordFolder(const QString& folder)
{
    QFile::remove(ClusterFile::pathIn(folder));
    QDir(pkiFolderIn(folder)).removeRecursively();
    QFile::remove(folder + u"/job.lock"_s);
    QDir().rmdir(folder);
}

} // namespace ringmaster
