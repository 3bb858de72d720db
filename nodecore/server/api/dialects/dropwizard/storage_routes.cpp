// SPDX-License-Identifier: GPL-3.0-or-later
// Keys and values: /storage.
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/dropwizard/bodies.h"
#include "nodecore/server/api/dialects/dropwizard/route_groups.h"
#include "nodecore/server/api/dialects/dropwizard/version.h"
#include "nodecore/server/api/dialects/dropwizard/versioned_value.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/http/query.h"

#include <algorithm>

namespace ringmaster::dropwizard {

namespace {

constexpr QLatin1StringView minNumReads("minNumReads");

// The original answered within 3 seconds, its errors too.
constexpr Duration longest = std::chrono::milliseconds(2900);

RequestOptions optionsOf(const ApiRequest& request, std::optional<int> quorum)
{
    return {.quorum = quorum, .timeout = longest, .correlation = request.correlation};
}

// The dialect's quorums are minimums, and its client always sends them. A strict key's majority meets them.
RequestOptions optionsFor(const Key& key, RequestOptions options, const DialectPorts& ports)
{
    if (ports.keys.traitsOf(key).needsMajority)
        options.quorum.reset();
    return options;
}

void read(const DialectPorts& ports, const Key& key, const RequestOptions& options, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    ports.keys.get({key, optionsFor(key, options, ports)},
                   [reply, ports, key](const RequestResult<GetResponse>& result) {
                       if (!reply.isAwaited())
                           return;
                       if (!result)
                           return reply.fail(result.error().error);
                       JsonWriter json(1024);
                       json.beginObject();
                       json.textField("key", key.bytes().toBase64());
                       json.name("value");
                       writeVersionedValue(json, key, result->siblings, ports.keys.tokens());
                       json.endObject();
                       reply.send({.body = json.take()});
                   });
}

// GET /storage/{base64}, and /storage/ without a key.
void readByPath(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const std::optional<QByteArray> text =
        request.path.isEmpty() ? QByteArray() : percentDecoded(request.path.front().encoded);
    const Result<Key> key = keyFromBase64(text.value_or("%"));
    if (!key)
        return reply.fail(key.error());
    read(ports, *key, optionsOf(request, request.parameters.number(minNumReads)), reply);
}

void readByBody(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<ReadBody> body = parseReadBody(request.http, ports.keys.mostReplicas());
    if (!body)
        return reply.fail(body.error());
    read(ports, body->key, optionsOf(request, body->minNumReads), reply);
}

// A failed write says {"success": false} in every case, and why, unless it only came too late.
void refuseWrite(const HttpReply& reply, const Error& error)
{
    JsonWriter json;
    json.beginObject();
    json.booleanField("success", false);
    if (error.code == ErrorCode::PreconditionFailed) {
        json.endObject();
        return reply.send({.body = json.take()});
    }
    const int status = errorAnswer({errorWordOf(error.code), {}}).status;
    json.integerField("code", status);
    json.textField("message", error.message);
    json.endObject();
    reply.send({.status = status, .body = json.take()});
}

Precondition preconditionOf(const Version& version)
{
    // A raised version is never old: it is concurrent with the versions that its read has not returned.
    if (version.isRaised)
        return Precondition::None;
    // A client that has read nothing may write a key that was deleted, too.
    return version.context.isEmpty() ? Precondition::Absent : Precondition::Unchanged;
}

void write(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return refuseWrite(reply, *refused);
    const Result<WriteBody> body = parseWriteBody(request.http, ports.keys.mostReplicas());
    if (!body)
        return refuseWrite(reply, body.error());
    const Result<Version> version = decodeVersion(body->fromVersion, body->key, ports.keys.secrets());
    if (!version)
        return refuseWrite(reply, version.error());

    PutRequest put{body->key, body->value.isEmpty() ? SiblingSet::Content() : body->value, version->context,
                   optionsOf(request, body->minNumWrites)};
    put.precondition = preconditionOf(*version);
    if (put.precondition == Precondition::Unchanged)
        put.contextExpiry = version->expiry;
    // The original's client writes with a quorum of 1 and expects its next read to return the value. The
    // check of the precondition needs R replicas anyway, so the write waits for as many.
    if (put.options.quorum && put.precondition != Precondition::None)
        put.options.quorum = std::max(*put.options.quorum, ports.node.settings().now.readQuorum);
    put.options = optionsFor(put.key, put.options, ports);
    ports.keys.put(std::move(put), [reply](const RequestResult<PutResponse>& result) {
        if (!result)
            return refuseWrite(reply, result.error().error);
        reply.send({.body = R"({"success":true})"});
    });
}

} // namespace

std::vector<Route> storageRoutes(const DialectPorts& ports)
{
    const std::vector<ParameterRule> ofReads{
        numberParameter(minNumReads, 1, [keys = ports.keys] { return keys.mostReplicas(); }),
        // The original's client sends this parameter with its reads, and the original ignored it.
        bytesParameter(QLatin1StringView("minNumWrites"))};
    // Not {key}: that would be the key itself, and this is its base64.
    std::vector<Route> routes{
        {HttpMethod::Get, "/storage/{base64}", Permission::ReadKeys, handledBy(readByPath, ports), ofReads},
        {HttpMethod::Get, "/storage/", Permission::ReadKeys, handledBy(readByPath, ports), ofReads}};
    // The original took both.
    for (const char* path : {"/storage", "/storage/"}) {
        routes.push_back({HttpMethod::Post, path, Permission::ReadKeys, handledBy(readByBody, ports)});
        routes.push_back({HttpMethod::Put, path, Permission::WriteKeys, handledBy(write, ports)});
    }
    return routes;
}

} // namespace ringmaster::dropwizard
