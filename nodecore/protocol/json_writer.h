// SPDX-License-Identifier: GPL-3.0-or-later
// Writes JSON text directly into bytes, without a tree of values, because every request uses it.
//
// The caller closes what it opens, and writes a value after each name; the writer adds the commas. Texts are
// escaped, so the result is always valid JSON in UTF-8.
#pragma once

#include "nodecore/base/types.h"

#include <QByteArray>
#include <QByteArrayView>

#include <algorithm>
#include <concepts>
#include <cstring>
#include <utility>

namespace ringmaster {

class JsonWriter {
public:
    explicit JsonWriter(qsizetype sizeHint = 512)
        : m_buffer(sizeHint, Qt::Uninitialized)
    {}
    JsonWriter(JsonWriter&&) = default;
    JsonWriter& operator=(JsonWriter&&) = default;

    void beginObject() { open('{'); }
    void endObject() { append('}'); }
    void beginArray() { open('['); }
    void endArray() { append(']'); }

    // The name of the next value: ASCII that needs no escaping, not empty.
    void name(QByteArrayView plain);

    // Replaces bytes that are not UTF-8 by U+FFFD. Use bytesField for bytes that must not change.
    void text(QByteArrayView utf8);
    template <class Text>
    requires std::same_as<Text, QString>
    void text(const Text& value) { utf16Text(value); }
    void integer(qint64 value);
    void count(quint64 value);
    // Writes up to three decimals. Infinity and NaN become 0.
    void real(double value);
    // Writes milliseconds with microsecond precision.
    void milliseconds(Duration value);
    void boolean(bool value);
    void null();
    // A value that another writer has written.
    void written(QByteArrayView json);
    // Writes 16 lower-case hexadecimal digits, as text.
    void hex(quint64 value);
    // Writes "<actor>:<counter>".
    void hexAndCount(quint64 hexPart, quint64 counter);
    // Writes an id as the name of the next value.
    void hexName(quint64 value);

    // Writes "<name>": "<text>" if the value is UTF-8, otherwise "<name>_base64": "<base64>".
    void bytesField(QByteArrayView plainName, QByteArrayView value);
    template <class Text>
    void textField(QByteArrayView plainName, const Text& value)
    {
        name(plainName);
        text(value);
    }
    void integerField(QByteArrayView plainName, qint64 value);
    void countField(QByteArrayView plainName, quint64 value);
    void booleanField(QByteArrayView plainName, bool value);
    // writeFields() writes the fields of the object.
    void objectField(QByteArrayView plainName, const auto& writeFields)
    {
        name(plainName);
        beginObject();
        writeFields();
        endObject();
    }
    // writeValue(item) writes the entries of the array that stand for the item.
    void arrayField(QByteArrayView plainName, const auto& items, const auto& writeValue)
    {
        name(plainName);
        beginArray();
        for (const auto& item : items)
            writeValue(item);
        endArray();
    }
    // Writes an array with one object for each item; writeFields(item) writes the fields of the object.
    void objectsField(QByteArrayView plainName, const auto& items, const auto& writeFields)
    {
        arrayField(plainName, items, [&](const auto& item) {
            beginObject();
            writeFields(item);
            endObject();
        });
    }

    QByteArray take()
    {
        m_buffer.truncate(std::exchange(m_size, 0));
        return std::move(m_buffer);
    }

private:
    // QByteArray::append() would add a call and several checks for each of the many small pieces.
    char* extend(qsizetype count)
    {
        if (count > m_buffer.size() - m_size)
            grow(count);
        return m_bytes + std::exchange(m_size, m_size + count);
    }
    void append(QByteArrayView bytes) { std::copy(bytes.begin(), bytes.end(), extend(bytes.size())); }
    void append(char byte) { *extend(1) = byte; }
    void grow(qsizetype atLeast);

    void separate();
    void open(char bracket);
    void quote(QByteArrayView validUtf8);
    void appendEscaped(const char* chunk, int size);
    // Writes the quotes, and returns the place between them.
    char* quoted(qsizetype size);
    void utf16Text(const QString& value);
    void appendHex(quint64 value);
    template <class Number>
    void appendNumber(Number value);

    QByteArray m_buffer; // the first m_size bytes are the text
    char* m_bytes = m_buffer.data();
    qsizetype m_size = 0;
};

// Names are mostly constants, which the compiler copies without a call if it sees these functions.

inline void JsonWriter::separate()
{
    if (m_size == 0)
        return;
    // Strings end with a quote, so these characters can only be JSON syntax.
    const char last = m_bytes[m_size - 1];
    if (last != '{' && last != '[' && last != ':')
        append(',');
}

inline void JsonWriter::open(char bracket)
{
    separate();
    append(bracket);
}

Q_ALWAYS_INLINE void JsonWriter::name(QByteArrayView plain)
{
    separate();
    char* at = extend(plain.size() + 3);
    *at++ = '"';
    std::memcpy(at, plain.data(), static_cast<size_t>(plain.size()));
    at += plain.size();
    *at++ = '"';
    *at = ':';
}

inline void JsonWriter::integerField(QByteArrayView plainName, qint64 value)
{
    name(plainName);
    integer(value);
}

inline void JsonWriter::countField(QByteArrayView plainName, quint64 value)
{
    name(plainName);
    count(value);
}

inline void JsonWriter::booleanField(QByteArrayView plainName, bool value)
{
    name(plainName);
    boolean(value);
}

} // namespace ringmaster
