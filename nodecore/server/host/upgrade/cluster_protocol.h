// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a node's version in use: stores it, offers it to peers once it is durable, and follows the peers'
// offers. So a finalization spreads from one node over the links, also to members that return later.
//
// Runs on the node's thread.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/io/peer/transport.h"
#include "nodecore/server/host/upgrade/version_in_use.h"

#include <QTimer>

#include <map>

namespace ringmaster {

// All must outlive the ClusterProtocol. The store must not run callbacks after it is destroyed.
struct ClusterProtocolPorts {
    const ClusterSight& cluster;
    PeerTransport& transport;
    Store& store;
    Log& log;
};

class ClusterProtocol {
public:
    // program: all that this program speaks. recalled: from recallVersionInUse().
    ClusterProtocol(const ClusterProtocolPorts& ports, const ProtocolOffer& program, VersionInUse recalled);

    // Call this before the node starts, so that no new store has an actor but no version.
    void start();
    // A link is up, or its peer has changed its offer.
    void peerOffers(NodeId peer, const ProtocolOffer& offer);
    void linkDown(NodeId peer) { m_offers.erase(peer); }
    // Applies the peers' offers again. Call this when the node has begun to serve.
    void followPeers();

    quint16 inUse() const { return m_durable.version; }
    std::vector<MemberProtocol> members() const; // by name, including this node
    // True if a member that is reached speaks a newer version than the one in use.
    bool isUpgrading() const;
    // Raises the version in use to the newest one of all members. Calls done when that is durable on this
    // node, or with the error of versionToFinalize() or of the store.
    void finalize(Store::WriteDone done);

private:
    ProtocolOffer offer() const;
    bool isAlone() const;
    void followOwnData();
    void finalizeStore();
    void record(VersionInUse next, Store::WriteDone done);

    ClusterProtocolPorts m_ports;
    ProtocolOffer m_program;
    VersionInUse m_durable;
    VersionInUse m_latest;                    // may still be on its way to the disk
    std::map<NodeId, ProtocolOffer> m_offers; // of linked peers
    QTimer m_ownDataCheck;
};

} // namespace ringmaster
