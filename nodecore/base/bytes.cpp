// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/bytes.h"

#include <QStringDecoder>
#include <QtEndian>

namespace ringmaster {

void ByteWriter::longVarint(quint64 value)
{
    putVarint(extend(varintBytes(value)), value);
}

void ByteWriter::patchU32(qsizetype offset, quint32 value)
{
    qToBigEndian(value, m_buffer.data() + offset);
}

const QByteArray& ByteWriter::result()
{
    m_buffer.truncate(m_size);
    return m_buffer;
}

QByteArray ByteWriter::take()
{
    m_buffer.truncate(std::exchange(m_size, 0));
    return std::move(m_buffer);
}

void ByteWriter::grow(qsizetype count)
{
    m_buffer.resize(m_size + count); // Qt rounds the capacity up to a power of two
    m_buffer.resize(m_buffer.capacity());
}

quint64 ByteReader::longVarint()
{
    quint64 value = 0;
    const char* next = m_rest.begin();
    for (int shift = 0; shift < 64 && !m_failed && next != m_rest.end(); shift += 7) {
        const auto byte = static_cast<quint8>(*next++);
        const quint64 bits = byte & 0x7f;
        const bool overflows = shift == 63 && bits > 1;
        const bool padded = shift > 0 && byte == 0;
        if (overflows || padded)
            break;
        value |= bits << shift;
        if ((byte & 0x80) == 0) {
            m_rest = QByteArrayView(next, m_rest.end());
            return value;
        }
    }
    m_failed = true;
    return 0;
}

quint64 ByteReader::count(qsizetype minBytesEach, quint64 most)
{
    const quint64 n = varint();
    if (m_failed || n > most ||
        n > static_cast<quint64>(m_rest.size() / std::max<qsizetype>(1, minBytesEach))) {
        m_failed = true;
        return 0;
    }
    return n;
}

QByteArray ByteReader::bytes(qsizetype maxBytes)
{
    return view(maxBytes).toByteArray();
}

QString ByteReader::text(qsizetype maxBytes)
{
    const QByteArrayView raw = view(maxBytes);
    if (raw.isEmpty())
        return {};
    // Keep a leading byte order mark. If it were dropped, two different texts would have the same value.
    QStringDecoder decoder(QStringDecoder::Utf8,
                           QStringDecoder::Flag::Stateless | QStringDecoder::Flag::ConvertInitialBom);
    QString decoded = decoder(raw);
    if (decoder.hasError()) {
        m_failed = true;
        return {};
    }
    return decoded;
}

} // namespace ringmaster
