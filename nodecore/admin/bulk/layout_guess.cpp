// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/layout_guess.h"

#include <algorithm>

namespace ringmaster {

namespace {

using GuessedRow = QList<QByteArray>;

constexpr qsizetype rowsGuessedFrom = 20;

QList<GuessedRow> firstRowsOf(RecordFormat format, const QByteArray& beginning, bool isWhole)
{
    RecordReader reader(format);
    reader.feed(beginning);
    if (isWhole)
        reader.end();
    QList<GuessedRow> rows;
    while (rows.size() < rowsGuessedFrom) {
        const auto row = reader.nextRow();
        if (!row)
            break;
        if (*row)
            rows.append(**row);
    }
    return rows;
}

// Returns the column of the first of these names that the row has; -1 if it has none.
qsizetype columnNamed(const GuessedRow& row, std::initializer_list<const char*> names)
{
    for (const char* name : names) {
        const auto found = std::ranges::find_if(
            row, [&](const QByteArray& cell) { return cell.trimmed().toLower() == name; });
        if (found != row.end())
            return found - row.begin();
    }
    return -1;
}

bool isNumberOrJson(const QByteArray& cell)
{
    bool isNumber = false;
    cell.toDouble(&isNumber);
    return isNumber || cell.startsWith('{') || cell.startsWith('[');
}

// The cells of a header are plain words; a key such as "user:1" or "k17" shows that the row is data.
bool hasWordsAboveData(const QList<GuessedRow>& rows)
{
    const auto isWord = [](const QByteArray& cell) {
        return !cell.isEmpty() && std::ranges::none_of(cell, [](char c) {
            return QByteArrayView("0123456789:/{[").contains(c);
        });
    };
    if (rows.size() < 3 || !std::ranges::all_of(rows.first(), isWord))
        return false;
    for (qsizetype column = 0; column < rows.first().size(); ++column) {
        if (std::all_of(rows.begin() + 1, rows.end(),
                        [&](const GuessedRow& row) { return isNumberOrJson(row.value(column)); }))
            return true;
    }
    return false;
}

} // namespace

RecordColumns ColumnLayout::columns() const
{
    if (firstRow.size() <= 2 && key == 0 && value == 1)
        return {.header = hasHeader};
    const auto nameOf = [this](qsizetype column) {
        const QByteArray name = firstRow.value(column);
        const bool isUsable = hasHeader && !name.isEmpty() && name.isValidUtf8() && firstRow.count(name) == 1;
        return isUsable ? QString::fromUtf8(name) : QString::number(column + 1);
    };
    return {.header = hasHeader, .key = nameOf(key), .value = nameOf(value)};
}

ColumnLayout guessLayout(RecordFormat format, const QByteArray& beginning, bool isWhole)
{
    const QList<GuessedRow> rows =
        format == RecordFormat::JsonLines ? QList<GuessedRow>() : firstRowsOf(format, beginning, isWhole);
    if (rows.isEmpty())
        return {};
    ColumnLayout layout{.firstRow = rows.first()};
    const qsizetype key = columnNamed(layout.firstRow, {"key", "id"});
    const qsizetype value = columnNamed(layout.firstRow, {"value"});
    const bool namesKey = key >= 0;
    // "k1,value" is a record: the word alone makes no header.
    const bool namesValue = value >= 0 && columnNamed(layout.firstRow, {"name"}) >= 0;
    layout.hasHeader = namesKey || namesValue || hasWordsAboveData(rows);
    if (!layout.hasHeader || layout.firstRow.size() < 2)
        return layout;
    layout.key = namesKey ? key : value == 0 ? 1 : 0;
    layout.value = value >= 0 ? value : layout.key == 0 ? 1 : 0;
    return layout;
}

} // namespace ringmaster
