// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the header among the first rows of a table. Pure.
#pragma once

#include "nodecore/admin/bulk/files/record_source.h"

namespace ringmaster {

// Returns the index of the header, above which the rows are titles; -1 if there is none. Refuses the file if
// its first row may be a header as well as a record. REQUIRES: the table is not empty, and has no blank row.
qsizetype findHeader(const QList<TableRow>& table, const ReadOptions& options, FileFindings& findings);

} // namespace ringmaster
