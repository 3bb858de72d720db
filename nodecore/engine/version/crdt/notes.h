// SPDX-License-Identifier: GPL-3.0-or-later
// Entries of a version vector that name no write, such as the receipts of a restore. A write to a key with
// states keeps only those entries of its context that the replica holds, and the notes.
#pragma once

#include "nodecore/engine/version/crdt/marks.h"

namespace ringmaster::crdt {

// The actors of notes share their upper half with markActor.
constexpr ActorId noteActor(quint64 hash)
{
    return ActorId{markActor.value | static_cast<quint32>(hash) | 1U};
}

constexpr bool isNote(ActorId actor)
{
    return actor.value == noteActor(actor.value).value;
}

inline VersionVector withNotesOf(const VersionVector& other, VersionVector vector)
{
    for (const VersionVector::Entry& entry : other.entries()) {
        if (isNote(entry.actor))
            vector.raise(entry.actor, entry.counter);
    }
    return vector;
}

} // namespace ringmaster::crdt
