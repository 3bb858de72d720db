// SPDX-License-Identifier: GPL-3.0-or-later
// Splits and joins the stripes of the large tables.
//
// No hash spreads their names, so the stripes follow them, as the pages of a B-tree do. That bounds each
// merge and each row of the manifest, and leaves those stripes alone that nobody writes. A join changes only
// the manifest. A split first cuts the segments that lie on both sides, one in each step.
#pragma once

#include "nodecore/io/sqlite/upkeep/merge.h"

#include <optional>

namespace ringmaster::segments {

struct Regrouping {
    size_t stripe = 0;
    std::optional<Bound> splitAfter; // nothing: join the stripe with the next one
};

// stripeBytes: the size of its oldest run at which a stripe is split. No merge may be in progress.
std::optional<Regrouping> chooseRegrouping(const Manifest& manifest, qint64 stripeBytes);
// Call this within Editor::transact(). Folds may have added runs since the choice. Choose again afterwards.
[[nodiscard]] Result<StepCost> stepRegrouping(Editor& editor, const Regrouping& plan);

} // namespace ringmaster::segments
