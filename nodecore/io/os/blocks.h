// SPDX-License-Identifier: GPL-3.0-or-later
// Space on a volume: free bytes, and blocks allocated beyond the end of a file. Nobody else can take these
// blocks, and readers of the file do not see them.
#pragma once

#include <QString>

namespace ringmaster {

// Returns the free bytes on the volume of an existing folder; negative if unknown.
qint64 freeBytesAt(const QString& folder);

// Returns the bytes of an open file's blocks, also of those beyond its end; 0 if there is no file (-1).
qint64 allocatedBytes(int file);

// Allocates blocks for the first `end` bytes of an open file without changing its size. Returns false if the
// volume is full. Returns true if the file system does not support this, or if there is no file (-1).
bool allocateBlocks(int file, qint64 end);

// The same, but if the volume has less space, allocates at least half of what there is.
void allocateAvailableBlocks(int file, qint64 end);

} // namespace ringmaster
