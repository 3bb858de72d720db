// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/table_layout.h"

#include "nodecore/admin/bulk/files/column_meaning.h"
#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/json_text.h"
#include "nodecore/admin/bulk/files/pending_bytes.h"

#include <QSet>

#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Without a header, one bad row at the top must not decide.
qsizetype usualWidthOf(const QList<TableRow>& rows, const ReadOptions& options)
{
    std::map<qsizetype, int> counts{{2, 0}};
    for (const TableRow& row : rows)
        counts[row.cells.size()] += row.cells.size() > 1 ? 1 : 0;
    if (counts[2] > 0 && options.key.isEmpty() && options.value.isEmpty())
        return 2;
    return std::max<qsizetype>(
        2, std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first);
}

bool hasRepeats(const QList<TableRow>& rows, qsizetype column)
{
    QSet<QByteArray> cells;
    for (const TableRow& row : rows)
        cells.insert(row.cells.value(column));
    return cells.size() < rows.size();
}

} // namespace

qsizetype TableLayout::chosen(const QString& column, FileFindings& findings) const
{
    const qsizetype named = columnNamed(m_names, {column});
    bool isNumber = false;
    const int number = column.toInt(&isNumber);
    if (named >= 0 && m_names.count(m_names[named]) > 1)
        findings.refuse(u"The header has several columns \"%1\"."_s.arg(column));
    else if (named >= 0 || (number >= 1 && number <= m_width))
        return named >= 0 ? named : number - 1;
    else if (isNumber)
        findings.refuse(u"There is no column %1 of %2."_s.arg(column).arg(m_width));
    else if (columnNamed(findings.firstRow, {column}) >= 0)
        findings.refuse(u"The column \"%1\" is a name, but the file has no header."_s.arg(column));
    else
        findings.refuse(
            u"There is no column \"%1\"; the first row has %2."_s.arg(column, nameList(findings.firstRow)));
    return 0;
}

// For a table in which no column is chosen or named as the key. REQUIRES: there is a candidate.
qsizetype TableLayout::guessKey(const QList<TableRow>& rows, const QList<qsizetype>& candidates,
                                FileFindings& findings) const
{
    const qsizetype likely = likelyKeyAmong(m_names, candidates);
    const qsizetype identifier = identifierAmong(m_names, candidates);
    const bool hasRival = identifier >= 0 && identifier != likely && !hasRepeats(rows, identifier);
    if (hasRival || meaningOf(m_names.value(likely)).kind == ColumnKind::Content)
        findings.refuse(
            u"The names of the columns (%1) do not say which has the keys."_s.arg(nameList(m_names)),
            u"--key-column"_s);
    return likely;
}

