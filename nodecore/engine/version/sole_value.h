// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the usual sibling set straight from its bytes: one version, which is a plain value.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/version/version_vector.h"

#include <optional>

namespace ringmaster {

struct SoleValue {
    Dot dot;
    QByteArrayView value; // points into the encoded set
    bool knowsOtherActors = false;
    std::optional<WallTime> expiry; // see expiryOf()
};

// Verifies the bytes as SiblingSet::decode() does, and allocates nothing. Returns nothing for a set that is
// not sound, and for any other kind of set.
std::optional<SoleValue> soleValueIn(const Key& key, QByteArrayView encoded);

// Returns when the only version of an encoded set expires, which may be the largest time. Returns nothing
// unless the set is complete and has one version, which is a value of any kind. Verifies only the head.
std::optional<WallTime> soleValueUntil(QByteArrayView encoded);
// True if that version is a plain value that never expires.
bool isLastingValue(QByteArrayView encoded);

// True if merging the two sets certainly gives the later one.
inline bool supersedes(const SoleValue& later, const SoleValue& earlier)
{
    return !earlier.knowsOtherActors && later.dot.actor == earlier.dot.actor &&
           later.dot.counter > earlier.dot.counter;
}

} // namespace ringmaster
