// SPDX-License-Identifier: GPL-3.0-or-later
// Exchanges member tables and the cluster's secrets. A member sends its whole table on each new link, and
// when its digest differs from the peer's. The digest is on the card that each ping and answer carries
// (PeerWatch), together with the node's vital figures.
#pragma once

#include "nodecore/engine/membership/exchange/cluster_picture.h"

#include <functional>
#include <set>

namespace ringmaster {

// Load and health of a peer, as it last reported them.
struct PeerVitals {
    quint64 keys = 0;
    double requestsPerSecond = 0;
    bool takesWrites = true; // false if its store is read-only or has failed
    bool takesHints = true;  // false if it has reached its limit for hints
};

// Returns nothing if the message is damaged.
std::optional<MemberTable> tableIn(const wire::Members& members);
// Returns gossip that announces a changed record.
SwimNews newsOf(const Member& record);

class TableExchange {
public:
    struct Questions {
        std::function<PeerVitals()> ownVitals;
        // The peer's record of this node shows that this node's store is older than its node.
        std::function<void(OwnRecord::Forgotten)> hasForgotten;
    };

    // All references must outlive this object.
    TableExchange(MemberRecords& records, const StoredSecrets& secrets, const ClusterPicture& picture,
                  const PeerWatch& watch, MembershipPorts ports, Questions questions)
        : m_records(records)
        , m_secrets(secrets)
        , m_picture(picture)
        , m_watch(watch)
        , m_ports(ports)
        , m_questions(std::move(questions))
    {}

    // Covers everything that is exchanged.
    quint64 digest() const;
    void send(NodeId to) const;
    // Sends the table to all linked peers if there are few. In a large cluster this would be too much data,
    // and the peers learn of changes by gossip.
    void sendToFew() const;
    // Sends the table at once, or after a pause if one was sent recently: a forged datagram is cheap, but a
    // table is large.
    void sendSoon(NodeId to);
    // Returns true if this node's table changed.
    bool take(NodeId from, const MemberTable& theirs);

    QByteArray ownCard() const;
    void takeCard(NodeId from, const QByteArray& card);
    PeerVitals vitalsOf(NodeId node) const;
    // Returns true if this node's record is at least as new as the news.
    bool knows(const SwimNews& news) const;

    // Returns true if another member has this node's current record.
    bool isOwnRecordKnown() const { return !m_knowOwnRecord.empty(); }
    void peerKnowsOwnRecord(NodeId peer) { m_knowOwnRecord.insert(peer); }
    void forget(NodeId peer) { m_knowOwnRecord.erase(peer); }
    void tableChanged() { m_knowOwnRecord.clear(); }

private:
    struct Rest {
        MonoTime until;
        bool isTableComing = false;
    };
    bool takeSettings(NodeId from, const ClusterSettings& theirs);
    void restore(const std::vector<Member>& members);

    MemberRecords& m_records;
    const StoredSecrets& m_secrets;
    const ClusterPicture& m_picture;
    const PeerWatch& m_watch;
    MembershipPorts m_ports;
    Questions m_questions;
    std::map<NodeId, PeerVitals> m_vitals;
    std::map<NodeId, Rest> m_rests; // for peers whose card showed another table
    std::set<NodeId> m_knowOwnRecord;
};

} // namespace ringmaster
