// SPDX-License-Identifier: GPL-3.0-or-later
// Values in Avro's binary encoding, as far as calls need them. Avro's C library encodes and decodes; only
// datum.cpp knows it.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

struct avro_reader_t_;

namespace ringmaster {

// Reads one value after the other, and never trusts its input: where the next value is not there, or is not
// valid, failed() is set for good and all further values are empty.
class AvroReader {
public:
    // The bytes must outlive the reader.
    explicit AvroReader(QByteArrayView bytes);
    ~AvroReader();
    AvroReader(const AvroReader&) = delete;
    AvroReader& operator=(const AvroReader&) = delete;

    // An int or a long; also the position of a union's branch.
    qint64 number();
    // A string, or bytes: their encoding is the same.
    QByteArray string();
    QByteArray fixed(qsizetype size);
    // A map of bytes.
    void skipMap();

    bool failed() const { return m_failed; }

private:
    avro_reader_t_* m_reader;
    qsizetype m_size; // of all that there was to read
    bool m_failed = false;
};

class AvroWriter {
public:
    // An int, a long, an enum, or the position of a union's branch.
    void number(qint64 value);
    void string(QByteArrayView value);
    void fixed(QByteArrayView value) { m_bytes.append(value); }
    void boolean(bool value);
    void emptyMap() { number(0); }

    QByteArray take() { return std::move(m_bytes); }

private:
    QByteArray m_bytes;
};

} // namespace ringmaster
