// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a workbook in which every cell is text, so that a spreadsheet takes none for a formula or a number.
#pragma once

#include "nodecore/admin/bulk/files/scratch_file.h"
#include "nodecore/base/result.h"

#include <functional>

namespace ringmaster {

class XlsxWriter {
public:
    // Returns Malformed if a sheet cannot hold the row, and Unavailable if the temporary file fails.
    [[nodiscard]] Result<void> add(const QByteArrayList& cells);
    // Passes the workbook to `write`, in pieces. REQUIRES: a row was added.
    [[nodiscard]] Result<void> finish(const std::function<Result<void>(const QByteArray&)>& write);

private:
    ScratchFile m_sheet;
    qint64 m_rows = 0;
};

} // namespace ringmaster
