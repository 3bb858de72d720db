// SPDX-License-Identifier: GPL-3.0-or-later
// Further actors of one node, for writes that need a context of their own.
//
// A version vector that covers a dot also covers all older dots of its actor. So if a write leaves an older
// sibling of the node's actor in place, no context can replace the new version and keep that sibling. Such a
// write is minted by a spare actor that has no sibling in the key. No sibling changes its dot, and to other
// nodes a spare actor is an actor like any other.
//
// Nothing about spare actors is stored. Their dots are unique because they belong to one process and one
// actor of the node, and because they share one rising counter for all keys.
//
// A plain value.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

class SpareActors {
public:
    // No spare actor is added to a set with this many actors, because a set never forgets an actor.
    static constexpr size_t mostActorsInSet = 512;

    // process: a random number that differs between the starts of a node.
    SpareActors(ActorId nodeActor, quint64 process);

    struct Minter {
        ActorId actor;
        quint64 counterFloor = 0; // see SiblingSet::write()
    };
    // Returns the spare actor for a write with this context. Returns nothing if the write needs none, or if
    // the set has no room for one. Siblings that have expired at `now` do not count.
    //
    // REQUIRES: the set knows every dot that these actors have minted for the key, unless the key was reaped.
    std::optional<Minter> take(const SiblingSet& set, const VersionVector& context, WallTime now);
    bool contains(ActorId actor) const { return actor.value - m_first < mostActorsInSet; }

private:
    ActorId m_nodeActor;
    quint64 m_first;       // the spare actors have consecutive ids
    quint64 m_counter = 0; // the largest that any of them has used
};

} // namespace ringmaster
