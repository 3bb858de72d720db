// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/row_splitter.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

void RowSplitter::drop(PendingBytes& text, qsizetype count, const CsvDialect& dialect)
{
    const QByteArrayView bytes = text.view().first(count);
    if (!dialect.endsAtReturn) {
        for (qsizetype at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1))
            ++m_line;
    } else {
        for (const char c : bytes) {
            m_line += c == '\r' || (c == '\n' && !m_followsReturn) ? 1 : 0;
            m_followsReturn = c == '\r';
        }
    }
    m_wastedBytes = std::max<qint64>(0, m_wastedBytes - mostRescans * count);
    text.drop(count);
}

void RowSplitter::skipEmptyLines(PendingBytes& text, const CsvDialect& dialect)
{
    const QByteArrayView bytes = text.view();
    if (!m_failed)
        drop(text, std::ranges::find_if(bytes, [&](char c) { return !dialect.endsLine(c); }) - bytes.begin(),
             dialect);
}

bool RowSplitter::skipLine(PendingBytes& text, const CsvDialect& dialect)
{
    const QByteArrayView bytes = text.view();
    const qsizetype end = dialect.firstLineOf(bytes).size();
    drop(text, std::min(end + 1, bytes.size()), dialect);
    return end < bytes.size() || text.hasEnded();
}

std::optional<TableRow> RowSplitter::next(PendingBytes& text, const CsvDialect& dialect)
{
    if (m_failed)
        return skipLine(text, dialect) ? std::exchange(m_failed, std::nullopt) : std::nullopt;
    skipEmptyLines(text, dialect);
    const QByteArrayView bytes = text.view().first(std::min(text.view().size(), maxRecordBytes));
    if (bytes.isEmpty())
        return std::nullopt;
    CsvScanner& scanner = m_scanner ? *m_scanner : m_scanner.emplace(dialect);
    const QByteArrayView rest = bytes.sliced(m_scanned);
    const bool isOneLine = m_wastedBytes > mostRescans * m_longestBadRow;
    const qsizetype end = isOneLine ? dialect.firstLineOf(rest).size() : rest.size();
    const bool mustEnd = end < rest.size() || text.hasEnded();
    m_scanned += scanner.take(rest.first(std::min(end + 1, rest.size())));
    TableRow row{.line = m_line};
    if (!scanner.isOver() && m_scanned == maxRecordBytes)
        row.error = {ErrorCode::TooLarge,
                     u"longer than %1 MiB, or a quote is not closed"_s.arg(maxRecordBytes >> 20)};
    else if (!scanner.isOver() && !mustEnd)
        return std::nullopt;
    else if (scanner.end(); !scanner.problem().isEmpty())
        row.error = {ErrorCode::Malformed, scanner.problem()};
    else
        row.cells = scanner.fields();
    m_scanner.reset();
    const qsizetype size = std::exchange(m_scanned, 0);
    if (row.error) {
        m_wastedBytes += size;
        m_longestBadRow = std::max<qint64>(m_longestBadRow, size);
        m_failed = row;
        return next(text, dialect);
    }
    drop(text, size, dialect);
    return row;
}

} // namespace ringmaster