void TableLayout::chooseKeyAndValue(const QList<TableRow>& rows, const QList<qsizetype>& filled,
                                    const ReadOptions& options, FileFindings& findings)
{
    const bool isOneName = columnNamed(m_names, {options.key}) >= 0;
    for (const QString& column : options.key.split(isOneName ? u'\0' : u'+', Qt::SkipEmptyParts))
        m_key.append(chosen(column, findings));
    if (!options.value.isEmpty())
        m_value = chosen(options.value, findings);
    else if (const qsizetype named = columnNamed(m_names, {u"value"_s});
             !options.rowAsJson && !m_key.contains(named))
        m_value = named;
    const QStringList keyNames =
        options.value.isEmpty() && filled.size() > 2 ? QStringList{u"key"_s, u"id"_s} : QStringList{u"key"_s};
    if (const qsizetype named = columnNamed(m_names, keyNames);
        m_key.isEmpty() && named >= 0 && named != m_value)
        m_key = {named};
    const bool isChosen = !options.key.isEmpty() || !options.value.isEmpty() || options.rowAsJson;
    if (!isChosen && filled.size() > 2 && (m_key.isEmpty() || m_value < 0))
        findings.refuse(u"It is unclear what key and value are: the %1 has %2 columns (%3)."_s.arg(
                            m_names.isEmpty() ? u"table"_s : u"header"_s, QString::number(m_width),
                            nameList(findings.firstRow)),
                        u"--key-column, and --value-column or --row-as-json"_s);
    const bool isPair = filled.size() == 2;
    const qsizetype first = isPair ? filled[0] : 0;
    const qsizetype second = isPair ? filled[1] : 1;
    if (m_key.isEmpty()) {
        QList<qsizetype> candidates{isPair && m_value == first ? second : first};
        for (const qsizetype column : filled) {
            if (column != m_value && column != candidates.first())
                candidates.append(column);
        }
        m_key = {options.isPlain ? candidates.first() : guessKey(rows, candidates, findings)};
    }
    if (m_value < 0 && !options.rowAsJson)
        m_value = isPair && m_key.contains(second) ? first : second;
    // With --header, a column that is not chosen is the first or the second, but its name may say otherwise.
    const bool namesDisagree =
        (options.key.isEmpty() && m_key.first() != 0) || (options.value.isEmpty() && m_value > 1);
    if (options.hasHeader == true && isChosen && !options.rowAsJson && namesDisagree && !isPair)
        findings.refuse(u"The names and the places of the columns suggest different keys or values."_s,
                        u"--key-column and --value-column"_s);
    else if (options.key.isEmpty() && m_key.first() != 0)
        findings.note(u"The keys are in column %1."_s.arg(m_key.first() + 1));
    if (m_key.contains(m_value))
        findings.refuse(u"Key and value cannot both be column %1."_s.arg(m_value + 1), u"--value-column"_s);
    if (m_value >= m_width)
        findings.refuse(u"The header has only one column."_s, u"--separator"_s);
}

std::optional<TableLayout> TableLayout::of(const QList<TableRow>& rows, const ReadOptions& options,
                                           FileFindings& findings)
{
    TableLayout layout;
    layout.m_names = findings.hasHeader ? findings.firstRow : QByteArrayList();
    layout.m_width =
        std::max<qsizetype>(1, findings.hasHeader ? layout.m_names.size() : usualWidthOf(rows, options));
    QList<qsizetype> filled;
    for (qsizetype column = 0; column < layout.m_width; ++column) {
        const bool isFilled = std::ranges::any_of(
            rows, [column](const TableRow& row) { return !row.cells.value(column).isEmpty(); });
        (isFilled ? filled : layout.m_unused).append(column);
    }
    // Where the user has chosen the value, a column "expires" may well be about something else.
    const auto expiry = std::ranges::find_if(layout.m_names, namesExpiry);
    if (!options.ttl.isEmpty() && options.ttl != u"none")
        layout.m_ttl = layout.chosen(options.ttl, findings);
    else if (options.ttl.isEmpty() && filled.size() > 2 && options.value.isEmpty() && !options.rowAsJson &&
             expiry != layout.m_names.end())
        layout.m_ttl = expiry - layout.m_names.begin();
    filled.removeOne(layout.m_ttl);
    if (layout.m_ttl >= 0)
        layout.m_expiry = ExpiryColumn(layout.nameOf(layout.m_ttl));
    layout.chooseKeyAndValue(rows, filled, options, findings);
    if (options.rowAsJson && std::ranges::any_of(filled, [&](qsizetype column) {
            return layout.m_names.count(layout.nameOf(column)) > 1;
        }))
        findings.refuse(u"The header has a name twice, which a JSON object cannot have."_s);
    if (findings.refusal)
        return std::nullopt;
    const auto isUsed = [&](qsizetype column) {
        return options.rowAsJson || layout.m_key.contains(column) || column == layout.m_value ||
               column == layout.m_ttl;
    };
    layout.m_unused.removeIf([&](qsizetype column) {
        return isUsed(column) || !options.value.isEmpty() || !options.key.isEmpty();
    });
    QByteArrayList leftOut;
    for (const qsizetype column : filled) {
        if (!isUsed(column))
            leftOut.append(layout.nameOf(column));
    }
    if (!leftOut.isEmpty())
        findings.note(u"These columns are left out: %1."_s.arg(nameList(leftOut)));
    if (layout.m_ttl >= 0)
        findings.note(
            u"The values expire as the column %1 says."_s.arg(nameList({layout.nameOf(layout.m_ttl)})));
    findings.keyColumns = layout.m_key;
    findings.valueColumn = layout.m_value;
    return layout;
}

