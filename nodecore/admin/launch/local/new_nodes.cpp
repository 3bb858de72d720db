// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/new_nodes.h"

#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/ports.h"

#include <QDir>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString loopback(int port)
{
    return u"127.0.0.1:%1"_s.arg(port);
}

int portOf(const QString& address)
{
    return address.section(u':', -1).toInt();
}

// Node `number`, from 1; its ports are the base ports plus the number.
Result<ClusterFile::Node> nodeByNumber(const LocalClusterSpec& spec, int number)
{
    const QString name = u"n%1"_s.arg(number);
    if (spec.basePort + number > lastPort || spec.peerBasePort + number > lastPort)
        return failure(
            ErrorCode::Malformed,
            u"Node %1 would need a port above %2. Choose a lower base port."_s.arg(name).arg(lastPort));
    return ClusterFile::Node{name, loopback(spec.basePort + number), loopback(spec.peerBasePort + number)};
}

bool wouldMix(const RunningNode& other, const ClusterFile& file, const QString& folder)
{
    const std::optional<QString> home = other.clusterFolder();
    return other.cluster == file.cluster && !(home && QDir(*home) == QDir(folder)) &&
           std::any_of(file.nodes.begin(), file.nodes.end(), [&](const ClusterFile::Node& node) {
               return portOf(node.peer) == portOf(other.peerAddress);
           });
}

} // namespace

Result<ClusterFile> newClusterFile(const LocalClusterSpec& spec)
{
    if (spec.nodes < 1 || spec.nodes > ClusterFile::maxNodes)
        return failure(
            ErrorCode::Malformed,
            u"A local cluster can have 1 to %1 nodes, not %2."_s.arg(ClusterFile::maxNodes).arg(spec.nodes));
    ClusterFile file{spec.cluster, spec.basePort, spec.peerBasePort, spec.extraArguments,
                     {},           false,         spec.avroBasePort, spec.zones};
    // With the default N, a request needs two nodes.
    if (spec.nodes == 1 && file.arguments.filter(u"--replicas"_s).isEmpty())
        file.arguments = QStringList{u"--replicas"_s, autoReplicas} + file.arguments;
    // Choose all free ports in one call, so that they are different.
    const bool anyPorts = spec.basePort == 0 || spec.peerBasePort == 0;
    const QList<int> ports = anyPorts ? freePorts(2 * spec.nodes) : QList<int>();
    for (int i = 1; i <= spec.nodes; ++i) {
        if (ports.size() >= 2 * i) {
            file.nodes.append(
                {u"n%1"_s.arg(i), loopback(ports.at(2 * i - 2)), loopback(ports.at(2 * i - 1))});
            continue;
        }
        if (anyPorts)
            return failure(ErrorCode::Unavailable, u"This machine does not have enough free ports."_s);
        auto node = nodeByNumber(spec, i);
        if (!node)
            return std::unexpected(node.error());
        for (const QString& address : {node->http, node->peer}) {
            if (!canListen(address))
                return failure(
                    ErrorCode::Unavailable,
                    u"Port %1 is in use by another program. No cluster was created. Choose another "
                    "base port, or 0 for any free ports."_s.arg(portOf(address)));
        }
        file.nodes.append(*node);
    }
    return file;
}

Result<ClusterFile::Node> additionalNode(const ClusterFile& file, int number)
{
    QList<int> taken = file.ports();
    const bool anyPorts = file.basePort == 0 || file.peerBasePort == 0;
    const QList<int> chosen = anyPorts ? freePorts(2) : QList<int>();
    const int http = freePortFrom(anyPorts ? chosen.value(0, lastPort) : file.basePort + number, taken);
    const int peer =
        freePortFrom(anyPorts ? chosen.value(1, lastPort) : file.peerBasePort + number, taken << http);
    if (http == 0 || peer == 0)
        return failure(ErrorCode::Unavailable, u"This machine has no free ports for another node."_s);
    return ClusterFile::Node{u"n%1"_s.arg(number), loopback(http), loopback(peer)};
}

Result<ClusterFile> withFreePorts(ClusterFile file, const QStringList& names, const QString& folder,
                                  const QList<RunningNode>& others)
{
    for (const RunningNode& other : others) {
        if (wouldMix(other, file, folder))
            return failure(
                ErrorCode::Conflict,
                u"Another cluster named \"%1\" has these ports (%2). Side by side, the two would mix "
                "their data. Nothing was changed. Stop the program that holds the ports."_s.arg(
                    file.cluster, other.clusterFolder().value_or(other.dataFolder)));
    }
    QList<int> taken = file.ports();
    for (ClusterFile::Node& node : file.nodes) {
        for (QString* address : {&node.http, &node.peer, &node.redis}) {
            if (!names.contains(node.name) || address->isEmpty() || canListen(*address))
                continue;
            const int port = freePortFrom(freePorts(1).value(0, lastPort), taken);
            if (port == 0)
                return failure(ErrorCode::Unavailable,
                               u"This machine has no free port for %1."_s.arg(node.name));
            taken << port;
            *address = loopback(port);
        }
    }
    return file;
}

NodeProcessSpec processSpecOf(const ClusterFile& file, qsizetype index, const QString& folder)
{
    const ClusterFile::Node& node = file.nodes.at(index);
    NodeProcessSpec process;
    process.name = node.name;
    process.folder = QDir(folder).filePath(node.name);
    process.httpAddress = node.http;
    process.peerAddress = node.peer;
    // A node joins the nodes before it, so the first one founds the cluster. If the first one has lost its
    // folder, it must rejoin instead: so it also joins all nodes that have data.
    for (qsizetype i = 0; i < file.nodes.size(); ++i) {
        const ClusterFile::Node& other = file.nodes.at(i);
        if (i < index || (i > index && file.hasServed && holdsData(QDir(folder).filePath(other.name))))
            process.join.append(other.peer);
    }
    // Local clusters are for trying things out, so faults can be injected.
    process.extraArguments =
        QStringList{u"--cluster"_s, file.cluster, u"--enable-fault-injection"_s, u"--keep-settings"_s} +
        file.arguments;
    if (const QString avro = file.avroAddress(index); !avro.isEmpty())
        process.extraArguments += {u"--avro"_s, avro};
    if (!node.redis.isEmpty())
        process.extraArguments += {u"--redis"_s, node.redis};
    if (const QString zone = file.zone(index); !zone.isEmpty())
        process.extraArguments += {u"--zone"_s, zone};
    return process;
}

} // namespace ringmaster
