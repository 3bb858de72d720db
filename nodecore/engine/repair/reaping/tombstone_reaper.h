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
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/reap_rounds.h"

#include <map>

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
    };
    // Time between two scans of this node's store.
    static constexpr Duration scanInterval = std::chrono::seconds(2);
    static constexpr Duration replyTimeout = std::chrono::seconds(10);
    // Tombstones that are watched at the same time; the others are picked up later.
    static constexpr int maxWatched = 20'000;
    // Checks that have all first votes and wait for the second.
    static constexpr size_t maxAgreedChecks = ReapVoter::maxVotesPerAsker / 2;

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
    quint64 watched() const { return static_cast<quint64>(m_watched.size()); }
    quint64 reapedCount() const { return m_reaped; }
    // Why the last check could not remove its tombstones; empty if nothing was in the way.
    const QString& waitsFor() const { return m_waitsFor; }
    // Only meaningful on the key's leader. tombstone: the key, and the hash of this node's copy.
    ReapProgress progressOf(const ReapVoter::Item& tombstone) const;
    const ReapRules& rules() const { return m_rules; }
    const ReapVoter& voter() const { return m_voter; }

private:
    using Item = ReapVoter::Item;
    struct Agreed {
        MonoTime when; // when the last first vote arrived
        wire::RequestId check;
        quint64 round = 0; // for the second check
    };
    struct Watched {
        quint64 hash = 0;
        MonoTime since;
        std::optional<Agreed> agreed;
        quint64 pass = 0; // the last scan that found it
    };
    struct Check {
        wire::ReapCheckRequest request;
        std::vector<bool> clear;
        std::set<NodeId> waitingFor; // members that have not voted, including this node
        QString objection;           // why some items are not clear
        quint64 highestRound = 0;    // that a voter knows
        bool isSecond() const { return !request.firstId.isNone(); }
    };

    void scanAfter(Duration pause, int steps);
    void rehearseScanStep(StoreReader& reader) const;
    bool scanStep();
    bool isScanned(Slot slot) const;
    bool leads(Slot slot) const;
    void watchIfTombstone(const ObjectRecord& record);
    void endPass();
    void startNextCheck();
    std::vector<Item> itemsForSecondVote(Agreed& first) const;
    std::vector<Item> itemsForFirstVote() const;
    void ask(std::vector<Item> items, const Agreed& first);
    void vote(NodeId asker, const wire::ReapCheckRequest& request, const ReapVoter::VoteDone& done);
    void castOwnVote();
    quint64 nextRound(quint64 highestOfVoters) const;
    void proposeRound(quint64 round);
    void voted(NodeId member, wire::RequestId check, const ReapVoter::Vote& vote);
    void concludeCheck();
    void reapEverywhere(const wire::ReapRequest& request);
    void abandonCheck(const QString& waitsFor);
    void endCheck(const QString& waitsFor);
    void removeLocally(const wire::ReapRequest& request);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    ReapRules m_rules;
    ReapVoter m_voter;
    std::map<Key, Watched> m_watched;
    ObjectCursor m_next; // of the scan
    quint64 m_pass = 1;
    std::optional<Check> m_check;
    TimerId m_replyTimer;
    quint64 m_proposedRound = 0; // the last one that is durable
    quint64 m_reaped = 0;
    QString m_waitsFor;
};

} // namespace ringmaster