QByteArray TableLayout::nameOf(qsizetype column) const
{
    const QByteArray name = m_names.value(column).trimmed();
    return name.isEmpty() ? QByteArray::number(column + 1) : name;
}

// Every cell becomes a string, so that "007" and "4,20" stay as they are.
Result<QByteArray> TableLayout::objectOf(const QByteArrayList& cells) const
{
    QByteArrayList members;
    for (qsizetype column = 0, bytes = 0; column < m_width; ++column) {
        bytes += cells[column].size();
        if (bytes > maxRecordBytes)
            return failure(ErrorCode::TooLarge, u"longer than %1 MiB"_s.arg(maxRecordBytes >> 20));
        if (!cells[column].isValidUtf8() || !nameOf(column).isValidUtf8())
            return failure(ErrorCode::Malformed,
                           u"column %1 is no text, which JSON cannot hold"_s.arg(column + 1));
        if (!cells[column].isEmpty() || !m_names.value(column).isEmpty())
            members.append(jsontext::quoted(nameOf(column)) + ':' + jsontext::quoted(cells[column]));
    }
    return '{' + members.join(',') + '}';
}

// A merged cell also stands in the columns to its right, but a key is never its own value.
QByteArrayList TableLayout::cellsOf(const TableRow& row) const
{
    QByteArrayList cells = row.cells;
    for (const CellRange& range : row.merged) {
        const qsizetype end =
            m_key.contains(range.firstColumn) ? 0 : std::min(range.lastColumn + 1, cells.size());
        for (qsizetype column = range.firstColumn + 1; column < end; ++column) {
            const bool isInObject = m_value < 0 && !m_names.value(column).isEmpty();
            if (isInObject || column == m_value || m_key.contains(column))
                cells[column] = row.cells[range.firstColumn];
        }
    }
    return cells;
}

Result<Record> TableLayout::recordOf(const TableRow& row) const
{
    const QByteArrayList cells = cellsOf(row);
    if (cells.size() < m_width ||
        !std::all_of(cells.begin() + m_width, cells.end(),
                     [this](const QByteArray& cell) { return cell.isEmpty() && !m_names.isEmpty(); }))
        return failure(ErrorCode::Malformed, u"%1 columns, not %2"_s.arg(cells.size()).arg(m_width));
    for (const qsizetype column : m_unused) {
        if (!cells[column].isEmpty())
            return failure(ErrorCode::Malformed,
                           u"column %1 is neither key nor value, and not empty"_s.arg(column + 1));
    }
    QByteArray key = cells[m_key.first()];
    for (qsizetype part = 1; part < m_key.size(); ++part)
        key += ':' + cells[m_key[part]];
    const Result<QByteArray> value = m_value < 0 ? objectOf(cells) : cells[m_value];
    const Result<ColumnExpiry> expiry = m_ttl < 0 ? ColumnExpiry() : m_expiry.expiryIn(cells[m_ttl]);
    if (!value || !expiry)
        return std::unexpected(value ? expiry.error() : value.error());
    Result<Record> record = recordFrom(key, {});
    if (record && expiry->ttl.count() >= 0)
        record->append({.bytes = *value, .ttl = expiry->ttl, .expiresMs = expiry->expiresMs});
    return record;
}

} // namespace ringmaster
