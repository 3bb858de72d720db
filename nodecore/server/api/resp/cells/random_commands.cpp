// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that draw fields or members at random.
#include "nodecore/base/decimal.h"
#include "nodecore/server/api/resp/commands.h"

#include <QRandomGenerator>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster {

namespace {

constexpr qint64 mostRepeatedDraws = 100'000;

// With a negative count, an item can be drawn more than once.
std::vector<CellItems::Item> drawItems(const RespCell& cell, qint64 count)
{
    std::vector<CellItems::Item> left = cell.allItems();
    std::vector<CellItems::Item> drawn;
    while (!left.empty() && std::ssize(drawn) < qAbs(count)) {
        CellItems::Item& item = left[QRandomGenerator::global()->bounded(quint64{left.size()})];
        drawn.push_back(item);
        if (count > 0) {
            item = left.back();
            left.pop_back();
        }
    }
    return drawn;
}

Cell::Value drawName(const RespCell& cell)
{
    const std::vector<CellItems::Item> drawn = drawItems(cell, 1);
    return drawn.empty() ? Cell::Value() : drawn.front().name;
}

enum class DrawnParts : quint8 { Names, NamesAndValues };

void writeDrawn(const RespCell& cell, qint64 count, DrawnParts parts, RespWriter& to)
{
    if (count < -mostRepeatedDraws)
        return to.error("ERR value is out of range: a count is at least " +
                        QByteArray::number(-mostRepeatedDraws));
    const std::vector<CellItems::Item> drawn = drawItems(cell, count);
    const bool hasValues = parts == DrawnParts::NamesAndValues;
    const bool hasPairs = hasValues && to.version() == RespVersion::Three;
    RespWriter reply(to.version());
    reply.array(std::ssize(drawn) * (hasValues && !hasPairs ? 2 : 1));
    for (const auto& [name, bytes] : drawn) {
        if (hasPairs)
            reply.array(2);
        reply.string(name);
        if (hasValues)
            reply.string(bytes);
        if (count < 0 && cell.refusesReply(reply.size(), to))
            return;
    }
    to.raw(reply.take());
}

// HRANDFIELD key [count [WITHVALUES]], SRANDMEMBER key [count]
template <RespType Type>
void applyDraw(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const bool hasOption = words.size() > 3;
    if (hasOption && Type == RespType::Set)
        return to.error("ERR syntax error");
    const std::optional<qint64> count = words.size() > 2 ? integerIn(words[2], to) : 1;
    if (!count)
        return;
    if (hasOption && (words.size() > 4 || words[3].toUpper() != "WITHVALUES"))
        return to.error("ERR syntax error");
    if (cell.refusesType(Type, to))
        return;
    if (words.size() == 2)
        return to.stringOrNull(drawName(cell));
    writeDrawn(cell, *count, hasOption ? DrawnParts::NamesAndValues : DrawnParts::Names, to);
}

void applySpop(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (words.size() > 3)
        return to.error("ERR syntax error");
    const bool hasCount = words.size() == 3;
    const qint64 count = hasCount ? exactDecimal(words[2]).value_or(-1) : 1;
    if (count < 0)
        return to.error("ERR value is out of range, must be positive");
    if (cell.refusesType(RespType::Set, to))
        return;
    cell.needsMajority = true;
    const std::vector<CellItems::Item> drawn = drawItems(cell, count);
    if (hasCount)
        to.set(std::ssize(drawn));
    else if (drawn.empty())
        to.null();
    for (const CellItems::Item& member : drawn) {
        to.string(member.name);
        cell.removeItem(member.name);
    }
}

} // namespace

std::vector<RespCommandSpec> respRandomCommands()
{
    return {cellReader("hrandfield", -2, applyDraw<RespType::Hash>),
            cellReader("srandmember", -2, applyDraw<RespType::Set>), cellWriter("spop", -2, applySpop)};
}

} // namespace ringmaster
