// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/merged_cells.h"

#include "nodecore/admin/bulk/files/pending_bytes.h"

#include <algorithm>
#include <functional>

namespace ringmaster {

MergedCells::MergedCells(std::vector<CellRange> ranges)
    : m_waiting(std::move(ranges))
{
    std::ranges::sort(m_waiting, std::greater(), &CellRange::firstLine);
}

void MergedCells::advanceTo(const TableRow& row)
{
    for (; !m_waiting.empty() && m_waiting.back().firstLine <= row.line; m_waiting.pop_back()) {
        const CellRange& range = m_waiting.back();
        m_open[range.firstColumn] = {range, range.firstLine == row.line ? row.cells.value(range.firstColumn)
                                                                        : QByteArray()};
    }
    // Ranges overlap only in a damaged workbook. The left one wins.
    qsizetype lastCovered = -1;
    for (auto open = m_open.begin(); open != m_open.end();) {
        const CellRange& range = open->second.range;
        const bool stays = range.lastLine >= row.line && range.firstColumn > lastCovered;
        lastCovered = stays ? range.lastColumn : lastCovered;
        open = stays ? std::next(open) : m_open.erase(open);
    }
}

bool MergedCells::complete(TableRow& row)
{
    advanceTo(row);
    qsizetype bytes = 0;
    for (const auto& [first, open] : m_open) {
        // LibreOffice keeps what the covered cells held before the merge, but shows none of it.
        const qsizetype end = std::min(open.range.lastColumn + 1, row.cells.size());
        for (qsizetype column = open.range.firstLine == row.line ? first + 1 : first; column < end; ++column)
            row.cells[column].clear();
        bytes += open.value.size();
    }
    while (!row.cells.isEmpty() && row.cells.last().isEmpty())
        row.cells.removeLast();
    if (!row.cells.isEmpty()) {
        for (const auto& [first, open] : m_open) {
            if (open.value.isEmpty())
                continue;
            row.cells.resize(std::max(row.cells.size(), first + 1));
            row.cells[first] = open.value;
            row.merged.append(open.range);
        }
    }
    return bytes <= maxRecordBytes;
}

} // namespace ringmaster
