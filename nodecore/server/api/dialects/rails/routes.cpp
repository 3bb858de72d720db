// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/routes.h"

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/dialects/rails/answers.h"
#include "nodecore/server/api/dialects/rails/calls.h"
#include "nodecore/server/api/dialects/rails/form_fields.h"
#include "nodecore/server/api/dialects/rails/listing.h"

#include <QJsonDocument>

#include <algorithm>
#include <optional>

namespace ringmaster::rails {

namespace {

template <class Call>
RequestOptions optionsOf(const ApiRequest& request, const Call& call)
{
    return {.quorum = call.quorum,
            .timeout = request.timeout,
            .correlation = call.correlation.isEmpty() ? request.correlation : call.correlation};
}

// Conflict if a value is no text.
Result<HttpAnswer> answerAbout(const DialectPorts& ports, const Key& key, const SiblingSet& set,
                               bool withFacts)
{
    const std::vector<ActorId> replicas = replicaActors(ports.node, ports.node.members(), key);
    return siblingsOf(set, replicas).transform([&](const QJsonObject& siblings) {
        if (!withFacts)
            return answerWith(siblings);
        const QJsonObject body{{QStringLiteral("response"), siblings},
                               {QStringLiteral("facts"), factsOf(set, replicas)},
                               {QStringLiteral("strict"), ports.keys.isStrict(key)}};
        return HttpAnswer{.body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
    });
}

void readKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<ReadCall> call = readCallIn(request.http.query);
    if (!call)
        return reply.fail(call.error());
    if (call->quorum > ports.keys.mostReplicas())
        return reply.send(answerWith(quorumAboveReplicas));
    ports.keys.get({call->key, optionsOf(request, *call)},
                   [ports, reply, key = call->key,
                    withFacts = call->hasFacts](const RequestResult<GetResponse>& result) {
                       if (!result)
                           return reply.fail(result.error().error);
                       const Result<HttpAnswer> answer = answerAbout(ports, key, result->siblings, withFacts);
                       if (!answer)
                           return reply.fail(answer.error());
                       reply.send(*answer);
                   });
}

// Returns true for a write of a whole counter, set or map with a clock.
bool isAssignment(const PutRequest& write)
{
    return !write.replaces.empty() && crdt::typeOfContent(write.contentType);
}

// Dots replace only whole states. The result has a context too, which also removes from a later state what
// the clock has seen. If the value is the present one, the result changes only the TTL, and so undoes no
// concurrent removal. present: from a read of the key. REQUIRES: isAssignment(write)
PutRequest completeAssignment(PutRequest write, const SiblingSet& present)
{
    const std::optional<crdt::Type> type = crdt::soleTypeOf(present);
    if (!type)
        return write;
    const ReadView view = readView(present);
    if (type == crdt::typeOfContent(write.contentType) && write.content == view.siblings.front().value) {
        write.replaces.clear();
        write.precondition = Precondition::Present;
        setUpdate(write, {.type = *type, .scope = crdt::Update::Scope::ItemsAndTtl});
        return write;
    }
    // A clock has no seal, so it counts only as far as the read confirms it.
    for (const Dot dot : write.replaces)
        write.context.raise(dot.actor, std::min(dot.counter, view.context.counterOf(dot.actor)));
    write.context = crdt::withMark(write.context, crdt::Mark::Seen);
    return write;
}

void put(const ClientKeys& keys, PutRequest write, PutCallback done)
{
    if (!isAssignment(write) || !keys.traitsOf(write.key).hasSiblings)
        return keys.put(std::move(write), std::move(done));
    keys.get({.key = write.key, .options = write.options, .decidesWrite = true},
             [keys, write, done](const RequestResult<GetResponse>& read) {
                 if (read)
                     keys.put(completeAssignment(write, read->siblings), done);
                 else
                     done(std::unexpected(read.error()));
             });
}

void writeKey(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const QByteArrayView contentType = request.http.field("Content-Type").value_or(QByteArrayView());
    Result<WriteCall> call = writeCallIn(contentType, request.http.body);
    if (!call)
        return reply.fail(call.error());
    if (call->quorum > ports.keys.mostReplicas())
        return reply.send(answerWith(quorumAboveReplicas));
    PutRequest write{call->key, std::move(call->value), {}, optionsOf(request, *call)};
    write.replaces = std::move(call->replaces);
    write.ttl = call->ttl;
    write.contentType = call->contentType;
    // A writer that minds the facts must have seen the value that it replaces.
    if (call->hasFacts && write.replaces.empty() && ports.keys.traitsOf(call->key).contextIsCondition)
        write.precondition = Precondition::Absent;
    put(ports.keys, std::move(write),
        [ports, reply, key = call->key,
         withFacts = call->hasFacts](const RequestResult<PutResponse>& result) {
            if (!result)
                return reply.fail(result.error().error);
            const Result<HttpAnswer> answer = answerAbout(ports, key, result->siblings, withFacts);
            reply.send(answer
                           ? *answer
                           : answerWith(QStringLiteral("The value was written. ") + answer.error().message));
        });
}

void health(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    if (ports.node.isServing())
        return reply.send(answerWith(QStringLiteral("Hi, I am fine, no worries!")));
    reply.fail(Error{ErrorCode::Unavailable,
                     QStringLiteral("This node does not serve clients now. GET /health says why.")});
}

void getAllData(const DialectPorts& ports, ApiRequest&, const HttpReply& reply)
{
    list(ports, {}, reply);
}

void getDataForRange(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<std::vector<Field>> fields = fieldsOfForm(request.http.query);
    if (!fields)
        return reply.fail(fields.error());
    KeyRange range;
    for (const Field& field : *fields) {
        if (field.path == QByteArrayList{"from"})
            range.from = field.text;
        else if (field.path == QByteArrayList{"to"})
            range.to = field.text;
    }
    list(ports, std::move(range), reply);
}

} // namespace
} // namespace ringmaster::rails

namespace ringmaster {

RouteFamily railsDialect(const DialectPorts& ports)
{
    const auto accepts = [](std::initializer_list<const char*> names) {
        std::vector<ParameterRule> rules;
        for (const char* name : names)
            rules.push_back(bytesParameter(QLatin1StringView(name)));
        rules.push_back(bytesParameter(QLatin1StringView("correlation_id")));
        rules.push_back(otherParameters());
        return rules;
    };
    return {
        .root = "/node/",
        .errors = rails::errorAnswer,
        .routes = {
            {HttpMethod::Get, "/node/read_key", Permission::ReadKeys, handledBy(rails::readKey, ports),
             accepts({"key", "read_quorum", "facts"})},
            {HttpMethod::Post, "/node/write_key", Permission::WriteKeys, handledBy(rails::writeKey, ports)},
            {HttpMethod::Get, "/node/health", Permission::None, handledBy(rails::health, ports), accepts({})},
            audited(RouteAudit::WithKeys, {HttpMethod::Get, "/node/get_all_data", Permission::Read,
                                           handledBy(rails::getAllData, ports), accepts({})}),
            audited(RouteAudit::WithKeys,
                    {HttpMethod::Get, "/node/get_data_for_range", Permission::Read,
                     handledBy(rails::getDataForRange, ports), accepts({"from", "to"})}),
        }};
}

} // namespace ringmaster
