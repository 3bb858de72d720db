// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/batch_body.h"

#include "nodecore/protocol/content_type.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/protocol/words/verb_words.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QByteArray requiredBytes(JsonReader& reader, QLatin1StringView name)
{
    std::optional<QByteArray> value = reader.bytes(name);
    if (!value)
        reader.fail(u"it needs either \"%1\", a text, or \"%1_base64\""_s.arg(name));
    return std::move(value).value_or(QByteArray());
}

std::optional<QByteArray> utf8In(JsonReader& reader, QLatin1StringView name)
{
    const std::optional<QString> value = reader.text(name);
    return value ? std::optional(value->toUtf8()) : std::nullopt;
}

QByteArray contentTypeOfEntry(JsonReader& reader)
{
    const std::optional<QByteArray> type =
        storedContentType(utf8In(reader, field::contentType).value_or(QByteArray()));
    if (!type)
        reader.reject(field::contentType,
                      u"a text of at most %1 printable ASCII characters"_s.arg(maxContentTypeBytes));
    return type.value_or(QByteArray());
}

Result<BatchEntry> entryFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Request);
    BatchEntry entry;
    const auto op = valueOf<RequestTrace::Kind>(reader.text(field::op).value_or(QString()));
    if (!op)
        return failure(ErrorCode::Malformed, u"\"op\" has to be get, put or delete"_s);
    entry.op = *op;
    Result<Key> key = Key::fromBytes(requiredBytes(reader, field::key));
    if (entry.op == RequestTrace::Kind::Put) {
        entry.value = requiredBytes(reader, field::value);
        entry.contentType = contentTypeOfEntry(reader);
        if (const auto seconds = reader.integer(field::ttlS, 1, maxTtl.count()))
            entry.ttl = std::chrono::seconds(*seconds);
        if (const auto end = reader.integer(field::expiresMs, 1, std::numeric_limits<qint64>::max()))
            entry.endsAt = WallTime{*end};
        if (entry.endsAt && entry.ttl == noTtl)
            reader.reject(field::expiresMs, u"given beside \"ttl_s\""_s);
    }
    if (entry.op != RequestTrace::Kind::Get) {
        entry.context = utf8In(reader, field::context);
        entry.ifMatch = utf8In(reader, field::ifMatch);
        entry.ifNoneMatch = utf8In(reader, field::ifNoneMatch);
        entry.idempotencyKey = utf8In(reader, field::idempotencyKey);
        entry.overwrites = reader.flagOr(verb_word::overwrite, false);
    }
    if (const auto problem = reader.problem())
        return failure(ErrorCode::Malformed,
                       reader.failed()
                           ? *problem
                           : u"it has a field that is unknown, or that its \"op\" does not take"_s);
    if (!key)
        return std::unexpected(key.error());
    entry.key = std::move(*key);
    return entry;
}

std::unexpected<Error> malformed(const QString& problem)
{
    return failure(ErrorCode::Malformed,
                   u"The batch cannot be understood: %1. Nothing was read or written."_s.arg(problem));
}

} // namespace

Error batchError(size_t entry, const Error& error)
{
    QString why = error.message;
    if (why.endsWith(u'.'))
        why.chop(1);
    return {error.code,
            u"Entry %1 of the batch (counted from 0): %2. No entry was carried out."_s.arg(entry).arg(why)};
}

Result<std::vector<BatchEntry>> parseBatchBody(const QByteArray& json)
{
    const auto object = bodyObject(json);
    if (!object)
        return malformed(object.error());
    const QJsonValue given = object->value(field::entries);
    if (!given.isArray() || object->size() != 1)
        return malformed(u"it has to be {\"entries\": [...]}"_s);
    const QJsonArray array = given.toArray();
    if (array.isEmpty())
        return malformed(u"it has no entries"_s);
    if (array.size() > maxBatchEntries)
        return failure(ErrorCode::TooLarge, u"The batch has %1 entries; up to %2 are allowed. Nothing was "
                                            "read or written. Send several batches."_s.arg(array.size())
                                                .arg(maxBatchEntries));
    std::vector<BatchEntry> entries;
    entries.reserve(static_cast<size_t>(array.size()));
    QSet<Key> keys;
    keys.reserve(array.size());
    for (const QJsonValue& each : array) {
        Result<BatchEntry> entry =
            each.isObject() ? entryFrom(each.toObject())
                            : Result<BatchEntry>(failure(ErrorCode::Malformed, u"it has to be an object"_s));
        if (entry && keys.contains(entry->key))
            entry = failure(ErrorCode::Malformed, u"an earlier entry has the same key"_s);
        if (!entry)
            return std::unexpected(batchError(entries.size(), entry.error()));
        keys.insert(entry->key);
        entries.push_back(std::move(*entry));
    }
    return entries;
}

} // namespace ringmaster
