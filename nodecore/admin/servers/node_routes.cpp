// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/node_routes.h"

#include "nodecore/admin/servers/server_agent.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/io/tls/certificate.h"

#include <QEventLoop>
#include <QNetworkProxy>
#include <QSslSocket>

#include <atomic>
#include <vector>

namespace ringmaster {

namespace {

constexpr int directTimeoutMs = 500;
constexpr int handshakeTimeoutMs = 2000;
constexpr std::chrono::seconds waitForOtherLogins{1};

// The members that this node cannot reach. Empty if it does not say.
QStringList unreachableFrom(const NodeRecord& node, const CredentialFiles& login)
{
    QStringList names;
    QEventLoop loop;
    NodeClient client({node.url()});
    client.setCredentials(Credentials::load(login).value_or(Credentials::anonymous()));
    askForMembers(client, &loop, [&](const ClientResult<ClusterSnapshot>& cluster) {
        for (const MemberSnapshot& member : cluster.value_or(ClusterSnapshot()).members) {
            if (!member.reachable && !member.isAwaited && !hasLeftRing(member))
                names.append(member.name);
        }
        loop.quit();
    });
    loop.exec();
    return names;
}

// A login to a server that is off takes 20 s to fail. So the nodes that are reached say which logins to give
// up.
std::vector<Result<void>> openTunnels(ServerShell& shell, const ClusterRecord& record,
                                      const CredentialFiles& login)
{
    const QList<NodeRecord> nodes = record.activeNodes();
    std::vector<Result<void>> tunnels(nodes.size());
    std::vector<std::stop_source> stops(nodes.size());
    std::stop_source allEnded;
    std::atomic<qsizetype> pending = nodes.size();
    inParallel(nodes.size(), [&](qsizetype index) {
        const NodeRecord& node = nodes.at(index);
        tunnels[index] =
            shell.openTunnel(record.sshNameOf(node.server), node.url(), stops[index].get_token());
        if (!tunnels[index] && stops[index].stop_requested())
            tunnels[index] = failure(ErrorCode::Unavailable, {}); // the cluster reports that node itself
        if (--pending == 0)
            allEnded.request_stop();
        if (!tunnels[index] || !pauseUnlessStopped(waitForOtherLogins, allEnded.get_token()))
            return;
        const QStringList dead = unreachableFrom(node, login);
        for (qsizetype other = 0; other < nodes.size(); ++other) {
            if (dead.contains(nodes.at(other).name))
                stops[other].request_stop();
        }
    });
    return tunnels;
}

} // namespace

bool isReachedDirectly(const NodeRecord& node)
{
    QSslSocket socket;
    // This only chooses a route, and sends nothing. Each request verifies the node.
    socket.setPeerVerifyMode(QSslSocket::QueryPeer);
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(QHostAddress(node.address), static_cast<quint16>(node.httpPort));
    if (!socket.waitForConnected(directTimeoutMs))
        return false;
    // Another network may have the same private address.
    socket.startClientEncryption();
    return socket.waitForEncrypted(handshakeTimeoutMs) &&
           socket.peerCertificate().issuerInfo(QSslCertificate::CommonName).value(0) ==
               certificatesIn(node.certificate.toUtf8()).value(0).issuer;
}

Result<NodeRoute> openRoute(ServerShell& shell, const ClusterRecord& record, const NodeRecord& node,
                            std::stop_token stop)
{
    if (!isReachedDirectly(node))
        return shell.openTunnel(record.sshNameOf(node.server), node.url(), std::move(stop)).transform([] {
            return NodeRoute::Tunnel;
        });
    shell.closeTunnel(node.url());
    return NodeRoute::Direct;
}

Result<OpenRoutes> openRoutes(ServerShell& shell, const ClusterRecord& record, const CredentialFiles& login)
{
    const QList<NodeRecord> nodes = record.activeNodes();
    std::vector<Result<void>> routes(nodes.size(), failure(ErrorCode::Unavailable, {}));
    const auto isOpen = [](const Result<void>& route) { return route.has_value(); };
    inParallel(nodes.size(), [&](qsizetype index) {
        if (isReachedDirectly(nodes.at(index)))
            routes[index] = {};
    });
    if (std::ranges::none_of(routes, isOpen))
        routes = openTunnels(shell, record, login);
    OpenRoutes open;
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        if (routes[index])
            open.urls.append(nodes.at(index).url());
        else if (const QString& problem = routes[index].error().message;
                 !problem.isEmpty() && !open.problems.contains(problem))
            open.problems.append(problem);
    }
    if (open.urls.isEmpty())
        return failure(ErrorCode::Unavailable, open.problems.join(u'\n'));
    return open;
}

} // namespace ringmaster
