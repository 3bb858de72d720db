// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/stored_record.h"

#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/kinds.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isCopyOf(const ClientSibling& sibling, const WholeValue& written)
{
    const bool hasSameExpiry =
        (sibling.ttl.count() == 0) == (written.ttl.count() == 0) && sibling.ttl <= written.ttl;
    return !sibling.deleted && sibling.value == written.bytes && sibling.contentType == written.contentType &&
           hasSameExpiry;
}

std::optional<crdt::Value> mergingValueIn(const WholeValue& value)
{
    const std::optional<crdt::Type> type = crdt::typeOfContent(value.contentType);
    const Result<crdt::Value> parsed =
        type ? crdt::valueFromJson(*type, value.bytes) : failure(ErrorCode::Absent, {});
    return parsed ? std::optional(*parsed) : std::nullopt;
}

// A counter reads like its digits, and so does a field with a number.
bool haveSameContent(const WholeValue& one, const WholeValue& other)
{
    const auto itemsOf = [](const WholeValue& value) {
        std::optional<crdt::Value> items = mergingValueIn(value);
        return items && traitsOf(items->type).hasItems() ? items : std::nullopt;
    };
    const std::optional<crdt::Value> ofOne = itemsOf(one);
    const std::optional<crdt::Value> ofOther = itemsOf(other);
    if (!ofOne || !ofOther)
        return !ofOne && !ofOther && one.bytes == other.bytes;
    const auto textOf = [](const crdt::Item& item) {
        return std::pair(item.name, item.number ? QByteArray::number(*item.number) : item.bytes);
    };
    return ofOne->type == ofOther->type &&
           std::ranges::equal(ofOne->items, ofOther->items, {}, textOf, textOf);
}

bool endsBefore(const WholeValue& one, const WholeValue& other)
{
    const bool isEarlier = one.expiresMs > 0 ? one.expiresMs < other.expiresMs : one.ttl < other.ttl;
    return one.ttl.count() > 0 && (other.ttl.count() == 0 || isEarlier);
}

bool disagreeOnItem(const crdt::Value& held, const crdt::Value& added)
{
    return std::ranges::any_of(added.items, [&held](const crdt::Item& item) {
        const auto other = std::ranges::lower_bound(held.items, item.name, {}, &crdt::Item::name);
        return other != held.items.end() && other->name == item.name && *other != item;
    });
}

} // namespace

bool readsLike(const ClientValue& found, const Record& record, std::chrono::milliseconds age)
{
    // TTLs have whole seconds, and a write that was repeated has begun its TTL late.
    constexpr std::chrono::seconds mostSooner{2};
    constexpr std::chrono::seconds mostLater{60};
    if (found.siblings.size() != 1 || found.siblings.first().deleted || record.values.size() != 1)
        return false;
    const WholeValue held = found.siblings.first().whole();
    const WholeValue wanted = record.whole(0);
    if ((held.ttl.count() == 0) != (wanted.ttl.count() == 0))
        return false;
    return held.ttl >= wanted.ttl - age - mostSooner && held.ttl <= wanted.ttl + mostLater &&
           haveSameContent(held, wanted);
}

Result<void> checkFitsBeside(const ClientValue& found, const Record& record)
{
    if (std::cmp_greater(found.siblings.size() + record.values.size(), DotMinter::maxSiblingsWritten))
        return failure(ErrorCode::Conflict,
                       u"A key takes up to %1 siblings."_s.arg(DotMinter::maxSiblingsWritten));
    for (const ClientSibling& sibling : found.siblings) {
        const std::optional<crdt::Value> held = mergingValueIn(sibling.whole());
        for (qsizetype at = 0; held && at < record.values.size(); ++at) {
            const std::optional<crdt::Value> added = mergingValueIn(record.whole(at));
            if (added && added->type != held->type)
                return std::unexpected(crdt::wrongType(held->type, added->type));
            if (added && endsBefore(record.wholeFromNow(at), sibling.whole()))
                return failure(
                    ErrorCode::Conflict,
                    u"The %1 would expire earlier, and takes no sibling."_s.arg(crdt::nameOf(held->type)));
            if (added && disagreeOnItem(*held, *added))
                return failure(ErrorCode::Conflict, u"The %1 has another value, and takes no sibling."_s.arg(
                                                        crdt::nameOf(held->type)));
        }
    }
    return {};
}

bool showsValue(const ClientValue& found, const WholeValue& written)
{
    return std::ranges::any_of(found.siblings,
                               [&](const ClientSibling& sibling) { return isCopyOf(sibling, written); });
}

bool showsOnlyValuesOf(const ClientValue& found, const Record& record)
{
    const auto isOfRecord = [&](const ClientSibling& sibling) {
        for (qsizetype at = 0; at < record.values.size(); ++at) {
            if (isCopyOf(sibling, record.whole(at)))
                return true;
        }
        return false;
    };
    return !found.siblings.isEmpty() && std::ranges::all_of(found.siblings, isOfRecord);
}

} // namespace ringmaster
