// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/node_pool.h"

#include "nodecore/io/httpclient/keyring.h"

namespace ringmaster {

NodePool::~NodePool()
{
    qDeleteAll(m_nodes);
}

void NodePool::send(const QUrl& node, NodeRequest request, std::chrono::milliseconds timeout, Done done)
{
    if (!isNodeUrl(node))
        return refuse(QStringLiteral("\"%1\" is no http://host:port address").arg(node.toString()),
                      std::move(done));
    const QUrl origin = originOf(node);
    Node*& to = m_nodes[origin];
    if (to == nullptr)
        to = new Node;
    to->waiting.push_back({std::move(request), timeout, std::move(done)});
    pump(origin);
}

void NodePool::refuse(const QString& reason, Done done)
{
    const NodeFailure failure{NodeFailure::Kind::NotConnected, reason};
    QMetaObject::invokeMethod(
        this, [done = std::move(done), failure] { done(std::unexpected(failure)); }, Qt::QueuedConnection);
}

NodeConnection* NodePool::idleConnection(const QUrl& node, Node& to)
{
    NodeConnection* closed = nullptr;
    for (NodeConnection* connection : to.connections) {
        if (connection->isOpen())
            return connection;
        if (!connection->isBusy())
            closed = connection;
    }
    if (closed != nullptr || to.connections.size() >= maxPerNode)
        return closed;
    auto* connection = new NodeConnection(node, this);
    to.connections.push_back(connection);
    return connection;
}

void NodePool::pump(const QUrl& node)
{
    Node& to = *m_nodes.value(node);
    SharedCredentials credentials;
    if (usesTls(node) && !to.waiting.empty())
        credentials = m_credentials ? m_credentials : keyring::credentialsFor(node);
    if (usesTls(node) && !credentials) {
        for (Waiting& waiting : std::exchange(to.waiting, {}))
            refuse(QStringLiteral("you are not signed in"), std::move(waiting.done));
    }
    while (!to.waiting.empty()) {
        NodeConnection* connection = idleConnection(node, to);
        if (connection == nullptr)
            return;
        Waiting next = std::move(to.waiting.front());
        to.waiting.pop_front();
        connection->send(std::move(next.request), credentials, next.timeout,
                         [this, node, done = std::move(next.done)](NodeResult result) {
                             // Queued, so that the receiver may do anything, even delete the pool, while no
                             // socket is on the stack.
                             QMetaObject::invokeMethod(
                                 this,
                                 [this, node, done, result = std::move(result)]() mutable {
                                     pump(node);
                                     done(std::move(result));
                                 },
                                 Qt::QueuedConnection);
                         });
    }
}

} // namespace ringmaster
