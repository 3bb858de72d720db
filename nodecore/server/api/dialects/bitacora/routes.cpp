// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/routes.h"

#include "nodecore/base/utf8.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/form_fields.h"
#include "nodecore/server/api/dialects/single_value.h"

#include <QUuid>

#include <algorithm>

namespace ringmaster {

namespace {

// Where an entry comes from, in the numbers of the original.
enum class EntrySource : quint8 { OwnCopy = 1, Peer = 2 };

HttpAnswer bitacoraError(const HttpRefusal& error)
{
    JsonWriter json;
    json.beginObject();
    json.textField("message", error.message);
    json.endObject();
    return {.status = error.status(), .body = json.take()};
}

HttpRefusal keyNotFound(const Key& key)
{
    return {ErrorWord::Absent, QStringLiteral("Key %1 not found").arg(textFromUtf8(key.bytes()))};
}

// Names one version of one key: equal on every node and after a restart. A dot is unique within its key only.
QByteArray uuidOf(const Key& key, Dot dot)
{
    static constexpr QUuid versions(0x7c1d2a54, 0x90e3, 0x4b6f, 0xa8, 0x15, 0x3d, 0x62, 0xf0, 0x4e, 0x9b,
                                    0xc7);
    const QByteArray name =
        dot.actor.toString().toLatin1() + ':' + QByteArray::number(dot.counter) + ':' + key.bytes();
    return QUuid::createUuidV5(versions, name).toByteArray(QUuid::WithoutBraces);
}

void answerEntry(const HttpReply& reply, const Key& key, const SiblingSet& siblings, EntrySource source)
{
    const std::optional<Sibling> latest = latestValue(siblings);
    if (!latest)
        return reply.fail(keyNotFound(key));
    if (!latest->value.isValidUtf8())
        return reply.fail(notText(key));
    JsonWriter json;
    json.beginObject();
    json.textField("key", key.bytes());
    json.textField("value", latest->value);
    json.integerField("timestamp", latest->written.msSinceEpoch);
    json.integerField("source", static_cast<int>(source));
    json.integerField("ttl", std::chrono::ceil<std::chrono::seconds>(timeLeft(*latest, siblings)).count());
    json.textField("uuid", uuidOf(key, latest->dot));
    json.endObject();
    reply.send({.body = json.take()});
}

EntrySource sourceOf(const QuorumReport& quorum, NodeId self)
{
    const bool isOwn = std::any_of(quorum.answered.begin(), quorum.answered.end(),
                                   [self](const QuorumReport::Answer& each) { return each.node == self; });
    return isOwn ? EntrySource::OwnCopy : EntrySource::Peer;
}

void readEntry(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<Key> key = formKey(request.http);
    if (!key)
        return reply.fail(key.error());
    const RequestOptions options{.timeout = request.timeout, .correlation = request.correlation};
    ports.keys.get({*key, options},
                   [reply, key = *key, self = ports.node.id()](const RequestResult<GetResponse>& result) {
                       if (!result)
                           return reply.fail(result.error().error);
                       answerEntry(reply, key, result->siblings, sourceOf(result->quorum, self));
                   });
}

void readOwnEntry(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<Key> key = formKey(request.http);
    if (!key)
        return reply.fail(key.error());
    ports.copies.loadOwnCopy(*key, [&copies = ports.copies, key, reply] {
        const Result<SiblingSet> copy = copies.ownCopy(*key);
        if (!copy)
            return reply.fail(copy.error());
        answerEntry(reply, *key, *copy, EntrySource::OwnCopy);
    });
}

void replaceEntry(const DialectPorts& ports, const ApiRequest& request, const Key& key,
                  SiblingSet::Content content, Ttl ttl, const HttpReply& reply)
{
    const RequestOptions options{.timeout = request.timeout, .correlation = request.correlation};
    replaceValue(
        ports.keys, key, std::move(content), options,
        [reply](const RequestResult<PutResponse>& result) {
            if (!result)
                return reply.fail(result.error().error);
            reply.send({.contentType = {}});
        },
        ttl);
}

void writeEntry(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    Result<QueryReader> fields = formFields(request.http);
    if (!fields)
        return reply.fail(fields.error());
    const std::chrono::seconds ttl(fields->integer("ttl", 0, static_cast<int>(maxTtl.count())).value_or(0));
    const Result<FormEntry> entry = formEntry(*fields, "value");
    if (!entry)
        return reply.fail(entry.error());
    replaceEntry(ports, request, entry->key, entry->value, ttl, reply);
}

void deleteEntry(const DialectPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<Key> key = formKey(request.http);
    if (!key)
        return reply.fail(key.error());
    replaceEntry(ports, request, *key, std::nullopt, noTtl, reply);
}

} // namespace

RouteFamily bitacoraDialect(const DialectPorts& ports)
{
    const ParameterRule key = bytesParameter(QLatin1StringView("key"));
    const ParameterRule value = bytesParameter(QLatin1StringView("value"));
    const ParameterRule ttl = bytesParameter(QLatin1StringView("ttl"));
    return {
        .root = "/rpc",
        .errors = bitacoraError,
        .routes = {
            {HttpMethod::Get, "/rpc", Permission::ReadKeys, handledBy(readEntry, ports), {key}},
            {HttpMethod::Post,
             "/rpc",
             Permission::WriteKeys,
             handledBy(writeEntry, ports),
             {key, value, ttl}},
            {HttpMethod::Delete, "/rpc", Permission::WriteKeys, handledBy(deleteEntry, ports), {key}},
            audited(
                RouteAudit::WithKeys,
                {HttpMethod::Get, "/rpc/cluster", Permission::Read, handledBy(readOwnEntry, ports), {key}}),
        }};
}

} // namespace ringmaster
