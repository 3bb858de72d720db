// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/placement.h"

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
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
    QString server; // as the record names it
    QString address;
    QString zone;
    int nodeCount = 1;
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
        if (cluster.record.sshNameOf(node.server) == typed ||
            (found.clusterId == cluster.record.id && found.nodes.contains(node.name)))
            return node.server;
    }
    return typed;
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
        Site site{.server = nameInRecord(cluster, name),
                  .address = request.addresses.value(name),
                  .zone = request.zones.value(sites.size() % std::max<qsizetype>(1, request.zones.size())),
                  .nodeCount = request.nodesPerServer * static_cast<int>(request.servers.count(name))};
        const QList<NodeRecord> there = cluster.record.nodesOn(site.server);
        if (site.address.isEmpty())
            site.address = there.isEmpty() || !cluster.holdsCluster(site.server)
                               ? cluster.found.value(site.server).status.reachedAt
                               : there.first().address;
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

void appendNode(ManagedCluster& cluster, const Site& site, const Build& build, const QStringList& takenNames)
{
    const JobRequest& request = cluster.job.request;
    ClusterRecord& record = cluster.record;
    const NodeRecord model = record.activeNodes().value(0);
    NodeRecord node{.name = record.nextNodeName(),
                    .server = site.server,
                    .folder = QDir::cleanPath(cluster.found.value(site.server).folder),
                    .address = site.address,
                    .zone = site.zone,
                    .replaces = request.kind == JobKind::Replace ? request.nodes.value(0) : QString(),
                    .build = build.id,
                    .previousBuild = model.build == build.id ? model.previousBuild : QString(),
                    .settings = record.settings};
    while (takenNames.contains(node.name))
        node.name = u"n%1"_s.arg(node.name.mid(1).toInt() + 1);
    const bool sharesServer = std::ranges::any_of(
        record.nodesOn(node.server), [&](const NodeRecord& other) { return other.name != node.replaces; });
    if (!node.replaces.isEmpty() && request.zones.isEmpty() && !sharesServer)
        node.zone = record.node(node.replaces)->zone;
    // A replacement on the same server takes the old ports, which the clients know.
    const auto isTaken = [&](const NodeRecord& other) {
        return other.address == node.address && other.place == node.place && other.name != node.replaces;
    };
    while (std::ranges::any_of(record.activeNodes(), isTaken))
        ++node.place;
    const bool hasOwnPorts = model.name.isEmpty() || request.httpPort != JobRequest().httpPort ||
                             request.peerPort != JobRequest().peerPort;
    node.httpPort = (hasOwnPorts ? request.httpPort : model.httpPort - model.place) + node.place;
    node.peerPort = (hasOwnPorts ? request.peerPort : model.peerPort - model.place) + node.place;
    record.nodes.append(node);
}

// Those that count toward the site's number.
QList<NodeRecord> nodesOfSite(const ManagedCluster& cluster, const Site& site)
{
    QList<NodeRecord> nodes = cluster.record.nodesOn(site.server);
    if (const JobRequest& request = cluster.job.request; request.kind == JobKind::Replace)
        nodes.removeIf([&](const NodeRecord& node) { return node.replaces != request.nodes.value(0); });
    return nodes;
}

// Returns the site's problem; empty if there is none.
QString placeOnSite(ManagedCluster& cluster, const Site& site, BuildChooser& chooser,
                    const QStringList& takenNames, Newcomers& placed)
{
    const ServerFindings found = cluster.found.value(site.server);
    const QList<NodeRecord> before = nodesOfSite(cluster, site);
    for (const NodeRecord& node : before) {
        if (node.phase == NodeRecord::Phase::Member &&
            cluster.processOf(node).state == ProcessStatus::State::Missing)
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
    qint64 bytes = found.builds.contains(build->id) ? 0 : build->neededBytes();
    QList<int> ports;
    for (const NodeRecord& node : nodesOfSite(cluster, site)) {
        if (node.phase != NodeRecord::Phase::New)
            continue;
        placed.nodes.append(node.name);
        bytes += cluster.processOf(node).hasData ? 0 : leastBytesForNode;
        // An interrupted check of the ports may have left its listener, which the next check ends.
        if (!cluster.processOf(node).isAlive() && !found.entries.contains(u"ports.log"_s))
            ports += portsOf(node);
    }
    const QString space = problemOfSpace(found, bytes);
    return space.isEmpty() ? problemOfPorts(found, site.address, ports) : space;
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
    for (const auto& [server, address] : request.addresses.asKeyValueRange()) {
        if (!request.servers.contains(server) || QHostAddress(address).isNull())
            return refuse(u"\"%1=%2\" is not one of the servers with a numeric address, such as "
                          "db1=192.0.2.1."_s.arg(server, address));
    }
    return {};
}

Result<Newcomers> placeNodes(ManagedCluster& cluster, const QStringList& takenNames)
{
    const QList<Site> sites = sitesOf(cluster);
    BuildChooser chooser(cluster);
    Newcomers placed;
    QStringList problems;
    for (const Site& site : sites) {
        QString problem = problemOfServer(cluster.found.value(site.server), cluster.record.id);
        if (problem.isEmpty())
            problem = problemOfAddress(site, sites);
        problems.append(problem.isEmpty() ? placeOnSite(cluster, site, chooser, takenNames, placed)
                                          : problem);
    }
    QList<ServerFindings> answering = cluster.found.values();
    answering.removeIf([](const ServerFindings& server) { return !server.status.answers; });
    problems += problemsOfClocks(answering);
    if (cluster.record.activeNodes().size() > ClusterRecord::maxNodes)
        problems.append(u"A cluster on servers has at most %1 nodes."_s.arg(ClusterRecord::maxNodes));
    return allOf(problems).map([&] { return placed; });
}

} // namespace ringmaster
