// SPDX-License-Identifier: GPL-3.0-or-later
// Store::sideRange() from the disk and the memory. As in a MergedScan, an entry in memory hides the disk's
// row.
#pragma once

#include "nodecore/io/sqlite/memtable.h"

#include <vector>

namespace ringmaster {

// rows: what readRange() returns for the range. One read of the disk is all that a page takes, so the page
// ends with the last of these rows, even if the memory has removed them.
SidePage mergedRange(const SideRange& wanted, std::vector<Row> rows, const Memtable& memtable);

} // namespace ringmaster
