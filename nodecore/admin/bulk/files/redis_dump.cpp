// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/redis_dump.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/base/decimal.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/protocol/redis_database.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Returns the JSON of the first of these fields that the entry has; empty if it has none.
QByteArrayView entryField(const jsontext::Members& entry, std::initializer_list<const char*> names)
{
    for (const char* name : names) {
        if (const qsizetype at = entry.names.indexOf(name); at >= 0)
            return entry.values[at];
    }
    return {};
}

// Returns nothing if the field is no string. Some tools write the type in capitals.
std::optional<QByteArray> redisTypeOf(const jsontext::Members& entry)
{
    const QByteArrayView type = entryField(entry, {"type"});
    if (!type.startsWith('"'))
        return std::nullopt;
    return jsontext::bytesOf(type).value_or(QByteArray()).toLower();
}

bool isRedisEntry(const jsontext::Members& entry)
{
    static const QByteArrayList types{"string", "hash", "set", "list", "zset", "stream", "json", "rejson-rl"};
    return types.contains(redisTypeOf(entry).value_or(QByteArray())) &&
           !entryField(entry, {"value", "hash", "members", "values", "entries"}).isEmpty();
}

// Returns the sentence about keys of this type; empty if the type is imported.
QString leftOutTypeWarning(const QByteArray& type)
{
    if (traitsOfRedisType(type) || type == "none")
        return {};
    if (type == "list")
        return u"Lists are left out"_s;
    if (type == "zset")
        return u"Sorted sets are left out"_s;
    return type == "stream" ? u"Streams are left out"_s : u"Keys with the type of a module are left out"_s;
}

Result<QByteArray> redisStringOf(QByteArrayView json)
{
    const bool isScalar = !json.startsWith('{') && !json.startsWith('[');
    if (const std::optional<QByteArray> bytes = isScalar ? jsontext::bytesOf(json) : std::nullopt)
        return *bytes;
    return failure(ErrorCode::Malformed, u"%1 is no string"_s.arg(nameList({json.toByteArray()})));
}

Result<crdt::Value> hashOrSetOf(crdt::Type type, QByteArrayView json)
{
    const bool isHash = traitsOf(type).itemsHaveValues;
    if (!json.startsWith(isHash ? '{' : '['))
        return failure(ErrorCode::Malformed, isHash ? u"the value of a hash must be an object"_s
                                                    : u"the value of a set must be an array"_s);
    const jsontext::Members fields = jsontext::membersOf(json);
    const QList<QByteArrayView> strings = isHash ? fields.values : jsontext::itemsOf(json);
    std::map<QByteArray, QByteArray> sorted;
    for (qsizetype at = 0; at < strings.size(); ++at) {
        const Result<QByteArray> bytes = redisStringOf(strings[at]);
        if (!bytes)
            return std::unexpected(bytes.error());
        if (isHash)
            sorted[fields.names[at]] = *bytes;
        else
            sorted[*bytes] = {};
    }
    crdt::Value value{.type = type};
    for (const auto& [name, bytes] : sorted)
        value.items.push_back({.name = name, .bytes = bytes});
    return value;
}

// Returns nothing if the key had vanished when the tool read its value. Redis has no empty hashes or sets.
Result<std::optional<WholeValue>> redisValueOf(const QByteArray& type, const jsontext::Members& entry)
{
    using Found = std::optional<WholeValue>;
    const QByteArrayView json = entryField(entry, {"value", "hash", "members"});
    const KindTraits* kind = traitsOfRedisType(type); // null for "none"
    if (!kind || json == "null")
        return Found();
    if (json.isEmpty())
        return failure(ErrorCode::Malformed,
                       u"no \"value\" among the fields %1"_s.arg(nameList(entry.names)));
    if (!kind->type)
        return redisStringOf(json).transform([](const QByteArray& bytes) { return Found({.bytes = bytes}); });
    return hashOrSetOf(*kind->type, json).transform([](const crdt::Value& value) {
        if (value.items.empty())
            return Found();
        return Found({.bytes = crdt::toJson(value), .contentType = crdt::contentTypeOf(value.type)});
    });
}

} // namespace

RedisDump::Form RedisDump::formOf(QByteArrayView sample)
{
    // rdbtools and librdb differ in what they write before a key.
    static const QRegularExpression untyped(uR"(\A\[\{(\r\n|\n {4})["][^\r\n]*?":["\[{])"_s);
    const bool isArray = sample.startsWith('[');
    const jsontext::Members first =
        jsontext::membersOf(isArray ? jsontext::itemsOf(sample).value(0) : sample);
    if (first.names.contains("key") && isRedisEntry(first))
        return Form::Entries;
    if (!isArray)
        return isRedisEntry(jsontext::membersOf(first.values.value(0))) ? Form::Map : Form::None;
    const bool hasKeyField = columnNamed(first.names, {u"key"_s}) >= 0;
    return !hasKeyField && QString::fromLatin1(sample).contains(untyped) ? Form::Untyped : Form::None;
}

