// SPDX-License-Identifier: GPL-3.0-or-later
// Routes as values. A family of routes shares one error format. The native API is a family, and so is each
// dialect.
#pragma once

#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/reply.h"
#include "nodecore/server/http/routing/api_request.h"

#include <functional>
#include <vector>

namespace ringmaster {

enum class HttpMethod : quint8 { Get, Put, Delete, Post };

// When a request gets lines in the audit log.
enum class RouteAudit : quint8 {
    IfPrivileged, // if the route needs Operate or Administer
    WithBody,     // always, and with the body, which must not contain values or secrets
    WithKeys,     // if reads of keys are audited: the route shows values without ClientKeys
    Never,        // programs poll the route, and it changes nothing
};

// Answers the request once, now or later; see HttpReply. Must copy what it needs later, because the request
// is only valid during the call.
using RouteHandler = std::function<void(ApiRequest& request, const HttpReply& reply)>;

struct Route {
    HttpMethod method = HttpMethod::Get; // GET also answers HEAD
    const char* path = "";               // see PathPattern
    Permission permission = Permission::Administer;
    RouteHandler handler;
    std::vector<ParameterRule> parameters = {}; // any other parameter is refused
    bool speaksText = false;                    // to clients with "Accept: text/plain", including errors
    bool takesWebSocket = false; // a WebSocket may be opened at this path; see Router::judgeWebSocket
    // With Permission::None a stranger gets only the answer's status, unless this is set.
    bool speaksToStrangers = false;
    RouteAudit audit = RouteAudit::IfPrivileged;
    bool takesCodedBody = false; // the handler heeds the Content-Encoding; otherwise one is refused
};

inline Route audited(RouteAudit audit, Route route)
{
    route.audit = audit;
    return route;
}

// Makes a handler from a free function and the ports that it uses. Ports with forClient() are bound to the
// client of each request; see ClientKeys.
template <class Ports>
RouteHandler handledBy(void (*handle)(const Ports&, ApiRequest&, const HttpReply&), const Ports& ports)
{
    return [handle, ports](ApiRequest& request, const HttpReply& reply) {
        if constexpr (requires { ports.forClient(Caller()); })
            handle(ports.forClient(Caller{request.principal, request.http.receivedAt}), request, reply);
        else if constexpr (requires { ports.forClient(request.principal); })
            handle(ports.forClient(request.principal), request, reply);
        else
            handle(ports, request, reply);
    };
}

struct RouteFamily {
    QByteArray root = "/"; // the family also answers all unknown paths below its root
    ErrorShape errors = jsonError;
    std::vector<Route> routes;
};

} // namespace ringmaster
