// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that write one key.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/native/key_calls.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/native/stored_type.h"
#include "nodecore/server/api/native/ttl_writes.h"
#include "nodecore/server/api/native/write_fields.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/http/content_fields.h"
#include "nodecore/server/http/form_file.h"

#include <memory>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Returns the value for PutRequest::endsAt, or Malformed. With this field, a write keeps the exact expiry of
// the value that it replaces. It is no parameter, because nodes of earlier releases refuse unknown
// parameters, and ignore unknown fields.
Result<std::optional<WallTime>> expiryFieldOf(const HttpRequest& request, Ttl ttl)
{
    const std::optional<QByteArrayView> field = request.field("X-Ring-Expires-Ms");
    if (!field)
        return std::nullopt;
    if (const qint64 ms = field->toLongLong(); ms > 0 && ttl != noTtl)
        return WallTime{ms};
    return failure(
        ErrorCode::Malformed,
        QStringLiteral(
            "X-Ring-Expires-Ms must be the expires_ms of a read, beside ttl_s. Nothing was written."));
}

struct WritePorts {
    KeyPorts common;
    std::shared_ptr<TtlWrites> ttlWrites;

    WritePorts forClient(const Caller& client) const { return {common.forClient(client), ttlWrites}; }
};

HttpAnswer writtenAnswer(const RequestResult<PutResponse>& result, const Key& key, const VersionVector& sent,
                         AnswerParts with, const KeyPorts& ports)
{
    JsonWriter json(1024);
    const int status = result ? beginWritten(json, *result, key, sent, with, ports)
                              : beginFailure(json, result.error(), &key, with, ports);
    json.endObject();
    return {.status = status, .body = json.take()};
}

// The default deletes.
struct WriteContent {
    SiblingSet::Content content = {};
    ContentLabel label = {};
    std::optional<qint64> increment = {};
    std::optional<TtlVerb> ttlVerb = {};
};

void write(const WritePorts& all, ApiRequest& request, WriteContent given, const HttpReply& reply)
{
    const KeyPorts& ports = all.common;
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    Result<WriteTerms> terms = termsIn(request);
    if (!terms)
        return reply.fail(terms.error());
    if (request.parameters.flag(verb_word::keepTtl).value_or(false))
        given.ttlVerb = TtlVerb::Keep;
    terms->isContextCondition = given.ttlVerb.has_value();
    terms->isDelete = !given.content && !given.ttlVerb;
    Result<QByteArray> type = storedTypeOf(given.label);
    if (!type)
        return reply.fail(type.error());
    PutRequest write{request.key, std::move(given.content), {}, optionsOf(request, ofWrites)};
    write.increment = given.increment;
    write.contentType = *std::move(type);
    write.ttl = std::chrono::seconds(request.parameters.number(parameter::ttlS).value_or(0));
    const Result<std::optional<WallTime>> end = expiryFieldOf(request.http, write.ttl);
    if (!end)
        return reply.fail(end.error());
    write.endsAt = *end;
    if (const Result<void> valid = applyTerms(*terms, ports.keys.secrets(), write); !valid)
        return reply.fail(valid.error());

    const AnswerParts with{.siblings = write.increment || request.parameters.has(parameter::returned),
                           .trace = write.options.wantsTrace};
    write.needsNoValue = !with.siblings;
    write.wantsOwnContext = !with.siblings && !write.replacesAll;
    PutCallback done = [reply, ports, key = request.key, sent = write.context,
                        with](const RequestResult<PutResponse>& result) {
        if (reply.isAwaited())
            reply.send(writtenAnswer(result, key, sent, with, ports));
    };
    if (given.ttlVerb)
        return all.ttlWrites->put(ports.keys, *given.ttlVerb, write, std::move(done));
    ports.keys.put(std::move(write), std::move(done));
}

void putValue(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const HttpRequest& http = request.http;
    ContentLabel label{.type = http.field("Content-Type").value_or(QByteArrayView()).toByteArray(),
                       .coding = contentCodingOf(http)};
    write(ports, request, {.content = http.body, .label = std::move(label)}, reply);
}

void uploadFile(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<FormFile> file = formFileIn(request.http);
    if (!file)
        return reply.fail(file.error());
    write(ports, request, {.content = file->bytes, .label = {.type = file->contentType}}, reply);
}

void deleteValue(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (request.http.body.contains("context")) // without its context, the delete would remove all siblings
        return reply.fail(
            Error{ErrorCode::Malformed,
                  u"A delete has no body; a context belongs into X-Ring-Context. Nothing was deleted."_s});
    write(ports, request, {}, reply);
}

void incrementValue(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<qint64> by = incrementIn(request);
    if (!by)
        return reply.fail(by.error());
    write(ports, request, {.content = QByteArray(), .increment = *by}, reply);
}

void changeTtl(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (!request.http.body.isEmpty())
        return reply.fail(
            Error{ErrorCode::Malformed, u"A change of the TTL has no body. Nothing was written."_s});
    write(ports, request, {.ttlVerb = wantsNewest(request) ? TtlVerb::SetOnNewest : TtlVerb::Set}, reply);
}

void renewTtl(const WritePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (!request.parameters.has(parameter::ttlS))
        return reply.fail(Error{
            ErrorCode::Malformed,
            u"The parameter \"ttl_s\" is missing. To remove the TTL, send DELETE to this path. Nothing was written."_s});
    changeTtl(ports, request, reply);
}

} // namespace

Routes writeRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names)
{
    const WritePorts ports{{keys, traces, names}, std::make_shared<TtlWrites>()};
    const auto writer = [&](HttpMethod method, const char* path, auto handle,
                            std::initializer_list<ParameterRule> own) {
        std::vector<ParameterRule> rules = requestParameters(ofWrites, keys);
        rules.push_back(wordParameter(parameter::returned, "siblings"_L1));
        rules.insert(rules.end(), own);
        return Route{.method = method,
                     .path = path,
                     .permission = Permission::WriteKeys,
                     .handler = handledBy(handle, ports),
                     .parameters = std::move(rules)};
    };
    const ParameterRule ttl = numberParameter(parameter::ttlS, 1, static_cast<int>(maxTtl.count()));
    const ParameterRule overwrite = flagParameter(verb_word::overwrite);
    const ParameterRule keepTtl = flagParameter(verb_word::keepTtl);
    const ParameterRule newest = flagParameter(verb_word::newest);
    Route put = writer(HttpMethod::Put, route::value.data(), putValue, {ttl, overwrite, keepTtl});
    put.takesCodedBody = true;
    return {
        put,
        writer(HttpMethod::Delete, route::value.data(), deleteValue, {overwrite}),
        writer(HttpMethod::Post, route::increment.data(), incrementValue,
               {ttl, bytesParameter(parameter::by)}),
        writer(HttpMethod::Post, "/api/v1/upload/{key}", uploadFile, {ttl, overwrite, keepTtl}),
        writer(HttpMethod::Put, route::ttl.data(), renewTtl, {ttl, newest}),
        writer(HttpMethod::Delete, route::ttl.data(), changeTtl, {newest}),
    };
}

} // namespace ringmaster
