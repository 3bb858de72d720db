// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a range of a side table from the disk: from segments up to the manifest's boundary, and from the
// keyed table beyond it.
#pragma once

#include "nodecore/io/sqlite/disk_scan.h"

#include <vector>

namespace ringmaster {

// Returns the first rows of the range, in its order. The read may end early among many removed records: the
// last row is then one that is not present. Returns Damaged if a part that it needs cannot be read.
[[nodiscard]] Result<std::vector<Row>> readRange(const DiskView& disk, const SideRange& range);

} // namespace ringmaster
