// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/placement.h"

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/engine/membership/table/member.h"

#include <QDir>
#include <QHostAddress>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int firstUnprivilegedPort = 1024;

// One server of the request.
struct Site {
    QString typed;
    QString server; // as the record names it
    QString address = {};
    QString peerHost = {};
    QString zone;
    int nodeCount = 1;
    QString replaced = {}; // by its one new node
};

QString zoneNamedAfter(const QString& server)
{
    static const QRegularExpression foreign(u"[^A-Za-z0-9._-]"_s);
    return server.section(u'@', -1).replace(foreign, u"-"_s).left(Member::maxNameBytes);
}

// A server that holds a node is the same server under any name, such as db1 and op@db1.
QString nameInRecord(const ManagedCluster& cluster, const QString& typed)
{
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const ServerFindings found = cluster.found.value(typed);
        if (cluster.record.sshNameOf(node.server) == typed || cluster.holdsNode(found, node))
            return node.server;
    }
    return typed;
}

// Empty unless the cluster's nodes have a network of their own.
QString usualPeerHostOn(const ClusterRecord& record, const ServerStatus& server)
{
    const QString model = record.activeNodes().value(0).peerHost;
    return model.isEmpty() ? QString() : successorOfAddress(model, server);
}

QList<Site> sitesOf(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    QStringList typed = request.servers;
    typed.removeDuplicates();
    QStringList unseen = typed;
    unseen.removeIf(
        [&](const QString& name) { return cluster.record.servers().contains(nameInRecord(cluster, name)); });
    cluster.examine(unseen, request.serverFolder.isEmpty() ? cluster.record.serverFolder
                                                           : serverFolderOf(request.serverFolder));
    const bool hasZones = request.nodesPerServer > 1 || typed.size() < request.servers.size() ||
                          !cluster.record.activeNodes().value(0).zone.isEmpty();
    QList<Site> sites;
    for (const QString& name : std::as_const(typed)) {
        const QString server = nameInRecord(cluster, name);
        const ServerStatus status = cluster.found.value(server).status;
        Site site{.typed = name,
                  .server = server,
                  .address = numericAddressOf(request.addresses.value(name), status),
                  .peerHost = numericAddressOf(request.peerAddresses.value(name), status),
                  .zone = request.zones.value(sites.size() % std::max<qsizetype>(1, request.zones.size())),
                  .nodeCount = request.nodesPerServer * static_cast<int>(request.servers.count(name))};
        const QList<NodeRecord> there = cluster.record.nodesOn(site.server);
        const bool hasNodes = !there.isEmpty() && cluster.holdsCluster(site.server);
        if (site.address.isEmpty())
            site.address = hasNodes ? there.first().address : status.reachedAt;
        if (site.peerHost.isEmpty())
            site.peerHost = hasNodes ? there.first().peerHost : usualPeerHostOn(cluster.record, status);
        if (site.peerHost == site.address)
            site.peerHost.clear();
        // Replicas of a key then go to different servers first.
        if (site.zone.isEmpty() && hasZones)
            site.zone = there.isEmpty() ? zoneNamedAfter(name) : there.first().zone;
        sites.append(site);
    }
    return sites;
}

QString problemOfAddress(const Site& site, const QList<Site>& sites)
{
    if (QHostAddress(site.address).isNull())
        return u"The address of %1 is not known. Name the one at which the other servers reach it."_s.arg(
            site.server);
    const Site& first = *std::ranges::find(sites, site.address, &Site::address);
    if (&first == &site)
        return {};
    return u"%1 and %2 are both at %3. Name each server once, or give each its own address."_s.arg(
        first.server, site.server, site.address);
}

// The node keeps its place and its ports if they are free, because clients know them.
void choosePorts(const ManagedCluster& cluster, NodeRecord& node, const QString& predecessor)
{
    const JobRequest& request = cluster.job.request;
    const QList<NodeRecord> nodes = cluster.record.activeNodes();
    const auto isTaken = [&](const NodeRecord& other) {
        return other.address == node.address && other.place == node.place && other.name != predecessor;
    };
    while (std::ranges::any_of(nodes, isTaken))
        ++node.place;
    const NodeRecord model = nodes.value(0);
    const bool hasOwnPorts = model.name.isEmpty() || request.httpPort != JobRequest().httpPort ||
                             request.peerPort != JobRequest().peerPort;
    node.httpPort = (hasOwnPorts ? request.httpPort : model.httpPort - model.place) + node.place;
    node.peerPort = (hasOwnPorts ? request.peerPort : model.peerPort - model.place) + node.place;
}

NodeRecord newNodeOn(const ManagedCluster& cluster, const Site& site, const Build& build)
{
    const NodeRecord model = cluster.record.activeNodes().value(0);
    return {.name = cluster.record.nextNodeName(),
            .server = site.server,
            .folder = QDir::cleanPath(cluster.found.value(site.server).folder),
            .address = site.address,
            .zone = site.zone,
            .replaces = site.replaced,
            .build = build.id,
            .previousBuild = model.build == build.id ? model.previousBuild : QString(),
            .settings = cluster.record.settings,
            .peerHost = site.peerHost};
}

