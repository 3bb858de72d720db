// SPDX-License-Identifier: GPL-3.0-or-later
// Serves the node's change log to clients (resources/manual/clients/changes.md).
//
// A client costs a position, not a queue: the server reads the log for it when the client can take a page.
// The readers take turns, and one turn of the event loop reads a bounded part of the log. A client's rights
// are checked again before each page. On the node's thread.
#pragma once

#include "nodecore/engine/storage/changelog/feed_loader.h"
#include "nodecore/server/api/feed/feed_sink.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/http/routing/route.h"

#include <QTimer>

#include <deque>

namespace ringmaster {

class FeedServer {
public:
    static constexpr size_t maxReaders = 256;

    // All must outlive the server.
    struct Ports {
        ChangeFeed* feed; // null: the log is off
        KeyService& keys;
        const NodeHealth& node;
        std::function<void(const QString&)> warn; // for the log; may be empty
    };
    explicit FeedServer(Ports ports);

    std::vector<Route> routes();

    // Returns why the event stream cannot be opened with this request's query; nothing if it can.
    std::optional<HttpRefusal> judgeEvents(const HttpRequest& request) const;
    // Sends changes to the socket if the query asks for them. REQUIRES: judgeEvents() has accepted the query.
    void followWithEvents(WebSocket& socket, QByteArrayView query, ClientWatch client);

    // Answers all long polls and ends all streams.
    void drain();
    FeedStats stats() const;

private:
    struct Reader {
        FeedPosition position;
        QByteArray prefix;
        int limit = 0;
        ClientWatch client = {};
        std::unique_ptr<FeedSink> sink = {}; // null: the reader has ended
        FeedLoader loader = {};
    };
    using Admission = tl::expected<Reader, HttpRefusal>;

    void answer(const ApiRequest& request, const HttpReply& reply);
    Admission admit(const Parameters& parameters) const;
    std::optional<HttpRefusal> refusalOfNewReaders() const;
    std::optional<HttpRefusal> refusalOf(const Reader& reader) const;
    FeedRefusal refusalFor(const FeedGap& gap);
    // Both return their work as a number of changes; large changes count as several.
    quint64 sendPage(Reader& reader);
    quint64 serve(Reader reader);
    void serveAll();
    void serveWithin(std::chrono::milliseconds delay);

    Ports m_ports;
    FeedJson m_json;
    std::deque<Reader> m_readers; // in the order of their turns
    QTimer m_timer;
    ChangeFeed::Subscription m_subscription;
    quint64 m_newestAtStart = 0;
    quint64 m_gaps = 0;
};

} // namespace ringmaster
