// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/json.h"

#include "nodecore/base/decimal.h"
#include "nodecore/base/json_document.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/crdt/state.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>
#include <utility>

namespace ringmaster::crdt {

using namespace Qt::StringLiterals;

namespace {

struct UpdatePart {
    QLatin1StringView name;
    Change::Verb verb;
    Type form;
};

std::vector<UpdatePart> partsOfUpdate(Type type)
{
    using enum Change::Verb;
    if (type == Type::Set)
        return {{"remove"_L1, Remove, Type::Set}, {"add"_L1, Put, Type::Set}};
    return {{"remove"_L1, Remove, Type::Set}, {"set"_L1, Put, Type::Map}, {"add"_L1, Increment, Type::Map}};
}

// Qt drops a byte order mark at the start of a string.
bool isJsonText(QByteArrayView bytes)
{
    return bytes.isValidUtf8() && !bytes.startsWith("\xEF\xBB\xBF");
}

QJsonValue jsonOfBytes(const QByteArray& bytes)
{
    if (isJsonText(bytes))
        return QString::fromUtf8(bytes);
    return QJsonObject{{u"base64"_s, QString::fromLatin1(bytes.toBase64())}};
}

// For each byte: how many bytes its escape adds. Bytes beyond ASCII count in the upper half.
constexpr std::array<quint64, 256> jsonSurcharges = [] {
    std::array<quint64, 256> added{};
    std::fill_n(added.begin(), ' ', 5);
    for (const char letter : {'\b', '\f', '\n', '\r', '\t', '"', '\\'})
        added.at(letter) = 1;
    std::fill(added.begin() + 0x80, added.end(), quint64{1} << 32U);
    return added;
}();

struct JsonSize {
    qsizetype bytes = 0;
    bool isText = true;
};

JsonSize jsonSizeOf(QByteArrayView bytes)
{
    quint64 added = 0;
    for (const char byte : bytes)
        added += jsonSurcharges[static_cast<quint8>(byte)];
    if (added >> 32U == 0 || isJsonText(bytes))
        return {bytes.size() + 2 + static_cast<quint32>(added), true};
    return {QByteArrayView(R"({"base64":""})").size() + (bytes.size() + 2) / 3 * 4, false};
}

// Returns nothing if the entries are no item.
std::optional<qsizetype> jsonBytesOfContent(std::span<const Entry> entries)
{
    if (entries.size() == 1 && entries.front().kind == Entry::Kind::Bytes)
        return jsonSizeOf(entries.front().payload).bytes;
    const std::optional<Item> item = itemOf(entries);
    if (!item)
        return std::nullopt;
    return item->number ? QByteArray::number(*item->number).size() : jsonSizeOf(item->bytes).bytes;
}

QJsonValue jsonOfItems(const Value& value)
{
    const auto contentOf = [](const Item& item) {
        return item.number ? QJsonValue(*item.number) : jsonOfBytes(item.bytes);
    };
    if (value.type == Type::Map && std::ranges::all_of(value.items, isJsonText, &Item::name)) {
        QJsonObject fields;
        for (const Item& item : value.items)
            fields.insert(QString::fromUtf8(item.name), contentOf(item));
        return fields;
    }
    QJsonArray items;
    for (const Item& item : value.items) {
        const QJsonValue name = jsonOfBytes(item.name);
        items.append(value.type == Type::Set ? name : QJsonArray{name, contentOf(item)});
    }
    return items;
}

std::optional<QByteArray> bytesInJson(const QJsonValue& json)
{
    if (const QString text = json.toString(); json.isString())
        return text.isValidUtf16() ? std::optional(text.toUtf8()) : std::nullopt;
    const QJsonValue coded = json["base64"_L1];
    const auto bytes =
        QByteArray::fromBase64Encoding(coded.toString().toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    return coded.isString() && json.toObject().size() == 1 && bytes ? std::optional(*bytes) : std::nullopt;
}

bool addItem(Value& to, const QJsonValue& name, const QJsonValue& content)
{
    const bool isWhole = content.toInteger(0) == content.toInteger(1);
    const std::optional<QByteArray> named = bytesInJson(name);
    const std::optional<QByteArray> bytes = isWhole ? QByteArray() : bytesInJson(content);
    if (named && bytes)
        to.items.push_back({*named, *bytes, isWhole ? std::optional(content.toInteger()) : std::nullopt});
    return named && bytes;
}

Result<Value> itemsInJson(Type type, const QJsonValue& json, const Error& malformed)
{
    const QJsonObject fields = json.toObject();
    const QJsonArray items = json.toArray();
    if (std::cmp_greater(fields.size() + items.size(), maxCopyItems))
        return std::unexpected(tooManyItems());
    Value value{type};
    bool isValid = json.isArray() || (json.isObject() && type == Type::Map);
    for (auto field = fields.begin(); field != fields.end(); ++field)
        isValid = isValid && addItem(value, field.key(), field.value());
    for (const QJsonValue item : items) {
        isValid =
            isValid && (type == Type::Set ? addItem(value, item, QString())
                                          : item.toArray().size() == 2 && addItem(value, item[0], item[1]));
    }
    if (!isValid)
        return std::unexpected(malformed);
    std::ranges::stable_sort(value.items, {}, &Item::name);
    return value;
}

} // namespace

QByteArray toJson(const Value& value)
{
    if (value.type == Type::Counter)
        return QByteArray::number(value.items.empty() ? 0 : value.items.front().number.value_or(0));
    const QJsonValue json = jsonOfItems(value);
    return (json.isArray() ? QJsonDocument(json.toArray()) : QJsonDocument(json.toObject()))
        .toJson(QJsonDocument::Compact);
}

qsizetype jsonBytesOf(const State& state, Type type)
{
    if (type == Type::Counter)
        return toJson(state.value(type)).size();
    qsizetype bytes = 0;
    qsizetype items = 0;
    bool areNamesText = true;
    state.forEachName(type, [&](std::span<const Entry> entries) {
        const std::optional<qsizetype> content = jsonBytesOfContent(entries);
        if (!content)
            return;
        const JsonSize name = jsonSizeOf(entries.front().name);
        areNamesText &= name.isText;
        bytes += name.bytes + (type == Type::Map ? 1 + *content : 0);
        ++items;
    });
    const qsizetype bracketsOfPairs = type == Type::Map && !areNamesText ? 2 * items : 0;
    return 2 + bytes + std::max<qsizetype>(items - 1, 0) + bracketsOfPairs;
}

QByteArray toJson(const Update& update)
{
    QJsonObject json;
    for (const UpdatePart& part : partsOfUpdate(update.type)) {
        Value items{part.form};
        for (const Change& change : update.changes) {
            if (change.verb == part.verb)
                items.items.push_back(change.item);
        }
        if (!items.items.empty())
            json.insert(part.name, jsonOfItems(items));
    }
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

Result<Value> valueFromJson(Type type, const QByteArray& json)
{
    constexpr std::array forms{
        "a whole number of 64 bits"_L1, R"(a JSON array of strings, such as ["milk", "tea"])"_L1,
        R"(a JSON object of strings and whole numbers, such as {"name": "Ada", "visits": 3})"_L1};
    const Error malformed{ErrorCode::Malformed, u"A %1 is %2. Nothing was written."_s.arg(
                                                    nameOf(type), forms.at(static_cast<size_t>(type)))};
    if (type == Type::Counter) {
        if (const std::optional<qint64> number = exactDecimal(json.trimmed()))
            return Value{type, {{.number = number}}};
        return std::unexpected(malformed);
    }
    const QJsonDocument parsed = documentFrom(json);
    if (parsed.isNull())
        return std::unexpected(malformed);
    return itemsInJson(type, parsed.isArray() ? QJsonValue(parsed.array()) : parsed.object(), malformed);
}

Result<Update> updateFromJson(Type type, const QByteArray& json)
{
    static const Error ofSet{
        ErrorCode::Malformed,
        uR"(An update of a set looks like {"add": ["milk"], "remove": ["tea"]}. Nothing was written.)"_s};
    static const Error ofMap{
        ErrorCode::Malformed,
        uR"(An update of a map looks like {"set": {"name": "Ada"}, "add": {"visits": 1}, "remove": ["city"]}. Its values are strings, or whole numbers of 64 bits. Nothing was written.)"_s};
    const Error& malformed = type == Type::Set ? ofSet : ofMap;
    const QJsonDocument parsed = documentFrom(json);
    QJsonObject parts = parsed.object();
    Update update{type};
    for (const UpdatePart& part : partsOfUpdate(type)) {
        if (!parts.contains(part.name))
            continue;
        Result<Value> items = itemsInJson(part.form, parts.take(part.name), malformed);
        if (!items)
            return std::unexpected(items.error());
        for (Item& item : items->items) {
            if (part.verb == Change::Verb::Increment && !item.number)
                return std::unexpected(malformed);
            update.changes.push_back({part.verb, std::move(item)});
        }
    }
    if (!parsed.isObject() || !parts.isEmpty())
        return std::unexpected(malformed);
    return update;
}

} // namespace ringmaster::crdt
