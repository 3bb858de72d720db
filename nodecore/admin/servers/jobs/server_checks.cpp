// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/server_checks.h"

#include "nodecore/io/tls/pki_folder.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString clockText(qint64 aheadSeconds)
{
    const qint64 seconds = std::abs(aheadSeconds);
    return u"%1 %2"_s.arg(seconds < 120 ? u"%1 s"_s.arg(seconds) : u"%1 minutes"_s.arg((seconds + 30) / 60),
                          aheadSeconds > 0 ? u"ahead of"_s : u"behind"_s);
}

} // namespace

QString problemOfServer(const ServerFindings& server, const QString& clusterId)
{
    const QString& name = server.status.server;
    if (!server.status.answers)
        return server.status.problem;
    if (server.kernel != u"Linux")
        return u"%1 runs %2, and a node needs Linux. Choose another server."_s.arg(name, server.kernel);
    if (!server.lackingTools.isEmpty())
        return u"%1 lacks the tools %2. Ask its administrator to install them."_s.arg(
            name, server.lackingTools.join(u", "_s));
    if (server.clusterId == clusterId)
        return {};
    if (!server.clusterId.isEmpty() || !server.nodes.isEmpty())
        return u"%1 already holds a cluster in %2. Take it over with \"ringctl cluster adopt --on %1 --name "
               u"NAME\", or "
               "choose another name or folder."_s.arg(name, server.folder);
    if (!server.unwritable.isEmpty())
        return u"On %1, the account %2 cannot write %3. Choose another folder, or ask the administrator for "
               "it."_s.arg(name, server.account, server.unwritable);
    if (server.isOnNetworkDisk)
        return u"On %1, %2 is on a network file system, which other servers may share. Choose a folder on a local disk."_s
            .arg(name, server.folder);
    if (!server.entries.isEmpty())
        return u"On %1, %2 holds other files, such as %3. Choose a new or an empty folder."_s.arg(
            name, server.folder, server.entries.first());
    return {};
}

QString problemOfSpace(const ServerFindings& server, qint64 neededBytes)
{
    if (server.status.freeBytes >= neededBytes)
        return {};
    return u"%1 has %2 MB free for %3, and needs %4 MB. Free some space, or choose a folder on another disk."_s
        .arg(server.status.server, QString::number(server.status.freeBytes / 1'000'000), server.folder,
             QString::number(neededBytes / 1'000'000));
}

QString problemOfPorts(const ServerFindings& server, const QString& address, const QList<int>& ports)
{
    for (const int port : ports) {
        if (server.isPortTaken(address, port))
            return u"On %1, another program uses port %2. Stop that program, or choose another base port."_s
                .arg(server.status.server, QString::number(port));
    }
    return {};
}

QStringList problemsOfClocks(const QList<ServerFindings>& servers)
{
    QList<qint64> offsets{0}; // this machine has a vote, which decides between two servers
    for (const ServerFindings& server : servers)
        offsets.append(server.clockAheadSeconds);
    std::ranges::sort(offsets);
    const qint64 usual =
        servers.size() == 1 ? servers.first().clockAheadSeconds : offsets.at(offsets.size() / 2);
    QStringList problems;
    for (const ServerFindings& server : servers) {
        const qint64 ahead = server.clockAheadSeconds - usual;
        if (std::abs(ahead) > mostClockDifferenceSeconds)
            problems.append(
                u"The clock of %1 is %2 the others, so values and leases would expire at the wrong "
                "time. Ask its administrator to turn on NTP: timedatectl set-ntp true"_s.arg(
                    server.status.server, clockText(ahead)));
    }
    if (problems.isEmpty() && std::abs(usual) > PkiFolder::backdatedSeconds / 2)
        problems.append(u"The clock of %1 is %2 this machine's, so it would refuse the certificates. Correct "
                        "the clock that is wrong."_s.arg(servers.first().status.server, clockText(usual)));
    return problems;
}

QString problemOfSharedServers(const QList<NodeRecord>& nodes, int replicas)
{
    QSet<QString> servers;
    for (const NodeRecord& node : nodes)
        servers.insert(node.server);
    if (servers.size() >= std::min<qsizetype>(replicas, nodes.size()))
        return {};
    return u"With fewer servers than replicas (%1 for N=%2), the loss of one server can stop requests and lose writes."_s
        .arg(servers.size())
        .arg(replicas);
}

QString problemOfLink(const QStringList& from, const ServerFindings& to, const QString& endpoint)
{
    const QString address = endpoint.section(u':', 1, -2).remove(u'[').remove(u']');
    QStringList others = to.status.addresses;
    others.removeAll(address);
    const QString problem =
        u"%1 cannot reach %2 at %3, %4 port %5. Open that port between the servers."_s.arg(
            from.join(u", "_s), to.status.server, address, endpoint.left(3).toUpper(),
            endpoint.section(u':', -1));
    if (others.isEmpty())
        return problem;
    return u"%1 If the servers share another network, name the address: %2 also has %3."_s.arg(
        problem, to.status.server, others.join(u", "_s));
}

} // namespace ringmaster
