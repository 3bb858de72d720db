// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/json_layout.h"

#include "nodecore/admin/bulk/files/column_meaning.h"
#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/json_text.h"
#include "nodecore/base/json_document.h"
#include "nodecore/engine/version/expiry.h"

#include <QJsonObject>

#include <algorithm>
#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int deepestAttribute = 32; // DynamoDB's own limit

std::optional<QByteArray> plainJsonOf(const QByteArray& type, QByteArrayView value, int depth);

std::optional<QByteArray> plainAttribute(QByteArrayView attribute, int depth)
{
    const jsontext::Members typed = jsontext::membersOf(attribute);
    return typed.names.size() == 1 && depth <= deepestAttribute
               ? plainJsonOf(typed.names[0], typed.values[0], depth + 1)
               : std::nullopt;
}

std::optional<QByteArray> plainJsonOf(const QByteArray& type, QByteArrayView value, int depth)
{
    if (type == "S" || type == "B" || type == "BOOL" || type == "SS" || type == "BS")
        return value.toByteArray();
    if (type == "N" || type == "NULL")
        return type == "N" ? jsontext::bytesOf(value) : QByteArray("null");
    const bool isMap = type == "M" && value.startsWith('{');
    if (!isMap && !((type == "L" || type == "NS") && value.startsWith('[')))
        return std::nullopt;
    const jsontext::Members parts =
        isMap ? jsontext::membersOf(value) : jsontext::Members{{}, jsontext::itemsOf(value)};
    QByteArrayList plain;
    for (const QByteArrayView part : parts.values) {
        const auto one = type == "NS" ? jsontext::bytesOf(part) : plainAttribute(part, depth);
        if (!one)
            return std::nullopt;
        const bool isBinary = depth == 0 && jsontext::membersOf(part).names.contains("B");
        plain.append(isMap ? jsontext::quoted(parts.names[plain.size()] + (isBinary ? "_base64" : "")) + ':' +
                                 *one
                           : *one);
    }
    return isMap ? '{' + plain.join(',') + '}' : '[' + plain.join(',') + ']';
}

// Items as DynamoDB exports them, where each attribute names its type: {"price": {"N": "4.20"}}. Pure.
// Returns the item as an ordinary JSON object; nothing if it is no item. A binary attribute NAME of the item
// itself becomes NAME_base64.
std::optional<QByteArray> plainJsonOfItem(QByteArrayView item)
{
    const auto plain = plainJsonOf("M", item, 0);
    return plain && *plain != "{}" && jsontext::validate(*plain) ? plain : std::nullopt;
}

qsizetype fieldNamed(const QByteArrayList& names, QStringList wanted)
{
    for (qsizetype at = wanted.size(); at > 0; --at)
        wanted.insert(at, wanted[at - 1] + u"_base64"_s);
    return columnNamed(names, wanted);
}

Result<QByteArray> bytesOfField(const QByteArray& name, QByteArrayView json)
{
    const auto bytes = jsontext::bytesOf(json);
    if (!bytes)
        return failure(ErrorCode::Malformed,
                       u"\"%1\" is null, or has half a surrogate pair"_s.arg(nameList({name})));
    if (!name.toLower().endsWith("base64"))
        return *bytes;
    const auto decoded = QByteArray::fromBase64Encoding(*bytes, QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded || !json.startsWith('"'))
        return failure(ErrorCode::Malformed, u"\"%1\" is not base64"_s.arg(nameList({name})));
    return *decoded;
}

Result<QByteArray> keyOfField(const QByteArray& name, QByteArrayView json)
{
    if (json.startsWith('{') || json.startsWith('['))
        return failure(ErrorCode::Malformed, u"a key must be a string or a number"_s);
    return bytesOfField(name, json);
}

// The field of our own exports is as strict as the API's, where 0 does not mean "never".
bool isOwnTtl(QByteArrayView json)
{
    const double seconds = json.toDouble();
    return seconds >= 1 && seconds <= static_cast<double>(maxTtl.count()) && seconds == std::floor(seconds);
}

// The fields of our own exports beside key, value and expiry.
bool namesTypeOrKind(const QByteArray& name)
{
    return name == "content_type" || name == "strict";
}

// Parses only these fields, because the value may be large.
QJsonObject typeAndKindIn(const jsontext::Members& members)
{
    QByteArrayList found;
    for (qsizetype at = 0; at < members.names.size(); ++at) {
        if (namesTypeOrKind(members.names[at]))
            found.append(jsontext::quoted(members.names[at]) + ':' + members.values[at].toByteArray());
    }
    return documentFrom('{' + found.join(',') + '}').object();
}

