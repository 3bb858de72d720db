// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes unowned slots: slots that this node holds without being a replica, after a ring change or a late
// write.
//
// A slot is deleted only if every current owner is known to hold all of its contents. Anti-entropy copies the
// slot to each owner and reports its hash (AntiEntropy::CompletedRound::unownedSlots). The slot is deleted
// when all owners have confirmed the same hash under the same rings, and the hash has not changed since.
// Nothing is deleted while the ring changes.
//
// A pass over the store deletes in small steps. Each checks all of this anew, and waits for its commit.
//
// Deleting a key also deletes the record of which dots this node minted for it, while other nodes still hold
// versions with those dots. So if this node minted any of them, it first retires its actor id, to never mint
// a dot twice.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/repair/pacing.h"
#include "nodecore/engine/repair/shared_slots.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"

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
        Pacing pacing;
    };
    // Replaces this node's actor id, and calls proceed when the new one is durable. May never call it.
    using RetireActor = std::function<void(std::function<void()> proceed)>;
    RangeDropper(Ports ports, RetireActor retireActor);

    // The owner holds everything that these slots held when they had these hashes, under the rings with this
    // digest. The slots ascend. Replaces what the owner has confirmed before.
    void confirmHeld(NodeId owner, quint64 ringDigest, const std::vector<SlotHash>& slots);
    // Both withdraw confirmations: the owner may return without its disk, or drop the slots itself.
    void linkLost(NodeId owner) { m_confirmed.erase(owner); }
    void ringChanged() { m_confirmed.clear(); }

    // True if the rings have changed since a deletion began that is not durable yet. The store may then show
    // objects of a slot that this node replicates again, and is about to lose: it must not be compared.
    bool isOvertaken() const;

private:
    struct Confirmed {
        quint64 ringDigest = 0;
        ActorId actor; // a node that lost its disk has a new one
        std::vector<SlotHash> slots;
    };
    struct Step {
        std::vector<Replica::Reaped> keys;
        std::optional<ObjectCursor> next; // nothing: the pass is complete
        quint64 hashTakenFromNext = 0;    // of the keys in next's slot
    };
    bool isConfirmed(NodeId owner, SlotHash slot) const;
    bool mayDrop(Slot slot) const;
    void confirmRestOf(Slot slot, quint64 hashTaken);

    void requestPass();
    Step planStep(const ObjectCursor& from) const;
    void loadAndRunStep(const ObjectCursor& from);
    void runStep(const ObjectCursor& from);
    void continueAt(MonoTime due, const std::optional<ObjectCursor>& next);
    void retireActor();

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    RetireActor m_retireActor;
    std::map<NodeId, Confirmed> m_confirmed; // by owner
    enum class Pass : quint8 { None, Running, RunningAndRequested } m_pass = Pass::None;
    std::optional<quint64> m_uncommitted; // the ring digest of the step that is not durable yet
    MonoTime m_noRetirementBefore;
};

} // namespace ringmaster
