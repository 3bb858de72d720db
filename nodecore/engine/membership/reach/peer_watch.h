// SPDX-License-Identifier: GPL-3.0-or-later
// Observes the peers in two ways. SwimDetector detects failures over datagrams and links; members are shown
// its result. PeerReach decides over which links requests can be sent. A peer that answers over its link
// stays reachable even if datagrams are lost. A peer that is suspect or down and does not answer over its
// link becomes unreachable within a second.
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/engine/membership/reach/link_record.h"
#include "nodecore/engine/membership/reach/peer_reach.h"
#include "nodecore/engine/membership/swim/detector.h"
#include "nodecore/engine/wire/message.h"

#include <map>
#include <set>

namespace ringmaster {

class PeerWatch {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Random& random;
        Transport& transport;
        Datagrams& datagrams;
    };
    struct Events {
        std::function<void(NodeId, SwimState)> observed; // stateOf() has changed
        // The peer became unreachable although its link is open.
        std::function<void(NodeId)> unresponsive;
        std::function<void(NodeId)> answered; // a ping over the link
        std::function<QByteArray()> ownCard;
        std::function<void(NodeId from, const QByteArray& card)> card;
        std::function<void(const SwimNews&, NodeId toldBy)> news;
    };
    struct MemberAddress {
        NodeId id;
        QString address;
    };

    PeerWatch(const SwimRules& rules, NodeId self, const QString& cluster, Ports ports, Events events);
    ~PeerWatch();

    void start();
    // All members but this one. Forgets every other peer.
    void setMembers(const std::vector<MemberAddress>& members);
    void announce(const SwimNews& news) { m_swim.announce(news); }
    // Pings the peer over the link. Both sides exchange their cards with it.
    void ask(NodeId peer);
    // Pings every linked peer, so that record() has a recent round trip time once they have answered.
    void measureLinks();
    // The link to the peer broke, could not be opened, or carries no answers.
    void failed(NodeId peer, const QString& why) { m_records[peer].failed(why, m_ports.clock.now()); }
    const LinkRecord& record(NodeId peer) const;

    // Each function returns true if the peer's reachability changed.
    bool linkUp(NodeId peer);
    bool linkDown(NodeId peer);
    bool answered(NodeId peer) { return m_reach.heard(peer); }
    bool stops(NodeId peer) { return m_reach.stops(peer, m_ports.clock.now()); }
    void heard(NodeId peer) { m_swim.heard(peer); }
    // A request was sent to the peer over its link.
    void sent(NodeId peer) { m_reach.sent(peer, m_ports.clock.now()); }
    void handle(NodeId from, const wire::Probe& probe) { m_swim.receiveOverLink(from, probe.datagram); }
    void receive(const QString& fromAddress, QByteArrayView datagram)
    {
        m_swim.receive(fromAddress, datagram);
    }

    SwimState stateOf(NodeId member) const { return m_swim.stateOf(member); }
    // Unlike stateOf(), false for a peer that is not watched, such as every peer before setMembers().
    bool isFoundDown(NodeId peer) const
    {
        return m_members.contains(peer) && stateOf(peer) == SwimState::Down;
    }
    bool isLinked(NodeId peer) const { return m_reach.isLinked(peer); }
    bool isReachable(NodeId peer) const { return m_reach.isReachable(peer); }
    bool isLagging(NodeId peer) const { return m_reach.isLagging(peer); }
    bool isStopping(NodeId peer) const { return m_reach.isStopping(peer); }
    Duration unreachableFor(NodeId peer) const { return m_reach.unreachableFor(peer, m_ports.clock.now()); }
    std::vector<NodeId> linked() const { return m_reach.linked(); }

private:
    SwimDetector::Events swimEvents();
    void sendOverLink(NodeId to, const QByteArray& datagram, bool wantsAnswer);
    void beat();

    Ports m_ports;
    Events m_events;
    PeerReach m_reach;
    std::map<NodeId, LinkRecord> m_records;
    std::set<NodeId> m_members;
    MonoTime m_beatDue;
    TimerId m_beatTimer;
    SwimDetector m_swim;
};

} // namespace ringmaster
