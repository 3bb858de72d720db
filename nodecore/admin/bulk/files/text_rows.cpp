// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/text_rows.h"

#include "nodecore/admin/bulk/files/dialect_guess.h"
#include "nodecore/base/utf8.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

bool TextRows::chooseDialect()
{
    while (m_splitter.line() <= m_options.skippedLines) {
        if (m_text.view().isEmpty() || !m_splitter.skipLine(m_text, m_dialect))
            return false;
    }
    if (m_options.skippedLines > 0)
        m_splitter.skipEmptyLines(m_text, m_dialect);
    const auto sample = m_text.sample();
    if (!sample)
        return false;
    static const QRegularExpression forExcel(uR"re(\A"?(?i)sep=([\t -~])"?[,;\t]*[\r\n])re"_s);
    const auto named = forExcel.match(QString::fromLatin1(*sample));
    if (named.hasMatch() && !m_options.isPlain && m_splitter.line() == 1) {
        m_options.separator = m_options.separator.value_or(named.captured(1).front().toLatin1());
        m_options.skippedLines = 1;
        return chooseDialect();
    }
    const char expected = m_findings.format == RecordFormat::Tsv ? '\t' : ',';
    m_dialect = m_options.isPlain
                    ? CsvDialect{m_options.separator.value_or(expected)}
                    : guessDialect({*sample, m_text.isSampleWhole()}, expected, m_options, m_findings);
    const bool isTsv = m_dialect.separator == '\t';
    if (!m_options.hasQuotes && (!isTsv || expected == ',' || m_options.isPlain))
        m_options.hasQuotes = !isTsv || expected == ',';
    m_findings.separator = m_dialect.separator;
    m_hasDialect = true;
    return true;
}

// Rows without quotes read the same either way, so the decision waits for the first row with one.
bool TextRows::chooseQuotes()
{
    m_splitter.skipEmptyLines(m_text, m_dialect);
    const QByteArrayView rest = m_text.view();
    const QByteArrayView line = m_dialect.firstLineOf(rest);
    if (line.size() == rest.size() && !m_text.hasEnded() && rest.size() < maxRecordBytes)
        return false;
    if (!line.contains('"') || !(line.startsWith('"') || line.contains("\t\"")))
        return true;
    const auto sample = m_text.sample();
    if (sample)
        m_options.hasQuotes = !sample->contains(plainMark) &&
                              guessTsvQuotes({*sample, m_text.isSampleWhole()}, m_dialect, m_findings);
    return sample.has_value();
}

std::optional<TableRow> TextRows::next()
{
    if ((!m_hasDialect && !chooseDialect()) || (!m_options.hasQuotes && !chooseQuotes()) ||
        m_findings.refusal)
        return std::nullopt;
    m_dialect.hasQuotes = m_options.hasQuotes.value_or(false);
    std::optional<TableRow> row = m_splitter.next(m_text, m_dialect);
    if (row && row->cells.size() == 1 && row->cells.first() == utf8ByteOrderMark) {
        m_options.hasQuotes = m_dialect.hasQuotes;
        m_options.isPlain = true;
        row->cells.clear();
    }
    if (row && row->cells.size() == 1 && row->cells.first() == "\x1a") // the end mark of DOS
        row->cells.clear();
    return row;
}

} // namespace ringmaster
