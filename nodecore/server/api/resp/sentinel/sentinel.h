// SPDX-License-Identifier: GPL-3.0-or-later
// A node's role as a Redis Sentinel; see redis.io/docs/latest/develop/reference/sentinel-clients. Every node
// serves all keys, so a node names itself as the master while it can serve. Otherwise it names another node,
// because an address is the only answer with which every library goes on. On the node's thread.
#pragma once

#include "nodecore/base/types.h"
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
    HostPort address; // of its Redis port
    bool isReachable = false;
    Duration unreachableFor{0};
};

inline constexpr QByteArrayView switchMasterChannel = "+switch-master";

class RespSentinel final : public QObject {
    Q_OBJECT
public:
    using Peers = std::function<std::vector<SentinelPeer>()>;

    // node: must outlive this object.
    explicit RespSentinel(const NodeHealth& node);

    // address: under which clients reach this node. peers: returns the other nodes; first the reachable
    // ones, then those that were lost last.
    void announce(HostPort address, Peers peers);
    // From now on the node is no master.
    void announceStop();

    QString masterName() const;
    const HostPort& address() const { return m_address; }
    std::vector<SentinelPeer> peers() const;
    // Returns why clients should use another node; nothing if this node is their master.
    std::optional<QString> whyNoMaster() const;
    // Returns the node for the clients of this one; nothing if it knows no other. Nobody can tell a node that
    // is cut off which others serve, so repeated calls go through the likely ones.
    std::optional<HostPort> nextSubstitute();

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
    void callClientsOfLostPeers();
    void publishSwitch(const HostPort& from, const HostPort& to);

    const NodeHealth& m_node;
    HostPort m_address;
    Peers m_peers;
    QSet<QHostAddress> m_clientHosts; // when it is full, every host counts
    QSet<QString> m_lost;             // the addresses of the unreachable peers whose loss has been published
    size_t m_substitutesNamed = 0;
    QTimer m_checks;
    bool m_wasMaster = false;
    bool m_isStopping = false;
};

} // namespace ringmaster
