// SPDX-License-Identifier: GPL-3.0-or-later
// The EXPIRE family.
#include "nodecore/server/api/resp/commands.h"

#include <QSet>

#include <limits>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster {

namespace {

constexpr qint64 inSeconds = 1000;
constexpr qint64 inMs = 1;
enum class Since { Now, Epoch };

std::optional<QSet<QByteArray>> expireConditionsIn(const RespWords& words, RespWriter& to)
{
    QSet<QByteArray> conditions;
    for (const QByteArray& word : std::span(words).subspan(3)) {
        const QByteArray& condition = *conditions.insert(word.toUpper());
        if (condition != "NX" && condition != "XX" && condition != "GT" && condition != "LT") {
            to.error("ERR Unsupported option " + word.left(128));
            return std::nullopt;
        }
    }
    if (conditions.contains("NX") && conditions.size() > 1)
        to.error("ERR NX and XX, GT or LT options at the same time are not compatible");
    else if (conditions.contains("GT") && conditions.contains("LT"))
        to.error("ERR GT and LT options at the same time are not compatible");
    else
        return conditions;
    return std::nullopt;
}

template <qint64 UnitMs, Since Start>
void applyExpire(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<QSet<QByteArray>> conditions = expireConditionsIn(words, to);
    if (!conditions)
        return;
    const auto expiry =
        expiryIn(words, 2, {.unitMs = UnitMs, .isAbsolute = Start == Since::Epoch, .mustBePositive = false},
                 cell.nowMs, to);
    if (!expiry)
        return;
    const qint64 present = cell.expiry ? cell.expiry->atMs : std::numeric_limits<qint64>::max();
    const bool applies = cell.exists() && !conditions->contains(cell.expiry ? "NX" : "XX") &&
                         (expiry->atMs > present || !conditions->contains("GT")) &&
                         (expiry->atMs < present || !conditions->contains("LT"));
    if (applies)
        cell.expire(expiry);
    to.number(applies ? 1 : 0);
}

void applyPersist(RespCell& cell, const RespWords&, RespWriter& to)
{
    to.number(cell.expiry ? 1 : 0);
    cell.expire(std::nullopt);
}

// The time left is rounded up, so that it is never 0 for a value that exists.
template <qint64 UnitMs, Since Start>
void applyTtl(RespCell& cell, const RespWords&, RespWriter& to)
{
    constexpr int noKey = -2;
    constexpr int noExpiry = -1;
    if (!cell.expiry)
        to.number(cell.exists() ? noExpiry : noKey);
    else
        to.number((cell.expiry->atMs + (Start == Since::Now ? UnitMs - 1 - cell.nowMs : UnitMs / 2)) /
                  UnitMs);
}

void applyTime(RespCell& cell, const RespWords&, RespWriter& to)
{
    to.array(2);
    to.string(QByteArray::number(cell.nowMs / inSeconds));
    to.string(QByteArray::number(cell.nowMs % inSeconds * 1000));
}

} // namespace

std::vector<RespCommandSpec> respExpiryCommands()
{
    return {
        cellWriter("expire", -3, applyExpire<inSeconds, Since::Now>).brief(),
        cellWriter("pexpire", -3, applyExpire<inMs, Since::Now>).brief(),
        cellWriter("expireat", -3, applyExpire<inSeconds, Since::Epoch>),
        cellWriter("pexpireat", -3, applyExpire<inMs, Since::Epoch>),
        cellWriter("persist", 2, applyPersist),
        cellReader("ttl", 2, applyTtl<inSeconds, Since::Now>).brief(),
        cellReader("pttl", 2, applyTtl<inMs, Since::Now>).brief(),
        cellReader("expiretime", 2, applyTtl<inSeconds, Since::Epoch>),
        cellReader("pexpiretime", 2, applyTtl<inMs, Since::Epoch>),
        keylessFunction("time", 1, applyTime),
    };
}

} // namespace ringmaster