Result<Record> recordOfPair(const QByteArray& key, QByteArrayView value)
{
    if (value == "null")
        return failure(ErrorCode::Malformed, u"the value of %1 is null"_s.arg(nameList({key})));
    return bytesOfField("value", value).and_then([&](const QByteArray& bytes) {
        return recordFrom(key, {bytes});
    });
}

} // namespace

bool JsonLayout::isRecord(const jsontext::Members& members) const
{
    const QStringList wanted = m_options.key.split(u'+', Qt::SkipEmptyParts) << u"key"_s << u"value"_s;
    return fieldNamed(members.names, wanted) >= 0 ||
           (members.names == QByteArrayList{"Item"} && members.values[0].startsWith('{'));
}

void JsonLayout::place(const QByteArrayList& names, bool isItem)
{
    m_names = names;
    m_key.clear();
    for (const QString& name :
         m_options.key.split(columnNamed(names, {m_options.key}) >= 0 ? u'\0' : u'+', Qt::SkipEmptyParts))
        m_key.append(fieldNamed(names, {name}));
    // With a sort key, the partition key alone would put many items under one key.
    const bool mayUseId = (isItem || m_options.rowAsJson) && columnNamed(names, {u"sk"_s, u"sortkey"_s}) < 0;
    if (m_key.isEmpty())
        m_key = {
            fieldNamed(names, mayUseId ? QStringList{u"key"_s, u"pk"_s, u"id"_s} : QStringList{u"key"_s})};
    const bool isChosen = !m_options.value.isEmpty();
    m_value = m_options.rowAsJson ? -1
                                  : fieldNamed(names, isChosen ? QStringList{m_options.value}
                                                               : QStringList{u"values"_s, u"value"_s});
    m_isWholeObject = m_options.rowAsJson || (isItem && !isChosen && m_value < 0);
    m_origin = originOf(names);
    const bool isFirst = !std::exchange(m_findings.hasHeader, true);
    placeExpiry();
    if (isFirst && !isItem)
        adoptPair();
    if (!m_pairKey.isEmpty() && m_key == QList<qsizetype>{-1})
        m_key = {names.indexOf(m_pairKey)};
    if (!m_pairValue.isEmpty() && m_value < 0 && !m_isWholeObject)
        m_value = names.indexOf(m_pairValue);
    const QByteArray valueName = names.value(m_value);
    m_hasTypeOrKind = (valueName == "value" || valueName == "value_base64" || valueName == "values") &&
                      std::ranges::any_of(names, namesTypeOrKind);
    const bool isReadable = !m_key.contains(-1) && (m_value >= 0 || m_isWholeObject);
    for (qsizetype at = 0; at < names.size() && isReadable; ++at) {
        if (m_ttl >= 0 && names.contains("ttl_s") && (names[at] == "ttl_s" || names[at] == "expires_ms"))
            continue;
        if (at == m_ttl)
            m_findings.note(u"The values expire as the field %1 says."_s.arg(nameList({names[at]})));
        else if (at != m_ttl && at != m_value && !m_key.contains(at) && !m_isWholeObject &&
                 !(m_hasTypeOrKind && namesTypeOrKind(names[at])))
            m_findings.note(u"The field %1 is left out."_s.arg(nameList({names[at]})));
    }
    if (isFirst)
        noteFirstRecord();
}

void JsonLayout::placeExpiry()
{
    m_ttl = m_options.ttl == u"none"
                ? -1
                : columnNamed(m_names, {m_options.ttl.isEmpty() ? u"ttl_s"_s : m_options.ttl});
    if (m_options.ttl.isEmpty() && m_ttl >= 0 && m_names.contains("expires_ms")) // as in an export
        m_ttl = m_names.indexOf("expires_ms");
    // Where the user has chosen the value, a field "expires" may well be about something else.
    const bool isDetected = m_options.ttl.isEmpty() && !m_options.rowAsJson && m_options.value.isEmpty();
    for (qsizetype at = 0; at < m_names.size() && isDetected && m_ttl < 0; ++at) {
        if (!m_key.contains(at) && m_names[at] != m_pairValue && namesExpiry(m_names[at]))
            m_ttl = at;
    }
    if (m_ttl >= 0)
        m_expiry = ExpiryColumn(m_names[m_ttl]);
}

