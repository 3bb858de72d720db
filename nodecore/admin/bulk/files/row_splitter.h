// SPDX-License-Identifier: GPL-3.0-or-later
// Splits text into rows and cells. After a row that cannot be read, it continues with that row's second line.
//
// Going back would take quadratic time if every line left a quote open. So rescans have a budget, and while
// the budget is used up, each row ends with its first line.
#pragma once

#include "nodecore/admin/bulk/csv_scanner.h"
#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/admin/bulk/files/record_source.h"

namespace ringmaster {

class RowSplitter {
public:
    // Returns nothing if more bytes are needed, or at the end. Skips empty lines. The dialect may change
    // between rows.
    std::optional<TableRow> next(PendingBytes& text, const CsvDialect& dialect);
    qint64 line() const { return m_line; } // of the next row
    // Drops line ends up to the next row.
    void skipEmptyLines(PendingBytes& text, const CsvDialect& dialect);
    // Returns false if the line's end has not come yet; call it again then.
    bool skipLine(PendingBytes& text, const CsvDialect& dialect);

private:
    void drop(PendingBytes& text, qsizetype count, const CsvDialect& dialect);

    static constexpr qint64 mostRescans = 8;

    std::optional<CsvScanner> m_scanner; // within a row
    qsizetype m_scanned = 0;
    std::optional<TableRow> m_failed; // its line is being skipped
    qint64 m_wastedBytes = 0;         // scanned for bad rows, less mostRescans for each byte dropped since
    qint64 m_longestBadRow = 0;
    qint64 m_line = 1;
    bool m_followsReturn = false;
};

} // namespace ringmaster
