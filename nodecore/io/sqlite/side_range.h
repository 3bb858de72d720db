// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a range of a large table from its segments.
#pragma once

#include "nodecore/io/sqlite/segments/block_cache.h"
#include "nodecore/io/sqlite/segments/manifest.h"

#include <vector>

namespace ringmaster {

// Returns the first rows of the range, in its order. The read may end early among many removed records: the
// last row is then one that is not present. Returns Damaged if a part that it needs cannot be read.
[[nodiscard]] Result<std::vector<Row>> readRange(segments::BlobTables& blobs, segments::BlockCache& cache,
                                                 const segments::Manifest& manifest, const SideRange& range);

} // namespace ringmaster
