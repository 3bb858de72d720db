// SPDX-License-Identifier: GPL-3.0-or-later
// Failure detection. Implements SWIM (Das, Gupta, Motivala: "SWIM: Scalable Weakly-consistent Infection-style
// Process Group Membership Protocol", 2002) with Lifeguard (Dadgar, Phillips, Currey: "Lifeguard: Local
// Health Awareness for More Accurate Failure Detection", 2017).
//
// In each interval one member is probed: first directly, then through other members and, if possible, over
// another way (a TCP link). A member that fails the probe is suspect and has time to refute this. Updates
// travel on the probes. The detector only observes: others decide who is a member, and a member that is down
// stays one.
//
// Differences from the papers:
// - Suspicions start secretly. A member that fails a probe is suspect only to the prober at first. The prober
//   probes it again at once, each time in more ways, and tells the others only after SwimRules::probeTries
//   failures. If an answer arrives earlier, nothing has to be refuted. Otherwise every false suspicion and
//   its refutation would reach all members, and the traffic per node would grow with the cluster's size times
//   the loss rate.
// - Members that are down are still probed occasionally.
// - Suspects are probed more often, which tells them of the suspicion and gets their refutation directly.
// - A node that was suspended (its timers are late) ignores the running probe and prolongs all suspicions,
//   because answers may be waiting unread.
//
// Anybody can forge a datagram. Therefore an incarnation in a datagram counts only if it is close to the
// known one; otherwise a forgery could set it to the maximum, which nobody can refute. A member's messages
// over its link, and its answers to this node's own probes, whose sequence numbers a forger does not know,
// are always believed and correct earlier forgeries.
//
// Single-threaded. Callbacks run inside calls and timers, and must not destroy the detector. The ports must
// outlive it, and no timer may run after its destruction.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/membership/swim/gossip.h"
#include "nodecore/engine/membership/swim/health.h"
#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/membership/swim/probe_order.h"
#include "nodecore/engine/membership/swim/rules.h"
#include "nodecore/engine/membership/swim/suspicions.h"

#include <QHash>

#include <functional>
#include <set>

namespace ringmaster {

// Gossip about a changed member record: its version and digest. The detector does not interpret them.
struct SwimNews {
    NodeId member;
    quint64 version = 0;
    quint64 digest = 0;
    friend bool operator==(const SwimNews&, const SwimNews&) = default;
};

class SwimDetector {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Random& random;
        Datagrams& datagrams;
    };
    // All callbacks are optional.
    struct Events {
        std::function<void(NodeId, SwimState)> changed;
        // News arrived from toldBy. A receiver that did not have the record calls announce() once it has it.
        std::function<void(const SwimNews&, NodeId toldBy)> news;
        std::function<void(NodeId from, const QByteArray& card)> card; // the card that the member made
        std::function<QByteArray()> ownCard;                           // at most SwimMessage::maxCardBytes
        // Sends the bytes to the member on another way, if there is one; the receiver calls
        // receiveOverLink().
        std::function<void(NodeId to, const QByteArray&, bool wantsAnswer)> sendOverLink;
        // The member itself answered the ping with this sequence number over the link.
        std::function<void(NodeId from, quint32 ping)> answeredOverLink;
    };

    SwimDetector(SwimRules rules, NodeId self, quint64 clusterTag, Ports ports, Events events);
    ~SwimDetector();
    SwimDetector(const SwimDetector&) = delete;
    SwimDetector& operator=(const SwimDetector&) = delete;

    // Starts to probe. Before that, the detector only answers.
    void start();

    // Adds a member, which counts as alive at first, or changes its address.
    void setMember(NodeId member, const QString& address);
    void removeMember(NodeId member);
    // Spreads this news by gossip.
    void announce(const SwimNews& news);

    // Call this for each received datagram, whoever has sent it.
    void receive(const QString& fromAddress, QByteArrayView datagram);
    // Call this for bytes that the peer sent with sendOverLink(). The link authenticates the sender.
    void receiveOverLink(NodeId from, QByteArrayView datagram);
    // Pings the member over its link and tells it which members are down. Call this for a new link. Returns
    // the sequence number of the ping.
    quint32 pingOverLink(NodeId member);
    // Another message arrived from the member.
    void heard(NodeId member);

