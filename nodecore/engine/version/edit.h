// SPDX-License-Identifier: GPL-3.0-or-later
// The changes that one write makes to the sibling set of a key, and its condition. The node that mints the
// write's dot checks the condition and applies the edit to its own set.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <memory>

namespace ringmaster {

enum class Precondition : quint8 {
    None,
    Absent,    // the key has no value
    Present,   // the key has a value
    Unchanged, // the context covers every sibling, and no value has expired or was reaped since
};

struct Edit {
    SiblingSet::Content content;    // nullopt: delete
    VersionVector context = {};     // the write replaces every sibling that the context covers
    std::vector<Dot> replaces = {}; // and these siblings; dots that have no sibling any more are ignored
    Precondition precondition = Precondition::None;
    QByteArray metadata = {};     // of the new version; see metadata.h
    bool replacesAll = false;     // replaces every sibling that the minting replica holds
    bool wantsOwnContext = false; // a context must be able to cover the new version alone; see spare_actors.h
    std::optional<WallTime> endsAt = {}; // see ttlEndingAt()
    bool isUpdate = false;               // this and the next two: see PutRequest
    std::shared_ptr<const SiblingSet> priorRead = {};
    bool mayLackWrites = false;
    std::optional<Dot> renews = {}; // this and the next: see PutRequest
    std::optional<Stamp> seenRenewal = {};
    MonoTime began = {};      // when the write was asked for; it gets its stamp from that
    bool keepsExpiry = false; // endsAt is the expiry that the writer has read, or it has read none
};

// False if the set hides its values because they have expired, if the last overwrite is a delete, or if a
// delete has emptied a set or a map whose TTL was changed concurrently.
bool isPresent(const SiblingSet& siblings);
// contextExpiry: see ClientContext.
bool isMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context,
           std::optional<WallTime> contextExpiry = {});
// The second check, on the set of the minting replica, after a read has found the precondition met. Reads no
// clock: if the key had to be absent, a value with a TTL that the context covers had expired for that read.
bool isStillMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context);

// True if the key was renewed after a read whose lastRenewal() is given.
inline bool isRenewedSince(std::optional<Stamp> seenRenewal, const SiblingSet& siblings)
{
    return seenRenewal && siblings.lastRenewal() > *seenRenewal;
}

// Gives an edit that keeps the expiry the TTL of a renewal that came after its read.
void followRenewal(Edit& edit, const SiblingSet& siblings, WallTime now);
// Lets an edit without a context replace the set's tombstones, as far as a context can name them alone.
void coverTombstones(Edit& edit, const SiblingSet& siblings);
// Stamps an overwrite. Any other tombstone takes the stamp of what it replaces, so that no earlier overwrite
// shows through. Fails if the edit is so late that it would replace a later overwrite.
[[nodiscard]] Result<void> stamp(Edit& edit, const SiblingSet& siblings, HybridClock& clock);
Error overtakenWrite();

// Applies the edit without checking its precondition, and returns the new version's dot. actor, now and
// counterFloor: see SiblingSet::write().
//
// A version vector cannot replace a newer sibling of an actor and keep an older one. If `replaces` asks for
// that, the older sibling gets a new dot of `actor`. A client that has read the sibling under its old dot
// cannot replace it with that context: the copy stays beside the client's value, and no value is lost.
Dot apply(Edit edit, SiblingSet& siblings, const Key& key, ActorId actor, WallTime now, quint64 counterFloor);

} // namespace ringmaster
