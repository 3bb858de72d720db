// SPDX-License-Identifier: GPL-3.0-or-later
// Accepts HTTP connections, up to a limit, and closes those that exceed a time-out.
//
// One timer checks the deadlines of all connections, several times within the shortest time-out. A timer per
// connection would have to be restarted twice for every request.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/io/stream/socket_stream.h"
#include "nodecore/io/stream/turn_end.h"
#include "nodecore/server/http/answer.h"
#include "nodecore/server/http/guard.h"
#include "nodecore/server/http/hosts.h"
#include "nodecore/server/http/web_socket.h"

#include <QTcpServer>
#include <QTimer>

#include <functional>
#include <vector>

namespace ringmaster {

class AccessControl;
class HttpConnection;
class HttpReply;

struct HttpListenerOptions {
    HttpLimits limits = {};
    int maxConnections = 4096;
    std::function<int()> uncountedConnections = [] { return 0; }; // they have a limit of their own
    Duration idleTimeout = std::chrono::seconds(75);
    Duration headTimeout = std::chrono::seconds(10);
    Duration bodyTimeout = std::chrono::seconds(60);
    // Limit for the memory that all connections together hold for slow clients.
    qint64 memory = 256 * 1024 * 1024;
    // Identifies clients; must outlive the listener. Null: every client may do everything.
    AccessControl* access = nullptr;
    // Origins of web pages that may use this server besides its own, such as "https://app.example.org".
    QByteArrayList allowedOrigins = {};
    // Gets each request that the guard has passed, with its whole body.
    std::function<void(HttpRequest&, const HttpReply&)> handle = {};
    // Returns why the body of this request is not worth receiving, nothing if it is. May be empty.
    std::function<std::optional<HttpRefusal>(const HttpRequest&)> judgeHead = {};
    // Returns why this request must not open a WebSocket, nothing if it may.
    std::function<std::optional<HttpRefusal>(const HttpRequest&)> judgeWebSocket = {};
    std::function<void(WebSocketHandshake)> takeWebSocket = {};
    // Returns the error format for a path. If it is empty, jsonError is used.
    std::function<ErrorShape(QByteArrayView path)> errorsOf = {};
    StreamMaker makeStream = SocketStream::over;
    std::function<void(const QString& line)> warn = {}; // for the log; may be empty
};

class HttpListener : public QTcpServer {
public:
    HttpListener(HttpListenerOptions options, HostPolicy hosts);
    ~HttpListener() override;

    const HttpListenerOptions& options() const { return m_options; }
    const HostPolicy& hosts() const { return m_hosts; }
    int connectionCount() const { return static_cast<int>(m_connections.size()); }
    MemoryBudget& budget() { return m_budget; }

    // Stops listening. Requests that have begun are answered; later ones get 503 and are not carried out.
    // Each connection ends after its next answer.
    void drain();
    bool isDraining() const { return m_isDraining; }
    bool hasRequestsInProgress() const;

    // Passes a socket to the QHttpServer that is bound to this listener; see QtRouter.
    using QTcpServer::addPendingConnection;

    static MonoTime now();
    // Calls the connection's flush() at the end of this turn of the event loop.
    void flushLater(HttpConnection* connection) { m_toFlush.push_back(connection); }
    void forget(HttpConnection* connection);

protected:
    void incomingConnection(qintptr descriptor) override;

private:
    void sweep();
    void flushAll();
    bool hasRoomFor(int descriptor);
    void warn(const QString& line) const;
    static void turnAway(ByteStream& stream);

    HttpListenerOptions m_options;
    HostPolicy m_hosts;
    MemoryBudget m_budget;
    bool m_isOutOfDescriptors = false;
    bool m_isDraining = false;
    std::vector<HttpConnection*> m_connections;
    std::vector<HttpConnection*> m_toFlush; // null for connections that have ended
    QTimer m_sweeper;
    TurnEnd m_turnEnd;
};

} // namespace ringmaster
