// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that update a counter, a set or a map.
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/protocol/words/crdt_words.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/native/write_fields.h"
#include "nodecore/server/api/secret_refusal.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<crdt::Update> updateIn(const ApiRequest& request, crdt::Type type)
{
    const auto adding = [type](qint64 by) {
        return crdt::Update{type, {{crdt::Change::Verb::Increment, {.number = by}}}};
    };
    Result<crdt::Update> update = traitsOf(type).hasItems() ? crdt::updateFromJson(type, request.http.body)
                                                            : incrementIn(request).transform(adding);
    if (update && request.parameters.has(parameter::ttlS) &&
        !request.parameters.flag(verb_word::keepTtl).value_or(false))
        update->scope = crdt::Update::Scope::ItemsAndTtl;
    return update;
}

Result<PutRequest> writeOfUpdate(const KeyPorts& ports, ApiRequest& request, const crdt::Update& update)
{
    const Result<WriteTerms> terms = termsIn(request);
    if (!terms)
        return std::unexpected(terms.error());
    if (terms->context)
        return failure(
            ErrorCode::Malformed,
            u"An update needs no context. Nothing was written. To update only an unchanged key, send If-Match."_s);
    PutRequest write{
        .key = request.key, .content = {}, .context = {}, .options = optionsOf(request, ofWrites)};
    write.ttl = std::chrono::seconds(request.parameters.number(parameter::ttlS).value_or(0));
    if (const Result<void> valid = applyTerms(*terms, ports.keys.secrets(), write); !valid)
        return std::unexpected(valid.error());
    setUpdate(write, update);
    return write;
}

std::optional<QByteArray> nameOfSoleIncrement(const crdt::Update& update)
{
    constexpr auto increment = crdt::Change::Verb::Increment;
    if (std::ranges::count(update.changes, increment, &crdt::Change::verb) != 1)
        return std::nullopt;
    return std::ranges::find(update.changes, increment, &crdt::Change::verb)->item.name;
}

template <crdt::Type type>
void updateValue(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const Result<crdt::Update> update = updateIn(request, type);
    if (!update)
        return reply.fail(update.error());
    Result<PutRequest> write = writeOfUpdate(ports, request, *update);
    if (!write)
        return reply.fail(write.error());
    const AnswerParts with{.siblings = request.parameters.has(parameter::returned),
                           .trace = write->options.wantsTrace};
    const std::optional<QByteArray> counted = nameOfSoleIncrement(*update);
    write->needsNoValue = !with.siblings && !counted;
    auto answer = [reply, ports, with, key = request.key, counted](const RequestResult<PutResponse>& result) {
        JsonWriter json(1024);
        const int status = result ? beginWritten(json, *result, key, {}, with, ports)
                                  : beginFailure(json, result.error(), &key, with, ports);
        const auto item =
            result && counted ? crdt::joinedState(result->siblings).item(type, *counted) : std::nullopt;
        if (item && item->number)
            json.integerField(crdt_word::sum, *item->number);
        json.endObject();
        reply.send({.status = status, .body = json.take()});
    };
    ports.keys.put(*std::move(write), std::move(answer));
}

template <crdt::Type type>
Route updateRoute(const KeyService& keys, const KeyPorts& ports)
{
    std::vector<ParameterRule> rules = requestParameters(ofWrites, keys);
    rules.push_back(wordParameter(parameter::returned, "siblings"_L1));
    rules.push_back(numberParameter(parameter::ttlS, 1, static_cast<int>(maxTtl.count())));
    rules.push_back(flagParameter(verb_word::keepTtl));
    if (!traitsOf(type).hasItems())
        rules.push_back(bytesParameter(parameter::by));
    return {.method = HttpMethod::Post,
            .path = crdt_word::routeOf(type).data(),
            .permission = Permission::WriteKeys,
            .handler = handledBy(updateValue<type>, ports),
            .parameters = std::move(rules)};
}

} // namespace

Routes updateRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names)
{
    const KeyPorts ports{keys, traces, names};
    return {updateRoute<crdt::Type::Counter>(keys, ports), updateRoute<crdt::Type::Set>(keys, ports),
            updateRoute<crdt::Type::Map>(keys, ports)};
}

} // namespace ringmaster
