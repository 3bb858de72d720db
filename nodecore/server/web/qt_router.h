// SPDX-License-Identifier: GPL-3.0-or-later
// A QHttpServer behind the guard of an HttpListener.
//
// Qt HttpServer has no limits, and its parser accepts what the guard refuses. So it reads from no client's
// socket. Each request that the guard has passed reaches Qt on a socket in memory, which carries this one
// request and its answer. Two parsers thus never have to agree on where a request ends.
//
// Uses only calls that Qt 6.4 to 6.10 share. Runs on the listener's thread.
#pragma once

#include "nodecore/server/http/listener.h"

#include <QHttpServer>

namespace ringmaster {

struct QtAnswer {
    int status = 0;
    QByteArray contentType;
    QByteArray body;
};

class QtRouter {
public:
    // For adding routes. Their handlers must return their response at once, not as a QFuture.
    QHttpServer& server() { return m_server; }

    // Takes ownership of the listener. REQUIRES: the listener is listening.
    HttpListener& bind(std::unique_ptr<HttpListener> listener);

    // Lets Qt route and answer a GET or HEAD request. Qt gets neither credentials nor a body. Returns
    // Malformed if Qt cannot read the request. REQUIRES: bind() has been called.
    [[nodiscard]] Result<QtAnswer> answer(const HttpRequest& request);

private:
    QHttpServer m_server;
    HttpListener* m_listener = nullptr; // a child of m_server
};

} // namespace ringmaster
