// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/value.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/kinds.h"

#include <QList>

#include <algorithm>
#include <utility>

namespace ringmaster::crdt {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView vendorPrefix = "application/vnd.ringmaster.";

bool suits(const Change& change, Type type)
{
    const Item& item = change.item;
    const bool isName = item.bytes.isEmpty() && !item.number;
    if ((item.number && !item.bytes.isEmpty()) || (type == Type::Set && !isName) ||
        (type == Type::Counter && (!item.name.isEmpty() || !item.number)))
        return false;
    return change.verb == Change::Verb::Put || (change.verb == Change::Verb::Remove && isName) ||
           (change.verb == Change::Verb::Increment && item.number);
}

} // namespace

QLatin1StringView nameOf(Type type)
{
    return traitsOf(type).name;
}

QByteArray contentTypeOf(Type type)
{
    return traitsOf(type).contentType.toByteArray();
}

std::optional<Type> typeOfContent(QByteArrayView contentType)
{
    if (!contentType.startsWith(vendorPrefix))
        return std::nullopt;
    const QByteArray bare = contentType.toByteArray().split(';').front().trimmed();
    for (const KindTraits& kind : mergingKinds) {
        if (kind.contentType == QByteArrayView(bare))
            return kind.type;
    }
    return std::nullopt;
}

Update Update::assigning(Value value)
{
    Update update{.type = value.type, .scope = Scope::Whole};
    update.changes.reserve(value.items.size());
    for (Item& item : value.items)
        update.changes.push_back({Change::Verb::Put, std::move(item)});
    return update;
}

bool Update::removes() const
{
    return std::ranges::count(changes, Change::Verb::Remove, &Change::verb) > 0;
}

QByteArray Update::encoded() const
{
    ByteWriter to;
    to.u8(static_cast<quint8>(type));
    to.u8(static_cast<quint8>(scope));
    to.u32(static_cast<quint32>(maxValueBytes));
    to.varint(changes.size());
    for (const auto& [verb, item] : changes) {
        to.u8(static_cast<quint8>(2 * static_cast<int>(verb) + (item.number ? 1 : 0)));
        to.bytes(item.name);
        to.bytes(item.bytes);
        if (item.number)
            to.u64(static_cast<quint64>(*item.number));
    }
    to.bytes(original);
    return to.take();
}

Result<Update> Update::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    Update update{.type = Type{from.u8()}, .scope = Scope{from.u8()}, .maxValueBytes = from.u32()};
    const quint64 count = from.count(3, static_cast<quint64>(bytes.size()));
    if (count > maxCopyItems)
        return std::unexpected(tooManyItems());
    update.changes.resize(count);
    for (Change& change : update.changes) {
        const quint8 head = from.u8();
        change = {static_cast<Change::Verb>(head / 2), {from.bytes(bytes.size()), from.bytes(bytes.size())}};
        if (head % 2 == 1)
            change.item.number = static_cast<qint64>(from.u64());
        if (!suits(change, update.type))
            from.fail();
    }
    update.original = from.bytes(bytes.size());
    if (!from.finished() || update.type > Type::Map || update.scope > Scope::Whole)
        return failure(ErrorCode::Malformed, u"The update does not suit its type. Nothing was written."_s);
    return update;
}

Error wrongType(std::optional<Type> held, Type wanted)
{
    return {ErrorCode::Conflict,
            u"The key holds a %1, not a %2. Nothing was written. Use another key, or delete this one first."_s
                .arg(traitsOf(held).name, nameOf(wanted))};
}

Error tooManyItems()
{
    return {ErrorCode::TooLarge,
            u"A set or a map has at most %1 members or fields. Nothing was written."_s.arg(maxItems)};
}

} // namespace ringmaster::crdt
