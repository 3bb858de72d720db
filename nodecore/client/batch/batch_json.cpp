// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/batch/batch_json.h"

#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/protocol/words/verb_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QByteArray batchBody(const QList<ClientBatchEntry>& entries)
{
    JsonWriter json(64 * 1024);
    json.beginObject();
    json.name(field::entries);
    json.beginArray();
    for (const ClientBatchEntry& entry : entries) {
        json.beginObject();
        json.textField(field::op, QByteArrayView(wordOf(entry.op)));
        json.bytesField(field::key, entry.key.bytes());
        if (entry.op == RequestTrace::Kind::Put)
            json.bytesField(field::value, entry.value.bytes);
        if (!entry.value.contentType.isEmpty()) // as in a single write, which may be this entry's retry
            json.textField(field::contentType, QString::fromLatin1(crdt::asCopy(entry.value.contentType)));
        if (entry.value.ttl.count() > 0)
            json.integerField(field::ttlS, entry.value.ttl.count());
        if (entry.value.ttl.count() > 0 && entry.value.expiresMs > 0)
            json.integerField(field::expiresMs, entry.value.expiresMs);
        if (entry.ifUnchanged)
            json.textField(field::ifMatch, QByteArrayView(entry.ringContext));
        else if (!entry.ringContext.isEmpty() || entry.op == RequestTrace::Kind::Delete) // even an empty one
            json.textField(field::context, QByteArrayView(entry.ringContext));
        if (entry.overwrites)
            json.booleanField(verb_word::overwrite, true);
        if (!entry.idempotencyId.isEmpty())
            json.textField(field::idempotencyKey, QByteArrayView(entry.idempotencyId));
        json.endObject();
    }
    json.endArray();
    json.endObject();
    return json.take();
}

namespace {

// A result that cannot be understood says nothing about the others.
ClientResult<ClientValue> notUnderstood(const QString& problem, const ClientBatchEntry& entry)
{
    ClientError error;
    error.word = ErrorWord::BadAnswer;
    error.message = u"The node's answer was not understood: %1."_s.arg(problem);
    error.mayExist = entry.op != RequestTrace::Kind::Get;
    return std::unexpected(error);
}

ClientResult<ClientValue> resultFrom(const QJsonObject& object, const ClientBatchEntry& entry)
{
    const int status = object.value(field::status).toInt();
    if (status == 0)
        return notUnderstood(u"a result has no status"_s, entry);
    const bool isAbsent = entry.op == RequestTrace::Kind::Get && status == httpStatusOf(ErrorWord::Absent);
    if (status != 200 && !isAbsent)
        return std::unexpected(errorFrom(status, object));
    if (!isAbout(object, entry.key.bytes()))
        return notUnderstood(u"a result is for another key"_s, entry);
    if (isAbsent) {
        ClientValue absent;
        absent.context = object.value(field::context).toString().toLatin1();
        if (object.contains(field::version))
            absent.version = 0;
        return absent;
    }
    auto value = batchedValueFrom(object);
    if (!value)
        return notUnderstood(value.error(), entry);
    return std::move(*value);
}

} // namespace

Parsed<QList<ClientResult<ClientValue>>> batchResultsFrom(const QJsonObject& object,
                                                          const QList<ClientBatchEntry>& entries)
{
    const QJsonArray array = object.value(field::results).toArray();
    if (array.size() != entries.size())
        return std::unexpected(u"it has %1 results for %2 entries"_s.arg(array.size()).arg(entries.size()));
    QList<ClientResult<ClientValue>> results;
    results.reserve(array.size());
    for (qsizetype i = 0; i < array.size(); ++i)
        results.append(resultFrom(array.at(i).toObject(), entries.at(i)));
    return results;
}

} // namespace ringmaster
