// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the runs to merge. Pure functions.
//
// Runs are merged when the result is about eight times as large as the largest of them, so a record is
// written once more each time that the store grows eightfold. A whole stripe is merged when that frees enough
// space.
//
// A range reads a block of each run of the index, and passes its removal markers. So without a heavy load the
// index is merged much further.
#pragma once

#include "nodecore/io/sqlite/segments/manifest.h"

namespace ringmaster::segments {

// Neighbouring runs of one stripe.
struct MergePlan {
    size_t stripe = 0;
    size_t firstRun = 0;
    size_t runs = 0;
    double urgency = 0; // 1: it has just become due; less only if space is scarce
};

struct Space {
    bool isScarce = false; // any dead byte is worth a merge
    qint64 slackBytes = 0; // otherwise so many dead bytes of each stripe do not count; 0 without a heavy load
};

// Returns the most urgent merge; nothing if none is due. No merge may be in progress.
std::optional<MergePlan> chooseMerge(const Manifest& manifest, Space space);

} // namespace ringmaster::segments
