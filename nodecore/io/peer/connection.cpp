// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/connection.h"

#include <array>

namespace ringmaster {

namespace {

constexpr qsizetype handshakeBufferBytes = 1024;

} // namespace

PeerConnection::PeerConnection(Owner& owner, MemoryBudget& budget, std::unique_ptr<ByteStream> stream,
                               qsizetype maxFrameBytes, QObject* parent)
    : QObject(parent)
    , Holder(budget)
    , m_owner(owner)
    , m_stream(std::move(stream))
    , m_reader(maxFrameBytes, handshakeBufferBytes)
    , m_bufferBytes(handshakeBufferBytes)
{
    m_stream->setUser(*this);
}

PeerConnection::~PeerConnection()
{
    close();
}

void PeerConnection::setBounds(qsizetype maxFrameBytes, qsizetype bufferBytes)
{
    m_reader.setBounds(maxFrameBytes, bufferBytes);
    m_bufferBytes = bufferBytes;
}

void PeerConnection::account()
{
    hold(isOpen() ? m_queue.bytes() + std::max<qint64>(0, m_reader.capacity() - m_bufferBytes) : 0);
}

void PeerConnection::cut()
{
    lost(QStringLiteral("the links together used too much memory, and this one was the slowest"));
}

bool PeerConnection::receive(std::span<char> space, qsizetype& count)
{
    const ByteStream::Moved got = m_stream->read(space);
    count = got.bytes;
    if (got.state != ByteStream::State::Open)
        lost(got.state == ByteStream::State::Broken ? m_stream->problem() : QString());
    return count > 0;
}

void PeerConnection::streamReadable()
{
    if (m_finishing)
        return drain();
    qsizetype count = 0;
    if (!isOpen() || !receive(m_reader.space(), count))
        return;
    m_moved += count;
    m_reader.filled(count);
    while (const auto frame = m_reader.next()) {
        m_owner.frameArrived(*this, *frame);
        if (!isOpen() || m_finishing)
            return;
    }
    if (m_reader.failed())
        lost(QStringLiteral("it sent a frame that is longer than allowed"));
    account();
}

void PeerConnection::drain()
{
    std::array<char, 4096> ignored;
    qsizetype count = 0;
    receive(ignored, count);
}

bool PeerConnection::flush()
{
    bool isTaken = true;
    while (isOpen() && isTaken && !m_queue.isEmpty()) {
        std::array<QByteArrayView, ByteStream::maxParts> parts;
        const size_t count = m_queue.parts(parts);
        const ByteStream::Moved written = m_stream->write(std::span(parts).first(count));
        if (written.state == ByteStream::State::Broken)
            return lost(m_stream->problem());
        m_moved += written.bytes;
        m_queue.written(written.bytes);
        isTaken = !m_stream->isBlocked();
    }
    account();
    if (isOpen() && m_finishing && m_queue.isEmpty())
        m_stream->finishWriting();
    return isOpen();
}

void PeerConnection::finish()
{
    m_finishing = true;
    flush();
}

void PeerConnection::close()
{
    if (!isOpen())
        return;
    m_isOpen = false;
    m_stream->close();
    account();
}

bool PeerConnection::lost(const QString& why)
{
    close();
    m_owner.connectionLost(*this, why);
    return false;
}

} // namespace ringmaster