void appendNode(ManagedCluster& cluster, const Site& site, const Build& build, const QStringList& takenNames)
{
    const JobRequest& request = cluster.job.request;
    ClusterRecord& record = cluster.record;
    NodeRecord node = newNodeOn(cluster, site, build);
    while (takenNames.contains(node.name))
        node.name = u"n%1"_s.arg(node.name.mid(1).toInt() + 1);
    const bool sharesServer = std::ranges::any_of(
        record.nodesOn(node.server), [&](const NodeRecord& other) { return other.name != node.replaces; });
    if (!node.replaces.isEmpty() && request.zones.isEmpty() && !sharesServer)
        node.zone = record.node(node.replaces)->zone;
    choosePorts(cluster, node, node.replaces);
    record.nodes.append(node);
}

// Those that count toward the site's number.
QList<NodeRecord> nodesOfSite(const ManagedCluster& cluster, const Site& site)
{
    QList<NodeRecord> nodes = cluster.record.nodesOn(site.server);
    if (!site.replaced.isEmpty())
        nodes.removeIf([&](const NodeRecord& node) { return node.replaces != site.replaced; });
    return nodes;
}

// Returns why the server cannot take these new nodes; empty if it can.
QString problemOfRoom(const ManagedCluster& cluster, const Site& site, const Build& build,
                      const QList<NodeRecord>& nodes)
{
    const ServerFindings found = cluster.found.value(site.server);
    qint64 bytes = found.builds.contains(build.id) ? 0 : build.neededBytes();
    QList<int> ports;
    for (const NodeRecord& node : nodes) {
        bytes += cluster.processOf(node).hasData ? 0 : leastBytesForNode;
        // An interrupted check of the ports may have left its listener, which the next check ends.
        if (!cluster.processOf(node).isAlive() && !found.entries.contains(u"ports.log"_s))
            ports += portsOf(node);
    }
    const QString space = problemOfSpace(found, bytes);
    return space.isEmpty() ? problemOfPorts(found, site.address, ports) : space;
}

// Returns the site's problem; empty if there is none.
QString placeOnSite(ManagedCluster& cluster, const Site& site, BuildChooser& chooser,
                    const QStringList& takenNames, Newcomers& placed)
{
    const QList<NodeRecord> before = nodesOfSite(cluster, site);
    for (const NodeRecord& node : before) {
        if (node.phase == NodeRecord::Phase::Member && cluster.processOf(node).state == ProcessState::Missing)
            return cluster.processOf(node).problem;
    }
    const auto earlier = std::ranges::find(before, NodeRecord::Phase::New, &NodeRecord::phase);
    if (earlier == before.end() && before.size() >= site.nodeCount)
        return {};
    const Result<Build> build = earlier == before.end() ? chooser.forNewNode(site.server)
                                                        : chooser.known(site.server, earlier->build);
    if (!build)
        return build.error().message;
    placed.builds.insert(site.server, *build);
    for (qsizetype count = before.size(); count < site.nodeCount; ++count)
        appendNode(cluster, site, *build, takenNames);
    QList<NodeRecord> fresh = nodesOfSite(cluster, site);
    fresh.removeIf([](const NodeRecord& node) { return node.phase != NodeRecord::Phase::New; });
    for (const NodeRecord& node : std::as_const(fresh))
        placed.nodes.append(node.name);
    return problemOfRoom(cluster, site, *build, fresh);
}

void relocateNode(ManagedCluster& cluster, const Site& site, const Build& build, NodeRecord& node)
{
    NodeRecord former = node;
    const bool mayHaveFiles =
        cluster.holdsCluster(former.server) || !cluster.found.value(former.server).status.answers;
    former.isLeftBehind = former.server != site.server && mayHaveFiles;
    cluster.record.formerPlaces.removeIf(
        [&](const NodeRecord& earlier) { return earlier.name == node.name && !earlier.isLeftBehind; });
    cluster.record.formerPlaces.append(former);
    NodeRecord moved = newNodeOn(cluster, site, build);
    moved.name = former.name;
    moved.place = former.address == site.address ? former.place : 0;
    moved.zone = former.zone;               // a member with tokens cannot change it
    moved.certificate = former.certificate; // until it is revoked
    moved.isRefilled = true;
    choosePorts(cluster, moved, former.name);
    node = moved;
}

// Returns the site's problem; empty if there is none.
QString relocateToSite(ManagedCluster& cluster, const Site& site, const QStringList& names,
                       BuildChooser& chooser, Newcomers& placed)
{
    const auto isThere = [&](const QString& name) {
        const NodeRecord& node = *cluster.record.node(name);
        return node.isRefilled && node.server == site.server && node.address == site.address;
    };
    const auto earlier = std::ranges::find_if(names, isThere);
    const Result<Build> build = earlier == names.end()
                                    ? chooser.forNewNode(site.server)
                                    : chooser.known(site.server, cluster.record.node(*earlier)->build);
    if (!build)
        return build.error().message;
    placed.builds.insert(site.server, *build);
    placed.nodes += names;
    QList<NodeRecord> nodes;
    for (const QString& name : names) {
        if (!isThere(name))
            relocateNode(cluster, site, *build, *cluster.record.node(name));
        nodes.append(*cluster.record.node(name));
    }
    return problemOfRoom(cluster, site, *build, nodes);
}

