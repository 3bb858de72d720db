// SPDX-License-Identifier: GPL-3.0-or-later
// A Transport that wraps another one and can make links slow, lossy or cut, in one or both directions.
//
// As in a real network, the node is not told of a fault: send() returns Queued for a lost message. Messages
// that arrive keep their order. This class applies faults to sent messages; for received ones the owner calls
// admits() before it passes them on.
//
// The owner calls timePassed() at nextDue(), which changes with send() and setFault(). Single-threaded, like
// every Transport.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/transport.h"

#include <deque>
#include <map>
#include <optional>

namespace ringmaster {

// The fault of the link with one peer.
struct LinkFault {
    Duration delay{0};            // of each sent message
    double loss = 0;              // fraction of sent messages that are lost, 0 to 1
    bool cutOut = false;          // sent messages are lost
    bool cutIn = false;           // received messages are lost
    bool datagramsCutOut = false; // the same for datagrams only; see FaultyDatagrams
    bool datagramsCutIn = false;
    friend bool operator==(const LinkFault&, const LinkFault&) = default;
};

class FaultyTransport final : public Transport {
public:
    // Limit for the delayed messages of a link; beyond it send() returns Overloaded. A single message may be
    // larger.
    static constexpr qsizetype maxDelayedBytes = 16 * 1024 * 1024;

    // All references must outlive this object.
    FaultyTransport(Transport& under, const Clock& clock, Random& random);

    [[nodiscard]] SendResult send(NodeId to, const QByteArray& message) override;
    LinkTerms termsWith(NodeId to) const override { return m_under.termsWith(to); }
    std::optional<quint16> versionInUse() const override { return m_under.versionInUse(); }
    qint64 queuedBytes(NodeId to) const override { return m_under.queuedBytes(to); }
    void setPeers(const QList<QString>& addresses) override { m_under.setPeers(addresses); }

    // Replaces the fault of this link; LinkFault{} heals it. Messages that are already delayed are sent no
    // later than the new delay requires, or lost if the link is now cut.
    void setFault(NodeId peer, const LinkFault& fault);
    LinkFault faultOf(NodeId peer) const;
    const std::map<NodeId, LinkFault>& faults() const { return m_faults; }
    void healAll();

    // Returns false if a message from this peer must be dropped.
    bool admits(NodeId from) const { return m_faults.empty() || !faultOf(from).cutIn; }
    // The link has broken. Drops its delayed messages, so that they are not sent over the next link.
    void linkLost(NodeId peer) { m_delayed.erase(peer); }

    // Returns true with probability `loss`; decides the fate of one message.
    bool isLost(double loss);

    void timePassed();
    std::optional<MonoTime> nextDue() const;

private:
    struct Delayed {
        MonoTime due;
        QByteArray message;
    };
    struct Queue {
        std::deque<Delayed> messages; // sorted by due time
        qsizetype bytes = 0;
    };

    SendResult delay(NodeId to, const QByteArray& message, Duration delay);

    Transport& m_under;
    const Clock& m_clock;
    Random& m_random;
    std::map<NodeId, LinkFault> m_faults; // only links with a fault; healed links are erased
    std::map<NodeId, Queue> m_delayed;    // only links with delayed messages
};

} // namespace ringmaster
