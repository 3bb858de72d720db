// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/express/routes.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/express/route_groups.h"

namespace ringmaster {

namespace {

HttpAnswer expressError(const HttpRefusal& error)
{
    const bool isQuorum = error.word == ErrorWord::QuorumNotMet;
    JsonWriter json;
    json.beginObject();
    json.textField("message", isQuorum ? QStringLiteral("Quorum not fulfilled.") : error.message);
    json.endObject();
    return {.status = isQuorum ? 500 : error.status(), .body = json.take()};
}

} // namespace

// The router tries a fixed path before a pattern that matches it. So /v1/check, /v1/ping and /v1/ring/add
// take precedence over keys of these names, whatever the method: such a key is reached as /v1/%63heck, or
// through another API.
RouteFamily expressDialect(const DialectPorts& ports)
{
    std::vector<Route> routes = express::keyRoutes(ports);
    for (Route& route : express::clusterRoutes(ports))
        routes.push_back(std::move(route));
    return {.root = "/v1/", .errors = expressError, .routes = std::move(routes)};
}

} // namespace ringmaster
