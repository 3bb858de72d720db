// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/earlier_launch.h"

#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/record_json.h"
#include "nodecore/io/stream/address.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

int numberInName(const QString& node)
{
    return node.mid(1).toInt();
}

// field: "http" or "peer", in the node's log line "listening".
std::optional<HostPort> loggedAddress(const ToldFacts& identity, const QString& field)
{
    const QRegularExpression pattern(u" %1=\"?([^ \"]+)"_s.arg(field));
    const Result<HostPort> address =
        HostPort::parse(pattern.match(identity.line(u"listening"_s)).captured(1));
    return address ? std::optional(*address) : std::nullopt;
}

// Appends the nodes of one server to the record.
Result<void> recordNodesOf(ManagedCluster& cluster, const ServerFindings& server, const Build& build)
{
    const JobRequest& request = cluster.job.request;
    ClusterRecord& record = cluster.record;
    QStringList names = server.nodes.keys();
    std::ranges::sort(names, {}, numberInName);
    for (const QString& name : std::as_const(names)) {
        const int place = static_cast<int>(names.indexOf(name));
        if (record.node(name) != nullptr || !isFolderName(name))
            return failure(
                ErrorCode::Conflict,
                u"%1 is on two of these servers. Name each server once, and leave out those of other clusters."_s
                    .arg(name));
        record.nodes.append(
            {.name = name,
             .phase = NodeRecord::Phase::Member,
             .server = server.status.server,
             .folder = server.folder,
             .address = request.addresses.value(server.status.server, server.status.reachedAt),
             .place = place,
             .zone = u"zone%1"_s.arg(numberInName(names.first())),
             .build = build.id});
        const Result<ToldFacts> identity =
            cluster.agent(server.status.server).ask({u"read_identity"_s, name});
        if (!identity)
            return std::unexpected(identity.error());
        const QString authority = QString::fromUtf8(identity->file(u"ca.crt"_s));
        const NodeFindings found = server.nodes.value(name);
        if (record.authority.isEmpty()) {
            record.authority = authority;
            record.name = found.cluster;
        }
        if (authority.isEmpty() || found.cluster != record.name ||
            certificatesIn(authority.toUtf8()).value(0).fingerprint !=
                certificatesIn(record.authority.toUtf8()).value(0).fingerprint)
            return failure(
                ErrorCode::Conflict,
                u"%1 on %2 has no authority, or another cluster or authority than %3. Leave %2 out, and "
                "replace it afterwards."_s.arg(name, server.status.server, record.nodes.first().name));
        NodeRecord& node = record.nodes.last();
        const std::optional<HostPort> http = loggedAddress(*identity, u"http"_s);
        const std::optional<HostPort> peer = loggedAddress(*identity, u"peer"_s);
        node.httpPort = http ? http->port : request.httpPort + place;
        node.peerPort = peer ? peer->port : request.peerPort + place;
        if (http && found.process.isAlive())
            node.address = http->host;
        node.certificate = QString::fromUtf8(identity->file(u"node.crt"_s));
    }
    return {};
}

} // namespace

Result<void> recordEarlierLaunch(ManagedCluster& cluster, const QString& serverFolder)
{
    ClusterRecord& record = cluster.record;
    record.id = u"launch"_s;
    BuildChooser chooser(cluster);
    for (const ServerFindings& server : std::as_const(cluster.found)) {
        if (!server.status.answers)
            return failure(ErrorCode::Unavailable, server.status.problem + u" Leave a lost server out."_s);
        for (const QString& own :
             {u"builds"_s, u"backup"_s, u"cluster.json"_s, u"made"_s, u"ports"_s, u"ports.log"_s}) {
            if (server.clusterId.isEmpty() && server.entries.contains(own))
                return failure(
                    ErrorCode::Conflict,
                    u"On %1, Ringmaster needs the name %2/%3 for itself. Rename what is there."_s.arg(
                        server.status.server, server.folder, own));
        }
        if (server.nodes.isEmpty())
            return failure(ErrorCode::Absent,
                           u"%1 has no node in %2."_s.arg(server.status.server, server.folder));
        const Result<void> recorded =
            chooser.installedOrRequested(server.status.server).and_then([&](const Build& build) {
                return recordNodesOf(cluster, server, build);
            });
        if (!recorded)
            return recorded;
    }
    std::ranges::sort(record.nodes, {}, [](const NodeRecord& node) { return numberInName(node.name); });
    // Derived, so that an adoption that is repeated finds its own mark on the servers.
    const QByteArray origin =
        certificatesIn(record.authority.toUtf8()).value(0).fingerprint + record.name.toUtf8();
    record.id =
        QString::fromLatin1(QCryptographicHash::hash(origin, QCryptographicHash::Sha256).toHex().left(32));
    record.serverFolder = serverFolder;
    record.unfinished = cluster.job.request;
    // That release gave zones only if some server had several nodes.
    if (record.servers().size() == record.nodes.size()) {
        for (NodeRecord& node : record.nodes)
            node.zone.clear();
    }
    if (const int last = numberInName(record.nodes.last().name); last > record.nodes.size())
        cluster.job.addNote(
            u"The cluster had %1 nodes, and these servers hold %2. The others stay unsupervised; "
            "take lost ones off the ring with \"ringctl cluster remove\"."_s.arg(last)
                .arg(record.nodes.size()));
    return {};
}

Result<void> addSupervisionOfLaunch(ManagedCluster& cluster, bool hasAuthorityKey)
{
    BuildChooser chooser(cluster);
    QMap<QString, Build> builds;
    QList<Job::Task> claims;
    QList<Job::Task> supervision;
    QStringList nodes;
    for (const QString& server : cluster.record.servers()) {
        if (!cluster.found.value(server).status.answers)
            return failure(ErrorCode::Unavailable, u"The adoption needs %1. Name all servers."_s.arg(server));
        const Result<Build> build = chooser.installedOrRequested(server);
        if (!build)
            return std::unexpected(build.error());
        builds.insert(server, *build);
        QStringList running;
        for (const NodeRecord& node : cluster.record.nodesOn(server)) {
            cluster.record.node(node.name)->build = build->id;
            nodes.append(node.name);
            if (cluster.found.value(server).nodes.value(node.name).process.isAlive())
                running.append(node.name);
        }
        claims.append({server, u"Mark %1 as this cluster's"_s.arg(cluster.agent(server).folder),
                       [&cluster, server](const Step&) { return cluster.claim(server); }});
        supervision.append({server, u"Supervise its nodes"_s, [&cluster, server, running](const Step&) {
                                Result<void> done = superviseNodesOn(cluster, server);
                                for (const QString& node : running)
                                    done = done.and_then(
                                        [&] { return cluster.agent(server).act(node, NodeAct::Start); });
                                return done;
                            }});
    }
    Job& job = cluster.job;
    job.addTogether(claims);
    addUploads(cluster, builds);
    job.add({{}, u"Keep the record on each server"_s, [&cluster, nodes, hasAuthorityKey](const Step&) {
                 for (const QString& server : cluster.record.servers())
                     cluster.found[server].clusterId = cluster.record.id;
                 return hasAuthorityKey ? certifyNodes(cluster, nodes, NodeKeys::Keep) : cluster.save();
             }});
    job.addTogether(supervision);
    noteServersWithoutSystemd(cluster, cluster.record.servers());
    return {};
}

} // namespace ringmaster
