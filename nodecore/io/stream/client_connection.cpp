// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/client_connection.h"

#include "nodecore/io/stream/client_port.h"

namespace ringmaster {

namespace {

// A client that is in the middle of something has to move so much within the frame time-out.
constexpr qint64 leastProgress = 64 * 1024;
// Answers that are not sent yet; above it nothing more is taken from the client.
constexpr qsizetype mostUnsent = 1024 * 1024;

} // namespace

ClientConnection::ClientConnection(ClientPort& port, std::unique_ptr<ByteStream> stream)
    : QObject(&port)
    , Holder(port.memory())
    , m_port(port)
    , m_stream(std::move(stream))
    , m_progressAt(ClientPort::now())
{
    m_stream->setUser(*this);
}

ClientConnection::~ClientConnection()
{
    close();
    m_port.forget(this);
}

// ---- requests -------------------------------------------------------------------------------------------

void ClientConnection::streamReadable()
{
    if (!isHalfWay())
        progressed();
    m_lastReadArrivedAt = m_arrival.ofNextRead(*m_stream, ClientPort::now());
    if (m_in.isEmpty() && !isInRequest())
        m_receivedAt = m_lastReadArrivedAt;
    std::span<char> buffer = m_port.readBuffer();
    const ByteStream::Moved got = m_stream->read(buffer);
    addMoved(got.bytes);
    if (got.state == ByteStream::State::Broken)
        return close();
    if (got.state == ByteStream::State::Ended) {
        m_hasEnded = true;
        m_stream->watchReading(false);
    }
    const QByteArrayView received(buffer.data(), got.bytes);
    if (m_in.isEmpty()) {
        process(received);
    } else {
        m_in += received;
        process(m_in);
    }
    if (m_isOpen && !isInRequest() && (m_in.isEmpty() || m_isPaused))
        m_arrival.afterWholeRequests(*m_stream);
    m_port.memory().enforce(); // thousands may send something in one turn of the event loop
}

// received: m_in, or new bytes while m_in is empty.
void ClientConnection::process(QByteArrayView received)
{
    QByteArrayView rest = received;
    bool hasTaken = false;
    while (m_isOpen && !isFull() && takeRequest(rest)) {
        hasTaken = true;
        m_receivedAt = m_lastReadArrivedAt;
    }
    if (hasTaken)
        progressed();
    if (!m_isOpen)
        return;
    if (m_isEnding)
        m_in.clear();
    else if (m_in.isEmpty())
        m_in = rest.toByteArray();
    else
        m_in.remove(0, m_in.size() - rest.size());
    m_isPaused = isFull();
    m_stream->watchReading(!m_hasEnded && !m_isPaused);
    account();
    closeIfDone();
}

bool ClientConnection::beginCall(qsizetype bytes)
{
    if (!growCall(bytes))
        return false;
    ++m_calls;
    return true;
}

bool ClientConnection::growCall(qsizetype bytes)
{
    if (!m_isOpen || !m_port.memory().mayHandle(bytes))
        return false;
    m_callBytes += bytes;
    m_port.memory().countHandled(bytes);
    return true;
}

void ClientConnection::endCall(qsizetype bytes)
{
    if (!m_isOpen)
        return;
    --m_calls;
    m_callBytes -= bytes;
    m_port.memory().countHandled(-bytes);
    progressed();
    resume();
}

void ClientConnection::resume()
{
    if (!m_isPaused || std::exchange(m_isResuming, true))
        return;
    QMetaObject::invokeMethod(
        this,
        [this] {
            m_isResuming = false;
            if (m_isOpen)
                process(m_in);
        },
        Qt::QueuedConnection);
}

// ---- answers --------------------------------------------------------------------------------------------

void ClientConnection::send(QByteArrayView answer)
{
    if (!m_isOpen)
        return;
    if (m_out.isEmpty())
        m_port.flushLater(this);
    m_out += answer;
    account();
}

void ClientConnection::flush()
{
    if (!m_isOpen || m_out.isEmpty())
        return;
    const QByteArrayView left = QByteArrayView(m_out).sliced(m_sent);
    const ByteStream::Moved written = m_stream->write({&left, 1});
    if (written.state == ByteStream::State::Broken)
        return close();
    m_sent += written.bytes;
    addMoved(written.bytes);
    if (m_sent == m_out.size()) {
        m_out = {};
        m_sent = 0;
    }
    account();
    if (!isOutputFull())
        outputTaken();
    if (!isFull())
        resume();
    closeIfDone();
}

bool ClientConnection::isFull() const
{
    return m_isEnding || isBusy() || isOutputFull();
}

bool ClientConnection::isOutputFull() const
{
    return m_stream->isBlocked() || m_out.size() - m_sent >= mostUnsent;
}

void ClientConnection::streamWritable()
{
    flush();
    if (m_isOpen && !isOutputFull())
        outputTaken();
    if (m_isOpen && !m_stream->isBlocked())
        process(m_in); // what came while the client did not take its answers
}

void ClientConnection::closeWhenSent()
{
    m_isEnding = true;
    closeIfDone();
}

void ClientConnection::closeIfDone()
{
    const bool isLast = m_isEnding || (m_hasEnded && !m_isPaused);
    if (isLast && m_calls == 0 && m_out.isEmpty())
        close();
}

// ---- limits ---------------------------------------------------------------------------------------------

// The client has to go on: it has begun a request, or it has answers to take.
bool ClientConnection::isHalfWay() const
{
    return m_stream->isBlocked() || (!isFull() && (isInRequest() || !m_in.isEmpty()));
}

void ClientConnection::progressed()
{
    m_progressAt = ClientPort::now();
    m_movedAtProgress = m_moved;
}

void ClientConnection::addMoved(qint64 bytes)
{
    m_moved += bytes;
    if (m_moved - m_movedAtProgress >= leastProgress)
        progressed();
}

void ClientConnection::checkDeadline(MonoTime now)
{
    const ClientPortOptions& limits = m_port.limits();
    const bool isWorking = (m_calls > 0 || mayStayIdle()) && !isHalfWay();
    if (!isWorking && now - m_progressAt > (isHalfWay() ? limits.frameTimeout : limits.idleTimeout))
        close();
}

void ClientConnection::account()
{
    hold(m_isOpen ? m_in.size() + heldBytes() + m_callBytes + m_out.size() : 0);
}

void ClientConnection::refuse(const QString& why)
{
    m_port.warn(QStringLiteral("closed the connection of the %1 client at %2: %3")
                    .arg(m_port.protocol(), m_stream->remoteAddress().toString(), why));
    close();
}

void ClientConnection::close()
{
    if (!m_isOpen)
        return;
    m_isOpen = false;
    m_stream->close();
    m_port.memory().countHandled(-m_callBytes);
    account();
    deleteLater();
}

} // namespace ringmaster
