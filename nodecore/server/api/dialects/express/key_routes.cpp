// SPDX-License-Identifier: GPL-3.0-or-later
// Keys and values: /v1/{key}.
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/express/bodies.h"
#include "nodecore/server/api/dialects/express/clock.h"
#include "nodecore/server/api/dialects/express/route_groups.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/modify/shown_value.h"

#include <algorithm>
#include <limits>

namespace ringmaster::express {

namespace {

constexpr QLatin1StringView quorumParameter("quorum");
constexpr QLatin1StringView nothingToUpdate("The key has no value. Create it with POST.");
constexpr int defaultQuorum = 2;

// The quorum that is asked for, but no more than there are replicas and nodes.
RequestOptions optionsOf(const ApiRequest& request, const DialectPorts& ports)
{
    const int nodes = static_cast<int>(ports.node.ring().nodes().size());
    const int most = std::max(1, std::min(ports.keys.mostReplicas(), nodes));
    const int byDefault = ports.keys.traitsOf(request.key).needsMajority ? most : defaultQuorum;
    return {.quorum = std::min(request.parameters.number(quorumParameter).value_or(byDefault), most),
            .timeout = request.timeout,
            .correlation = request.correlation};
}

void refuse(const HttpReply& reply, const Error& error)
{
    if (error.code == ErrorCode::DeadlinePassed)
        return reply.fail(HttpRefusal{ErrorWord::QuorumNotMet, error.message});
    reply.fail(error);
}

HttpAnswer messageAnswer(const QString& message)
{
    JsonWriter json;
    json.beginObject();
    json.textField("message", message);
    json.endObject();
    return {.body = json.take()};
}

HttpAnswer absentAnswer()
{
    return {.status = httpStatusOf(ErrorWord::Absent), .contentType = {}};
}

void answerRead(const DialectPorts& ports, const Key& key, const SiblingSet& siblings, const HttpReply& reply)
{
    if (!showsAnyValue(siblings))
        return reply.send(absentAnswer());
    const ReadView view = readView(siblings);
    JsonWriter json(1024);
    json.beginObject();
    json.name("value");
    json.beginArray();
    for (const Sibling& sibling : view.siblings) {
        if (sibling.tombstone)
            continue;
        if (!QByteArrayView(sibling.value).isValidUtf8()) {
            return reply.fail(HttpRefusal{
                ErrorWord::Conflict, QStringLiteral("The value of this key is not text, and cannot be shown "
                                                    "here. Read it with GET /api/v1/kv/KEY.")});
        }
        json.text(QByteArrayView(sibling.value));
    }
    json.endArray();
    json.textField("clock", encodeClock(view.context, key, ports.keys.secrets(), ports.node.members()));
    json.endObject();
    reply.send({.body = json.take()});
}

void readKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    ports.keys.get({request.key, optionsOf(request, ports)},
                   [reply, ports, key = request.key](const RequestResult<GetResponse>& result) {
                       if (!reply.isAwaited())
                           return;
                       if (!result)
                           return refuse(reply, result.error().error);
                       answerRead(ports, key, result->siblings, reply);
                   });
}

// unmet: what the client is told with 409 if the key does not meet the write's precondition.
void write(const DialectPorts& ports, PutRequest request, const QString& unmet, const HttpReply& reply)
{
    ports.keys.put(std::move(request), [reply, unmet](const RequestResult<PutResponse>& result) {
        if (result)
            return reply.send(
                messageAnswer(QStringLiteral("Stored with a quorum of %1.").arg(result->quorum.needed)));
        if (result.error().error.code == ErrorCode::PreconditionFailed)
            return reply.fail(HttpRefusal{ErrorWord::Conflict, unmet});
        refuse(reply, result.error().error);
    });
}

HttpRefusal withoutValue()
{
    return {ErrorWord::Malformed, QStringLiteral("No value specified.")};
}

void createKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const Result<WriteBody> body = parseWriteBody(request.http);
    if (!body)
        return reply.fail(body.error());
    if (!body->value)
        return reply.fail(withoutValue());
    PutRequest put{request.key, *body->value, {}, optionsOf(request, ports)};
    put.precondition = Precondition::Absent;
    write(ports, std::move(put),
          QStringLiteral("The key has a value. Read it, and update it with PUT and the clock of that read."),
          reply);
}

// No read returns a clock for an absent key. So an update of an absent key is a conflict with any clock.
void refuseClock(const DialectPorts& ports, const ApiRequest& request, QByteArrayView clock,
                 const HttpReply& reply)
{
    const HttpRefusal invalid{ErrorWord::Malformed, QStringLiteral("Invalid version specified.")};
    if (!hasClockShape(clock))
        return reply.fail(invalid);
    ports.keys.get({request.key, optionsOf(request, ports)},
                   [reply, invalid](const RequestResult<GetResponse>& seen) {
                       if (!seen)
                           return refuse(reply, seen.error().error);
                       if (showsAnyValue(seen->siblings))
                           return reply.fail(invalid);
                       reply.fail(HttpRefusal{ErrorWord::Conflict, nothingToUpdate});
                   });
}

void updateKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const Result<WriteBody> body = parseWriteBody(request.http);
    if (!body)
        return reply.fail(body.error());
    if (body->clock.isEmpty())
        return reply.fail(HttpRefusal{ErrorWord::Malformed, QStringLiteral("No version specified.")});
    std::optional<VersionVector> context = decodeClock(body->clock, request.key, ports.keys.secrets());
    if (!context)
        return refuseClock(ports, request, body->clock, reply);
    if (!body->value)
        return reply.fail(withoutValue());
    PutRequest put{request.key, *body->value, *std::move(context), optionsOf(request, ports)};
    put.precondition = Precondition::Present;
    write(ports, std::move(put), nothingToUpdate, reply);
}

// The dialect's delete has no clock. It deletes the versions that a read finds now: one that is written
// meanwhile stays, except in a counter, a set or a map.
void deleteKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const RequestOptions options = optionsOf(request, ports);
    ports.keys.get({.key = request.key, .options = options, .decidesWrite = true},
                   [reply, ports, options, key = request.key](const RequestResult<GetResponse>& seen) {
                       if (!seen)
                           return refuse(reply, seen.error().error);
                       if (!showsAnyValue(seen->siblings))
                           return reply.send(absentAnswer());
                       ports.keys.put({.key = key,
                                       .content = std::nullopt,
                                       .context = seen->siblings.context(),
                                       .options = options,
                                       .replacesAll = crdt::showsJoined(seen->siblings)},
                                      [reply](const RequestResult<PutResponse>& result) {
                                          if (!result)
                                              return refuse(reply, result.error().error);
                                          reply.send(messageAnswer(QStringLiteral("Deleted.")));
                                      });
                   });
}

} // namespace

std::vector<Route> keyRoutes(const DialectPorts& ports)
{
    // Larger quorums than there are replicas are allowed; optionsOf() lowers them.
    const std::vector<ParameterRule> quorum{
        numberParameter(quorumParameter, 1, std::numeric_limits<int>::max())};
    constexpr const char* path = "/v1/{key}";
    return {{HttpMethod::Get, path, Permission::ReadKeys, handledBy(readKey, ports), quorum},
            {HttpMethod::Post, path, Permission::WriteKeys, handledBy(createKey, ports), quorum},
            {HttpMethod::Put, path, Permission::WriteKeys, handledBy(updateKey, ports), quorum},
            {HttpMethod::Delete, path, Permission::WriteKeys, handledBy(deleteKey, ports), quorum}};
}

} // namespace ringmaster::express
