// SPDX-License-Identifier: GPL-3.0-or-later
// HttpConnection: writes answers and ends connections.
#include "nodecore/server/http/connection.h"
#include "nodecore/server/http/listener.h"

namespace ringmaster {

namespace {

constexpr Duration lingerTime = std::chrono::seconds(2);
constexpr qsizetype largeAnswer = 64 * 1024;

} // namespace

void HttpConnection::answer(quint64 serial, const HttpAnswer& answer)
{
    if (serial != m_serial || m_state != State::Handling)
        return;
    if (m_style.isStatusOnly)
        return write({.status = answer.status, .contentType = {}}, false, m_keepAlive);
    const bool isLarge = answer.body.size() >= largeAnswer;
    if (isLarge && !m_listener.budget().makeRoomFor(answer.body.size())) {
        if (m_isWriteRequest)
            return drop(); // the write may have succeeded, so do not answer with an error
        return write(m_style.errors({ErrorWord::Unavailable,
                                     QStringLiteral("This node has no more memory for its clients, and this "
                                                    "answer is large. Try again, or ask another node.")}),
                     !m_isHeadRequest, m_keepAlive);
    }
    write(answer, !m_isHeadRequest, m_keepAlive);
    if (isLarge)
        account(); // many large answers may be created before the first one is sent
}

bool HttpConnection::beginStream(quint64 serial, HttpAnswer first, std::function<void()> onSent)
{
    if (serial != m_serial || m_state != State::Handling)
        return false;
    if (!m_isHeadRequest)
        m_onPartSent = std::move(onSent);
    first.isOpenEnded = true;
    write(first, !m_isHeadRequest, false);
    return isStreaming();
}

void HttpConnection::sendPart(QByteArray bytes)
{
    if (!awaitsPart())
        return;
    m_state = State::Writing;
    m_sentAtDeadline = -slowestProgress;
    m_output.putPart(std::move(bytes));
    m_isFlushPending = true;
    m_listener.flushLater(this);
}

void HttpConnection::endStream()
{
    m_onPartSent = {};
    if (awaitsPart())
        linger();
}

void HttpConnection::refuse(const HttpRefusal& refusal)
{
    write(refusalAnswer(refusal), !m_isHeadRequest, false);
}

HttpAnswer HttpConnection::refusalAnswer(const HttpRefusal& refusal)
{
    const auto& errorsOf = m_listener.options().errorsOf;
    const QByteArrayView path = request().path;
    return errorsOf && !path.isEmpty() ? errorsOf(path)(refusal) : jsonError(refusal);
}

// All answers of one turn of the event loop are sent together at its end. A client that waits for several
// answers is then woken only once, and does not take the processor from this node after each one.
void HttpConnection::write(const HttpAnswer& answer, bool withBody, bool keepAlive)
{
    ++m_serial;
    m_keepAlive = keepAlive && !m_listener.isDraining();
    m_state = State::Writing;
    m_output.put(answer, withBody, {m_keepAlive, m_style.correlation.text(), m_browserFields});
    m_browserFields.clear();
    if (m_style.answered)
        m_style.answered(answer.status);
    if (m_style.meter)
        m_style.meter->count(answer.status, HttpListener::now() - m_style.began);
    m_style = {};
    if (m_bodyHandled > 0) {
        setHandled(0);
        // Update the count now, because this connection would otherwise be charged for freed memory.
        account();
    }
    m_isFlushPending = true;
    m_listener.flushLater(this);
}

void HttpConnection::flush()
{
    m_isFlushPending = false;
    if (m_state != State::Writing)
        return;
    const qsizetype sentBefore = m_output.sent();
    const HttpOutput::Outcome outcome = m_output.sendTo(*m_stream);
    m_moved += m_output.sent() - sentBefore;
    account();
    switch (outcome) {
    case HttpOutput::Outcome::Done:
        finishAnswer();
        return;
    case HttpOutput::Outcome::Broken:
        drop();
        return;
    case HttpOutput::Outcome::Blocked:
        break;
    }
    if (m_output.sent() - m_sentAtDeadline >= slowestProgress) {
        m_sentAtDeadline = m_output.sent();
        m_deadline = HttpListener::now() + m_listener.options().bodyTimeout;
    }
}

void HttpConnection::finishAnswer()
{
    if (m_onPartSent) {
        m_state = State::Streaming;
        return m_onPartSent();
    }
    if (!m_keepAlive) {
        linger();
        return;
    }
    m_state = State::Head;
    m_head = {};
    account();
    m_isHeadRequest = false;
    m_headBegan = false;
    m_guard.reset();
    m_sentAtDeadline = -slowestProgress;
    m_deadline = HttpListener::now() + m_listener.options().idleTimeout;
    if (!m_in.isEmpty() || m_peerIsDone) {
        QMetaObject::invokeMethod(
            this, [this] { process(); }, Qt::QueuedConnection);
    }
}

// ---- the end --------------------------------------------------------------------------------------------

// Closing with unread bytes would reset the connection, and the client might lose the answer.
void HttpConnection::linger()
{
    m_state = State::Lingering;
    m_stream->finishWriting();
    if (m_peerIsDone) {
        drop();
        return;
    }
    m_stream->watchReading(true);
    m_deadline = HttpListener::now() + std::min(lingerTime, m_listener.options().bodyTimeout);
}

// A client that is still sending gets an error. One that does not accept its answer would not receive it.
void HttpConnection::cut()
{
    if (!isReading())
        return drop();
    const HttpAnswer answer = refusalAnswer(noMemoryLeft()); // create it while the path's bytes still exist
    m_in = m_head = m_body = {};
    write(answer, !m_isHeadRequest, false);
}

void HttpConnection::checkDeadline(MonoTime now)
{
    if (now < m_deadline || m_isFlushPending || !isWaitedFor() || m_state == State::Closed)
        return;
    const bool isHalfWayIn =
        (m_state == State::Head && !m_in.isEmpty()) || m_state == State::Body || m_state == State::Chunks;
    if (isHalfWayIn) {
        refuse({ErrorWord::TooSlow,
                QStringLiteral("The rest of the request did not come in time. Nothing was stored.")});
    } else {
        drop();
    }
}

// Ends this connection; the WebSocket continues with its stream.
void HttpConnection::handOver()
{
    WebSocketHandshake handshake{std::move(m_stream), request().field("Sec-WebSocket-Key")->toByteArray(),
                                 m_in.sliced(m_guard.headBytes()), m_login.watcher(),
                                 request().query.toByteArray()};
    drop();
    m_listener.options().takeWebSocket(std::move(handshake));
}

void HttpConnection::drop()
{
    if (m_state == State::Closed)
        return;
    m_state = State::Closed;
    ++m_serial;
    if (m_stream)
        m_stream->close();
    setHandled(0);
    hold(0);
    deleteLater();
}

} // namespace ringmaster
