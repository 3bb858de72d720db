// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for fault injection.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/access_words.h"
#include "nodecore/server/api/fault_port.h"
#include "nodecore/server/api/native/routes.h"

namespace ringmaster {

namespace {

struct FaultPorts {
    FaultPort* faults;
    const ClusterSight& cluster;
};

// The field tells this 403 from that for a missing role.
HttpAnswer notEnabled()
{
    JsonWriter json;
    beginError(json, ErrorWord::Forbidden,
               QStringLiteral("Fault injection is disabled on this node. To enable it, start the node with "
                              "--enable-fault-injection."));
    json.booleanField(field::disabled, true);
    json.endObject();
    return {.status = httpStatusOf(ErrorWord::Forbidden), .body = json.take()};
}

void showFaults(const FaultPorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (!ports.faults)
        return reply.send(notEnabled());
    replyWithObject(reply, [&](JsonWriter& json) { ports.faults->writeInto(json, ports.cluster); });
}

void setFaults(const FaultPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (!ports.faults)
        return reply.send(notEnabled());
    const Result<FaultBody> body = parseFaultBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    if (const Result<void> applied = ports.faults->apply(*body, ports.cluster); !applied)
        return reply.fail(applied.error());
    showFaults(ports, request, reply);
}

} // namespace

Routes faultRoutes(FaultPort* faults, const ClusterSight& cluster)
{
    const FaultPorts ports{faults, cluster};
    constexpr const char* path = route::faults.data();
    return {
        audited(RouteAudit::Never,
                {HttpMethod::Get, path, Permission::Administer, handledBy(showFaults, ports)}),
        audited(RouteAudit::WithBody,
                {HttpMethod::Post, path, Permission::Administer, handledBy(setFaults, ports)}),
    };
}

} // namespace ringmaster
