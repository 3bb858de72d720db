// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/feed_sink.h"

#include "nodecore/server/api/event_broadcaster.h"

#include <QDeadlineTimer>

namespace ringmaster {

namespace {

// A quiet stream gets its token this often. That keeps proxies from closing it, and keeps the token of a
// client with a prefix from falling behind.
constexpr std::chrono::seconds heartbeat{5};

void answerWithRefusal(const HttpReply& reply, const FeedJson& json, const FeedRefusal& refusal)
{
    reply.send({.status = refusal.error.status(), .body = json.objectOf(refusal)});
}

class LongPollSink final : public FeedSink {
public:
    LongPollSink(const HttpReply& reply, const FeedJson& json, Duration wait)
        : m_reply(reply)
        , m_json(json)
        , m_deadline(wait, Qt::PreciseTimer)
    {}

    State state() const override { return m_reply.isAwaited() ? State::Ready : State::Closed; }
    // A client that has closed its connection must not keep its place among the readers.
    bool isDue() const override { return m_deadline.hasExpired() || m_reply.hasClientFinished(); }
    void send(const FeedText& page) override
    {
        m_reply.send({.body = m_json.objectOf(page), .moreFields = "Cache-Control: no-store\r\n"});
    }
    void refuse(const FeedRefusal& refusal) override { answerWithRefusal(m_reply, m_json, refusal); }

private:
    HttpReply m_reply;
    FeedJson m_json;
    QDeadlineTimer m_deadline;
};

// The head is sent with the first page, so that a refusal before it has its own status.
class LineSink final : public FeedSink {
public:
    LineSink(const HttpReply& reply, const FeedJson& json, std::function<void()> onReady)
        : m_reply(reply)
        , m_json(json)
        , m_onReady(std::move(onReady))
    {}

    State state() const override
    {
        if (!m_stream)
            return m_reply.isAwaited() ? State::Ready : State::Closed;
        if (!m_stream->isOpen() || m_reply.hasClientFinished())
            return State::Closed;
        return m_stream->awaitsPart() ? State::Ready : State::Busy;
    }
    bool isDue() const override { return m_nextHeartbeat.hasExpired(); }
    void send(const FeedText& page) override
    {
        m_nextHeartbeat.setRemainingTime(heartbeat);
        if (m_stream)
            return m_stream->send(FeedJson::linesOf(page));
        // nginx would otherwise keep the lines until its buffer is full.
        m_stream = m_reply.beginStream({.contentType = "application/x-ndjson",
                                        .body = FeedJson::linesOf(page),
                                        .moreFields = "Cache-Control: no-store\r\nX-Accel-Buffering: no\r\n"},
                                       m_onReady);
    }
    void refuse(const FeedRefusal& refusal) override
    {
        if (m_stream)
            m_stream->send(m_json.objectOf(refusal) + '\n');
        else
            answerWithRefusal(m_reply, m_json, refusal);
    }

private:
    HttpReply m_reply;
    FeedJson m_json;
    std::function<void()> m_onReady;
    std::unique_ptr<HttpStream> m_stream;
    QDeadlineTimer m_nextHeartbeat; // has expired at first
};

class EventSink final : public FeedSink {
public:
    EventSink(WebSocket& socket, const FeedJson& json)
        : m_socket(&socket)
        , m_json(json)
    {}

    State state() const override
    {
        if (!m_socket)
            return State::Closed;
        return m_socket->queuedBytes() == 0 ? State::Ready : State::Busy;
    }
    bool isDue() const override { return m_nextHeartbeat.hasExpired(); }
    void send(const FeedText& page) override { sendEvent(page); }
    void refuse(const FeedRefusal& refusal) override { sendEvent(refusal); }

private:
    void sendEvent(const auto& content)
    {
        m_nextHeartbeat.setRemainingTime(heartbeat);
        JsonWriter json = beginEvent(EventType::Changes);
        m_json.writeInto(json, content);
        json.endObject();
        m_socket->sendText(json.take());
    }

    QPointer<WebSocket> m_socket;
    FeedJson m_json;
    QDeadlineTimer m_nextHeartbeat; // has expired at first
};

} // namespace

std::unique_ptr<FeedSink> longPollSink(const HttpReply& reply, const FeedJson& json, Duration wait)
{
    return std::make_unique<LongPollSink>(reply, json, wait);
}

std::unique_ptr<FeedSink> lineSink(const HttpReply& reply, const FeedJson& json,
                                   std::function<void()> onReady)
{
    return std::make_unique<LineSink>(reply, json, std::move(onReady));
}

std::unique_ptr<FeedSink> eventSink(WebSocket& socket, const FeedJson& json)
{
    return std::make_unique<EventSink>(socket, json);
}

} // namespace ringmaster
