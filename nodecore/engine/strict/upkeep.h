// SPDX-License-Identifier: GPL-3.0-or-later
// The work that no client waits for: exchanges VoterStates, moves the votes to a new ring, lets a doubted
// voter recover, and finds the votes that a proposer has left open.
//
// Before firstVersionWithKindsOfWrite, it sends nothing in a cluster that has never had a strict prefix.
#pragma once

#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/stamp_lead.h"
#include "nodecore/engine/strict/prefix_change.h"
#include "nodecore/engine/strict/pull.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster::strict {

class Upkeep {
public:
    struct Hooks {
        std::function<std::vector<NodeId>()> members; // this and the next: see PrefixChange::Hooks
        std::function<bool()> isDeciding;
        std::function<bool()> areSummariesSound; // the store's slot hashes may be compared
        std::function<void(const Key&)> finish;  // an open vote; see Finisher
    };

    Upkeep(const Ports& ports, Voter& voter, Hooks hooks);

    // Call this once.
    void start();
    bool isNeeded() const;
    // Looks at everything again, at the end of this turn.
    void wake();
    void linkLost(NodeId node);
    void handle(NodeId from, wire::VoterState state);
    void handle(NodeId from, const wire::PullRequest& request) const;
    void handle(NodeId from, const wire::PullReply& reply) { m_pull.handle(from, reply); }

    PrefixChange& prefixChange() { return m_prefixChange; }
    // False if the member has said that it gives no votes.
    bool isVoter(NodeId member) const;

private:
    void tickLater();
    void tick();
    void proceed();
    void beginHistory();
    void moveVotes();
    const wire::VoterState* stateInView(NodeId member) const;
    void announce();
    void sweep();

    const Ports& m_ports;
    Voter& m_voter;
    Hooks m_hooks;
    VoterStates m_states;
    VoterStates m_announced; // to each member
    Pull m_pull;
    Preloader m_preloader{m_ports.store};
    PrefixChange m_prefixChange;
    StampLead m_lead{m_ports.store, m_ports.clock, m_ports.replica.stamps()};
    bool m_isWoken = false;
    quint64 m_ticks = 0;
    quint64 m_warnedView = 0;
    std::optional<Key> m_sweptUpTo;
};

} // namespace ringmaster::strict
