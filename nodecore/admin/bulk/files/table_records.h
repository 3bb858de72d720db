// SPDX-License-Identifier: GPL-3.0-or-later
// The records of a table, from CSV, TSV or a workbook. Holds the first rows back until it knows the layout.
#pragma once

#include "nodecore/admin/bulk/files/table_layout.h"

#include <memory>

namespace ringmaster {

class TableRecords final : public RecordSource {
public:
    // findings: must outlive this object.
    TableRecords(std::unique_ptr<RowSource> rows, ReadOptions options, FileFindings& findings)
        : m_rows(std::move(rows))
        , m_options(std::move(options))
        , m_findings(findings)
    {}

    std::optional<Result<Record>> next() override;
    qint64 line() const override { return m_line; }

private:
    std::optional<TableRow> nextFilledRow();
    std::optional<TableLayout> findLayout();

    std::unique_ptr<RowSource> m_rows;
    ReadOptions m_options;
    FileFindings& m_findings;
    QList<TableRow> m_held;
    qsizetype m_heldBytes = 0;
    qsizetype m_sheetWidth = 0; // a workbook stores no empty cells, so its rows are filled up to this
    std::optional<TableLayout> m_layout;
    qint64 m_line = 0;
};

} // namespace ringmaster
