// SPDX-License-Identifier: GPL-3.0-or-later
// Repairs damaged records of this node with the copies of the other replicas, one record after the other.
//
// Hash trees do not show damage on disk, so the healer asks the replicas for each damaged key. If only a
// version's content is damaged, one sound copy is enough. If the causal history is lost, two things are
// different. This node may have lost dots that it minted, so it retires its actor id first. And any other
// replica may hold the only other copy of an acknowledged write, so the record stays unreadable until all of
// them have answered.
//
// What no replica holds may be in a hint, on any node, and that node may be down for long. So a version is
// declared beyond repair, and may then be overwritten, only after every member that may hold something has
// answered.
//
// Damaged hints are handled alike: the actor id is retired, sound versions are merged into this node's own
// replica, and the hints are deleted. Records that cannot be repaired yet are retried.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/storage/replica.h"

#include <functional>
#include <map>

namespace ringmaster {

class RecordHealer {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Replica& replica;
        HintStore& hints;
    };
    // Time until the remaining records are retried.
    static constexpr Duration retryInterval = std::chrono::seconds(10);
    // After this time without a sound copy, all members are asked, not only the replicas.
    static constexpr Duration replicasOnly = retryInterval;
    // How long to wait for a sound copy if all other copies are damaged as well.
    static constexpr Duration damagedTimeout = std::chrono::minutes(10);

    enum class Whom : quint8 { Replicas, AllMembers };
    // How many of a group of nodes have answered.
    struct Heard {
        bool isComplete = false;           // every one returned what it holds
        bool isCompleteButDamaged = false; // every one did that, or reported it as damaged
    };
    // What the others hold of a key.
    struct Answers {
        SiblingSet merged;
        Heard replicas;
        // Every member that may hold something; asked before the replicas, so that no hint that was delivered
        // meanwhile is missed.
        Heard members;
    };
    // Asks the others, and calls back once, now or later.
    using Ask = std::function<void(const Key&, Whom, std::function<void(Answers)>)>;
    // Replaces this node's actor id, and calls proceed when the new one is durable. May never call it.
    using RetireActor = std::function<void(std::function<void()> proceed)>;
    RecordHealer(Ports ports, Ask ask, RetireActor retireActor);

    // Call when damage was found, or when a replica that may help is reachable again.
    void wake();

private:
    void wakeAfter(Duration delay);
    bool mustRetireActor() const;
    void requestNewActor();
    void recoverHints();
    void healNext();
    void heal(const Key& key);
    void endPass();

    Ports m_ports;
    Ask m_ask;
    RetireActor m_retireActor;
    std::optional<MonoTime> m_retiringSince;
    bool m_isBusy = false;
    bool m_isWakePending = false; // start another pass when this one ends
    std::optional<Key> m_lastKey;
    std::map<Key, MonoTime> m_firstTried; // when the repair of the key was first tried
    TimerId m_timer;
};

} // namespace ringmaster
