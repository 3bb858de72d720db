// SPDX-License-Identifier: GPL-3.0-or-later
// Brings open votes into the replica, and waits for that on behalf of listings and backups.
//
// A write is acknowledged when a majority has voted for it. It enters the replicas later, or not at all if
// its leader dies or a disk refuses it.
#pragma once

#include "nodecore/engine/strict/acceptor.h"
#include "nodecore/engine/strict/call.h"

#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace ringmaster::strict {

class Finisher {
public:
    struct Hooks {
        std::function<void(CallPtr)> routeToLeader;
        std::function<void(CallPtr)> lead; // on this node
    };

    Finisher(const Ports& ports, Voter& voter, Hooks hooks)
        : m_ports(ports)
        , m_voter(voter)
        , m_hooks(std::move(hooks))
    {}

    // For a vote that its proposer seems to have left. Tries until the vote is closed or replaced.
    void finish(const Key& key);

    // See StrictService::finishOpenVotes().
    void afterAllVotes(Store::WriteDone done) const;
    // Waits briefly for the votes of running decisions, and for the versions that are being learned.
    void afterRecentVotes(std::function<void()> done) const;

private:
    struct Job {
        Key key;
        quint64 version = 0;
        Duration pause; // before the next attempt
    };
    struct AwaitedVote {
        Key key;
        quint64 ballot = 0;
    };

    void attempt(const Job& job);
    void settle(const Job& job, quint64 ballot);
    void attemptLater(Job job);

    std::vector<AwaitedVote> openVotesSince(std::optional<MonoTime> since) const;
    bool isFinished(const AwaitedVote& vote) const;
    void await(std::vector<AwaitedVote> votes, MonoTime until, Store::WriteDone done) const;

    const Ports& m_ports;
    Voter& m_voter;
    Hooks m_hooks;
    std::set<Key> m_jobs;
};

} // namespace ringmaster::strict
