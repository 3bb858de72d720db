// SPDX-License-Identifier: GPL-3.0-or-later
// Removes tombstones that no replica needs any more. For each key, the first node of its preference list
// leads: after a while it asks all members twice whether they hold nothing but the tombstone, and then tells
// them to remove it.
//
// README.md describes the protocol and why it is safe.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/repair/reaping/reap_progress.h"
#include "nodecore/engine/repair/reaping/reap_rules.h"
#include "nodecore/engine/repair/reaping/reap_voter.h"
#include "nodecore/engine/repair/reaping/tombstone_scan.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/reap_rounds.h"

#include <QSet>

#include <deque>

namespace ringmaster {

class TombstoneReaper {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        HintStore& hints;
        Replica& replica;
        const PeerDirectory& peers;
        wire::RequestIds& ids;
        ReapRounds& rounds;
        const TombstoneAges& ages;
    };
    static constexpr Duration replyTimeout = std::chrono::seconds(10);
    // Batches between their first vote and their removal. A voter keeps the first votes of slightly more.
    static constexpr size_t maxOpenBatches = ReapVoter::maxVotesPerAsker - 2;

    TombstoneReaper(Ports ports, ReapVoter::Callbacks callbacks, ReapRules rules);

    void start();
    void linkLost(NodeId peer);

    // Requests of other leaders.
    void handle(NodeId from, const wire::ReapCheckRequest& request);
    void handle(NodeId from, const wire::ReapRequest& request);
    void handle(NodeId from, const wire::Echo& echo) { m_voter.handle(from, echo); }
    // Call for every set that arrives from another node, before anything else is done with it.
    void received(const Key& key, QByteArrayView set) { m_voter.received(key, set); }
    // Votes on this node's check.
    void handle(NodeId from, const wire::ReapCheckReply& reply);

    bool isEnabled() const { return m_rules.after > Duration{0}; }
    const TombstoneScan& scan() const { return m_scan; }
    quint64 reapedCount() const { return m_reaped; }
    // Why the last check could not remove its tombstones; empty if nothing was in the way.
    const QString& waitsFor() const { return m_waitsFor; }
    // Only meaningful on the key's leader. tombstone: the key, and the hash of this node's copy.
    ReapProgress progressOf(const ReapVoter::Item& tombstone) const;
    const ReapRules& rules() const { return m_rules; }
    const ReapVoter& voter() const { return m_voter; }

private:
    using Item = ReapVoter::Item;
    enum class Stage : quint8 { Filling, Filled, FirstCheck, Proposing, Quiet, SecondCheck, Ended };
    // Tombstones that go through both checks together.
    struct Batch {
        Stage stage = Stage::Filling;
        wire::ReapCheckRequest request; // has the items that no earlier check has excluded
        qsizetype keyBytes = 0;
        MonoTime due;    // of the youngest item
        MonoTime agreed; // when the last first vote arrived

        // Of the running check:
        std::vector<bool> clear;
        std::set<NodeId> waitingFor; // members that have not voted, including this node
        QString objection;           // why some items are not clear
        quint64 highestRound = 0;    // that a voter knows
        TimerId replyTimer;
    };

    bool take(const ObjectRecord& tombstone, MonoTime due);
    bool hasRoom() const;
    void scanRests();
    // Starts the checks that are due. Only this removes batches, so no callback of a check may call it.
    void advance();
    void advanceSoon();
    MonoTime endOfQuiet(const Batch& batch) const;
    // Returns null unless this check is running.
    Batch* batchOf(wire::RequestId check);
    void ask(Batch& batch, Stage check);
    void vote(NodeId asker, const wire::ReapCheckRequest& request, const ReapVoter::VoteDone& done);
    void castOwnVote(const wire::ReapCheckRequest& request);
    quint64 nextRound(quint64 highestOfVoters) const;
    void proposeRound(Batch& batch);
    void voted(NodeId member, wire::RequestId check, const ReapVoter::Vote& vote);
    void concludeCheck(Batch& batch);
    void reapEverywhere(const wire::ReapRequest& request);
    void abandon(Batch& batch, const QString& waitsFor);
    void end(Batch& batch);
    void removeLocally(const wire::ReapRequest& request);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    ReapRules m_rules;
    ReapVoter m_voter;
    TombstoneScan m_scan;
    // Oldest first. An ended batch keeps its place until all older ones have ended, as its votes do at the
    // voters.
    std::deque<Batch> m_batches;
    QSet<Key> m_taken; // the keys of all batches
    quint64 m_reaped = 0;
    QString m_waitsFor;
};

} // namespace ringmaster
