// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/format.h"

#include "nodecore/base/key.h"
#include "nodecore/base/utf8.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/content_type.h"
#include "nodecore/protocol/words/field.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const QStringList formatNames{u"jsonl"_s,    u"csv"_s,  u"tsv"_s,       u"json"_s,
                              u"json-map"_s, u"xlsx"_s, u"redis-json"_s};

QByteArray csvField(const QByteArray& bytes)
{
    const bool plain = std::none_of(bytes.begin(), bytes.end(),
                                    [](char c) { return c == ',' || c == '"' || c == '\n' || c == '\r'; });
    // A byte order mark at the beginning of a file would be removed when it is read. After a quote it is
    // kept.
    if (plain && !beginsWithByteOrderMark(bytes))
        return bytes;
    QByteArray quoted = bytes;
    quoted.replace("\"", "\"\"");
    return '"' + quoted + '"';
}

void setValueFields(QJsonObject& object, const Record& record, qsizetype value)
{
    setBytesField(object, u"value"_s, record.values.at(value));
    if (const qint64 seconds = record.ttlOf(value).count(); seconds > 0)
        object.insert(u"ttl_s"_s, seconds);
    if (const qint64 end = record.ends.value(value); end > 0)
        object.insert(u"expires_ms"_s, end);
    if (const QByteArray type = record.contentTypes.value(value); !type.isEmpty())
        object.insert(field::contentType, QString::fromLatin1(type));
}

// Takes every type that a node stores, also one that is not TYPE/SUBTYPE, because an export may have it.
Result<QByteArray> typeFieldOf(const QJsonObject& object)
{
    const QJsonValue given = object.value(field::contentType);
    const std::optional<QByteArray> type = storedContentType(given.toString().toUtf8());
    if (type && (given.isString() || given.isUndefined() || given.isNull()))
        return *type;
    return failure(ErrorCode::Malformed,
                   u"\"content_type\" must be a string of up to %1 printable ASCII characters"_s.arg(
                       maxContentTypeBytes));
}

bool isMarkedStrict(const QJsonObject& object)
{
    return object.value("strict"_L1).toBool();
}

// Keeps `facts` empty while no value has one.
template <class Fact>
void setFactOfLast(QList<Fact>& facts, qsizetype values, const Fact& fact)
{
    if (fact == Fact{} && facts.isEmpty())
        return;
    facts.resize(values, Fact{});
    facts.last() = fact;
}

// Returns nothing if the field is invalid, and 0 if there is none.
std::optional<std::chrono::seconds> ttlFieldOf(const QJsonObject& object)
{
    const QJsonValue given = object.value("ttl_s"_L1);
    const std::chrono::seconds ttl(given.toInteger());
    return given.isUndefined() || (ttl.count() >= 1 && ttl <= maxTtl) ? std::optional(ttl) : std::nullopt;
}

QByteArray jsonLine(const Record& record)
{
    QJsonObject object;
    setBytesField(object, u"key"_s, record.key);
    if (record.values.size() == 1) {
        setValueFields(object, record, 0);
    } else {
        QJsonArray values;
        for (qsizetype value = 0; value < record.values.size(); ++value) {
            QJsonObject sibling;
            setValueFields(sibling, record, value);
            values.append(sibling);
        }
        object.insert(u"values"_s, values);
    }
    if (record.isStrict)
        object.insert(u"strict"_s, true);
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

} // namespace

WholeValue Record::whole(qsizetype value) const
{
    return {.bytes = values.at(value),
            .contentType = contentTypes.value(value),
            .ttl = ttlOf(value),
            .expiresMs = ends.value(value)};
}

void Record::noteStartOfTtls()
{
    if (countedAtMs == 0 && !ttls.isEmpty())
        countedAtMs = QDeadlineTimer::current().deadline();
}

WholeValue Record::wholeFrom(qsizetype value, QDeadlineTimer moment) const
{
    WholeValue rest = whole(value);
    if (countedAtMs != 0)
        rest.ttl = ttlAfter(rest.ttl, std::chrono::milliseconds(moment.deadline() - countedAtMs));
    return rest;
}

void Record::append(const WholeValue& value)
{
    values.append(value.bytes);
    setFactOfLast(ttls, values.size(), value.ttl);
    setFactOfLast(ends, values.size(), value.expiresMs);
    setFactOfLast(contentTypes, values.size(), value.contentType);
}

std::optional<RecordFormat> recordFormatNamed(const QString& name)
{
    const qsizetype at = formatNames.indexOf(name);
    return at < 0 ? std::nullopt : std::optional(static_cast<RecordFormat>(at));
}

QString nameOf(RecordFormat format)
{
    return formatNames.at(static_cast<qsizetype>(format));
}

std::optional<RecordFormat> recordFormatOfFile(const QString& fileName)
{
    const QString name = fileName.chopped(fileName.endsWith(u".gz", Qt::CaseInsensitive) ? 3 : 0);
    const QString ending = name.section(u'.', -1).toLower();
    if (!name.contains(u'.'))
        return std::nullopt;
    if (ending == "json"_L1 || ending == "ndjson"_L1)
        return RecordFormat::JsonLines;
    return recordFormatNamed(ending);
}

