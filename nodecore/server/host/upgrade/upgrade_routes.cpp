// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/upgrade/upgrade_routes.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/upgrade_words.h"

namespace ringmaster {

namespace {

void writeMemberProtocol(JsonWriter& json, const MemberProtocol& member)
{
    json.beginObject();
    json.textField(field::name, member.name);
    json.textField(field::version, member.software);
    if (member.offer) {
        json.integerField(field::oldestProtocol, member.offer->oldest);
        json.integerField(field::newestProtocol, member.offer->newest);
    }
    if (member.link != 0)
        json.integerField(field::linkProtocol, member.link);
    json.endObject();
}

// The answer of all three routes.
HttpAnswer versionsAnswer(const UpgradePorts& ports)
{
    const std::vector<MemberProtocol> members = ports.protocol.members();
    JsonWriter json;
    json.beginObject();
    json.textField(field::node, ports.names.config().name);
    json.name(field::processId);
    json.hex(ports.process);
    json.integerField(field::protocolInUse, ports.protocol.inUse());
    if (const Result<quint16> version = versionToFinalize(members); !version)
        json.textField(field::cannotFinalize, version.error().message);
    json.name(field::members);
    json.beginArray();
    for (const MemberProtocol& member : members)
        writeMemberProtocol(json, member);
    json.endArray();
    json.endObject();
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