// Only the first record decides, so that a later one with a misspelt field stays an error.
void JsonLayout::adoptPair()
{
    const bool lacksKey = m_options.key.isEmpty() && m_key.contains(-1);
    const bool lacksValue = m_options.value.isEmpty() && m_value < 0 && !m_isWholeObject;
    if (m_names.size() == 2 && lacksKey && lacksValue && m_options.ttl.isEmpty())
        m_ttl = -1; // of "domain" and "expires", the second is the value
    QList<qsizetype> fields;
    for (qsizetype at = 0; at < m_names.size(); ++at) {
        if (at != m_ttl && m_names[at] != "ttl_s" && (lacksKey || !namesTypeOrKind(m_names[at])))
            fields.append(at);
    }
    if (fields.size() != 2 || m_key.size() != 1 || (!lacksKey && !lacksValue))
        return;
    fields.removeOne(m_value);
    const qsizetype identifier = identifierAmong(m_names, fields);
    const qsizetype key = lacksKey ? likelyKeyAmong(m_names, fields) : m_key.first();
    if (!fields.removeOne(key))
        return;
    if (lacksKey) {
        m_pairKey = m_names[key];
        m_findings.note(u"The keys are in the field %1."_s.arg(nameList({m_pairKey})));
        if ((identifier >= 0 && identifier != key) || meaningOf(m_pairKey).kind == ColumnKind::Content)
            m_findings.refuse(
                u"The names of the fields (%1) do not say which has the keys."_s.arg(nameList(m_names)),
                u"--key-column"_s);
    }
    if (lacksValue && m_names[fields.first()] == "removed")
        m_findings.refuse(
            u"The file is the receipt of a delete, and has no values. \"ringctl undo --receipt\" takes it."_s);
    if (lacksValue) {
        m_pairValue = m_names[fields.first()];
        m_findings.note(u"The values are in the field %1."_s.arg(nameList({m_pairValue})));
    }
}

void JsonLayout::noteFirstRecord()
{
    m_findings.firstRow = m_names;
    m_findings.keyColumns = m_key;
    m_findings.valueColumn = m_value;
    if (m_ttl < 0 && !m_options.ttl.isEmpty() && m_options.ttl != u"none")
        m_findings.note(u"The first record has no field %1, and does not expire."_s.arg(m_options.ttl));
    if ((!m_options.value.isEmpty() && m_value < 0) || (!m_options.key.isEmpty() && m_key.contains(-1)))
        m_findings.refuse(u"The first record lacks a chosen field; it has %1."_s.arg(nameList(m_names)));
}

JsonLayout::Origin JsonLayout::originOf(const QByteArrayList& names)
{
    const auto has = [&names](const QString& name) { return columnNamed(names, {name}) >= 0; };
    if (names.contains("key") && names.contains("mod_revision"))
        return Origin::Etcd;
    return has(u"flags"_s) && has(u"key"_s) && has(u"value"_s) ? Origin::Consul : Origin::Unknown;
}

void JsonLayout::doubtBase64(const jsontext::Members& members)
{
    const bool isEtcd = m_origin == Origin::Etcd;
    if (m_origin == Origin::Unknown || m_options.base64 || m_isWholeObject)
        return;
    const auto decoded = bytesOfField("base64", members.values.value(isEtcd ? m_key.first() : m_value));
    if (decoded && !decoded->isEmpty())
        m_findings.refuse(
            u"The file looks like an export of %1, which has base64."_s.arg(isEtcd ? u"etcd"_s : u"Consul"_s),
            u"--base64 %1 to decode it, or --base64 none"_s.arg(isEtcd ? u"both"_s : u"values"_s));
}

// An export names the lease of a key, but not the time that it has left.
bool JsonLayout::hasLease(const jsontext::Members& members) const
{
    const qsizetype lease = m_origin == Origin::Etcd ? m_names.indexOf("lease") : -1;
    return lease >= 0 && m_ttl < 0 && m_options.ttl != u"none" && members.values[lease] != "0";
}

Result<QByteArray> JsonLayout::valueOf(QByteArrayView object, const jsontext::Members& members) const
{
    if (m_isWholeObject)
        return bytesOfField({}, object);
    // For an empty value, etcd writes no field, and Consul writes null.
    if (m_value < 0 || (m_origin == Origin::Consul && m_options.base64 && members.values[m_value] == "null"))
        return QByteArray();
    return bytesOfField(m_names[m_value], members.values[m_value]);
}

