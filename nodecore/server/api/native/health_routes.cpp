// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for this node's health and statistics.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/member_words.h"
#include "nodecore/protocol/words/redis_words.h"
#include "nodecore/server/api/metrics.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

constexpr QLatin1StringView filledParameter("filled");

struct HealthPorts {
    NodeHealth& node;
    OutsideSource outside;
    HostPolicy::Scheme scheme;
    const bool& isStopping;
    std::function<QString()> redisAddress; // may be empty
};

QString howToServe(const NodeHealth& node, HostPolicy::Scheme scheme)
{
    const NodeConfig& config = node.config();
    if (const auto why = node.whyNotToAcknowledge(); why && node.state() == MemberState::Ready)
        return why->message;
    if (const QString why = node.waitsBecause(); !why.isEmpty())
        return why;
    const QString join =
        QStringLiteral("ringctl --url %1 cluster join %2").arg(urlOfNode(config, scheme), config.name);
    switch (node.state()) {
    case MemberState::Standby:
        return QStringLiteral(
                   "It knows the ring and forwards requests, but has no tokens. To let it join: %1")
            .arg(join);
    case MemberState::Leaving: {
        const StatsView stats = node.stats();
        return QStringLiteral("It is leaving, and becomes LEFT when it has handed over its data. It still "
                              "holds %1 keys, and %2 hints for members that cannot be reached.")
            .arg(stats.totals.objects)
            .arg(stats.hints);
    }
    case MemberState::Left:
        return QStringLiteral("It has handed its data to the other members. To let it join again: %1")
            .arg(join);
    case MemberState::Removed:
        return QStringLiteral("It hands its remaining data to the current owners, and then ends. To join "
                              "again under this name, start it with its usual options and --rejoin.");
    default:
        return QStringLiteral("It serves as soon as it is READY.");
    }
}

QString whyNotServing(const HealthPorts& ports)
{
    if (ports.isStopping)
        return QStringLiteral("The node is about to stop or restart. Send further requests to another node.");
    const NodeHealth& node = ports.node;
    const StoreHealth storage = node.stats().storage;
    if (storage.state == StoreHealth::State::Failed)
        return QStringLiteral("The store has failed: %1. The other replicas keep the acknowledged data. "
                              "Restart the node.")
            .arg(storage.reason);
    if (const std::optional<Error> refusal = node.refusalOfClients())
        return refusal->message;
    if (const std::vector<NodeId> awaited = node.awaited();
        node.state() == MemberState::Ready && !awaited.empty()) {
        QStringList names;
        for (const NodeId other : awaited)
            names << node.nameOf(other);
        return QStringLiteral(
                   "The node has just started and has no link yet with %1, which may hold data that clients "
                   "ask for. It serves as soon as it has one, and at the latest %2 s after its start.")
            .arg(names.join(QLatin1String(", ")))
            .arg(NodeHealth::startupBound / std::chrono::seconds(1));
    }
    return QStringLiteral("The node is %1 and does not serve. %2")
        .arg(nameOf(node.state()), howToServe(node, ports.scheme));
}

QString whyNotFilled(const RefillView& refill)
{
    if (refill.awaitsAcceptance)
        return QStringLiteral(
            "The node serves, but all replicas of some of its keys have lost their data folders. "
            "\"ringctl status\" says what to do.");
    return QStringLiteral(
        "The node serves, but is still being compared with the other replicas of its keys, and "
        "refilled from them.");
}

QString troubleOf(const StoreHealth& storage)
{
    if (storage.damage.isEmpty())
        return storage.reason;
    return QStringLiteral(
               "%1 The node serves what it can read, and its log says when it rebuilds its store. %2")
        .arg(storage.damage, storage.reason)
        .trimmed();
}

void showStats(const HealthPorts& ports, ApiRequest&, const HttpReply& reply)
{
    replyWithObject(reply, [&](JsonWriter& json) { writeStatsInto(json, ports.node, ports.outside()); });
    ports.node.measureLinks(); // for the next request
}

void showMetrics(const HealthPorts& ports, ApiRequest&, const HttpReply& reply)
{
    reply.send({.contentType = "text/plain; version=0.0.4; charset=utf-8",
                .body = metricsText(ports.node, ports.outside())});
    ports.node.measureLinks(); // for the next request
}

void showHealth(const HealthPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const NodeHealth& node = ports.node;
    const StatsView stats = node.stats();
    const bool isBeingFilled = stats.refill.condition != StoreCondition::Complete;
    const bool awaitsRefill = isBeingFilled && request.parameters.flag(filledParameter).value_or(false);
    const bool serves = node.isServing() && !ports.isStopping;
    const bool isServing = serves && !awaitsRefill;
    const auto why = [&] { return serves ? whyNotFilled(stats.refill) : whyNotServing(ports); };
    if (!isServing && request.wantsText)
        return reply.fail(HttpRefusal{ErrorWord::Unavailable, why()});
    JsonWriter json;
    if (isServing) {
        const Availability availability = node.availability();
        const QString trouble = troubleOf(stats.storage);
        const bool isWhole = availability.isWhole() && !isBeingFilled && trouble.isEmpty();
        const QLatin1StringView status = wordOf(isWhole ? HealthStatus::Ok : HealthStatus::Degraded);
        if (request.wantsText)
            return reply.send({.contentType = "text/plain; charset=utf-8",
                               .body = QByteArray(status.data(), status.size()) + '\n'});
        json.beginObject();
        json.textField(field::status, status);
        json.textField(field::availability, availability.sentence);
        if (!trouble.isEmpty())
            json.textField(field::storage, trouble);
    } else {
        beginError(json, ErrorWord::Unavailable, why());
    }
    json.textField(field::node, node.config().name);
    json.textField(field::state, node.refusedByMembers() ? QString(refusedState) : nameOf(node.state()));
    if (const QString redis = ports.redisAddress ? ports.redisAddress() : QString(); !redis.isEmpty())
        json.textField(redis_word::address, redis);
    if (isBeingFilled)
        json.booleanField(field::beingFilled, true);
    if (node.config().trustsCopy)
        json.booleanField("trusts_copy", true);
    json.endObject();
    reply.send({.status = isServing ? 200 : httpStatusOf(ErrorWord::Unavailable), .body = json.take()});
}

} // namespace

Routes healthRoutes(NodeHealth& node, const OutsideSource& outside, HostPolicy::Scheme scheme,
                    const bool& isStopping, const std::function<QString()>& redisAddress)
{
    const HealthPorts ports{.node = node,
                            .outside = outside,
                            .scheme = scheme,
                            .isStopping = isStopping,
                            .redisAddress = redisAddress};
    return {
        {HttpMethod::Get, route::stats.data(), Permission::Read, handledBy(showStats, ports)},
        {.path = route::health.data(),
         .permission = Permission::None,
         .handler = handledBy(showHealth, ports),
         .parameters = {flagParameter(filledParameter)},
         .speaksText = true},
        {HttpMethod::Get, route::metrics.data(), Permission::Read, handledBy(showMetrics, ports)},
    };
}

} // namespace ringmaster
