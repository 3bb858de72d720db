// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/routes.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/dropwizard/route_groups.h"

namespace ringmaster {

HttpAnswer dropwizard::errorAnswer(const HttpRefusal& error)
{
    // The original answered 503 when its time was up.
    const int status = error.word == ErrorWord::DeadlinePassed ? 503 : error.status();
    JsonWriter json;
    json.beginObject();
    json.integerField("code", status);
    json.textField("message", error.message);
    json.endObject();
    return {.status = status, .body = json.take()};
}

RouteFamily dropwizardDialect(const DialectPorts& ports)
{
    std::vector<Route> routes = dropwizard::storageRoutes(ports);
    for (Route& route : dropwizard::operatorRoutes(ports))
        routes.push_back(std::move(route));
    // The root is for unknown paths. Below /storage/ there are none: whatever stands there is a key.
    return {.root = "/internal/", .errors = dropwizard::errorAnswer, .routes = std::move(routes)};
}

} // namespace ringmaster
