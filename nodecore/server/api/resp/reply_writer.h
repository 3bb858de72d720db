// SPDX-License-Identifier: GPL-3.0-or-later
// Writes replies in the Redis protocol. Version 3 has types that version 2 writes as arrays and bulk strings.
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <optional>

namespace ringmaster {

enum class RespVersion { Two = 2, Three = 3 };

class RespWriter {
public:
    explicit RespWriter(RespVersion version)
        : m_version(version)
    {}

    void ok() { m_out += "+OK\r\n"; }
    void status(QByteArrayView word); // without line ends
    // word: what clients test, such as "ERR" or "CONFLICT". Line ends in the message become spaces.
    void error(QByteArrayView word, const QString& message);
    void number(qint64 number);
    void string(QByteArrayView bytes);
    void text(const QString& text) { string(text.toUtf8()); }
    void null();
    void nullArray() { m_out += m_version == RespVersion::Three ? "_\r\n" : "*-1\r\n"; }
    void stringOrNull(const std::optional<QByteArray>& value) { value ? string(*value) : null(); }
    // A whole error as Redis words it, such as "ERR syntax error".
    void error(QByteArray line) { m_out += '-' + line.replace('\r', ' ').replace('\n', ' ') + "\r\n"; }
    void raw(QByteArrayView replies) { m_out += replies; }
    // The elements follow, for a map each key before its value.
    void array(qsizetype elements);
    void map(qsizetype pairs);
    void set(qsizetype members) { counted(m_version == RespVersion::Three ? '~' : '*', members); }
    // For what concerns a subscription.
    void push(qsizetype elements) { counted(m_version == RespVersion::Three ? '>' : '*', elements); }

    RespVersion version() const { return m_version; }
    qsizetype size() const { return m_out.size(); }
    QByteArray take() { return std::exchange(m_out, {}); }

private:
    void counted(char sign, qint64 number);

    RespVersion m_version;
    QByteArray m_out;
};

} // namespace ringmaster
