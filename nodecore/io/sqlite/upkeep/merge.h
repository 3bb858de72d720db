// SPDX-License-Identifier: GPL-3.0-or-later
// Merges runs in small steps.
//
// A step moves the next records of the inputs into one segment of the output, and deletes the blocks that it
// has used up. So every step leaves a complete store, and a merge of any size needs room for only one block
// of each input.
#pragma once

#include "nodecore/io/sqlite/segments/editor.h"
#include "nodecore/io/sqlite/upkeep/merge_policy.h"

namespace ringmaster::segments {

// What a step of a merge or of a regrouping has done.
struct StepCost {
    qint64 readBytes = 0;
    qint64 writtenBytes = 0; // to the log; an estimate
};

bool isMerging(const Stripe& stripe);

// Begins or continues the merge, and reads about `bytes`. Call this within Editor::transact().
[[nodiscard]] Result<StepCost> stepMerge(Editor& editor, const MergePlan& plan, qint64 bytes);
// Ends a merge that has met damage. Its inputs remain as they are until the store is opened again.
void abandonMerge(Stripe& stripe, const MergePlan& plan);

} // namespace ringmaster::segments
