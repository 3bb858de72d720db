// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes of the original, and its load balancer, asked each other. An "offset" here is a slot of the
// ring, 0 to 65535: a token lies at its end.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/express/bodies.h"
#include "nodecore/server/api/dialects/express/route_groups.h"

#include <QRegularExpression>

#include <map>

namespace ringmaster::express {

namespace {

void writeRing(JsonWriter& json, const HashRing& ring, const std::map<NodeId, QString>& addresses)
{
    json.name("ring");
    json.beginArray();
    for (const Token& token : ring.tokens()) {
        const auto known = addresses.find(token.node);
        json.beginObject();
        json.textField("address", known == addresses.end() ? token.node.toString() : known->second);
        json.integerField("offset", token.slot.value);
        json.endObject();
    }
    json.endArray();
}

void check(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (ports.node.isServing() && ports.node.availability().isWhole())
        return reply.send({.contentType = "text/plain; charset=utf-8", .body = "Everything is normal."});
    if (ports.node.isServing())
        return reply.fail(HttpRefusal{ErrorWord::Unavailable, ports.node.availability().sentence});
    reply.fail(HttpRefusal{ErrorWord::Unavailable,
                           QStringLiteral("The node is %1 and does not serve. GET /health says why.")
                               .arg(nameOf(ports.node.state()))});
}

void ping(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    std::map<NodeId, QString> addresses;
    for (const MemberView& each : ports.node.members().members)
        addresses[each.member.id] = each.member.httpAddress;
    JsonWriter json(4096);
    json.beginObject();
    json.textField("hostname", ports.node.config().name);
    json.textField("status", nameOf(ports.node.state()));
    writeRing(json, ports.node.ring(), addresses);
    json.endObject();
    reply.send({.body = json.take()});
}

// The name of the member at the address, or one for a node that is not there yet.
QString nameFor(const QString& address, const MembersView& members)
{
    for (const MemberView& each : members.members) {
        if (each.member.state != MemberState::Removed && each.member.httpAddress == address)
            return each.member.name;
    }
    static const QRegularExpression notInNames(QStringLiteral("[^A-Za-z0-9._-]"));
    return QString(address).replace(notInNames, QStringLiteral("-")).left(Member::maxNameBytes);
}

void predictRing(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<QString> address = parseRingAddBody(request.http);
    if (!address)
        return reply.fail(address.error());
    ChangeWish join;
    join.kind = ChangeWish::Kind::Join;
    join.name = nameFor(*address, ports.node.members());
    join.tokens = ports.node.config().tokens;
    ports.changes.plan({join}, [reply, joining = *address](const Result<CountedPlan>& counted) {
        if (!counted)
            return reply.fail(counted.error());
        std::map<NodeId, QString> addresses;
        for (const auto& [id, member] : counted->plan.members.members())
            addresses[id] = member.httpAddress.isEmpty() ? joining : member.httpAddress;
        JsonWriter json(4096);
        json.beginObject();
        writeRing(json, counted->plan.after, addresses);
        json.endObject();
        reply.send({.body = json.take()});
    });
}

} // namespace

std::vector<Route> clusterRoutes(const DialectPorts& ports)
{
    return {{HttpMethod::Get, "/v1/check", Permission::None, handledBy(check, ports)},
            {HttpMethod::Get, "/v1/ping", Permission::Read, handledBy(ping, ports)},
            {HttpMethod::Post, "/v1/ring/add", Permission::Read, handledBy(predictRing, ports)}};
}

} // namespace ringmaster::express
