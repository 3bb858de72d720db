// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises files that hold no records: archives, documents, and the files of other databases. Pure.
#pragma once

#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/admin/bulk/files/read_options.h"

namespace ringmaster {

// Refuses such a file with sentences that say what it is, and how its data can be imported. If the options
// name a format, only archives, documents and SQLite databases are refused.
// REQUIRES: `unpacked` stands at the file's beginning, and has a sample.
void refuseForeignFile(const PendingBytes& unpacked, const ReadOptions& options, FileFindings& findings);

} // namespace ringmaster
