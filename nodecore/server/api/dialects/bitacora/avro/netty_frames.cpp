// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"

#include "nodecore/base/bytes.h"

#include <QtEndian>

#include <algorithm>
#include <limits>

namespace ringmaster {

namespace {

constexpr qsizetype numberBytes = 4;

quint32 takeNumber(QByteArrayView& bytes)
{
    const auto number = qFromBigEndian<quint32>(bytes.data());
    bytes = bytes.sliced(numberBytes);
    return number;
}

} // namespace

std::optional<NettyFrame> NettyFrameReader::next(QByteArrayView& bytes)
{
    if (!m_isInFrame && !beginFrame(bytes))
        return std::nullopt;
    while (m_buffersLeft > 0 || m_bytesLeft > 0) {
        if (m_bytesLeft == 0 && !beginBuffer(bytes))
            return std::nullopt;
        takeBuffer(bytes);
        if (m_bytesLeft > 0)
            return std::nullopt;
    }
    m_isInFrame = false;
    return std::exchange(m_frame, {});
}

bool NettyFrameReader::beginFrame(QByteArrayView& bytes)
{
    if (m_failed || bytes.size() < 2 * numberBytes)
        return false;
    m_frame.serial = takeNumber(bytes);
    m_buffersLeft = takeNumber(bytes);
    m_failed = m_buffersLeft > maxBuffers;
    m_isInFrame = !m_failed;
    return m_isInFrame;
}

bool NettyFrameReader::beginBuffer(QByteArrayView& bytes)
{
    if (m_failed || bytes.size() < numberBytes)
        return false;
    const quint32 length = takeNumber(bytes);
    m_failed = length > std::numeric_limits<qint32>::max(); // negative to whoever wrote it
    --m_buffersLeft;
    m_bytesLeft = length;
    return !m_failed;
}

void NettyFrameReader::takeBuffer(QByteArrayView& bytes)
{
    const qsizetype here = std::min(bytes.size(), m_bytesLeft);
    const qsizetype kept = std::min(here, m_maxMessageBytes - m_frame.message.size());
    m_frame.message.append(bytes.first(kept));
    m_frame.isWhole = m_frame.isWhole && kept == here;
    m_bytesLeft -= here;
    bytes = bytes.sliced(here);
}

QByteArray nettyFrame(quint32 serial, QByteArrayView message)
{
    ByteWriter frame(3 * numberBytes + message.size());
    frame.u32(serial);
    frame.u32(1);
    frame.u32(static_cast<quint32>(message.size()));
    frame.raw(message);
    return frame.take();
}

} // namespace ringmaster
