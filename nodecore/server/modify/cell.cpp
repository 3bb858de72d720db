// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/cell.h"

#include "nodecore/base/decimal.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/metadata.h"

#include <QDateTime>
#include <QtNumeric>

#include <algorithm>
#include <span>
#include <utility>

namespace ringmaster {

Cell Cell::of(QByteArray key, const SiblingSet& siblings, qsizetype maxBytes)
{
    Cell cell;
    cell.key = std::move(key);
    cell.read = siblings;
    cell.maxBytes = maxBytes;
    cell.nowMs = siblings.shownAt().value_or(WallTime{QDateTime::currentMSecsSinceEpoch()}).msSinceEpoch;
    const std::optional<ShownValue> shown = shownValueOf(siblings);
    if (!shown)
        return cell;
    const Sibling& latest = shown->version;
    if (shown->type) {
        cell.items.emplace(*shown->type, crdt::joinedState(siblings));
        if (shown->type == crdt::Type::Counter)
            cell.value = cell.item({}).value_or("0");
    } else {
        cell.value = latest.value;
        cell.contentType = contentTypeIn(latest.metadata);
    }
    if (const std::optional<WallTime> end = expiryOf(latest)) {
        cell.expiry = {end->msSinceEpoch};
        cell.nowMs = end->msSinceEpoch - timeLeft(latest, siblings).count();
    }
    cell.valueCount = shown->valueCount;
    const std::vector<Sibling> versions = siblings.effectiveSiblings();
    for (const Sibling& version : versions) {
        // A tombstone beside a set or a map takes items from it.
        if ((shown->type || !version.tombstone) && !crdt::hasExpired(version, versions, siblings.shownAt()))
            cell.dots.push_back(version.dot);
    }
    return cell;
}

bool Cell::fits(qint64 bytes, RespWriter& to) const
{
    if (bytes > maxBytes)
        to.error("ERR string exceeds maximum allowed size (--max-value-bytes)");
    return bytes <= maxBytes;
}

bool Cell::assign(QByteArray bytes, RespWriter& to)
{
    if (!fits(bytes.size(), to))
        return false;
    value = std::move(bytes);
    items.reset();
    isChanged = true;
    return true;
}

void Cell::expire(std::optional<Expiry> at)
{
    if (at && at->atMs <= nowMs)
        return remove();
    if (at || expiry)
        isChanged = isExpiryChanged = true;
    expiry = at;
}

void Cell::remove()
{
    isChanged = isChanged || exists();
    value.reset();
    items.reset();
    expiry.reset();
    contentType.clear();
}

std::vector<CellItems::Item> Cell::allItems() const
{
    return items ? items->all() : std::vector<CellItems::Item>();
}

bool Cell::beginAdding(crdt::Type kind, const RespWords& words, RespWriter& to)
{
    const std::span<const QByteArray> added = std::span(words).subspan(2);
    if (added.size() > crdt::maxItems * (kind == crdt::Type::Map ? 2 : 1)) {
        to.error("ERR", crdt::tooManyItems().message);
        return false;
    }
    qsizetype bytes = 0;
    for (const QByteArray& word : added)
        bytes += word.size();
    // Not their sum: the words may replace the changed items.
    if (bytes > maxBytes || (items && items->changedBytes() > maxBytes)) {
        to.error("ERR " + respNameOf(respTypeOf(kind)).toByteArray() +
                 " exceeds maximum allowed size (--max-value-bytes)");
        return false;
    }
    if (!items)
        items.emplace(kind);
    isChanged = true;
    return true;
}

bool Cell::removeItem(const QByteArray& name)
{
    if (!items || !items->remove(name))
        return false;
    isChanged = true;
    if (items->size() == 0)
        remove();
    return true;
}

bool Cell::refusesSiblings(RespWriter& to) const
{
    const bool refuses = valueCount > 1 && !isChanged && !takesNewest;
    if (refuses)
        to.error("CONFLICT " + QByteArray::number(valueCount) + " versions; use RING.GET");
    return refuses;
}

bool Cell::refusesType(RespType wanted, RespWriter& to) const
{
    const bool refuses = exists() && type() != wanted;
    if (refuses)
        to.error("WRONGTYPE", QString::fromLatin1(wrongTypeMessage));
    return refuses;
}

bool Cell::refusesReply(qsizetype bytes, RespWriter& to) const
{
    constexpr qsizetype slack = qsizetype{2} * 1024 * 1024;
    const bool refuses = bytes > maxBytes + slack;
    if (refuses)
        to.error("ERR the reply is too large: ask for fewer fields or members at once");
    return refuses;
}

std::optional<qint64> integerIn(const QByteArray& word, RespWriter& to)
{
    const std::optional<qint64> number = exactDecimal(word);
    if (!number)
        to.error("ERR value is not an integer or out of range");
    return number;
}

std::optional<Cell::Expiry> expiryIn(const RespWords& words, size_t at, TimeKind kind, qint64 nowMs,
                                     RespWriter& to)
{
    const std::optional<qint64> count = integerIn(words[at], to);
    if (!count)
        return std::nullopt;
    qint64 ms = 0;
    if ((kind.mustBePositive && *count <= 0) || qMulOverflow(*count, kind.unitMs, &ms) ||
        qAddOverflow(ms, kind.isAbsolute ? 0 : nowMs, &ms)) {
        to.error("ERR invalid expire time in '" + words[0].toLower() + "' command");
        return std::nullopt;
    }
    if (ms > nowMs + Ttl(maxTtl).count()) {
        to.error("ERR invalid expire time: a TTL is at most 3650 days");
        return std::nullopt;
    }
    return Cell::Expiry{ms, !kind.isAbsolute};
}

} // namespace ringmaster
