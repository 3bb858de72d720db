// SPDX-License-Identifier: GPL-3.0-or-later
// What operators of the original looked at: connectivity, dumps and the names of the metrics.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/dropwizard/dump.h"
#include "nodecore/server/api/dialects/dropwizard/route_groups.h"
#include "nodecore/server/api/dialects/dropwizard/versioned_value.h"
#include "nodecore/server/api/dialects/own_objects.h"
#include "nodecore/server/api/metrics.h"
#include "nodecore/server/api/secret_refusal.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace ringmaster::dropwizard {

namespace {

void ping(const DialectPorts&, ApiRequest&, const HttpReply& reply)
{
    reply.send({.contentType = {}});
}

void checkConnectivity(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    const MembersView view = ports.node.members();
    QJsonObject nodes;
    for (const MemberView& each : view.members) {
        if (each.member.state == MemberState::Left || each.member.state == MemberState::Removed)
            continue;
        const bool isReachable = each.reachable || each.member.id == view.self;
        nodes.insert(each.member.httpAddress, QLatin1StringView(isReachable ? "reachable" : "unreachable"));
    }
    reply.send({.body = QJsonDocument(nodes).toJson(QJsonDocument::Compact)});
}

// "Count: 2", then {"KEY": {"version": ..., "values": [...]}, ...}.
QByteArray dumpOf(quint64 count, const QByteArray& entries, bool isWhole)
{
    return "Count: " + QByteArray::number(count) +
           (isWhole ? "" : " (not all; GET /api/v1/keys lists every key)") + "\n{" + entries + "}\n";
}

// "KEY": {"version": ..., "values": [...]}
QByteArray entryOf(const Key& key, const SiblingSet& siblings, const TokenIssuer& tokens)
{
    JsonWriter json;
    writeVersionedValue(json, key, siblings, tokens);
    return '"' + key.bytes().toBase64() + "\":" + json.take();
}

QByteArray dumpOf(NodeId node, const Dump::Held& held, const TokenIssuer& tokens)
{
    QByteArrayList entries;
    if (const auto found = held.byNode.find(node); found != held.byNode.end()) {
        for (const auto& [key, siblings] : found->second)
            entries += entryOf(key, siblings, tokens);
    }
    return dumpOf(static_cast<quint64>(entries.size()), entries.join(','), held.isWhole);
}

void sendText(const HttpReply& reply, const QByteArray& text)
{
    reply.send({.contentType = "text/plain; charset=utf-8", .body = text});
}

void dumpMine(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const auto entry = [keys = ports.keys](const OwnObject& object) {
        return object.siblings ? entryOf(object.key, *object.siblings, keys.tokens()) : QByteArray();
    };
    listOwnObjects(ports, reply, entry, [reply](const OwnListing& listing) {
        sendText(reply, dumpOf(listing.count, listing.entries, listing.isWhole));
    });
}

void dumpAll(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const ListingPermit permit = takeListingPermit(ports, reply);
    if (!permit)
        return;
    const auto isWanted = [reply] { return reply.isAwaited(); };
    Dump::start(ports.keys, ports.node.config().partitioner, isWanted,
                [permit, ports, reply](const Result<Dump::Held>& held) {
                    if (!held)
                        return reply.fail(held.error());
                    const MembersView view = ports.node.members();
                    QByteArray text = dumpOf(view.self, *held, ports.keys.tokens());
                    for (const MemberView& each : view.members) {
                        if (each.member.id == view.self || !held->byNode.contains(each.member.id))
                            continue;
                        text += '\n' + each.member.httpAddress.toUtf8() + "\n######################\n" +
                                dumpOf(each.member.id, *held, ports.keys.tokens());
                    }
                    sendText(reply, text);
                });
}

// The names that GET /metrics shows, as an array.
void listMetrics(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    constexpr QByteArrayView declaration = "# TYPE ";
    JsonWriter json(4096);
    json.beginArray();
    for (const QByteArray& line : metricsText(ports.node, OutsideStats()).split('\n')) {
        if (line.startsWith(declaration))
            json.text(QByteArrayView(line.split(' ').value(2)));
    }
    json.endArray();
    reply.send({.body = json.take()});
}

} // namespace

std::vector<Route> operatorRoutes(const DialectPorts& ports)
{
    return {{HttpMethod::Get, "/ping", Permission::None, handledBy(ping, ports)},
            {HttpMethod::Get, "/check_connectivity", Permission::Read, handledBy(checkConnectivity, ports)},
            audited(RouteAudit::WithKeys,
                    {HttpMethod::Get, "/internal/dump/my", Permission::Read, handledBy(dumpMine, ports)}),
            audited(RouteAudit::WithKeys,
                    {HttpMethod::Get, "/internal/dump/all", Permission::Read, handledBy(dumpAll, ports)}),
            {HttpMethod::Get, "/internal/metric-names", Permission::Read, handledBy(listMetrics, ports)}};
}

} // namespace ringmaster::dropwizard