std::optional<RecordFormat> recordFormatOfLine(const QByteArray& firstLine)
{
    const qsizetype begins = firstLine.startsWith(utf8ByteOrderMark) ? utf8ByteOrderMark.size() : 0;
    if (firstLine.mid(begins).trimmed().startsWith('{'))
        return RecordFormat::JsonLines;
    if (firstLine.contains('\t'))
        return RecordFormat::Tsv;
    return firstLine.contains(',') ? std::optional(RecordFormat::Csv) : std::nullopt;
}

Result<void> checkIsPair(const Record& record)
{
    if (record.values.size() != 1)
        return failure(ErrorCode::Malformed,
                       u"it has %1 siblings, but this format has one value per key; use jsonl"_s.arg(
                           record.values.size()));
    if (!record.ttls.isEmpty())
        return failure(ErrorCode::Malformed,
                       u"it has a TTL, which this format cannot represent; use jsonl"_s);
    return {};
}

Result<QByteArray> formatRecord(RecordFormat format, const Record& record)
{
    if (format == RecordFormat::JsonLines)
        return jsonLine(record);
    if (const auto pair = checkIsPair(record); !pair)
        return std::unexpected(pair.error());
    const QByteArray& value = record.values.first();
    if (format == RecordFormat::Csv)
        return csvField(record.key) + ',' + csvField(value) + '\n';
    const auto breaks = [](char c) { return c == '\t' || c == '\n' || c == '\r'; };
    if (std::any_of(record.key.begin(), record.key.end(), breaks) ||
        std::any_of(value.begin(), value.end(), breaks))
        return failure(ErrorCode::Malformed,
                       u"it contains a tab or a line end, which tsv cannot represent; use jsonl or csv"_s);
    if (beginsWithByteOrderMark(record.key))
        return failure(
            ErrorCode::Malformed,
            u"the key begins with a byte order mark, which a reader of tsv may drop; use jsonl or csv"_s);
    return record.key + '\t' + value + '\n';
}

Result<Record> recordFromJson(const QByteArray& line, QStringView ttlField)
{
    QJsonParseError error;
    const QJsonObject object = documentFrom(line, &error).object();
    if (error.error != QJsonParseError::NoError)
        return failure(ErrorCode::Malformed, u"invalid JSON (%1)"_s.arg(error.errorString()));
    const auto key = bytesField(object, u"key"_s);
    if (!key)
        return failure(ErrorCode::Malformed, u"\"key\" or \"key_base64\" must be a string"_s);

    const bool hasSiblings = object.contains("values"_L1);
    QList<QJsonObject> values;
    for (const QJsonValue& each : object.value("values"_L1).toArray())
        values.append(each.toObject());
    if (!hasSiblings)
        values.append(object);
    if (values.isEmpty())
        return failure(ErrorCode::Malformed, u"\"values\" must be an array with at least one element"_s);
    if (hasSiblings && object.contains("ttl_s"_L1))
        return failure(ErrorCode::Malformed, u"\"ttl_s\" belongs into the elements of \"values\""_s);
    Record record{.key = *key, .values = {}, .isStrict = isMarkedStrict(object)};
    for (const QJsonObject& each : std::as_const(values)) {
        const auto value = bytesField(each, u"value"_s);
        if (!value)
            return failure(
                ErrorCode::Malformed,
                hasSiblings
                    ? u"each of \"values\" must be {\"value\": string} or {\"value_base64\": string}"_s
                    : u"\"value\" or \"value_base64\" must be a string"_s);
        auto ttl = ttlFieldOf(each);
        if (!ttl)
            return failure(ErrorCode::Malformed,
                           u"\"ttl_s\" must be a whole number from 1 to %1"_s.arg(maxTtl.count()));
        const qint64 end = ttlField == u"none" || ttlField == u"ttl_s"
                               ? 0
                               : std::max<qint64>(0, each.value("expires_ms"_L1).toInteger());
        if (ttlField == u"none") {
            ttl = std::chrono::seconds(0);
        } else if (end > 0) {
            ttl = std::min(
                std::chrono::ceil<std::chrono::seconds>(Ttl(end - QDateTime::currentMSecsSinceEpoch())),
                maxTtl);
            if (ttl->count() <= 0)
                continue;
        }
        record.append({.bytes = *value,
                       .contentType = typeFieldOf(each).value_or(QByteArray()),
                       .ttl = *ttl,
                       .expiresMs = end});
    }
    return Key::fromBytes(record.key).transform([&record](const Key&) { return record; });
}

Result<void> readTypeAndKind(const QJsonObject& object, Record& record)
{
    record.isStrict = isMarkedStrict(object);
    return typeFieldOf(object).transform([&record](const QByteArray& type) {
        if (!record.values.isEmpty())
            setFactOfLast(record.contentTypes, record.values.size(), type);
    });
}

Result<Record> recordFrom(const QByteArray& key, const QList<QByteArray>& values)
{
    auto valid = Key::fromBytes(key);
    if (!valid)
        return std::unexpected(valid.error());
    return Record{key, values, 0};
}

} // namespace ringmaster
