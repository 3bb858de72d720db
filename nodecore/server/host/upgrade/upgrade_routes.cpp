// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/upgrade/upgrade_routes.h"

#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/answers/versions.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

namespace {

// The answer of all three routes.
HttpAnswer versionsAnswer(const UpgradePorts& ports)
{
    const std::vector<MemberProtocol> members = ports.protocol.members();
    const Result<quint16> toFinalize = versionToFinalize(members);
    ClusterVersions answer{.process = QString::number(ports.process, 16).rightJustified(16, u'0'),
                           .inUse = ports.protocol.inUse(),
                           .cannotFinalize = toFinalize ? QString() : toFinalize.error().message,
                           .members = {},
                           .node = ports.names.config().name};
    for (const MemberProtocol& member : members) {
        answer.members.append({.name = member.name,
                               .program = member.software,
                               .oldestProtocol = member.offer ? member.offer->oldest : 0,
                               .newestProtocol = member.offer ? member.offer->newest : 0,
                               .linkProtocol = member.link});
    }
    JsonWriter json;
    FieldWriter(json).write(answer);
    return {.body = json.take()};
}

std::function<void(Result<void>)> answerWhenDone(const UpgradePorts& ports, const HttpReply& reply)
{
    return [ports, reply](const Result<void>& done) {
        if (done)
            reply.send(versionsAnswer(ports));
        else
            reply.fail(done.error());
    };
}

void showVersions(const UpgradePorts& ports, ApiRequest&, const HttpReply& reply)
{
    reply.send(versionsAnswer(ports));
}

void finalizeCluster(const UpgradePorts& ports, ApiRequest&, const HttpReply& reply)
{
    ports.protocol.finalize(answerWhenDone(ports, reply));
}

void restartNode(const UpgradePorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (!ports.restart)
        return reply.fail(
            Error{ErrorCode::Conflict, QStringLiteral("%1 runs inside a program that cannot restart it.")
                                           .arg(ports.names.config().name)});
    ports.restart(ports.protocol.inUse(), answerWhenDone(ports, reply));
}

} // namespace

RouteFamily upgradeRoutes(const UpgradePorts& ports)
{
    return {
        .routes = {
            {HttpMethod::Get, route::versions.data(), Permission::Read, handledBy(showVersions, ports)},
            {HttpMethod::Post, route::finalize.data(), Permission::Administer,
             handledBy(finalizeCluster, ports)},
            {HttpMethod::Post, route::restart.data(), Permission::Administer, handledBy(restartNode, ports)},
        }};
}

} // namespace ringmaster
