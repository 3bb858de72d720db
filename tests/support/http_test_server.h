// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP stack of a node without the node: Qt HttpServer behind a guarded listener, with a handler that the
// test supplies.
#pragma once

#include "nodecore/server/http/listener.h"
#include "nodecore/server/http/reply.h"

#include <QAbstractHttpServer>
#include <QHostAddress>

#include <functional>

namespace ringmaster {

class HttpTestServer final : public QAbstractHttpServer {
public:
    using Handler = std::function<void(HttpRequest&, const HttpReply&)>;

    HttpTestServer(HttpListenerOptions options, Handler handler)
        : m_handler(std::move(handler))
    {
        if (!options.judgeWebSocket)
            options.judgeWebSocket = [](const HttpRequest&) { return std::nullopt; };
        if (!options.takeWebSocket)
            options.takeWebSocket = [](const WebSocketHandshake&) {};
        m_listener = new HttpListener(std::move(options), HostPolicy({}, {}));
        m_listener->listen(QHostAddress::LocalHost);
        bind(m_listener);
    }

    quint16 port() const { return m_listener->serverPort(); }
    int connectionCount() const { return m_listener->connectionCount(); }

protected:
    bool handleRequest(const QHttpServerRequest&, QTcpSocket* socket) override
    {
        auto& connection = *static_cast<HttpConnection*>(socket);
        m_handler(connection.request(), HttpReply(connection));
        return true;
    }
    void missingHandler(const QHttpServerRequest&, QTcpSocket*) override {}

private:
    Handler m_handler;
    HttpListener* m_listener = nullptr; // owned by this, as QObject's child
};

} // namespace ringmaster
