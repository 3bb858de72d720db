// SPDX-License-Identifier: GPL-3.0-or-later
// A counter, a set or a map of a run. Draws its writes, and translates between its calls and the engine.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "tests/sim/merging/merging_call.h"
#include "tests/support/virtual_cluster.h"

#include <optional>

namespace ringmaster::sim {

struct MergingKey {
    QByteArray name;
    crdt::Type type = crdt::Type::Counter;
    // An overwrite in doubt and a TTL excuse many losses, so only some keys get them.
    bool isOverwritten = false;
    bool expires = false;
    MergingCalls calls = {};

    // Returns a read if a counter has used up its increments.
    MergingCall drawUpdate(SeededRandom& random) const;
    // A delete, or a write of a whole set or map. answer: the call whose context it carries; nothing for an
    // overwrite.
    MergingCall drawClearing(std::optional<OpId> answer, SeededRandom& random) const;
    PutRequest requestFor(const MergingCall& write) const;
    // Returns nothing unless the set shows no value, or one sibling of the key's type.
    std::optional<Items> itemsIn(const SiblingSet& set) const;
};

} // namespace ringmaster::sim
