// SPDX-License-Identifier: GPL-3.0-or-later
// Serves the node's change log to clients (resources/manual/clients/changes.md).
//
// A client costs a position, not a queue: the server reads the log for it when the client can take a page.
// The readers take turns, and one turn of the event loop reads a bounded part of the log. Those that have all
// changes leave the turns, and become WaitingReaders. A client's rights are checked again before each page.
// On the node's thread.
#pragma once

#include "nodecore/server/api/feed/waiting_readers.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/http/routing/route.h"

#include <QTimer>

#include <deque>

namespace ringmaster {

class FeedServer {
public:
    // All must outlive the server.
    struct Ports {
        ChangeFeed* feed; // null: the log is off
        KeyService& keys;
        const NodeHealth& node;
        std::function<void(const QString&)> warn; // for the log; may be empty
        size_t maxReaders = 0;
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
    size_t readerCount() const { return m_turns.size() + m_waiting.size(); }

private:
    using Reader = FeedReader;
    using Admission = std::expected<Reader, HttpRefusal>;

    void answer(const ApiRequest& request, const HttpReply& reply);
    Admission admit(const Parameters& parameters) const;
    std::optional<HttpRefusal> refusalOfNewReaders() const;
    std::optional<HttpRefusal> refusalOf(const Reader& reader) const;
    FeedRefusal refusalFor(const FeedGap& gap);
    // These return their work as a number of changes; large changes count as several.
    quint64 serve(Reader reader);
    quint64 sendPage(Reader& reader, bool& mayWait);
    quint64 dispatch();
    void serveAll();
    void checkWaiting();
    void giveTurns(std::vector<Reader> readers);
    void serveWithin(std::chrono::milliseconds delay);

    Ports m_ports;
    FeedJson m_json;
    std::deque<Reader> m_turns;
    size_t m_turnsLeft = 0; // before the next dispatch
    WaitingReaders m_waiting;
    FeedLoader m_frontLoader;
    QTimer m_timer;
    QTimer m_checkTimer;
    ChangeFeed::Subscription m_subscription;
    quint64 m_newestAtStart = 0;
    quint64 m_gaps = 0;
};

} // namespace ringmaster
