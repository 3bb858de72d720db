// SPDX-License-Identifier: GPL-3.0-or-later
// Guesses the header and the columns of a csv or tsv file from its beginning, for a person to check. Pure.
#pragma once

#include "nodecore/admin/bulk/reader.h"

namespace ringmaster {

struct ColumnLayout {
    QList<QByteArray> firstRow = {}; // empty for JSON lines, and if no row can be read
    bool hasHeader = false;
    qsizetype key = 0; // index of the column
    qsizetype value = 1;

    // Returns the reader's options, with nothing that is a default. Uses the header's names where it can.
    RecordColumns columns() const;
};

// The first row is a header if it has a cell "key" or "id", or "name" and "value", or words above a column
// of numbers or of JSON. isWhole: the file ends with these bytes.
ColumnLayout guessLayout(RecordFormat format, const QByteArray& beginning, bool isWhole);

} // namespace ringmaster
