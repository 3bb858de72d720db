// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/cells/cell.h"

#include "nodecore/base/decimal.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/api/dialects/single_value.h"

#include <QDateTime>
#include <QtNumeric>

#include <utility>

namespace ringmaster {

Cell Cell::of(QByteArray key, const SiblingSet& siblings, qsizetype maxBytes)
{
    Cell cell;
    cell.key = std::move(key);
    cell.read = siblings;
    cell.maxBytes = maxBytes;
    cell.nowMs = siblings.shownAt().value_or(WallTime{QDateTime::currentMSecsSinceEpoch()}).msSinceEpoch;
    const std::optional<Sibling> latest = latestValue(siblings);
    if (!latest)
        return cell;
    cell.value = latest->value;
    cell.contentType = contentTypeIn(latest->metadata);
    if (const std::optional<WallTime> end = expiryOf(*latest)) {
        cell.expiry = {end->msSinceEpoch};
        cell.nowMs = end->msSinceEpoch - timeLeft(*latest, siblings).count();
    }
    for (const Sibling& sibling : siblings.siblings()) {
        if (!sibling.tombstone)
            cell.dots.push_back(sibling.dot);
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
    isChanged = true;
    return true;
}

void Cell::expire(std::optional<Expiry> at)
{
    if (at && at->atMs <= nowMs)
        return remove();
    isChanged = isChanged || at || expiry;
    expiry = at;
}

void Cell::remove()
{
    isChanged = isChanged || value;
    value.reset();
    expiry.reset();
    contentType.clear();
}

bool Cell::refusesSiblings(RespWriter& to) const
{
    const bool refuses = dots.size() > 1 && !isChanged && !takesNewest;
    if (refuses)
        to.error("CONFLICT " + QByteArray::number(dots.size()) + " versions; use RING.GET");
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
