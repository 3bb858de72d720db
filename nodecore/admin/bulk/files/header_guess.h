// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the header among the first rows of a table. Pure.
#pragma once

#include "nodecore/admin/bulk/files/record_source.h"

namespace ringmaster {

// Returns the index of the header, above which the rows are titles; -1 if there is none. A row is a header
// only on clear evidence; a row that may be one is a record, and gets a doubt. REQUIRES: the table is not
// empty, and has no blank row.
qsizetype findHeader(const QList<TableRow>& table, const ReadOptions& options, FileFindings& findings);

} // namespace ringmaster
