// SPDX-License-Identifier: GPL-3.0-or-later
// Parses one CSV record (RFC 4180), byte by byte. A field that begins with a quote ends at the next quote
// that is not doubled, and may contain line ends. A quote anywhere else is an ordinary byte: `27" monitor`.
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

class CsvScanner {
public:
    // Call this for each byte until isOver(). If the bytes are no valid record, problem() has the reason.
    void take(char c);
    // The file, and therefore the record, ends here.
    void end();

    bool isOver() const { return m_state == State::Over; }
    const QString& problem() const { return m_problem; }
    // REQUIRES: isOver() and no problem. A blank line has no fields.
    const QList<QByteArray>& fields() const { return m_fields; }

private:
    enum class State { FieldBegins, Plain, Quoted, QuoteInQuoted, ReturnAfterQuoted, Over };

    void endField();
    void endRecord();
    void fail(const QString& problem);

    State m_state = State::FieldBegins;
    QByteArray m_field;
    bool m_anyQuoted = false;
    QList<QByteArray> m_fields;
    QString m_problem;
};

} // namespace ringmaster
