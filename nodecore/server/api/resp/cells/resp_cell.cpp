// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/cells/resp_cell.h"

#include "nodecore/base/decimal.h"

#include <QtNumeric>

#include <span>
#include <utility>

namespace ringmaster {

RespType respTypeOf(std::optional<crdt::Type> type)
{
    const KindTraits& kind = traitsOf(type);
    if (!kind.hasItems())
        return RespType::String;
    return kind.itemsHaveValues ? RespType::Hash : RespType::Set;
}

bool RespCell::fits(qint64 bytes, RespWriter& to) const
{
    if (bytes > terms.maxBytes)
        to.error("ERR string exceeds maximum allowed size (--max-value-bytes)");
    return bytes <= terms.maxBytes;
}

bool RespCell::assign(QByteArray bytes, RespWriter& to)
{
    if (!fits(bytes.size(), to))
        return false;
    setValue(std::move(bytes));
    return true;
}

bool RespCell::beginAdding(crdt::Type kind, const RespWords& words, RespWriter& to)
{
    const std::span<const QByteArray> added = std::span(words).subspan(2);
    if (added.size() > crdt::maxItems * (traitsOf(kind).itemsHaveValues ? 2 : 1)) {
        to.error("ERR", crdt::tooManyItems().message);
        return false;
    }
    qsizetype bytes = 0;
    for (const QByteArray& word : added)
        bytes += word.size();
    // Not their sum: the words may replace the changed items.
    if (bytes > terms.maxBytes || (items && items->changedBytes() > terms.maxBytes)) {
        to.error("ERR " + traitsOf(kind).redisType.toByteArray() +
                 " exceeds maximum allowed size (--max-value-bytes)");
        return false;
    }
    if (!items)
        items.emplace(kind);
    isChanged = true;
    return true;
}

bool RespCell::refusesSiblings(RespWriter& to) const
{
    const bool refuses = valueCount > 1 && !isChanged && !terms.takesNewest;
    if (refuses)
        to.error("CONFLICT " + QByteArray::number(valueCount) + " versions; use RING.GET");
    return refuses;
}

bool RespCell::refusesType(RespType wanted, RespWriter& to) const
{
    const bool refuses = exists() && respTypeOf(traits().type) != wanted;
    if (refuses)
        to.error("WRONGTYPE", QString::fromLatin1(wrongTypeMessage));
    return refuses;
}

bool RespCell::refusesReply(qsizetype bytes, RespWriter& to) const
{
    constexpr qsizetype slack = qsizetype{2} * 1024 * 1024;
    const bool refuses = bytes > terms.maxBytes + slack;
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
    // Stores and peers know no longer TTL. A refusal would make a cache such as that of Rails keep nothing.
    if (const qint64 latest = nowMs + Ttl(maxTtl).count(); ms > latest)
        return Cell::Expiry{.atMs = latest, .isRelative = true};
    return Cell::Expiry{ms, !kind.isAbsolute};
}

} // namespace ringmaster
