// SPDX-License-Identifier: GPL-3.0-or-later
// The three ways in which changes reach a client: the answer to a long poll, a stream of JSON lines, and the
// event stream. A sink never queues: it takes a page only when the client has accepted the previous one.
#pragma once

#include "nodecore/server/api/feed/feed_json.h"
#include "nodecore/server/http/reply.h"

namespace ringmaster {

class WebSocket;

class FeedSink {
public:
    enum class State { Ready, Busy, Closed };

    // Ends a stream of lines.
    virtual ~FeedSink() = default;
    virtual State state() const = 0;
    // True if the client should get a page now even if the page has no changes.
    virtual bool isDue() const = 0;
    // REQUIRE: the state is Ready. Destroy the sink after refuse().
    virtual void send(const FeedText& page) = 0;
    virtual void refuse(const FeedRefusal& refusal) = 0;
};

// wait: how long the client waits for a change.
std::unique_ptr<FeedSink> longPollSink(const HttpReply& reply, const FeedJson& json, Duration wait);
// onReady: called when the sink may have become Ready.
std::unique_ptr<FeedSink> lineSink(const HttpReply& reply, const FeedJson& json,
                                   std::function<void()> onReady);
// The socket may be destroyed before the sink.
std::unique_ptr<FeedSink> eventSink(WebSocket& socket, const FeedJson& json);

} // namespace ringmaster
