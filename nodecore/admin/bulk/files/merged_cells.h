// SPDX-License-Identifier: GPL-3.0-or-later
// The merged cells of a sheet. A workbook stores such a cell's value only at its top left, and names the
// ranges after the last row.
#pragma once

#include "nodecore/admin/bulk/files/record_source.h"

#include <map>
#include <vector>

namespace ringmaster {

class MergedCells {
public:
    explicit MergedCells(std::vector<CellRange> ranges = {});

    // Gives the row what is merged into it from above, in the first column of each range, and sets
    // row.merged. A row with nothing of its own stays blank. Returns false if the row becomes too large.
    // REQUIRES: rows come in their order.
    [[nodiscard]] bool complete(TableRow& row);

private:
    struct Open {
        CellRange range;
        QByteArray value;
    };
    void advanceTo(const TableRow& row);

    std::vector<CellRange> m_waiting; // the next to begin is the last
    std::map<qsizetype, Open> m_open; // by the first column
};

} // namespace ringmaster
