// SPDX-License-Identifier: GPL-3.0-or-later
// Finds single records in segments.
#pragma once

#include "nodecore/io/sqlite/segments/block_cache.h"
#include "nodecore/io/sqlite/segments/manifest.h"

namespace ringmaster::segments {

// False if no run has a version of the record. Reads only memory.
bool mayHold(const Stripe& stripe, Place place);

// Returns the newest version. Returns Damaged if a block that may have it cannot be read, and never an older
// version instead. cache: may be null.
[[nodiscard]] Result<Value> find(BlobTables& tables, const Stripe& stripe, Place place,
                                 BlockCache* cache = nullptr);

struct FoundEntry {
    BlockReader block; // owns the bytes of the entry
    Entry entry;       // not present if there is no version
};
// The same without reading the value.
[[nodiscard]] Result<FoundEntry> findEntry(BlobTables& tables, const Stripe& stripe, Place place,
                                           BlockCache* cache = nullptr);

} // namespace ringmaster::segments