    bool knows(NodeId member) const { return m_peers.contains(member); }
    // Alive for this node itself, Down for unknown members.
    SwimState stateOf(NodeId member) const;
    // Returns when the last message from the member arrived, or its answer through another member; nothing if
    // there was none.
    std::optional<MonoTime> lastHeard(NodeId member) const;
    int healthMultiplier() const { return m_health.multiplier(); }
    quint64 incarnation() const { return m_incarnation; }
    quint64 foreignDatagrams() const { return m_foreign; } // from other clusters, or invalid

private:
    struct Peer {
        QString address;
        quint64 incarnation = 0;
        SwimState state = SwimState::Alive;
        std::optional<MonoTime> lastHeard;
    };
    // The origin of a message, and the way for its answer.
    struct Route {
        QString address; // empty: over the link with `peer`
        NodeId peer;
    };
    struct Probe {
        NodeId target;
        quint32 sequence = 0;
        int failures = 0;
        bool isJudged = false; // a failure of this probe counts
        bool isAnswered = false;
        bool isSecret = false; // only this node suspects the target, and has told nobody
        int nacksExpected = 0;
        int nacks = 0;
    };
    // A probe on behalf of another member.
    struct Relay {
        Route asker;
        quint32 askersSequence = 0;
        NodeId target;
        bool isNacked = false;
        TimerId timer;
    };

    // Probing
    void tick();
    void judgeProbe();
    void probeNext();
    std::optional<NodeId> nextTarget();
    void probe();
    void pingTarget();
    void probeTimedOut();
    void askOthers();
    std::vector<NodeId> chooseRelays(NodeId target) const;
    void relay(const Route& route, const SwimMessage& request);
    void relayTimedOut(quint32 sequence);
    void suspicionsEnded();
    void armSuspicions();
    SuspicionTime patience() const;
    bool wasSuspended(MonoTime due);
    // The first probe of a target has already waited for as long as a slow node needs, so the following ones
    // use the normal time.
    int slowness() const { return m_probe.isSecret ? 1 : m_health.multiplier(); }

    // Messages
    void handle(const Route& route, const SwimMessage& message);
    void answerPing(const Route& route, const SwimMessage& ping);
    void takeAck(const Route& route, const SwimMessage& ack);
    void takeNack(const SwimMessage& nack);
    SwimMessage message(SwimMessage::Kind kind, quint32 sequence, NodeId about) const;
    // Lifeguard's buddy system: a member learns of a suspicion from the next message that it gets.
    void addAccusation(SwimMessage& message, NodeId to) const;
    void send(const Route& route, SwimMessage message);

    // States of the members
    void apply(const Route& route, const SwimUpdate& update, NodeId toldBy);
    bool isCredible(const Route& route, NodeId member, quint64 incarnation) const;
    void answered(NodeId member, quint64 incarnation);
    void applyAlive(NodeId member, quint64 incarnation);
    void applySuspect(const SwimUpdate& update);
    void applyDown(const SwimUpdate& update);
    // Begin, publish or withdraw the secret suspicion.
    void beginSecretSuspicion(NodeId member);
    void publishSecretSuspicion();
    void endSecretSuspicion();
    bool isSecret(NodeId member) const { return m_probe.isSecret && m_probe.target == member; }
    void refute(quint64 incarnation);
    void setState(NodeId id, Peer& peer, SwimState state, quint64 incarnation); // also spreads it by gossip
    // Returns true if the state has changed.
    bool updateState(NodeId id, Peer& peer, SwimState state, quint64 incarnation);
    void reportState(NodeId id);
    SwimUpdate updateAbout(NodeId member, const Peer& peer) const;
    void noteHeard(NodeId member);
    int memberCount() const { return static_cast<int>(m_peers.size()) + 1; }

    SwimRules m_rules;
    NodeId m_self;
    quint64 m_clusterTag;
    Ports m_ports;
    Events m_events;

    quint64 m_incarnation = 0;
    QHash<NodeId, Peer> m_peers; // never iterated, because its order differs between runs
    SwimProbeOrder m_order;
    SwimSuspicions m_suspicions;
    std::set<NodeId> m_down;
    SwimGossip m_gossip;
    SwimHealth m_health;

    Probe m_probe;
    quint64 m_ticks = 0;
    quint32 m_lastSequence = 0;
    std::map<quint32, Relay> m_relays; // by this node's sequence number
    MonoTime m_tickDue;
    MonoTime m_timeoutDue;
    std::optional<MonoTime> m_suspicionsDue;
    MonoTime m_ranAt; // when the last timer ran
    TimerId m_tickTimer;
    TimerId m_timeoutTimer;
    TimerId m_suspicionTimer;
    quint64 m_foreign = 0;
};

} // namespace ringmaster
