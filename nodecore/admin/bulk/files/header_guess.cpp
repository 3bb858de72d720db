// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/header_guess.h"

#include "nodecore/admin/bulk/files/column_meaning.h"
#include "nodecore/admin/bulk/files/column_names.h"

#include <QRegularExpression>
#include <QSet>

#include <array>
#include <span>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Rows = std::span<const TableRow>;

// The cells of a header are words; one such as "user:1" or "k17" shows that the row is a record.
bool isWords(const QByteArray& cell)
{
    static const QRegularExpression words(uR"(\A[^\d:{\[@=]{0,60}\z)"_s);
    return cell.size() < 256 && cell.isValidUtf8() && words.match(QString::fromUtf8(cell)).hasMatch();
}

bool isNumberOrJson(const QByteArray& cell)
{
    static const QRegularExpression number(uR"(\A\s*([-+]?\d[-\d.,:/T ]*\z|[{\[]))"_s);
    return number.match(QString::fromLatin1(cell.left(64))).hasMatch();
}

bool isCapitalised(const QByteArray& cell)
{
    const QString text = QString::fromUtf8(cell.left(64)).trimmed();
    return !text.isEmpty() && text.front().isUpper();
}

bool hasChosenNames(const TableRow& row, const ReadOptions& options)
{
    return std::ranges::any_of(options.key.split(u'+') << options.value << options.ttl,
                               [&](const QString& name) {
                                   return !name.isEmpty() && name != u"none" && name.toInt() == 0 &&
                                          columnNamed(row.cells, {name}) >= 0;
                               });
}

bool namesKeyAndValue(const TableRow& row)
{
    return std::ranges::all_of(std::array{ColumnKind::Key, ColumnKind::Value}, [&row](ColumnKind kind) {
        return std::ranges::any_of(row.cells,
                                   [kind](const QByteArray& cell) { return meaningOf(cell).kind == kind; });
    });
}

// What speaks for the first of some rows being a header.
struct HeaderEvidence {
    qsizetype names = 0; // usual ones, of different meanings: "price,Prix" is a translation
    int shapes = 0;      // columns in which only the first cell is words
    int capitals = 0;    // columns in which only the first cell is not capitalised
    bool isAboveNumbers = false;
};

// Leaves out empty cells, and rows that can be no records, such as one with only the units of the columns.
QByteArrayList cellsBelowFirst(Rows rows, qsizetype column)
{
    QByteArrayList cells;
    for (const TableRow& row : rows.subspan(1)) {
        if (row.cells.size() == rows.front().cells.size() && !row.cells[0].isEmpty() &&
            !row.cells[column].isEmpty())
            cells.append(row.cells[column]);
    }
    return cells;
}

HeaderEvidence evidenceOfFirst(Rows rows)
{
    const QByteArrayList& cells = rows.front().cells;
    HeaderEvidence found;
    QSet<QString> meanings;
    for (qsizetype column = 0; column < cells.size(); ++column) {
        const QByteArrayList below = cellsBelowFirst(rows, column);
        const auto allBelow = [&](auto test) {
            return !below.isEmpty() && !cells[column].isEmpty() && isWords(cells[column]) &&
                   std::ranges::all_of(below, test);
        };
        if (const ColumnMeaning meaning = meaningOf(cells[column]); meaning.kind != ColumnKind::Unknown)
            meanings.insert(meaning.word);
        found.shapes += allBelow(std::not_fn(isWords)) ? 1 : 0;
        found.capitals += !isCapitalised(cells[column]) && allBelow(isCapitalised) ? 1 : 0;
        found.isAboveNumbers = found.isAboveNumbers || allBelow(isNumberOrJson);
    }
    found.names = meanings.size();
    return found;
}

// Any two words can be a key and its value, so they must be usual names, and stand out from the rows below.
bool isClearHeaderOfPairs(Rows rows, const HeaderEvidence& found)
{
    const QByteArrayList& cells = rows.front().cells;
    const bool isCaption = !isCapitalised(cells[0]) && isCapitalised(cells[1]) && // "label,Name"
                           identifierAmong(cells, {0, 1}) < 0;
    const bool areTitles = rows.size() > 2 && std::ranges::all_of(cells, isCapitalised);
    const auto isUsual = [](const QByteArray& cell) { return meaningOf(cell).kind != ColumnKind::Unknown; };
    if (meaningOf(cells[0]).word == u"name" && meaningOf(cells[1]).kind == ColumnKind::Value)
        return !isCaption;
    if (meaningOf(cells[0]).kind == ColumnKind::Identifier && found.shapes == 2) // "id,score" above numbers
        return true;
    return found.names == 2 && !isCaption && std::ranges::none_of(cellsBelowFirst(rows, 0), isUsual) &&
           (found.shapes > 0 || found.capitals == 2 || areTitles);
}

enum class HeaderOdds { None, Slight, Even, Clear };

