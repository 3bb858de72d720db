// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out whether a store has lost dots that its actor has given out: this node's store, or another one's.
#pragma once

#include "nodecore/engine/storage/replica/own_records.h"

namespace ringmaster {

// Returns true if `known` contains dots of `minter` that are missing in `fresh`, a set that the minter has
// just written. The minter may then have lost these dots and minted one of them again.
bool hasLostDotsOf(ActorId minter, const SiblingSet& known, const SiblingSet& fresh);

class DotCheck {
public:
    // Both must outlive this object.
    DotCheck(OwnRecords& records, OwnActor& actor)
        : m_records(records)
        , m_actor(actor)
    {}

    // Returns true if `seen`, a set from another node, has a dot of this node's actor that its store has
    // lost.
    bool hasForgotten(const Key& key, const SiblingSet& held, const SiblingSet& seen);
    // Marks the actor as spent in that case. For a set that is not merged here.
    void noteSeen(const Key& key, const SiblingSet& seen);
    // hasLostDotsOf() for this node's copy and its hints.
    bool holdsLostDotsOf(ActorId minter, const Key& key, const SiblingSet& fresh);
    // Returns true if the set has a dot of this node's actor or spare actors that its own copy lacks.
    bool lacksOwnDotsOf(const Key& key, const SiblingSet& set);
    // Returns the counter of this node's actor in its own copy of the key, durable or not; 0 if there is
    // none.
    quint64 counterHeld(const Key& key);

private:
    OwnRecords& m_records;
    OwnActor& m_actor;
};

} // namespace ringmaster
