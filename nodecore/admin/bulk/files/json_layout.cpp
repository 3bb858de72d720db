// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/json_layout.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/dynamo_item.h"
#include "nodecore/engine/version/expiry.h"

#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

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
    m_ttl = m_options.ttl == u"none"
                ? -1
                : columnNamed(names, {m_options.ttl.isEmpty() ? u"ttl_s"_s : m_options.ttl});
    for (qsizetype at = 0; at < names.size() && !m_key.contains(-1) && (m_value >= 0 || m_isWholeObject);
         ++at) {
        if (m_key.contains(at) || at == m_value)
            continue;
        if (m_ttl < 0 && m_options.ttl.isEmpty() && !m_options.rowAsJson && !isChosen &&
            namesExpiry(names[at]))
            m_ttl = at;
        if (at == m_ttl && names[at] != "ttl_s")
            m_findings.note(u"The values expire as the field %1 says."_s.arg(nameList({names[at]})));
        else if (at != m_ttl && !m_isWholeObject)
            m_findings.note(u"The field %1 is left out."_s.arg(nameList({names[at]})));
    }
    if (std::exchange(m_findings.hasHeader, true))
        return;
    m_findings.firstRow = names;
    m_findings.keyColumns = m_key;
    m_findings.valueColumn = m_value;
    if (m_ttl < 0 && !m_options.ttl.isEmpty() && m_options.ttl != u"none")
        m_findings.note(u"The first record has no field %1, and does not expire."_s.arg(m_options.ttl));
    if ((isChosen && m_value < 0) || (!m_options.key.isEmpty() && m_key.contains(-1)))
        m_findings.refuse(u"The first record lacks a chosen field; it has %1."_s.arg(nameList(names)));
}

Result<Record> JsonLayout::recordOfObject(QByteArrayView object, const jsontext::Members& members,
                                          bool isItem)
{
    if (members.names != m_names)
        place(members.names, isItem);
    if (m_key.contains(-1))
        return failure(
            ErrorCode::Malformed,
            u"no \"key\" among the fields %1; choose it with --key-column"_s.arg(nameList(m_names)));
    if (m_value < 0 && !m_isWholeObject)
        return failure(ErrorCode::Malformed,
                       u"no \"value\" among the fields %1; give --value-column or --row-as-json"_s.arg(
                           nameList(m_names)));
    if (m_options.value.isEmpty() && m_names.value(m_value) == "values") {
        if (m_ttl >= 0 || !m_options.key.isEmpty())
            return failure(ErrorCode::Malformed,
                           u"\"values\" needs \"key\" beside it, and \"ttl_s\" in its elements"_s);
        return recordFromJson(object.toByteArray());
    }
    if (m_ttl >= 0 && m_names[m_ttl] == "ttl_s" && !isOwnTtl(members.values[m_ttl]))
        return failure(ErrorCode::Malformed,
                       u"\"ttl_s\" must be a whole number from 1 to %1"_s.arg(maxTtl.count()));
    QByteArrayList key;
    for (const qsizetype at : std::as_const(m_key)) {
        const auto part = keyOfField(m_names[at], members.values[at]);
        if (!part)
            return tl::make_unexpected(part.error());
        key.append(*part);
    }
    const auto value =
        m_isWholeObject ? bytesOfField({}, object) : bytesOfField(m_names[m_value], members.values[m_value]);
    const auto ttl = m_ttl < 0 ? Result<std::chrono::seconds>(0)
                               : ttlInColumn(m_names[m_ttl],
                                             jsontext::bytesOf(members.values[m_ttl]).value_or(QByteArray()));
    if (!value || !ttl)
        return tl::make_unexpected(value ? ttl.error() : value.error());
    Result<Record> record = recordFrom(key.join(':'), {});
    if (record && ttl->count() >= 0)
        record->append(*value, *ttl);
    return record;
}

Result<Record> JsonLayout::recordOf(QByteArrayView json)
{
    if (const auto valid = jsontext::validate(json); !valid)
        return tl::make_unexpected(valid.error());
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
        return tl::make_unexpected(valid.error());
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