std::optional<Result<Record>> JsonLayout::recordOfObject(QByteArrayView object,
                                                         const jsontext::Members& members, bool isItem)
{
    if (members.names != m_names)
        place(members.names, isItem);
    if (m_key.contains(-1))
        return failure(ErrorCode::Malformed,
                       u"no \"%1\" among the fields %2; choose it with --key-column"_s.arg(
                           nameList({m_pairKey.isEmpty() ? "key" : m_pairKey}), nameList(m_names)));
    if (m_value < 0 && !m_isWholeObject && (m_origin != Origin::Etcd || !m_options.value.isEmpty()))
        return failure(ErrorCode::Malformed,
                       u"no \"%1\" among the fields %2; give --value-column or --row-as-json"_s.arg(
                           nameList({m_pairValue.isEmpty() ? "value" : m_pairValue}), nameList(m_names)));
    if (m_options.value.isEmpty() && m_names.value(m_value) == "values") {
        if (m_ttl >= 0 || !m_options.key.isEmpty())
            return failure(ErrorCode::Malformed,
                           u"\"values\" needs \"key\" beside it, and \"ttl_s\" in its elements"_s);
        if (m_names.contains("content_type"))
            m_findings.note(u"The field content_type is left out beside \"values\"."_s);
        return recordFromJson(object.toByteArray(), m_options.ttl);
    }
    if (m_ttl >= 0 && m_names[m_ttl] == "ttl_s" && !isOwnTtl(members.values[m_ttl]))
        return failure(ErrorCode::Malformed,
                       u"\"ttl_s\" must be a whole number from 1 to %1"_s.arg(maxTtl.count()));
    QByteArrayList key;
    for (const qsizetype at : std::as_const(m_key)) {
        const auto part = keyOfField(m_names[at], members.values[at]);
        if (!part)
            return std::unexpected(part.error());
        key.append(*part);
    }
    doubtBase64(members);
    if (hasLease(members)) {
        const QByteArrayView name = members.values[m_names.indexOf("key")];
        return m_findings.leaveOut(
            u"Keys with a lease of etcd are left out; --ttl-column none stores them for ever"_s,
            bytesOfField("base64", name).value_or(name.toByteArray()));
    }
    if (m_origin == Origin::Etcd && m_value < 0)
        m_findings.note(
            u"Keys without a value get an empty one. An export with --keys-only has no values at all."_s);
    const auto value = valueOf(object, members);
    const Result<ColumnExpiry> expiry =
        m_ttl < 0 ? ColumnExpiry()
                  : m_expiry.expiryIn(jsontext::bytesOf(members.values[m_ttl]).value_or(QByteArray()));
    if (!value || !expiry)
        return std::unexpected(value ? expiry.error() : value.error());
    Result<Record> record = recordFrom(key.join(':'), {});
    if (!record || expiry->ttl.count() < 0)
        return record;
    record->append({.bytes = *value, .ttl = expiry->ttl, .expiresMs = expiry->expiresMs});
    if (m_hasTypeOrKind && !readTypeAndKind(typeAndKindIn(members), *record))
        m_findings.note(u"The field content_type is left out where it is no content type."_s);
    return record;
}

std::optional<Result<Record>> JsonLayout::recordOf(QByteArrayView json)
{
    if (const auto valid = jsontext::validate(json); !valid)
        return std::unexpected(valid.error());
    if (json.startsWith('[')) {
        const QList<QByteArrayView> pair = jsontext::itemsOf(json);
        if (pair.size() != 2)
            return failure(ErrorCode::Malformed,
                           u"an array of %1, not a pair of key and value"_s.arg(pair.size()));
        return keyOfField("key", pair[0]).and_then([&](const QByteArray& key) {
            return recordOfPair(key, pair[1]);
        });
    }
    const jsontext::Members members = jsontext::membersOf(json);
    const bool isWrapped = members.names.size() == 1 && members.names[0] == "Item";
    const auto item = members.values.value(0).startsWith('{')
                          ? plainJsonOfItem(isWrapped ? members.values[0] : json)
                          : std::nullopt;
    if (!item)
        return recordOfObject(json, members, false);
    m_findings.note(u"DynamoDB's attributes become plain JSON."_s);
    return recordOfObject(*item, jsontext::membersOf(*item), true);
}

Result<Record> JsonLayout::recordOfMember(QByteArrayView member) const
{
    const QByteArray object = '{' + member.toByteArray() + '}';
    if (const auto valid = jsontext::validate(object); !valid)
        return std::unexpected(valid.error());
    const jsontext::Members pair = jsontext::membersOf(object);
    if (m_options.value.isEmpty())
        return recordOfPair(pair.names.value(0), pair.values.value(0));
    const jsontext::Members fields = jsontext::membersOf(pair.values.value(0));
    const qsizetype chosen = columnNamed(fields.names, {m_options.value});
    if (chosen < 0)
        return failure(ErrorCode::Malformed, u"the value has no field \"%1\""_s.arg(m_options.value));
    return recordOfPair(pair.names.value(0), fields.values[chosen]);
}

} // namespace ringmaster