HeaderOdds oddsOfFirst(Rows rows)
{
    const QByteArrayList& cells = rows.front().cells;
    if (namesKeyAndValue(rows.front()))
        return HeaderOdds::Clear;
    if (rows.front().filledCells() < 2)
        return HeaderOdds::None;
    const HeaderEvidence found = evidenceOfFirst(rows);
    if (std::ranges::count_if(cells, isWords) * 3 < cells.size() * 2) // such as "sku,price 2024"
        return found.names > 0 && isWords(cells[0]) && std::ranges::none_of(cells, isNumberOrJson)
                   ? HeaderOdds::Slight
                   : HeaderOdds::None;
    if (cells.size() == 2 ? isClearHeaderOfPairs(rows, found) : 2 * found.names + found.shapes >= 3)
        return HeaderOdds::Clear;
    if (found.names + found.shapes >= 2 || (rows.size() > 2 && found.isAboveNumbers))
        return HeaderOdds::Even;
    const bool areLongWords =
        std::ranges::all_of(cells, [](const QByteArray& cell) { return cell.size() > 2; });
    return found.names > 0 || found.shapes > 0 || areLongWords ? HeaderOdds::Slight : HeaderOdds::None;
}

// True if the rows above this one stand apart: by their width, by having one cell, or, above "key,value", by
// a blank line.
bool followsTitles(Rows rows, size_t at)
{
    const TableRow& last = rows[at - 1];
    return (namesKeyAndValue(rows[at]) && rows[at].line > last.line + 1 + last.cells.join().count('\n')) ||
           std::ranges::all_of(rows.first(at), [&](const TableRow& row) {
               return row.cells.size() != rows[at].cells.size() || row.filledCells() < rows[at].filledCells();
           });
}

bool mayBeginWithTitle(Rows rows)
{
    return rows.size() > 1 && rows[0].filledCells() == 1 && !rows[0].cells[0].isEmpty() &&
           (rows[1].line > rows[0].line + 1 || oddsOfFirst(rows.subspan(1)) >= HeaderOdds::Even);
}

void doubtRow(const TableRow& row, const QString& what, const QString& option, FileFindings& findings)
{
    findings.refuse(
        u"Line %1 (%2) may be %3, or a record."_s.arg(QString::number(row.line), nameList(row.cells), what),
        option + u", or else --no-header"_s);
}

// For a table without a clear header.
void doubtFirstRows(Rows rows, FileFindings& findings)
{
    if (mayBeginWithTitle(rows))
        doubtRow(rows[0], u"a title"_s,
                 u"--skip-lines %1 with --header if a header follows"_s.arg(rows[0].line), findings);
    else if (rows.size() > 2 && namesKeyAndValue(rows[1]))
        doubtRow(rows[1], u"the header"_s, u"--skip-lines %1 --header"_s.arg(rows[0].line), findings);
    else if (oddsOfFirst(rows) > (rows.size() > 1 ? HeaderOdds::None : HeaderOdds::Slight))
        doubtRow(rows[0], u"the header"_s, u"--header"_s, findings);
}

} // namespace

qsizetype findHeader(const QList<TableRow>& table, const ReadOptions& options, FileFindings& findings)
{
    constexpr size_t mostTitles = 20;
    const Rows rows(table.constData(), table.size());
    if (options.isPlain || options.hasHeader == false)
        return options.hasHeader == true ? 0 : -1;
    const bool mustHaveOne = options.hasHeader.value_or(options.rowAsJson);
    const size_t candidates = std::min(rows.size(), mostTitles);
    for (size_t at = 0; at < candidates; ++at) {
        if (hasChosenNames(rows[at], options) &&
            (rows[at].filledCells() > 1 || rows.back().filledCells() == 1))
            return static_cast<qsizetype>(at);
    }
    for (size_t at = 0; at < candidates; ++at) {
        if (at > 0 && !followsTitles(rows, at))
            continue;
        const Rows rest = rows.subspan(at);
        if (oddsOfFirst(rest) != HeaderOdds::Clear && !(mustHaveOne && evidenceOfFirst(rest).names >= 2))
            continue;
        // In text, titles in two columns look like records with empty values, and a header alone like one
        // record.
        const bool followsPairs = at > 1 && findings.format != RecordFormat::Xlsx &&
                                  rows[at - 1].cells.size() == 2 && rows[at].line == rows[at - 1].line + 1;
        const bool mayBeRecords = followsPairs || rows.size() == 1;
        if (!mayBeRecords || mustHaveOne || namesKeyAndValue(rows[at]))
            return static_cast<qsizetype>(at);
        doubtRow(rows[at], u"the header"_s, u"--header"_s, findings);
        return -1;
    }
    if (mustHaveOne)
        return mayBeginWithTitle(rows) || (rows.size() > 1 && rows[0].cells.size() == 1) ? 1 : 0;
    doubtFirstRows(rows, findings);
    return -1;
}

} // namespace ringmaster
