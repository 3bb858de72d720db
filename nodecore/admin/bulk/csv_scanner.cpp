// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/csv_scanner.h"

namespace ringmaster {

QByteArrayView CsvDialect::firstLineOf(QByteArrayView bytes) const
{
    if (endsAtReturn)
        return {bytes.begin(), std::ranges::find_if(bytes, [this](char c) { return endsLine(c); })};
    const std::string_view text(bytes.begin(), bytes.end());
    return text.substr(0, text.find('\n'));
}

qsizetype CsvScanner::take(QByteArrayView bytes)
{
    constexpr qsizetype mostFields = 16'384;
    const char* at = bytes.begin();
    const char* lineEnd = at; // searched once for all plain fields of a line
    while (at != bytes.end() && !isOver()) {
        if (m_state == State::FieldBegins && *at != ' ' && *at != '"')
            m_state = State::Plain;
        if (m_state == State::Plain) {
            if (lineEnd <= at)
                lineEnd = m_dialect.firstLineOf({at, bytes.end()}).end();
            at += appendUpTo(m_dialect.separator, {at, lineEnd});
        } else if (m_state == State::Quoted) {
            at += appendUpTo('"', {at, bytes.end()});
        }
        if (at != bytes.end())
            take(*at++);
        if (m_fields.size() > mostFields)
            fail(QStringLiteral("more than %1 columns").arg(mostFields));
    }
    return at - bytes.begin();
}

// Returns the number of bytes before `stop`, which it appends to the field.
qsizetype CsvScanner::appendUpTo(char stop, std::string_view bytes)
{
    const QByteArrayView text(bytes.substr(0, bytes.find(stop)));
    // An append to an empty array is slower than a copy. An empty field stays null.
    if (m_field.isEmpty() && !text.isEmpty())
        m_field = text.toByteArray();
    else
        m_field.append(text);
    return text.size();
}

void CsvScanner::take(char c)
{
    switch (m_state) {
    case State::FieldBegins:
        if (c == ' ' && m_dialect.skipsSpaces && !m_fields.isEmpty())
            return;
        if (c == '"' && m_dialect.hasQuotes) {
            m_state = State::Quoted;
            m_anyQuoted = true;
            return;
        }
        m_state = State::Plain;
        [[fallthrough]];
    case State::Plain:
        if (c == m_dialect.separator)
            endField();
        else if (m_dialect.endsLine(c))
            endRecord();
        else
            m_field.append(c);
        return;
    case State::Quoted:
        if (c == '"')
            m_state = State::QuoteInQuoted;
        else
            m_field.append(c);
        return;
    case State::QuoteInQuoted:
        if (c == '"') {
            m_field.append(c);
            m_state = State::Quoted;
        } else if (c == m_dialect.separator) {
            endField();
        } else if (m_dialect.endsLine(c)) {
            endRecord();
        } else if (c == '\r') {
            m_state = State::ReturnAfterQuoted;
        } else {
            fail(QStringLiteral("a quoted field has text after its closing quote"));
        }
        return;
    case State::ReturnAfterQuoted:
        if (m_dialect.endsLine(c))
            endRecord();
        else if (c != '\r')
            fail(QStringLiteral("a quoted field has text after its closing quote"));
        return;
    case State::Over:
        return;
    }
}

void CsvScanner::end()
{
    if (m_state == State::Quoted)
        fail(QStringLiteral("a quote is not closed"));
    else if (m_state != State::Over)
        endRecord();
}

void CsvScanner::endField()
{
    m_fields.append(std::exchange(m_field, {}));
    m_state = State::FieldBegins;
}

void CsvScanner::endRecord()
{
    // Lines may end with \r\n, or with \r\r\n if Windows has converted that again. Inside quotes \r belongs
    // to the field.
    while (m_state == State::Plain && m_field.endsWith('\r'))
        m_field.chop(1);
    endField();
    if (m_fields.size() == 1 && !m_anyQuoted && m_fields.first().trimmed().isEmpty())
        m_fields.clear();
    m_state = State::Over;
}

void CsvScanner::fail(const QString& problem)
{
    m_problem = problem;
    m_state = State::Over;
}

} // namespace ringmaster
