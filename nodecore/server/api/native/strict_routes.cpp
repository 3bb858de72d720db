// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that list and change the strict prefixes.
#include "nodecore/base/decimal.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct StrictPorts {
    StrictService& service;
    const ClusterSight& cluster;
    KeyService& keys;
};

void sendPrefixes(const StrictPorts& ports, const HttpReply& reply)
{
    replyWithObject(reply,
                    [&](JsonWriter& json) { writeStrictPrefixes(json, ports.cluster.settings().strict); });
}

void changePrefixes(const StrictPorts& ports, const QByteArrayList& prefixes, const HttpReply& reply)
{
    const Result<StrictPrefixes> wanted = StrictPrefixes::from(prefixes);
    if (!wanted)
        return reply.fail(wanted.error());
    ports.service.changeStrictPrefixes(*wanted, [ports, reply](const Result<void>& changed) {
        if (changed)
            sendPrefixes(ports, reply);
        else
            reply.fail(changed.error());
    });
}

void listPrefixes(const StrictPorts& ports, ApiRequest&, const HttpReply& reply)
{
    sendPrefixes(ports, reply);
}

// The change finds existing keys too, but refuses their requests meanwhile. A first look spares a prefix in
// use that pause.
void addPrefix(const StrictPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    constexpr int keysLookedAt = 100;
    const Result<QByteArray> prefix = prefixIn(request);
    if (!prefix)
        return reply.fail(prefix.error());
    ports.keys.keys({.prefix = *prefix, .limit = keysLookedAt},
                    [ports, reply, prefix = *prefix](const RequestResult<PageOfKeys>& page) {
                        const StrictPrefixes& now = ports.cluster.settings().strict;
                        const auto isOrdinary = [&now](const Key& key) {
                            return !now.covers(key.bytes()) && !isReservedKey(key.bytes());
                        };
                        if (page && std::ranges::any_of(page->keys, isOrdinary))
                            return reply.fail(keysExistUnderPrefix());
                        changePrefixes(ports, now.all() + QByteArrayList{prefix}, reply);
                    });
}

void removePrefix(const StrictPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<QByteArray> prefix = prefixIn(request);
    if (!prefix)
        return reply.fail(prefix.error());
    const StrictPrefixes& now = ports.cluster.settings().strict;
    QByteArrayList rest = now.all();
    if (!rest.removeOne(*prefix))
        return reply.fail(Error{ErrorCode::Absent,
                                u"That is not a strict prefix. The cluster has: %1."_s.arg(now.describe())});
    changePrefixes(ports, rest, reply);
}

void skipVersions(const StrictPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const qint64 upTo = exactDecimal(request.parameters.bytes(strict_word::upTo)).value_or(0);
    if (upTo <= 0)
        return reply.fail(
            Error{ErrorCode::Malformed, u"The parameter \"up_to\" needs the number of a version."_s});
    ports.service.skipStrictVersions(static_cast<quint64>(upTo), [reply](const Result<void>& stored) {
        if (stored)
            reply.send({.body = "{}"});
        else
            reply.fail(stored.error());
    });
}

} // namespace

Result<QByteArray> prefixIn(const ApiRequest& request)
{
    if (request.parameters.has(parameter::prefix))
        return request.parameters.bytes(parameter::prefix);
    return failure(ErrorCode::Malformed,
                   u"The parameter \"prefix\" is missing. An empty one means all keys."_s);
}

Routes strictRoutes(StrictService& service, const ClusterSight& cluster, KeyService& keys)
{
    const StrictPorts ports{service, cluster, keys};
    const std::vector<ParameterRule> prefix{bytesParameter(parameter::prefix), plusParameter()};
    const char* const path = route::strict.data();
    return {{HttpMethod::Get, path, Permission::Read, handledBy(listPrefixes, ports)},
            {HttpMethod::Post,
             route::strictSkip.data(),
             Permission::Administer,
             handledBy(skipVersions, ports),
             {bytesParameter(strict_word::upTo)}},
            audited(RouteAudit::WithBody,
                    {HttpMethod::Put, path, Permission::Administer, handledBy(addPrefix, ports), prefix}),
            audited(RouteAudit::WithBody, {HttpMethod::Delete, path, Permission::Administer,
                                           handledBy(removePrefix, ports), prefix})};
}

} // namespace ringmaster
