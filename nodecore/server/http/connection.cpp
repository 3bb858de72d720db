// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/connection.h"

#include "nodecore/server/http/browser_rules.h"
#include "nodecore/server/http/listener.h"
#include "nodecore/server/http/reply.h"

namespace ringmaster {

namespace {

constexpr qsizetype readAhead = 4096;
constexpr qsizetype bodyRead = 256 * 1024;
constexpr qsizetype keptBuffer = 8192; // larger buffers are freed between requests

} // namespace

HttpConnection::HttpConnection(HttpListener& listener, std::unique_ptr<ByteStream> stream)
    : QObject(&listener)
    , Holder(listener.budget())
    , m_listener(listener)
    , m_stream(std::move(stream))
    , m_guard(listener.options().limits)
    , m_login(listener.options().access, m_stream->remoteAddress(), [this] { drop(); })
    , m_deadline(HttpListener::now() + listener.options().idleTimeout)
{
    m_stream->setUser(*this);
}

HttpConnection::~HttpConnection()
{
    m_listener.forget(this);
}

// ---- receiving ------------------------------------------------------------------------------------------

void HttpConnection::streamReadable()
{
    switch (m_state) {
    case State::Head:
    case State::Login:
    case State::Chunks:
    case State::Handling:
    case State::Writing:
    case State::Streaming:
        receiveAhead();
        break;
    case State::Body:
        receiveBody();
        break;
    case State::Lingering:
        discardInput();
        return;
    case State::Closed:
        return;
    }
    process();
    // Thousands of connections may receive something in one turn of the event loop.
    m_listener.budget().enforce();
}

qsizetype HttpConnection::receive(QByteArray& into, qsizetype most)
{
    const qsizetype before = into.size();
    if (into.capacity() < before + most)
        into.reserve(std::max(before + most, std::min(2 * before, before + 16 * most)));
    into.resize(before + most);
    const MonoTime arrivedAt = m_arrival.ofNextRead(*m_stream, HttpListener::now());
    const ByteStream::Moved got = m_stream->read({into.data() + before, static_cast<size_t>(most)});
    into.resize(before + got.bytes);
    m_moved += got.bytes;
    if (got.bytes > 0)
        m_lastReadArrivedAt = arrivedAt;
    m_arrival.afterWholeRequests(*m_stream); // a request has the time of its first bytes
    if (before == 0 && m_state != State::Body && m_state != State::Chunks)
        m_receivedAt = arrivedAt;
    if (got.state == ByteStream::State::Ended) {
        m_peerIsDone = true;
        m_stream->watchReading(false);
    } else if (got.state == ByteStream::State::Broken) {
        drop();
    }
    return got.bytes;
}

void HttpConnection::receiveAhead()
{
    receive(m_in, m_state == State::Chunks ? bodyRead : readAhead);
    // A client may send further requests early, but only this much of them is buffered here.
    if (m_state != State::Chunks && m_in.size() > m_listener.options().limits.headBytes)
        m_stream->watchReading(false);
}

void HttpConnection::receiveBody()
{
    const auto whole = static_cast<qsizetype>(request().contentLength);
    const qsizetype most = std::min(whole - m_body.size(), bodyRead);
    // Grow with the received bytes, never beyond the needed size.
    if (m_body.capacity() < m_body.size() + most)
        m_body.reserve(std::min(whole, std::max(2 * m_body.size(), m_body.size() + most)));
    receive(m_body, most);
}

void HttpConnection::discardInput()
{
    char waste[16 * 1024];
    if (m_stream->read(waste).state != ByteStream::State::Open)
        drop();
}

HttpRefusal HttpConnection::noMemoryLeft()
{
    return {ErrorWord::Unavailable, QStringLiteral("This node has no more memory for its clients. Nothing "
                                                   "was stored. Try again, or ask another node.")};
}

// ---- from bytes to a request ----------------------------------------------------------------------------

void HttpConnection::process()
{
    while (advance()) {
    }
    if (isReading() && !m_peerIsDone)
        m_stream->watchReading(true); // reading may have stopped because too much had arrived
    account();
}

// Small requests are not counted: nothing is held once they are answered.
void HttpConnection::account()
{
    const qsizetype ahead = m_in.isEmpty() ? 0 : m_in.capacity();
    hold(m_state == State::Closed
             ? 0
             : ahead + m_head.size() + m_body.capacity() + m_bodyHandled + m_output.left());
}

bool HttpConnection::advance()
{
    const State before = m_state;
    bool more = false;
    switch (m_state) {
    case State::Head:
        more = !m_in.isEmpty() && judgeHead();
        break;
    case State::Body:
        if (m_body.size() == static_cast<qsizetype>(request().contentLength))
            dispatch();
        break;
    case State::Chunks:
        feedChunks();
        break;
    case State::Login:
    case State::Handling:
    case State::Writing:
    case State::Streaming:
    case State::Lingering:
    case State::Closed:
        return false;
    }
    if (!more && m_peerIsDone && isReading() && m_state == before)
        drop();
    return more;
}

bool HttpConnection::isReading() const
{
    return m_state == State::Head || m_state == State::Body || m_state == State::Chunks;
}

bool HttpConnection::hasRequestInProgress() const
{
    return m_state != State::Head && m_state != State::Lingering && m_state != State::Closed;
}

bool HttpConnection::judgeHead()
{
    switch (m_guard.judge(m_in)) {
    case HttpGuard::Verdict::NeedMore:
        if (!std::exchange(m_headBegan, true))
            m_deadline = HttpListener::now() + m_listener.options().headTimeout;
        return false;
    case HttpGuard::Verdict::Refuse:
        refuse(m_guard.refusal());
        return false;
    case HttpGuard::Verdict::Accept:
        break;
    }
    return beginRequest();
}

bool HttpConnection::beginRequest()
{
    const HttpRequest& judged = request();
    m_keepAlive = judged.keepAlive;
    m_isHeadRequest = judged.isHead();
    m_isWriteRequest = judged.isWrite();
    if (const auto refusal = m_listener.hosts().judge(judged, m_listener.options().allowedOrigins)) {
        refuse(*refusal);
        return false;
    }
    if (!admit())
        return false;
    if (m_listener.isDraining()) {
        refuse(
            {ErrorWord::Unavailable, QStringLiteral("This node is stopping or restarting. Nothing was read "
                                                    "or written. Ask another node.")});
        return false;
    }
    const qsizetype headBytes = m_guard.headBytes();
    if (judged.isChunked || judged.contentLength > m_in.size() - headBytes)
        return beginBody();
    const auto bodyBytes = static_cast<qsizetype>(judged.contentLength);
    if (bodyBytes > 0) {
        m_body = m_in.sliced(headBytes, bodyBytes);
    } else if (judged.wantsWebSocket) {
        if (const auto refusal = m_listener.options().judgeWebSocket(judged))
            refuse(*refusal);
        else
            handOver();
        return false;
    }
    dispatch();
    consume(headBytes + bodyBytes);
    return false;
}

// Returns false if the request has been answered, or waits for its credentials to be checked.
bool HttpConnection::admit()
{
    const HttpRequest& judged = request();
    const HttpListenerOptions& options = m_listener.options();
    if (judged.origin || m_login.isClosed())
        m_browserFields = browserFieldsFor(judged, options.allowedOrigins);
    if (isAllowedPreflight(judged, options.allowedOrigins)) {
        write(preflightAnswer(), true, m_keepAlive);
        consume(m_guard.headBytes());
        return false;
    }
    const auto resume = [this] {
        if (m_state != State::Login)
            return;
        m_state = State::Head;
        process();
    };
    if (!m_login.present(judged, *m_stream, resume)) {
        m_state = State::Login;
        m_guard.reset(); // m_in may move meanwhile, so the head is parsed again
        return false;
    }
    if (!takePrincipal())
        return false;
    const bool awaitsBody = judged.isChunked || judged.contentLength > m_in.size() - m_guard.headBytes();
    const auto refusal = awaitsBody && options.judgeHead ? options.judgeHead(judged) : std::nullopt;
    if (refusal)
        refuse(*refusal);
    return !refusal;
}

// Returns false if the credentials were refused.
bool HttpConnection::takePrincipal()
{
    const ClientIdentity& client = m_login.identity();
    if (!client) {
        refuse({client.error().word, client.error().message});
        return false;
    }
    const bool isForged = m_login.isClosed() && isCrossSite(request(), m_listener.options().allowedOrigins);
    request().principal = isForged ? strangerPrincipal() : *client;
    return true;
}

bool HttpConnection::beginBody()
{
    // The request points into m_in, which is about to change. Parse it again at its final place.
    m_head = m_in.first(m_guard.headBytes());
    consume(m_head.size());
    m_guard.reset();
    m_guard.judge(m_head);

    const HttpRequest& judged = request();
    m_state = judged.isChunked ? State::Chunks : State::Body;
    m_deadline = HttpListener::now() + m_listener.options().bodyTimeout;
    if (judged.isChunked) {
        const HttpLimits& limits = m_listener.options().limits;
        m_chunks.emplace(m_guard.maxBodyBytes(), limits.headBytes);
    } else {
        const qsizetype here = std::min(m_in.size(), static_cast<qsizetype>(judged.contentLength));
        m_body = m_in.first(here);
        consume(here);
    }
    if (judged.expectsContinue && m_body.isEmpty() && m_in.isEmpty())
        sendContinue();
    return m_state != State::Closed;
}

void HttpConnection::sendContinue()
{
    constexpr QByteArrayView go = "HTTP/1.1 100 Continue\r\n\r\n";
    // A client that has accepted everything so far has room for this.
    if (m_stream->write({&go, 1}).bytes != go.size())
        drop();
}

void HttpConnection::feedChunks()
{
    qsizetype used = 0;
    const ChunkDecoder::Verdict verdict = m_chunks->feed(m_in, used, m_body);
    consume(used);
    switch (verdict) {
    case ChunkDecoder::Verdict::NeedMore:
        return;
    case ChunkDecoder::Verdict::Refuse:
        refuse(m_chunks->refusal());
        return;
    case ChunkDecoder::Verdict::Done:
        dispatch();
        return;
    }
}

void HttpConnection::dispatch()
{
    // Again after a body, because the credentials may have been revoked while it arrived.
    if (m_state != State::Head && !takePrincipal()) {
        m_body = {};
        return;
    }
    if (!m_listener.budget().mayHandle(m_body.size())) {
        m_body = {};
        return refuse(noMemoryLeft());
    }
    request().body = std::exchange(m_body, {});
    request().receivedAt = std::exchange(m_receivedAt, m_lastReadArrivedAt);
    setHandled(request().body.size());
    m_state = State::Handling;
    m_listener.options().handle(request(), HttpReply(*this)); // may answer at once
}

void HttpConnection::setHandled(qsizetype bytes)
{
    m_listener.budget().countHandled(bytes - m_bodyHandled);
    m_bodyHandled = bytes;
}

void HttpConnection::consume(qsizetype bytes)
{
    if (m_state == State::Closed || m_state == State::Lingering)
        return;
    if (bytes < m_in.size())
        m_in.remove(0, bytes);
    else if (m_in.capacity() > keptBuffer)
        m_in = {};
    else
        m_in.resize(0);
}

} // namespace ringmaster
