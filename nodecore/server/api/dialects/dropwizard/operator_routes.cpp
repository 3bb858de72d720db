// SPDX-License-Identifier: GPL-3.0-or-later
// What operators of the original looked at: connectivity, dumps and the names of the metrics.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/api/dialects/dropwizard/route_groups.h"
#include "nodecore/server/api/dialects/dropwizard/versioned_value.h"
#include "nodecore/server/api/dialects/own_objects.h"
#include "nodecore/server/api/metrics.h"
#include "nodecore/server/api/secret_refusal.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <functional>
#include <map>
#include <memory>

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

// Collects what the replicas hold, key by key, for people who look into a small cluster.
//
// Stops after mostKeys keys or mostBytes bytes of values. Reads one key at a time, so that a dump takes
// little memory and does not keep clients waiting.
class Dump : public std::enable_shared_from_this<Dump> {
public:
    static constexpr int mostKeys = 1000;
    static constexpr int mostPages = 8; // of the listing; a page may end before it is full
    static constexpr qsizetype mostBytes = 16 * 1024 * 1024;

    struct Held {
        std::map<NodeId, std::map<Key, SiblingSet>> byNode; // only keys with a value
        bool isWhole = false;                               // false if it stopped early
    };
    using Callback = std::function<void(Result<Held>)>;

    // Calls done once. isWanted is asked between two keys; if it returns false, the dump ends without a call.
    static void start(const ClientKeys& keys, Partitioner partitioner, std::function<bool()> isWanted,
                      Callback done);

private:
    Dump(const ClientKeys& keys, std::function<bool()> isWanted, Callback done);
    void list(ClientKeys::Listing listing, int pagesLeft);
    void proceed();
    void take(const PlacementView& view);

    ClientKeys m_service;
    std::function<bool()> m_isWanted;
    Callback m_done;
    std::vector<Key> m_keys;
    size_t m_next = 0; // of m_keys
    qsizetype m_bytes = 0;
    Held m_held;
};

Dump::Dump(const ClientKeys& keys, std::function<bool()> isWanted, Callback done)
    : m_service(keys)
    , m_isWanted(std::move(isWanted))
    , m_done(std::move(done))
{}

void Dump::start(const ClientKeys& keys, Partitioner partitioner, std::function<bool()> isWanted,
                 Callback done)
{
    const std::shared_ptr<Dump> dump(new Dump(keys, std::move(isWanted), std::move(done)));
    dump->list({partitioner, {}, {}, mostKeys}, mostPages);
}

void Dump::list(ClientKeys::Listing listing, int pagesLeft)
{
    m_service.keys(listing, [self = shared_from_this(), listing,
                             pagesLeft](const RequestResult<PageOfKeys>& page) mutable {
        if (!page)
            return self->m_done(std::unexpected(page.error().error));
        self->m_keys.insert(self->m_keys.end(), page->keys.begin(), page->keys.end());
        listing.limit -= static_cast<int>(page->keys.size());
        if (page->next && listing.limit > 0 && pagesLeft > 1 && self->m_isWanted()) {
            listing.from = *page->next;
            return self->list(listing, pagesLeft - 1);
        }
        self->m_held.isWhole = !page->next;
        self->proceed();
    });
}

// A placement may be answered before the call returns. The loop goes on then; a recursion would be as deep as
// there are keys.
void Dump::proceed()
{
    while (m_next < m_keys.size() && m_bytes < mostBytes) {
        if (!m_isWanted())
            return;
        enum class Answer : quint8 { Awaited, AtOnce, Later };
        const auto answer = std::make_shared<Answer>(Answer::Awaited);
        m_service.placement(m_keys[m_next++],
                            [self = shared_from_this(), answer](const Result<PlacementView>& view) {
                                if (view)
                                    self->take(*view);
                                if (*answer == Answer::Later)
                                    return self->proceed();
                                *answer = Answer::AtOnce;
                            });
        if (*answer == Answer::Awaited) {
            *answer = Answer::Later;
            return;
        }
    }
    m_held.isWhole = m_held.isWhole && m_next == m_keys.size();
    m_done(std::move(m_held));
}

void Dump::take(const PlacementView& view)
{
    const Key& key = m_keys[m_next - 1];
    for (const PlacementReplica& replica : view.preferenceList) {
        if (!replica.set.hasValue())
            continue;
        for (const Sibling& sibling : *replica.siblings)
            m_bytes += sibling.value.size();
        m_held.byNode[replica.node].emplace(key, replica.set);
    }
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
