// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/binary_guess.h"

#include "nodecore/admin/bulk/files/row_splitter.h"

#include <QStringConverter>

#include <algorithm>
#include <map>

namespace ringmaster {

namespace {

// True for control codes, except those of text: tabs, line ends, the escape of colour codes, and the end mark
// of DOS.
bool isBinaryCode(uchar code)
{
    return code < ' ' && !QByteArrayView("\t\n\r\x1b\x1a").contains(static_cast<char>(code));
}

// A tenth of random bytes are control codes. Text that is damaged later on still has a clean beginning.
bool beginsBinary(QByteArrayView sample)
{
    constexpr qsizetype beginningBytes = 512;
    constexpr qsizetype mostBytesPerCode = 50;
    const QByteArrayView beginning = sample.first(std::min(sample.size(), beginningBytes));
    const auto codes = std::ranges::count_if(beginning, isBinaryCode);
    return codes * mostBytesPerCode > beginning.size() && !QStringConverter::encodingForData(sample);
}

// True if two thirds of the rows have as many cells as the first, or nine tenths as many as each other. A row
// needs at least two cells.
bool hasRegularRows(PendingBytes text, const CsvDialect& dialect)
{
    RowSplitter splitter;
    std::map<qsizetype, qsizetype> rowsOfWidth;
    qsizetype rows = 0;
    qsizetype firstWidth = 0;
    while (const std::optional<TableRow> row = splitter.next(text, dialect)) {
        if (rows == 0)
            firstWidth = row->cells.size();
        ++rowsOfWidth[row->cells.size()];
        ++rows;
    }
    if (rows == 0) // The first row is longer than the sample.
        return text.view().contains(dialect.separator);
    const auto usual =
        std::ranges::max_element(rowsOfWidth, {}, [](const auto& each) { return each.second; });
    const bool areAlmostAllAlike = usual->first > 1 && usual->second * 10 >= rows * 9;
    return areAlmostAllAlike || (firstWidth > 1 && rowsOfWidth[firstWidth] * 3 >= rows * 2);
}

} // namespace

bool isBinaryWithoutRows(QByteArrayView sample, bool isWholeFile)
{
    if (!beginsBinary(sample) || sample.startsWith("{\"") || sample.startsWith("sep="))
        return false;
    PendingBytes text;
    text.append(sample);
    text.flow = isWholeFile ? PendingBytes::Flow::Ended : PendingBytes::Flow::Running;
    return !hasRegularRows(text, {.separator = '\t', .hasQuotes = false}) &&
           std::ranges::none_of(QByteArrayView(",;\t|"), [&text](char separator) {
               return hasRegularRows(text, {.separator = separator});
           });
}

} // namespace ringmaster
