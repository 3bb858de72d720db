// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/web_socket.h"

namespace ringmaster {

namespace {

constexpr std::chrono::seconds closeFrameTime{2};

} // namespace

WebSocket::WebSocket(MemoryBudget& budget, WebSocketHandshake handshake)
    : Holder(budget)
    , m_stream(std::move(handshake.stream))
    , m_in(std::move(handshake.received))
{
    m_stream->setUser(*this);
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, [this] { close(); });
    send(webSocketAccept(handshake.key));
    takeFrames();
}

void WebSocket::send(const QByteArray& frame)
{
    if (!m_isOpen || m_isEnding)
        return;
    m_out.append(frame);
    if (!m_stream->isBlocked())
        flush();
    hold(queuedBytes());
}

void WebSocket::flush()
{
    if (!m_isOpen)
        return;
    const bool wasBlocked = m_stream->isBlocked();
    const QByteArrayView left = QByteArrayView(m_out).sliced(m_written);
    const ByteStream::Moved sent = m_stream->write({&left, 1});
    if (sent.state == ByteStream::State::Broken)
        return close();
    m_written += sent.bytes;
    m_moved += sent.bytes;
    if (queuedBytes() == 0 || m_written >= m_out.size() / 2) {
        m_out.remove(0, m_written);
        m_written = 0;
    }
    const bool isBlocked = m_stream->isBlocked();
    m_stream->watchReading(!isBlocked);
    hold(queuedBytes());
    if (m_isEnding && !isBlocked)
        m_stream->finishWriting();
    if (wasBlocked && sent.bytes > 0) {
        if (!isBlocked)
            takeFrames(); // frames that were read before the stream was blocked
        Q_EMIT alive();
    }
}

void WebSocket::streamReadable()
{
    char buffer[maxIncomingBytes];
    const ByteStream::Moved got = m_stream->read(buffer);
    if (got.state != ByteStream::State::Open)
        return close();
    if (got.bytes == 0 || m_isEnding)
        return;
    m_moved += got.bytes;
    m_in.append(buffer, got.bytes);
    takeFrames();
}

void WebSocket::takeFrames()
{
    while (!m_isEnding && queuedBytes() == 0) {
        const std::optional<WebSocketFrame> frame = m_frames.next(m_in);
        if (!frame)
            break;
        if (frame->opcode == WebSocketOpcode::Ping)
            send(webSocketFrame(WebSocketOpcode::Pong, frame->payload));
        else if (frame->opcode == WebSocketOpcode::Pong)
            Q_EMIT alive();
        else if (frame->opcode == WebSocketOpcode::Close)
            end(WebSocketEnd::Normal);
    }
    if (m_frames.problem())
        end(*m_frames.problem());
}

// Closing with unread bytes would reset the connection, and the client might lose the reason.
void WebSocket::end(WebSocketEnd why)
{
    if (m_isEnding || !m_isOpen)
        return;
    send(webSocketClose(why));
    m_isEnding = true;
    if (!m_stream->isBlocked())
        m_stream->finishWriting();
    m_in.clear();
    m_stream->watchReading(true);
    m_patience.start(closeFrameTime);
}

void WebSocket::close()
{
    if (!std::exchange(m_isOpen, false))
        return;
    m_stream->close();
    m_out.clear();
    m_written = 0;
    hold(0);
    QMetaObject::invokeMethod(this, &WebSocket::closed, Qt::QueuedConnection);
}

} // namespace ringmaster
