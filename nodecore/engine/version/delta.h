// SPDX-License-Identifier: GPL-3.0-or-later
// Sends a renewal, or the update of a counter, a set or a map, in the place of its large result. Pure.
//
//   delta = FF FF 44, checksum of the updated version:u64, update:bytes, hash:u64, xxh3(front, hash):u64,
//           front
//   front = the new set without the bytes of its only value
//
// A replica that holds the updated version applies the update itself; without an update, it takes that
// version's value as it is. The new set's own checksums then show
// whether the result has exactly the coordinator's bytes. So a lost or reordered delta, or a write that did
// more than its update says, only costs a message with the whole set. Equal bytes have an equal recordHash,
// so the delta brings that too, and only the coordinator computes it.
//
// Source: Almeida, Shoker, Baquero, "Delta state replicated data types" (2018).
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <optional>

namespace ringmaster {

// Returns the set's only version, unless that is a tombstone.
std::optional<Sibling> soleVersionOf(const SiblingSet& set);

struct DeltaSource {
    quint64 updated = 0; // the checksum of the version to which the update was applied
    QByteArray update;   // encoded; empty for a renewal
    quint64 hash = 0;    // the recordHash of the result
};
// Returns no bytes unless the result has a sole version. encoded: the bytes of `result`.
QByteArray deltaOf(const DeltaSource& source, const SiblingSet& result, QByteArrayView encoded);
bool isDelta(QByteArrayView bytes);

struct Rebuilt {
    QByteArray bytes;
    SiblingSet set;
    quint64 hash = 0;
};
// Returns the verified set; nothing if the delta is damaged or does not fit the held set.
std::optional<Rebuilt> applyDelta(const Key& key, QByteArrayView delta, const SiblingSet& held);
// A replica's reply to a delta that it does not apply. No other reply to a write has this code.
inline Error needsWholeSet()
{
    return {ErrorCode::PreconditionFailed, QStringLiteral("it needs the whole set")};
}

// For the answer to a client that is shown no value: returns the set without the bytes of its sole version,
// if they are many. The result has the dot of another version, so it must never be stored or merged.
SiblingSet withoutSoleValue(const Key& key, const SiblingSet& set);

} // namespace ringmaster
