// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps connections to any number of nodes. Each node gets up to maxPerNode requests at the same time;
// further ones wait.
#pragma once

#include "nodecore/io/httpclient/node_connection.h"

#include <QHash>
#include <QObject>
#include <QUrl>

#include <deque>
#include <vector>

namespace ringmaster {

class NodePool : public QObject {
    Q_OBJECT
public:
    static constexpr int maxPerNode = 32;

    using Done = NodeConnection::Done;
    using QObject::QObject;
    ~NodePool() override;

    // Replaces the keyring for all later requests of this pool.
    void setCredentials(std::shared_ptr<const Credentials> credentials)
    {
        m_credentials = std::move(credentials);
    }

    // node: http://host:port or https://host:port; the rest of the URL is ignored. Calls done exactly once,
    // from the event loop, unless the pool is destroyed first. done may delete the pool. The timeout starts
    // when the request is sent.
    void send(const QUrl& node, NodeRequest request, std::chrono::milliseconds timeout, Done done);

private:
    struct Waiting {
        NodeRequest request;
        std::chrono::milliseconds timeout;
        Done done;
    };
    struct Node {
        std::vector<NodeConnection*> connections; // children of the pool
        std::deque<Waiting> waiting;
    };

    void refuse(const QString& reason, Done done);
    void pump(const QUrl& node);
    NodeConnection* idleConnection(const QUrl& node, Node& to);

    QHash<QUrl, Node*> m_nodes;                       // owned
    std::shared_ptr<const Credentials> m_credentials; // null: those of the keyring
};

} // namespace ringmaster
