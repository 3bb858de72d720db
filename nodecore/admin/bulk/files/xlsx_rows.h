// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of one sheet of an xlsx workbook. The workbook's table of strings goes to temporary files.
#pragma once

#include "nodecore/admin/bulk/files/record_source.h"

#include <QFile>

#include <memory>

namespace ringmaster {

// Returns null if it has refused the file. Both references must outlive the rows.
std::unique_ptr<RowSource> openWorkbook(QFile& file, const QString& sheet, FileFindings& findings);

} // namespace ringmaster
