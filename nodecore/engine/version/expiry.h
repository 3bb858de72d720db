// SPDX-License-Identifier: GPL-3.0-or-later
// Values with a time to live (TTL): how it is stored with a version, and which versions a delete can remove
// when it is over. Pure functions. repair/expiry.md describes the whole.
//
// The TTL is a field of the version's metadata, or of its Renewal, so it goes wherever the version goes.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <chrono>
#include <functional>

namespace ringmaster {

using Ttl = std::chrono::milliseconds;
inline constexpr Ttl noTtl{0}; // the value stays until it is replaced
inline constexpr std::chrono::seconds maxTtl = std::chrono::days(3650);

// Returns the metadata with this TTL in it; unchanged for noTtl.
QByteArray withTtl(const QByteArray& metadata, Ttl ttl);
// Returns noTtl if the metadata has no valid TTL.
Ttl ttlIn(QByteArrayView metadata);

// The mark of an expiry tombstone: a tombstone that no client has written.
QByteArray withExpiredMark(const QByteArray& metadata);
bool hasExpiredMark(QByteArrayView metadata);
// True if the metadata has a TTL or that mark.
inline bool isAboutExpiry(QByteArrayView metadata)
{
    return !metadata.isEmpty() && (ttlIn(metadata) != noTtl || hasExpiredMark(metadata));
}

// The TTL that is in force: that of the version's renewal, or else that in its metadata.
Ttl ttlOf(const Sibling& version);

// Returns when the TTL ends, on the clock of the node that minted or renewed the version; nothing if the
// version has no TTL.
std::optional<WallTime> expiryOf(WallTime written, QByteArrayView metadata, const Renewal& renewal = {});
inline std::optional<WallTime> expiryOf(const Sibling& version)
{
    return expiryOf(version.written, version.metadata, version.renewal);
}

// Takes the time that a write was under way off its TTL, so that a value that is rewritten often still
// expires at `end`. A wrong clock can take at most five seconds.
Ttl ttlEndingAt(std::optional<WallTime> end, Ttl ttl, WallTime now);

// Returns the rest of the version's TTL at `now`: at least 1 ms, and at most the whole TTL. Returns noTtl if
// the version has no TTL.
Ttl timeLeft(const Sibling& version, WallTime now);
// The same for a sibling that `shown` shows, at the time of SiblingSet::hideExpired().
Ttl timeLeft(const Sibling& version, const SiblingSet& shown);

// A renewal moves the expiry that a context names. So a context says instead that a renewed value has
// expired.
inline constexpr WallTime alreadyExpired{1};
// Returns when the first value expires that `shown` shows and `context` covers; nothing if none has a TTL; or
// alreadyExpired.
std::optional<WallTime> firstExpiry(const SiblingSet& shown, const VersionVector& context);

// A delete of expired values.
struct ExpiryDelete {
    std::vector<Dot> values; // the values that it removes: actors ascending, oldest first within an actor
    VersionVector context;   // covers these values, some tombstones, and no other value
};

// Plans the delete of the values with a TTL for which isDue returns true. siblings: all of one key, in the
// order of SiblingSet::allSiblings(); their values' bytes are not needed.
//
// A context that covers a dot also covers all older dots of its actor. So a due value stays while an older
// value of its actor stays. The delete also replaces earlier expiry tombstones, so that they do not add up.
ExpiryDelete planExpiry(const std::vector<Sibling>& siblings, const std::function<bool(Dot)>& isDue);

} // namespace ringmaster
