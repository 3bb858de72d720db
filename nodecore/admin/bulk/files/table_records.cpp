// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/table_records.h"

#include "nodecore/admin/bulk/files/header_guess.h"
#include "nodecore/admin/bulk/files/pending_bytes.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A title, or the heading of a section.
bool isOneMergedCell(const TableRow& row)
{
    return !row.error && row.filledCells() == 1 && row.merged.size() == 1 &&
           row.merged.first().firstColumn == 0 && row.merged.first().lastColumn > 0;
}

bool continuesRow(const TableRow& row, qint64 line)
{
    return std::ranges::any_of(row.merged,
                               [line](const CellRange& range) { return range.firstLine == line; });
}

} // namespace

std::optional<TableRow> TableRecords::nextFilledRow()
{
    for (;;) {
        std::optional<TableRow> row = m_rows->next();
        if (row && (row->line <= m_options.skippedLines || (!row->error && row->filledCells() == 0)))
            continue;
        if (!row || !isOneMergedCell(*row))
            return row;
        m_findings.note(u"Rows that are one merged cell, such as titles, are left out."_s);
    }
}

std::optional<TableLayout> TableRecords::findLayout()
{
    constexpr qsizetype enoughRows = 50;
    while (m_held.size() < enoughRows && m_heldBytes < PendingBytes::sampleBytes) {
        const std::optional<TableRow> row = nextFilledRow();
        if (!row && (m_rows->isWorthWaiting() || m_held.isEmpty() || m_findings.refusal))
            return std::nullopt;
        if (!row)
            break;
        m_held.append(*row);
        m_heldBytes += row->cells.join().size();
        if (m_findings.format == RecordFormat::Xlsx)
            m_sheetWidth = std::max({m_sheetWidth, row->cells.size(), qsizetype{2}});
    }
    if (m_sheetWidth > 0 &&
        std::ranges::all_of(m_held, [](const TableRow& row) { return row.cells.size() == 1; }))
        return m_findings.refuse(u"The sheet has only one column."_s);
    for (TableRow& row : m_held)
        row.cells.resize(std::max(row.cells.size(), m_sheetWidth));
    m_options.isPlain = m_options.isPlain || m_rows->isPlain();
    const qsizetype header = findHeader(m_held, m_options, m_findings);
    m_held.remove(0, std::max<qsizetype>(header, 0));
    m_findings.hasHeader = header >= 0;
    m_findings.firstRow = m_held.first().cells;
    if (header > 0)
        m_findings.note(
            u"Line %1 is the header; the lines above it are left out."_s.arg(m_held.first().line));
    else if (header == 0 && !m_options.hasHeader)
        m_findings.note(u"Line %1 is the header."_s.arg(m_held.first().line));
    while (header >= 0 && m_held.size() > 1 && continuesRow(m_held[1], m_held.first().line)) {
        m_findings.note(u"Line %1 is merged with the header, and is left out."_s.arg(m_held[1].line));
        m_held.remove(1);
    }
    std::optional<TableLayout> layout = TableLayout::of(m_held, m_options, m_findings);
    m_held.remove(0, header >= 0 ? 1 : 0);
    return layout;
}

std::optional<Result<Record>> TableRecords::next()
{
    if (!m_layout)
        m_layout = findLayout();
    if (!m_layout)
        return std::nullopt;
    std::optional<TableRow> row = m_held.isEmpty() ? nextFilledRow() : m_held.takeFirst();
    if (!row)
        return std::nullopt;
    m_line = row->line;
    if (row->error)
        return std::unexpected(*row->error);
    if (row->cells.size() < m_sheetWidth)
        row->cells.resize(m_sheetWidth);
    const bool repeatsHeader = m_sheetWidth == 0 &&
                               row->cells.first().endsWith(m_findings.firstRow.value(0)) &&
                               row->cells.mid(1) == m_findings.firstRow.mid(1);
    Result<Record> record = m_layout->recordOf(*row);
    const QByteArray key = record ? record->key : QByteArray();
    if (key.startsWith(' ') || key.endsWith(' '))
        m_findings.note(u"Some keys begin or end with a space, which is kept."_s);
    // Our own workbooks begin with this header, and may have any key.
    const bool isExport = m_sheetWidth > 0 && m_findings.firstRow == QByteArrayList{"key", "value"};
    const bool isTotal = !isExport && (key == "Total" || key == "TOTAL" || key == "Grand Total");
    if (!m_findings.hasHeader || m_options.isPlain || (!repeatsHeader && !isTotal))
        return record;
    const QString doubt = u"Line %1 looks like %2."_s.arg(QString::number(m_line),
                                                          isTotal ? u"a row of totals"_s : u"the header"_s);
    if (m_options.key.isEmpty())
        return m_findings.refuse(doubt + u" Remove it, or confirm that its column has only keys."_s,
                                 u"--key-column %1"_s.arg(m_findings.keyColumns.value(0) + 1));
    m_findings.note(doubt + u" It is taken as a record."_s);
    return record;
}

} // namespace ringmaster
