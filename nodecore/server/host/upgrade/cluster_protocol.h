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
    // Gets a version below which no program will have to open the store: the version in use when it is
    // settled and durable, or the version of a single node's own folder. May be called repeatedly.
    std::function<void(quint16)> settled;
};

class ClusterProtocol {
public:
    // program: all that this program speaks. If it knows no version in use, nothing is stored or offered.
    // recalled: from recallVersionInUse().
    ClusterProtocol(const ClusterProtocolPorts& ports, const ProtocolOffer& program, VersionInUse recalled);

    // Call this before the node starts, so that no new store has an actor but no version.
    void start();
    // A link is up, or its peer has changed its offer.
    void peerOffers(NodeId peer, const ProtocolOffer& offer);
    void linkDown(NodeId peer) { m_offers.erase(peer); }
    // Applies the peers' offers again. Call this when the node has begun to serve.
    void followPeers();
    // A strict or indexed prefix settles a single node on its present version, because older programs know
    // neither. Call this when the prefixes may have changed.
    void followPrefixes();

    quint16 inUse() const { return m_durable.version; }
    std::vector<MemberProtocol> members() const; // by name, including this node
    // Raises the version in use to the newest one of all members. Calls done when that is durable on this
    // node, or with the error of versionToFinalize() or of the store.
    void finalize(Store::WriteDone done);

private:
    ProtocolOffer offer() const;
    ProtocolOffer shownOffer() const;
    bool hasStrictPrefixes() const { return !m_ports.cluster.settings().strict.isEmpty(); }
    bool isAlone() const;
    void followOwnData();
    void record(VersionInUse next, Store::WriteDone done);

    ClusterProtocolPorts m_ports;
    ProtocolOffer m_program;
    VersionInUse m_durable;
    VersionInUse m_latest;                    // may still be on its way to the disk
    std::map<NodeId, ProtocolOffer> m_offers; // of linked peers
    QTimer m_ownDataCheck;
};

} // namespace ringmaster
