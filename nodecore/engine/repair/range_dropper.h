// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes unowned slots: slots that this node holds without being a replica, after a ring change or a late
// write.
//
// A slot is deleted only if every current owner is known to hold all of its contents. Anti-entropy copies the
// slot to each owner and reports its hash (AntiEntropy::CompletedRound::unownedSlots). The slot is deleted
// when all owners have confirmed the same hash under the same rings, and the hash has not changed since.
// Nothing is deleted while the ring changes.
//
// Deleting a key also deletes the record of which dots this node minted for it, while other nodes still hold
// versions with those dots. So if this node minted any of them, it first retires its actor id, to never mint
// a dot twice.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/replica.h"

#include <deque>
#include <functional>
#include <map>

namespace ringmaster {

class RangeDropper {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Store& store;
        Replica& replica;
        const PeerDirectory& peers;
    };
    // Replaces this node's actor id, and calls proceed when the new one is durable. May never call it.
    using RetireActor = std::function<void(std::function<void()> proceed)>;
    RangeDropper(Ports ports, RetireActor retireActor);

    // The owner holds everything that these slots held when they had these hashes, under the rings with this
    // digest.
    void confirmHeld(NodeId owner, quint64 ringDigest, const std::vector<std::pair<Slot, quint64>>& slots);

    // True if the rings have changed since a deletion began that is not durable yet. The store may then show
    // objects of a slot that this node replicates again, and is about to lose: it must not be compared.
    bool isOvertaken() const;

    quint64 droppedCount() const { return m_dropped; }

private:
    struct Confirmed {
        quint64 ringDigest = 0;
        quint64 hash = 0;
        std::map<NodeId, ActorId> owners; // with their actors: a node that lost its disk has a new one
    };
    using SlotHash = std::pair<Slot, quint64>;
    bool mayDrop(Slot slot, const Confirmed& confirmed) const;
    // The slot's keys; nullopt if the slot has changed since, or cannot be read.
    std::optional<std::vector<Replica::Reaped>> unchangedKeysOf(SlotHash slot) const;
    void drop(const std::map<Slot, Confirmed>& slots);

    Ports m_ports;
    RetireActor m_retireActor;
    std::map<Slot, Confirmed> m_confirmed;
    std::deque<quint64> m_uncommitted; // the ring digests of deletions, oldest first
    quint64 m_dropped = 0;             // number of objects
};

} // namespace ringmaster
