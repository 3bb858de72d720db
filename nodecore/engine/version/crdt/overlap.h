// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a state from outside the cluster, such as that of a store that was set aside, can be joined with
// the cluster's state. Reaping and folding have not waited for such a state. Pure.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster::crdt {

enum class Overlap : quint8 {
    Known,       // the join counts each increment once
    Copied,      // the cluster's value began as a copy of exactly the saved one, so there is nothing to add
    MaybeCopied, // a number was written whole, and may contain increments of the other side
    Diverged,    // the value was written anew, and a join could undo a later change of either side
    Folded,      // one side has folded subtotals that the other side has changed
};

// Both sets should hide what has expired.
Overlap overlapOf(const SiblingSet& saved, const SiblingSet& live);

} // namespace ringmaster::crdt
