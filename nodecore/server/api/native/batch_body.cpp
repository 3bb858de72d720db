// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/batch_body.h"

#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/request_words.h"
#include "nodecore/server/api/body_reader.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Reads the fields of one entry. Unlike BodyReader it does not change the object, which would copy all
// values.
class EntryReader {
public:
    explicit EntryReader(const QJsonObject& object)
        : m_object(object)
    {}

    std::optional<QString> text(QLatin1StringView name)
    {
        if (m_read == m_object.size())
            return std::nullopt; // most entries have few fields
        const QJsonValue value = m_object.value(name);
        if (value.isUndefined())
            return std::nullopt;
        ++m_read;
        if (!value.isString())
            fail(u"\"%1\" has to be a text"_s.arg(name));
        return value.toString();
    }
    std::optional<QByteArray> utf8(QLatin1StringView name)
    {
        const std::optional<QString> value = text(name);
        return value ? std::optional(value->toUtf8()) : std::nullopt;
    }
    Ttl ttl()
    {
        const QJsonValue value =
            m_read == m_object.size() ? QJsonValue(QJsonValue::Undefined) : m_object.value(field::ttlS);
        if (value.isUndefined())
            return noTtl;
        ++m_read;
        const std::chrono::seconds given(value.toInteger());
        if (given.count() >= 1 && given <= maxTtl)
            return given;
        fail(u"\"%1\" has to be a whole number from 1 to %2"_s.arg(field::ttlS).arg(maxTtl.count()));
        return noTtl;
    }
    // Reads the field with this name or, for any bytes, with the suffix "_base64".
    QByteArray bytes(const QString& name)
    {
        ++m_read;
        std::optional<QByteArray> value = bytesField(m_object, name);
        if (!value)
            fail(u"it needs either \"%1\", a text, or \"%1_base64\""_s.arg(name));
        return value ? std::move(*value) : QByteArray();
    }
    void fail(const QString& problem)
    {
        if (m_problem.isEmpty())
            m_problem = problem;
    }
    // Returns the first problem; empty: there is none. A field that was not read is a problem.
    QString problem()
    {
        if (m_problem.isEmpty() && m_read != m_object.size())
            fail(u"it has a field that is unknown, or that its \"op\" does not take"_s);
        return m_problem;
    }

private:
    const QJsonObject& m_object;
    qsizetype m_read = 0; // fields
    QString m_problem;
};

Result<BatchEntry> entryFrom(const QJsonObject& object)
{
    static const QString keyName = field::key;
    static const QString valueName = field::value;
    EntryReader reader(object);
    BatchEntry entry;
    const auto op = valueOf<RequestTrace::Kind>(reader.text(field::op).value_or(QString()));
    if (!op)
        return failure(ErrorCode::Malformed, u"\"op\" has to be get, put or delete"_s);
    entry.op = *op;
    Result<Key> key = Key::fromBytes(reader.bytes(keyName));
    if (entry.op == RequestTrace::Kind::Put) {
        entry.value = reader.bytes(valueName);
        entry.ttl = reader.ttl();
    }
    if (entry.op != RequestTrace::Kind::Get) {
        entry.context = reader.utf8(field::context);
        entry.ifMatch = reader.utf8(field::ifMatch);
        entry.ifNoneMatch = reader.utf8(field::ifNoneMatch);
        entry.idempotencyKey = reader.utf8(field::idempotencyKey);
    }
    if (const QString problem = reader.problem(); !problem.isEmpty())
        return failure(ErrorCode::Malformed, problem);
    if (!key)
        return tl::make_unexpected(key.error());
    entry.key = std::move(*key);
    return entry;
}

tl::unexpected<Error> malformed(const QString& problem)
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
            return tl::make_unexpected(batchError(entries.size(), entry.error()));
        keys.insert(entry->key);
        entries.push_back(std::move(*entry));
    }
    return entries;
}

} // namespace ringmaster
