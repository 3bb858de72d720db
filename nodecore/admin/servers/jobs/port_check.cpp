// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/port_check.h"

#include "nodecore/admin/servers/jobs/server_checks.h"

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

} // namespace

Result<void> checkPortsBetween(const ManagedCluster& cluster, const QStringList& nodes)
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

} // namespace ringmaster
