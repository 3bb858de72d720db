// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes values whose TTL is over. The leader of a key (leadsCleanup) asks the other primaries, and writes
// an ordinary delete of those values to which none of them objects.
//
// expiry.md describes the rules and what they guarantee. No timer runs while this node has no value that
// will be due.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/repair/backlog.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/storage/step_size.h"
#include "nodecore/engine/wire/message.h"

#include <map>

namespace ringmaster {

class Expirer {
public:
    // All must outlive the Expirer.
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        Replica& replica;
        const PeerDirectory& peers;
        wire::RequestIds& ids;
        Log& log;
    };
    // Coordinates a delete with an expiry tombstone on this node. Calls done once, with true if the delete
    // was acknowledged.
    using Delete =
        std::function<void(const Key&, const VersionVector& context, std::function<void(bool)> done)>;

    // Time between two passes over the due keys.
    static constexpr Duration passInterval = std::chrono::seconds(1);
    static constexpr Duration replyTimeout = std::chrono::seconds(5);

    Expirer(Ports ports, Delete deleteValues);

    void start();
    void linkLost(NodeId peer);
    // Gives this node's votes to another leader.
    void handle(NodeId from, const wire::ExpiryCheckRequest& request);
    void handle(NodeId from, const wire::ExpiryCheckReply& reply);

    // Number of values that this node has deleted as a leader since it started.
    quint64 deletedCount() const { return m_deleted; }
    // Why the last pass had to leave due values; empty if nothing was in the way.
    const QString& waitsFor() const { return m_waitsFor; }
    // The due keys that the latest pass has found, without those that are not due on another primary yet.
    Backlog backlog() const { return m_backlog.backlog(); }

private:
    // A key that this node leads, during one step.
    struct Candidate {
        std::vector<Sibling> siblings; // without the bytes of their values
        std::vector<Dot> due;          // ascending; a value is removed when a primary does not agree
        Duration overdue{0};
    };
    // Unanswered requests, by primary. A large step needs several for each.
    using Requests = std::multimap<NodeId, wire::ExpiryCheckRequest>;

    void wake();
    void schedule(Duration delay);
    void beginPass();
    void rehearseStep(StoreReader& reader) const;
    void step();
    bool leads(const Key& key) const;
    // Returns the number of keys of the page that this step takes care of.
    size_t collect(const ExpiryIndex::Page& page);
    // Returns the number of bytes that it has read.
    qsizetype consider(const Key& key, const QByteArray& place);
    const std::vector<NodeId>& primariesOf(const Key& key) const;
    // Returns why the key's primaries cannot vote now; empty if they can.
    QString whyNoVote(const Key& key) const;
    Duration overdueAt(const QByteArray& place) const;
    void addQuestion(NodeId primary, const Key& key, Dot dot);
    void ask();
    // due: the vote on each item; items without one are not due.
    void count(Requests::iterator request, const std::vector<quint8>& due);
    void giveUpOn(NodeId voter);
    void deleteAgreed();
    void endStep();
    void endPass();

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    Delete m_delete;
    StepSize m_stepSize;
    quint64 m_scheduled = 0; // due times that were written since the start
    WallTime m_passEnd;      // keys that become due later are left to the next pass
    MonoTime m_passBegan = m_ports.clock.now();
    MonoTime m_previousPassBegan;
    BacklogMeter m_backlog;
    bool m_isAwake = false; // a step is scheduled or under way
    QByteArray m_place;     // where the pass continues; empty: it ends with this step
    std::map<Key, Candidate> m_candidates;
    Requests m_asked;
    quint64 m_ringDigest = 0; // when the primaries were asked
    TimerId m_replyTimer;
    size_t m_deleting = 0; // deletes that are not answered
    quint64 m_deleted = 0;
    QString m_obstacle; // in the current pass
    QString m_waitsFor;
};

} // namespace ringmaster
