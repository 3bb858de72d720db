// SPDX-License-Identifier: GPL-3.0-or-later
// The stages that make rows and records of a file. Each next() returns nothing if it needs more bytes, at the
// end, and after a refusal. An error concerns one row; the next call continues after it.
#pragma once

#include "nodecore/admin/bulk/files/read_options.h"

namespace ringmaster {

// Both ends belong to it. Columns count from 0.
struct CellRange {
    qint64 firstLine = 0;
    qint64 lastLine = 0;
    qsizetype firstColumn = 0;
    qsizetype lastColumn = 0;
};

struct TableRow {
    qint64 line = 0;
    QByteArrayList cells = {};
    std::optional<Error> error = {};
    QList<CellRange> merged = {}; // those in this row that have a value; it stands in their first column

    qsizetype filledCells() const { return cells.size() - cells.count(QByteArray()); }
};

class RowSource {
public:
    virtual ~RowSource() = default;
    virtual std::optional<TableRow> next() = 0;
    virtual bool isWorthWaiting() const = 0; // more rows will come soon
    virtual bool isPlain() const { return false; }
};

class RecordSource {
public:
    virtual ~RecordSource() = default;
    // A record without values has expired.
    virtual std::optional<Result<Record>> next() = 0;
    virtual qint64 line() const = 0; // of the last result
};

} // namespace ringmaster
