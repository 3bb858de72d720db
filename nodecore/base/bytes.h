// SPDX-License-Identifier: GPL-3.0-or-later
// Readers and writers for binary formats: big-endian integers, LEB128 varints, length-prefixed bytes.
//
// A ByteReader does not trust its input. A read past the end, or a length above the given limit, sets
// failed() permanently and returns zero or nothing. So a caller decodes a whole structure and checks once at
// the end. Memory is allocated only after that many bytes are known to exist.
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QtEndian>

#include <algorithm>
#include <bit>
#include <utility>

namespace ringmaster {

constexpr qsizetype varintBytes(quint64 value)
{
    return value < 0x80 ? 1 : (std::bit_width(value) + 6) / 7;
}

// For hot loops; see ByteWriter::extend(). Both return the place after what they have written.
inline char* putVarint(char* to, quint64 value)
{
    for (; value >= 0x80; value >>= 7)
        *to++ = static_cast<char>(value | 0x80);
    *to = static_cast<char>(value);
    return to + 1;
}
inline char* putBytes(char* to, QByteArrayView value)
{
    return std::copy(value.begin(), value.end(), putVarint(to, static_cast<quint64>(value.size())));
}

class ByteWriter {
public:
    // sizeHint: number of bytes to reserve.
    explicit ByteWriter(qsizetype sizeHint = 64)
        : m_buffer(sizeHint, Qt::Uninitialized)
    {}

    void u8(quint8 value) { *extend(1) = static_cast<char>(value); }
    void u16(quint16 value) { qToBigEndian(value, extend(sizeof(value))); }
    void u32(quint32 value) { qToBigEndian(value, extend(sizeof(value))); }
    void u64(quint64 value) { qToBigEndian(value, extend(sizeof(value))); }
    // Unsigned LEB128: 1 byte for values below 128, at most 10 bytes.
    void varint(quint64 value) { value < 0x80 ? u8(static_cast<quint8>(value)) : longVarint(value); }
    // Writes the length as a varint, then the bytes.
    void bytes(QByteArrayView value)
    {
        const auto size = static_cast<quint64>(value.size());
        putBytes(extend(varintBytes(size) + value.size()), value);
    }
    // Writes only the bytes. They must not be a part of result().
    void raw(QByteArrayView value) { std::copy(value.begin(), value.end(), extend(value.size())); }
    // Writes UTF-8 like bytes().
    void text(const QString& value) { bytes(value.toUtf8()); }

    qsizetype size() const { return m_size; }
    // Overwrites four bytes at this offset.
    void patchU32(qsizetype offset, quint32 value);
    // Valid until the next write.
    const QByteArray& result();
    QByteArray take();
    // Returns the place for the next `count` bytes, which the caller must fill. QByteArray::append() costs
    // several times as much.
    char* extend(qsizetype count)
    {
        if (count > m_buffer.size() - m_size)
            grow(count);
        return m_buffer.data() + std::exchange(m_size, m_size + count);
    }

private:
    void grow(qsizetype count);
    void longVarint(quint64 value);

    QByteArray m_buffer; // the first m_size bytes are written
    qsizetype m_size = 0;
};

class ByteReader {
public:
    // The bytes must outlive the reader.
    explicit ByteReader(QByteArrayView bytes)
        : m_rest(bytes)
    {}

    quint8 u8() { return fixed<quint8>(); }
    quint16 u16() { return fixed<quint16>(); }
    quint32 u32() { return fixed<quint32>(); }
    quint64 u64() { return fixed<quint64>(); }
    // Refuses values above 64 bits, and encodings that are longer than necessary, so that equal values have
    // equal bytes.
    quint64 varint() { return !m_rest.isEmpty() && (m_rest.front() & 0x80) == 0 ? u8() : longVarint(); }
    // Reads a varint that counts elements of at least minBytesEach bytes. Fails if the remaining bytes cannot
    // contain that many, so the caller may reserve memory for them.
    quint64 count(qsizetype minBytesEach, quint64 most);
    QByteArray bytes(qsizetype maxBytes);
    QByteArrayView view(qsizetype maxBytes)
    {
        const quint64 n = varint();
        m_failed |= n > static_cast<quint64>(maxBytes);
        return take(static_cast<qsizetype>(n));
    }
    // Fails if the bytes are not valid UTF-8.
    QString text(qsizetype maxBytes);

    bool failed() const { return m_failed; }
    void fail() { m_failed = true; }
    qsizetype remaining() const { return m_rest.size(); }
    // True if everything was read and nothing has failed. Call this at the end of decoding.
    bool finished() const { return !m_failed && m_rest.isEmpty(); }

private:
    QByteArrayView take(qsizetype n)
    {
        if (m_failed || n > m_rest.size()) {
            m_failed = true;
            return {};
        }
        const QByteArrayView taken = m_rest.first(n);
        m_rest = m_rest.sliced(n);
        return taken;
    }
    template <class T>
    T fixed()
    {
        const QByteArrayView taken = take(sizeof(T));
        return taken.isEmpty() ? T{0} : qFromBigEndian<T>(taken.data());
    }
    quint64 longVarint();

    QByteArrayView m_rest;
    bool m_failed = false;
};

} // namespace ringmaster
