// SPDX-License-Identifier: GPL-3.0-or-later
// The one value that a client without contexts sees of a key's versions. Pure.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/sibling_set.h"

#include <optional>

namespace ringmaster {

// For a client that is shown all siblings, also overwritten ones. A set or a map that a delete has emptied is
// absent for every client.
bool showsAnyValue(const SiblingSet& siblings);

// Among overwrites alone, the last. Otherwise the value that was written last by the clocks of the nodes that
// took the writes, and the first in the set where the times are equal; deletes then do not count. nullopt:
// the key has no value.
std::optional<Sibling> latestValue(const SiblingSet& siblings);

// Returns the version that hides its siblings from such a client; nothing unless there are several
// overwrites.
std::optional<Dot> lastOverwriteIn(const SiblingSet& siblings);

// The context for a client that is not shown the siblings, so that their size does not matter.
VersionVector contextOfAll(const SiblingSet& siblings);

struct ShownValue {
    Sibling version; // has the expiry; its bytes are the value only if there is no type
    std::optional<crdt::Type> type = {};
    size_t valueCount = 1; // of the key; more than one is a conflict
};

// Returns the latest value. Decodes a counter, a set or a map only if it is in a conflict.
std::optional<ShownValue> shownValueOf(const SiblingSet& siblings);

} // namespace ringmaster
