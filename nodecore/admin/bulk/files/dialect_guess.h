// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the separator, the line ends and the quoting of a table from a sample. Pure.
#pragma once

#include "nodecore/admin/bulk/csv_scanner.h"
#include "nodecore/admin/bulk/files/read_options.h"

namespace ringmaster {

struct TextSample {
    QByteArrayView bytes;
    bool isWhole = false; // the file ends with these bytes
};

// "commas", "tabs".
QString separatorName(char separator);

// expected: the separator that the file's name suggests. Of two separators that fit, it wins with a doubt if
// it makes a table of two columns; otherwise the file is refused.
CsvDialect guessDialect(const TextSample& sample, char expected, const ReadOptions& options,
                        FileFindings& findings);
// TSV has no quoting, unless a spreadsheet has saved it. sample: begins with a row in which a cell begins
// with a quote.
bool guessTsvQuotes(const TextSample& sample, CsvDialect dialect, FileFindings& findings);

} // namespace ringmaster
