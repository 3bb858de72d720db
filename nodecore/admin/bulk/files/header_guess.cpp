// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/header_guess.h"

#include "nodecore/admin/bulk/files/column_names.h"

#include <QRegularExpression>
#include <QSet>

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

bool isUsualName(const QByteArray& cell)
{
    static const QRegularExpression usual(
        u"^(user|item|product|customer|order|session|first|last|full|unit)?(keys?|values?|val|id|uuid|sku|"
        u"code|name|title|label|"
        "description|price|amount|count|quantity|qty|email|city|country|date|status|number|product|item|data|"
        "payload|"
        "schlüssel|wert|artikel|preis|bezeichnung|nummer|clé|valeur|nom|prix|clave|valor|nombre|precio)$"_s);
    return usual.match(plainName(cell)).hasMatch();
}

bool isNumberOrJson(const QByteArray& cell)
{
    static const QRegularExpression number(uR"(\A\s*([-+]?\d[-\d.,:/T ]*\z|[{\[]))"_s);
    return number.match(QString::fromLatin1(cell.left(64))).hasMatch();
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
    return columnNamed(row.cells, {u"key"_s}) >= 0 && columnNamed(row.cells, {u"value"_s}) >= 0;
}

enum class HeaderOdds { None, Slight, Even, Certain };

// A usual name counts twice, and words above cells that are no words count once.
HeaderOdds oddsOfFirst(Rows rows)
{
    const QByteArrayList& cells = rows.front().cells;
    if (namesKeyAndValue(rows.front()))
        return HeaderOdds::Certain;
    if (rows.front().filledCells() < 2 || std::ranges::count_if(cells, isWords) * 3 < cells.size() * 2)
        return HeaderOdds::None;
    const bool hasLikeRows = std::ranges::any_of(
        rows.subspan(1), [&](const TableRow& row) { return row.cells.size() == cells.size(); });
    QSet<QString> usual; // "title,Title" is a translation
    int shapes = 0;
    bool isAboveNumbers = false;
    for (qsizetype column = 0; column < cells.size(); ++column) {
        const auto allBelow = [&](auto test) {
            return hasLikeRows && !cells[column].isEmpty() && isWords(cells[column]) &&
                   std::ranges::all_of(rows.subspan(1), [&](const TableRow& row) {
                       return row.cells.size() != cells.size() || test(row.cells[column]);
                   });
        };
        if (isUsualName(cells[column]))
            usual.insert(plainName(cells[column]));
        shapes += allBelow(std::not_fn(isWords)) ? 1 : 0;
        isAboveNumbers = isAboveNumbers || allBelow(isNumberOrJson);
    }
    const qsizetype names = usual.size();
    // "name,Ann" above "age,30" is a record, so one usual name needs more beside it.
    if (names >= 2 || (2 * names + shapes >= 3 && (shapes >= 2 || cells.size() > 2)))
        return HeaderOdds::Certain;
    if (rows.size() > 2 && (shapes >= 2 || isAboveNumbers || names + shapes >= 2))
        return HeaderOdds::Even;
    return names > 0 || std::ranges::all_of(cells, [](const QByteArray& cell) { return cell.size() > 2; })
               ? HeaderOdds::Slight
               : HeaderOdds::None;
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
        if ((at > 0 && !followsTitles(rows, at)) || oddsOfFirst(rows.subspan(at)) != HeaderOdds::Certain)
            continue;
        // Titles in two columns look like records with empty values, and a header alone like one record.
        const bool mayBeRecords =
            at == 0 ? rows.size() == 1
                    : at > 1 && rows[at - 1].cells.size() == 2 && rows[at].line == rows[at - 1].line + 1;
        if (mayBeRecords && !mustHaveOne && !namesKeyAndValue(rows[at]))
            findings.refuse(u"Line %1 may be a header or a record."_s.arg(rows[at].line),
                            u"--header or --no-header"_s);
        return static_cast<qsizetype>(at);
    }
    const bool hasTitle =
        rows.size() > 1 && rows[0].filledCells() == 1 && !rows[0].cells[0].isEmpty() &&
        (rows[1].line > rows[0].line + 1 || oddsOfFirst(rows.subspan(1)) >= HeaderOdds::Even);
    if (mustHaveOne)
        return hasTitle || (rows.size() > 1 && rows[0].cells.size() == 1) ? 1 : 0;
    const HeaderOdds odds = oddsOfFirst(rows);
    const QString first = u"Line %1 (%2)"_s.arg(rows[0].line).arg(nameList(rows[0].cells));
    if (hasTitle ||
        (rows.size() > 2 && namesKeyAndValue(rows[1]) && std::ranges::all_of(rows[0].cells, isWords)))
        findings.refuse(first + u" may be a title or a record."_s, u"--skip-lines N or --no-header"_s);
    else if (odds == HeaderOdds::Even)
        findings.refuse(first + u" may be a header or a record."_s, u"--header or --no-header"_s);
    else if (odds == HeaderOdds::Slight)
        findings.note(first + u" is taken as a record, not as a header."_s);
    return -1;
}

} // namespace ringmaster
