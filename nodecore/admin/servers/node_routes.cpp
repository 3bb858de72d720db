// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/node_routes.h"

#include "nodecore/admin/servers/server_agent.h"

#include <QNetworkProxy>
#include <QTcpSocket>

#include <vector>

namespace ringmaster {

namespace {

constexpr int directTimeoutMs = 500;

} // namespace

bool isReachedDirectly(const NodeRecord& node)
{
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(QHostAddress(node.address), static_cast<quint16>(node.httpPort));
    return socket.waitForConnected(directTimeoutMs);
}

Result<NodeRoute> openRoute(ServerShell& shell, const ClusterRecord& record, const NodeRecord& node,
                            std::stop_token stop)
{
    if (!isReachedDirectly(node))
        return shell.openTunnel(record.sshNameOf(node.server), node.url(), std::move(stop)).map([] {
            return NodeRoute::Tunnel;
        });
    shell.closeTunnel(node.url());
    return NodeRoute::Direct;
}

Result<QList<QUrl>> openRoutes(ServerShell& shell, const ClusterRecord& record)
{
    const QList<NodeRecord> nodes = record.activeNodes();
    std::vector<Result<void>> routes(nodes.size(), failure(ErrorCode::Unavailable, {}));
    const auto isOpen = [](const Result<void>& route) { return route.has_value(); };
    inParallel(nodes.size(), [&](qsizetype index) {
        if (isReachedDirectly(nodes.at(index)))
            routes[index] = {};
    });
    if (std::ranges::none_of(routes, isOpen)) {
        inParallel(nodes.size(), [&](qsizetype index) {
            routes[index] =
                shell.openTunnel(record.sshNameOf(nodes.at(index).server), nodes.at(index).url(), {});
        });
    }
    QList<QUrl> urls;
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        if (routes[index])
            urls.append(nodes.at(index).url());
    }
    if (urls.isEmpty())
        return tl::make_unexpected(routes.front().error());
    return urls;
}

} // namespace ringmaster