// place: returns the problem of one site that is fit for nodes.
Result<void> placeOnEach(ManagedCluster& cluster, const QList<Site>& sites,
                         const std::function<QString(const Site&)>& place)
{
    QStringList problems;
    for (const Site& site : sites) {
        QString problem = problemOfServer(cluster.found.value(site.server), cluster.record.id);
        if (problem.isEmpty())
            problem = problemOfAddress(site, sites);
        problems.append(problem.isEmpty() ? place(site) : problem);
    }
    QList<ServerFindings> answering = cluster.found.values();
    answering.removeIf([](const ServerFindings& server) { return !server.status.answers; });
    problems += problemsOfClocks(answering);
    if (cluster.record.activeNodes().size() > ClusterRecord::maxNodes)
        problems.append(u"A cluster on servers has at most %1 nodes."_s.arg(ClusterRecord::maxNodes));
    return allOf(problems);
}

} // namespace

QString serverFolderOf(const QString& typed)
{
    return QDir::cleanPath(typed.startsWith("~/"_L1) ? u"."_s + typed.mid(1) : typed);
}

Result<void> checkPlacement(const JobRequest& request)
{
    const auto refuse = [](const QString& why) { return failure(ErrorCode::Malformed, why); };
    const qint64 count = request.servers.size() * static_cast<qint64>(request.nodesPerServer);
    if (request.nodesPerServer < 1 || count < 1 || count > ClusterRecord::maxNodes)
        return refuse(u"Name servers for 1 to %1 nodes."_s.arg(ClusterRecord::maxNodes));
    qsizetype mostOnOne = 0;
    for (const QString& server : request.servers) {
        mostOnOne = std::max(mostOnOne, request.servers.count(server) * request.nodesPerServer);
        if (const Result<void> valid = checkServer(server); !valid)
            return valid;
    }
    static const QRegularExpression unusable(u"\\A[~-]|\\A[/.]+\\z|\\A\\.\\./|[\\x00-\\x1f\\x7f]"_s);
    if (unusable.match(serverFolderOf(request.serverFolder)).hasMatch())
        return refuse(
            u"\"%1\" cannot be the folder on the servers. Use one below the account's home, such as "
            "ringmaster/shop, or a whole path."_s.arg(request.serverFolder));
    const auto [lower, upper] = std::minmax(request.httpPort, request.peerPort);
    if (lower < firstUnprivilegedPort || upper > lastPort - count || upper - lower < mostOnOne)
        return refuse(
            u"The ports for clients and for peers must lie between %1 and %2, and must not overlap."_s
                .arg(firstUnprivilegedPort)
                .arg(lastPort - count));
    for (const QString& zone : request.zones) {
        if (!isValidNodeName(zone))
            return refuse(
                u"\"%1\" is no name for a zone: use letters, digits, dots, dashes and underscores."_s.arg(
                    zone));
    }
    for (const QString& server : request.addresses.keys() + request.peerAddresses.keys()) {
        if (!request.servers.contains(server))
            return refuse(
                u"An address is given for \"%1\", which is not one of the servers. Write it as db1=192.0.2.1."_s
                    .arg(server));
    }
    return checkAddresses(request);
}

Result<void> checkAddresses(const JobRequest& request)
{
    for (const QString& address : request.addresses.values() + request.peerAddresses.values()) {
        if (QHostAddress(address).isNull() && !isHostName(address))
            return failure(
                ErrorCode::Malformed,
                u"\"%1\" is neither a numeric address nor a DNS name. Write it as db1=192.0.2.1 or db1=db1.example.org."_s
                    .arg(address));
    }
    return {};
}

Result<Newcomers> placeNodes(ManagedCluster& cluster, const QStringList& takenNames, const QString& replaced)
{
    BuildChooser chooser(cluster);
    Newcomers placed;
    const auto place = [&](Site site) {
        site.replaced = replaced;
        return placeOnSite(cluster, site, chooser, takenNames, placed);
    };
    return placeOnEach(cluster, sitesOf(cluster), place).transform([&] { return placed; });
}

Result<Newcomers> relocateNodes(ManagedCluster& cluster, const QMap<QString, QString>& servers)
{
    BuildChooser chooser(cluster);
    Newcomers placed;
    const auto place = [&](const Site& site) {
        const QStringList names = servers.keys(site.typed);
        return names.isEmpty() ? QString() : relocateToSite(cluster, site, names, chooser, placed);
    };
    return placeOnEach(cluster, sitesOf(cluster), place).transform([&] { return placed; });
}

} // namespace ringmaster
