// SPDX-License-Identifier: GPL-3.0-or-later
// Commands on the bytes of a value.
#include "nodecore/server/api/resp/cells/set_options.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_commands.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace ringmaster {

namespace {

void applyGet(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (!cell.refusesType(RespType::String, to))
        to.stringOrNull(cell.value);
}

void applyStrlen(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (!cell.refusesType(RespType::String, to))
        to.number(cell.value ? cell.value->size() : 0);
}

void applySet(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<SetOptions> options = setOptionsIn(words, to);
    if (!options)
        return;
    const auto expiry = options->timeAt == 0
                            ? std::nullopt
                            : expiryIn(words, options->timeAt, options->timeKind, cell.nowMs, to);
    if ((options->timeAt != 0 && !expiry) ||
        ((options->returnsOld || options->keepsTtl) && cell.refusesSiblings(to)) ||
        (options->returnsOld && cell.refusesType(RespType::String, to)))
        return;
    const Cell::Value old = cell.value;
    cell.needsMajority |= options->precondition != Precondition::None || options->returnsOld;
    if (options->precondition == (cell.exists() ? Precondition::Absent : Precondition::Present))
        return to.stringOrNull(options->returnsOld ? old : std::nullopt);
    if (!cell.assign(words[options->valueAt], to))
        return;
    cell.contentType.clear(); // it described the old value
    if (!options->keepsTtl)
        cell.expire(expiry);
    options->returnsOld ? to.stringOrNull(old) : to.ok();
}

void applySetnx(RespCell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsMajority = true;
    if (cell.exists())
        to.number(0);
    else if (cell.assign(words[2], to))
        to.number(1);
}

void applyGetset(RespCell& cell, const RespWords& words, RespWriter& to)
{
    applySet(cell, {"set", words[1], words[2], "GET"}, to);
}

void applyGetdel(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (cell.refusesType(RespType::String, to))
        return;
    cell.needsMajority = true;
    to.stringOrNull(cell.value);
    cell.remove();
}

void applyGetex(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<SetOptions> options = setOptionsIn(words, to);
    if (!options || cell.refusesType(RespType::String, to))
        return;
    const bool hasTime = cell.value && options->timeAt != 0;
    const auto expiry =
        hasTime ? expiryIn(words, options->timeAt, options->timeKind, cell.nowMs, to) : std::nullopt;
    if (hasTime && !expiry)
        return;
    to.stringOrNull(cell.value);
    if (expiry || options->persists)
        cell.expire(expiry);
}

void applyAppend(RespCell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsMajority = true;
    if (!cell.refusesType(RespType::String, to) &&
        cell.assign(cell.value.value_or(QByteArray()) + words[2], to))
        applyStrlen(cell, words, to);
}

void applyGetrange(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<qint64> first = integerIn(words[2], to);
    const std::optional<qint64> last = first ? integerIn(words[3], to) : std::nullopt;
    if (!first || !last || cell.refusesType(RespType::String, to))
        return;
    const QByteArray value = cell.value.value_or(QByteArray());
    const auto placeOf = [size = value.size()](qint64 index) {
        return index < 0 ? std::max<qint64>(0, size + index) : index;
    };
    const qint64 begin = placeOf(*first);
    const qint64 end = std::min<qint64>(placeOf(*last), value.size() - 1) + 1;
    to.string(begin >= end || (*first < 0 && *first > *last) ? QByteArray()
                                                             : value.sliced(begin, end - begin));
}

void applySetrange(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<qint64> offset = integerIn(words[2], to);
    const QByteArray& part = words[3];
    if (!offset)
        return;
    if (*offset < 0)
        return to.error("ERR offset is out of range");
    if (cell.refusesType(RespType::String, to))
        return;
    if (part.isEmpty())
        return applyStrlen(cell, words, to);
    cell.needsMajority = true;
    if (cell.fits(*offset, to) && cell.assign(cell.value.value_or(QByteArray())
                                                  .leftJustified(*offset + part.size(), '\0')
                                                  .replace(*offset, part.size(), part),
                                              to))
        applyStrlen(cell, words, to);
}

void applyType(RespCell& cell, const RespWords&, RespWriter& to)
{
    to.status(cell.exists() ? cell.traits().redisType : "none");
}

// In the next four, all keys are that of the cell.

void applyDel(RespCell& cell, const RespWords&, RespWriter& to)
{
    to.number(cell.exists() ? 1 : 0);
    cell.remove();
}

void applyExists(RespCell& cell, const RespWords& words, RespWriter& to)
{
    to.number(cell.exists() ? std::ssize(words) - 1 : 0);
}

void applyMget(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.value && cell.value->size() * (std::ssize(words) - 1) > maxReplyOfCommand)
        return to.error("ERR the values are too large together: read fewer keys at once");
    to.array(std::ssize(words) - 1);
    for (size_t i = 1; i < words.size(); ++i)
        to.stringOrNull(cell.value);
}

void applyMset(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (words.size() % 2 == 0)
        return to.error("ERR wrong number of arguments for 'mset' command");
    applySet(cell, {"set", words[1], words.back()}, to);
}

} // namespace

std::vector<RespCommandSpec> respStringCommands()
{
    return {
        cellReader("get", 2, applyGet).answeredBy(answerGet),
        cellReader("strlen", 2, applyStrlen),
        cellReader("getrange", 4, applyGetrange),
        cellReader("type", 2, applyType).despiteSiblings(),
        cellWriter("set", -3, applySet).despiteSiblings().answeredBy(answerSet),
        cellWriter("setex", 4, applySet).despiteSiblings().answeredBy(answerSet),
        cellWriter("psetex", 4, applySet).despiteSiblings().answeredBy(answerSet),
        cellWriter("setnx", 3, applySetnx).despiteSiblings(),
        cellWriter("getset", 3, applyGetset),
        cellWriter("getdel", 2, applyGetdel),
        cellWriter("getex", -2, applyGetex),
        cellWriter("append", 3, applyAppend),
        cellWriter("setrange", 4, applySetrange),
        cellReader("mget", -2, applyMget).withManyKeys(answerMget),
        cellReader("exists", -2, applyExists).despiteSiblings().withManyKeys(answerExists),
        cellReader("touch", -2, applyExists).despiteSiblings().withManyKeys(answerExists),
        cellWriter("del", -2, applyDel).despiteSiblings().withManyKeys(answerDel),
        cellWriter("unlink", -2, applyDel).despiteSiblings().withManyKeys(answerDel),
        cellWriter("mset", -3, applyMset).despiteSiblings().withManyKeys(answerMset, 2),
    };
}

} // namespace ringmaster
