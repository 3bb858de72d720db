// SPDX-License-Identifier: GPL-3.0-or-later
// Parses one CSV record (RFC 4180), piece by piece. A field that begins with a quote ends at the next quote
// that is not doubled, and may contain line ends. A quote anywhere else is an ordinary byte: `27" monitor`.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

struct CsvDialect {
    char separator = ',';
    bool hasQuotes = true;
    bool endsAtReturn = false; // a CR alone ends a line too
    bool skipsSpaces = false;  // after a separator

    bool endsLine(char c) const { return c == '\n' || (endsAtReturn && c == '\r'); }
    QByteArrayView firstLineOf(QByteArrayView bytes) const; // without its end
};

class CsvScanner {
public:
    explicit CsvScanner(const CsvDialect& dialect)
        : m_dialect(dialect)
    {
        m_fields.reserve(2); // a key and a value
    }

    // Returns how many bytes belong to the record. Call this until isOver(). If the bytes are no valid
    // record, problem() has the reason.
    qsizetype take(QByteArrayView bytes);
    // The file, and therefore the record, ends here.
    void end();

    bool isOver() const { return m_state == State::Over; }
    const QString& problem() const { return m_problem; }
    // REQUIRES: isOver() and no problem. A blank line has no fields.
    const QList<QByteArray>& fields() const { return m_fields; }

private:
    enum class State { FieldBegins, Plain, Quoted, QuoteInQuoted, ReturnAfterQuoted, Over };

    qsizetype appendUpTo(char stop, std::string_view bytes);
    void take(char c);
    void endField();
    void endRecord();
    void fail(const QString& problem);

    CsvDialect m_dialect;
    State m_state = State::FieldBegins;
    QByteArray m_field;
    bool m_anyQuoted = false;
    QList<QByteArray> m_fields;
    QString m_problem;
};

} // namespace ringmaster
