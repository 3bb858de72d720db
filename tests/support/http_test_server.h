// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP stack of a node without the node: a guarded listener, with a handler that the test supplies.
#pragma once

#include "nodecore/server/http/listener.h"
#include "nodecore/server/http/reply.h"

#include <QHostAddress>

#include <functional>

namespace ringmaster {

class HttpTestServer {
public:
    using Handler = std::function<void(HttpRequest&, const HttpReply&)>;

    HttpTestServer(HttpListenerOptions options, Handler handler)
    {
        options.handle = std::move(handler);
        if (!options.judgeWebSocket)
            options.judgeWebSocket = [](const HttpRequest&) { return std::nullopt; };
        if (!options.takeWebSocket)
            options.takeWebSocket = [](const WebSocketHandshake&) {};
        m_listener = std::make_unique<HttpListener>(std::move(options), HostPolicy({}, {}));
        m_listener->listen(QHostAddress::LocalHost);
    }

    quint16 port() const { return m_listener->serverPort(); }
    int connectionCount() const { return m_listener->connectionCount(); }

private:
    std::unique_ptr<HttpListener> m_listener;
};

} // namespace ringmaster