Result<ColumnExpiry> RedisDump::expiryOf(const jsontext::Members& entry) const
{
    // RIOT writes a Unix time in milliseconds as "ttl". Any smaller number is a duration in seconds.
    constexpr double firstSecondsMoment = 1e9;
    constexpr double firstMillisecondsMoment = 1e12;
    if (m_options.ttl == u"none")
        return ColumnExpiry();
    if (const auto moment = jsontext::bytesOf(entryField(entry, {"expireat", "expiration", "absoluteTTL"})))
        return m_moment.expiryIn(*moment);
    const QByteArray ttl = jsontext::bytesOf(entryField(entry, {"ttl"})).value_or(QByteArray());
    // Redis answers 0 in a key's last half second, and -2 after it.
    if (ttl == "0" || ttl == "-2")
        return ColumnExpiry{.ttl = std::chrono::seconds(-1)};
    if (ttl.toDouble() >= firstSecondsMoment && ttl.toDouble() < firstMillisecondsMoment)
        return failure(ErrorCode::Malformed,
                       u"a TTL of %1 s is longer than ten years; --ttl-column none ignores all TTLs"_s.arg(
                           nameList({ttl})));
    return m_ttl.expiryIn(ttl);
}

// The names are those under which the Redis port stores the keys of its databases.
Result<QByteArray> RedisDump::storedKeyOf(const QByteArray& name, const jsontext::Members& entry)
{
    const QByteArray text = jsontext::bytesOf(entryField(entry, {"db"})).value_or("0");
    const qint64 database = exactDecimal(text).value_or(-1);
    if (database < 0 || database >= respDatabaseCount)
        return failure(ErrorCode::Malformed,
                       u"\"db\" is %1, but the databases are 0 to %2"_s.arg(nameList({text}))
                           .arg(respDatabaseCount - 1));
    if (database == 0)
        return name;
    m_findings.note(u"The keys of a database N other than 0 get the prefix redis-db/N/. Redis clients can "
                    "select it if the cluster has databases (\"ringctl redis databases on\")."_s);
    return prefixOfDatabase(static_cast<int>(database)) + name;
}

std::optional<Result<Record>> RedisDump::recordOf(const QByteArray& name, const jsontext::Members& entry)
{
    const std::optional<QByteArray> type = redisTypeOf(entry);
    if (!type)
        return failure(ErrorCode::Malformed, u"the key %1 has no \"type\""_s.arg(nameList({name})));
    if (const QString warning = leftOutTypeWarning(*type); !warning.isEmpty())
        return m_findings.leaveOut(warning, name);
    const auto expires = [](QByteArrayView moment) { return moment != "0"; };
    if (const QByteArrayView ofFields = entryField(entry, {"expire"});
        m_options.ttl != u"none" && ofFields.startsWith('{') &&
        std::ranges::any_of(jsontext::membersOf(ofFields).values, expires))
        return m_findings.leaveOut(
            u"Hashes whose fields expire are left out; --ttl-column none stores them for ever"_s, name);
    const auto ofKey = [&name](const Error& error) {
        return failure(error.code, u"%1: %2"_s.arg(nameList({name}), error.message));
    };
    Result<Record> record =
        storedKeyOf(name, entry).and_then([](const QByteArray& key) { return recordFrom(key, {}); });
    if (!record)
        return ofKey(record.error());
    const Result<ColumnExpiry> expiry = expiryOf(entry);
    if (!expiry)
        return ofKey(expiry.error());
    const Result<std::optional<WholeValue>> found = redisValueOf(*type, entry);
    if (!found)
        return ofKey(found.error());
    std::optional<WholeValue> value = *found;
    if (!value || expiry->ttl.count() < 0)
        return record;
    constexpr QByteArrayView replacementCharacter("\xef\xbf\xbd");
    if (m_options.encoding.isEmpty() &&
        (name.contains(replacementCharacter) || value->bytes.contains(replacementCharacter)))
        return m_findings.leaveOut(
            u"Keys with U+FFFD, which the dump's tool may have written for other bytes, "
            "are left out; --encoding utf-8 stores them as they are"_s,
            name);
    value->ttl = expiry->ttl;
    value->expiresMs = expiry->expiresMs;
    record->append(*value);
    return record;
}

std::optional<Result<Record>> RedisDump::recordOfEntry(QByteArrayView entry)
{
    if (const auto valid = jsontext::validate(entry); !valid)
        return std::unexpected(valid.error());
    const jsontext::Members fields = jsontext::membersOf(entry);
    const Result<QByteArray> name = redisStringOf(entryField(fields, {"key"}));
    if (!name)
        return failure(ErrorCode::Malformed,
                       u"an entry of a dump of Redis needs a \"key\" that is a string"_s);
    return recordOf(*name, fields);
}

std::optional<Result<Record>> RedisDump::recordOfMember(QByteArrayView member)
{
    const QByteArray object = '{' + member.toByteArray() + '}';
    if (const auto valid = jsontext::validate(object); !valid)
        return std::unexpected(valid.error());
    const jsontext::Members pair = jsontext::membersOf(object);
    return recordOf(pair.names.value(0), jsontext::membersOf(pair.values.value(0)));
}

} // namespace ringmaster
