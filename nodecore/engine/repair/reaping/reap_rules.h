// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

// When a tombstone may be removed. See README.md.
struct ReapRules {
    // Minimum age, by the clock of the key's first primary since that node started. 0: tombstones are never
    // removed.
    Duration after = std::chrono::minutes(10);
    // Time between the first and the second vote. Under a backlog it counts from the end of `after`.
    Duration quiet = std::chrono::seconds(10);
};

} // namespace ringmaster
