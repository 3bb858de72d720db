// SPDX-License-Identifier: GPL-3.0-or-later
// A node's role as a Redis Sentinel. Every node serves all keys, so a node names itself as the master, or
// nobody. A client that gets no master asks the next sentinel of its list. On the node's thread.
#pragma once

#include "nodecore/io/stream/address.h"

#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

class NodeHealth;

struct SentinelPeer {
    QString name;
    HostPort address; // of its Redis port
};

class RespSentinel final : public QObject {
    Q_OBJECT
public:
    using Peers = std::function<std::vector<SentinelPeer>()>;

    // node: must outlive this object.
    explicit RespSentinel(const NodeHealth& node);

    // address: under which clients reach this node. peers: returns the other nodes, the best one first.
    void announce(HostPort address, Peers peers);
    // From now on the node names no master.
    void announceStop();

    QString masterName() const;
    const HostPort& address() const { return m_address; }
    std::vector<SentinelPeer> peers() const;
    // Returns why clients should use another node; nothing if this node is their master.
    std::optional<QString> whyNoMaster() const;

    // Notes that a client on this host has got this node as its master.
    void noteClient(const QHostAddress& host);
    bool hasClientOn(const QHostAddress& host) const;
    // Starts to check whether the node is the master. Until then the sentinel costs nothing.
    void watch();

Q_SIGNALS:
    void published(const QByteArray& channel, const QByteArray& message);
    // The node is no longer the master. Most libraries ask again only when their connection ends.
    void resigned();

private:
    void check();

    const NodeHealth& m_node;
    HostPort m_address;
    Peers m_peers;
    QSet<QHostAddress> m_clientHosts; // when it is full, every host counts
    QTimer m_checks;
    bool m_wasMaster = false;
    bool m_isStopping = false;
};

} // namespace ringmaster
