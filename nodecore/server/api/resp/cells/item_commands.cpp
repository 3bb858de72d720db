// SPDX-License-Identifier: GPL-3.0-or-later
// Commands on the fields of a hash and the members of a set, by name or all at once.
#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/scan_options.h"

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster {

namespace {

// Returns the number of new fields.
std::optional<qint64> putFields(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (words.size() % 2 == 1) {
        to.error("ERR wrong number of arguments for '" + words[0].toLower() + "' command");
        return std::nullopt;
    }
    if (cell.refusesType(RespType::Hash, to) || !cell.beginAdding(crdt::Type::Map, words, to))
        return std::nullopt;
    qint64 added = 0;
    for (size_t i = 2; i < words.size(); i += 2)
        added += cell.items->put(words[i], words[i + 1]) ? 1 : 0;
    return added;
}

void applyHset(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (const std::optional<qint64> added = putFields(cell, words, to))
        to.number(*added);
}

void applyHmset(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (putFields(cell, words, to))
        to.ok();
}

void applyHsetnx(RespCell& cell, const RespWords& words, RespWriter& to)
{
    cell.needsMajority = true;
    if (!cell.refusesType(RespType::Hash, to))
        cell.item(words[2]) ? to.number(0) : applyHset(cell, words, to);
}

// Also writes a member that exists, so that the add wins over a concurrent removal.
void applySadd(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.refusesType(RespType::Set, to) || !cell.beginAdding(crdt::Type::Set, words, to))
        return;
    qint64 added = 0;
    for (const QByteArray& member : std::span(words).subspan(2))
        added += cell.items->put(member, {}) ? 1 : 0;
    to.number(added);
}

template <RespType Type>
void applyRemoveItems(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.refusesType(Type, to))
        return;
    qint64 removed = 0;
    for (const QByteArray& name : std::span(words).subspan(2))
        removed += cell.removeItem(name) ? 1 : 0;
    to.number(removed);
}

void applyHget(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (!cell.refusesType(RespType::Hash, to))
        to.stringOrNull(cell.item(words[2]));
}

void applyHstrlen(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (!cell.refusesType(RespType::Hash, to))
        to.number(cell.item(words[2]).value_or(QByteArray()).size());
}

void applyHmget(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.refusesType(RespType::Hash, to))
        return;
    RespWriter values(to.version());
    for (const QByteArray& name : std::span(words).subspan(2)) {
        values.stringOrNull(cell.item(name));
        if (cell.refusesReply(values.size(), to))
            return;
    }
    to.array(std::ssize(words) - 2);
    to.raw(values.take());
}

template <RespType Type>
void applyHasItem(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (!cell.refusesType(Type, to))
        to.number(cell.item(words[2]) ? 1 : 0);
}

void applySmismember(RespCell& cell, const RespWords& words, RespWriter& to)
{
    if (cell.refusesType(RespType::Set, to))
        return;
    to.array(std::ssize(words) - 2);
    for (const QByteArray& member : std::span(words).subspan(2))
        to.number(cell.item(member) ? 1 : 0);
}

template <RespType Type>
void applyCountItems(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (!cell.refusesType(Type, to))
        to.number(cell.items ? cell.items->size() : 0);
}

void writeItems(const std::vector<CellItems::Item>& items, RespType type, RespWriter& to)
{
    for (const auto& [name, bytes] : items) {
        to.string(name);
        if (type == RespType::Hash)
            to.string(bytes);
    }
}

template <RespType Type>
void applyListItems(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (cell.refusesType(Type, to))
        return;
    const std::vector<CellItems::Item> items = cell.allItems();
    Type == RespType::Hash ? to.map(std::ssize(items)) : to.set(std::ssize(items));
    writeItems(items, Type, to);
}

template <QByteArray CellItems::Item::*Part>
void applyListFields(RespCell& cell, const RespWords&, RespWriter& to)
{
    if (cell.refusesType(RespType::Hash, to))
        return;
    const std::vector<CellItems::Item> fields = cell.allItems();
    to.array(std::ssize(fields));
    for (const CellItems::Item& each : fields)
        to.string(each.*Part);
}

// Each page would read the whole value. So the first page has all items, as Redis does it for small values.
template <RespType Type>
void applyScanItems(RespCell& cell, const RespWords& words, RespWriter& to)
{
    bool isCursor = false;
    words[2].toULongLong(&isCursor);
    if (!isCursor)
        return to.error("ERR invalid cursor");
    if (cell.refusesType(Type, to))
        return;
    const Result<ScanOptions> options =
        cell.exists() ? scanOptionsIn(std::span(words).subspan(3)) : ScanOptions();
    if (!options)
        return to.error("ERR", options.error().message);
    if (options->type)
        return to.error("ERR syntax error");
    const Glob glob(options->pattern);
    std::vector<CellItems::Item> items = cell.allItems();
    std::erase_if(items, [&glob](const CellItems::Item& item) { return !glob.matches(item.name); });
    to.array(2);
    to.string("0");
    to.array(std::ssize(items) * (Type == RespType::Hash ? 2 : 1));
    writeItems(items, Type, to);
}

} // namespace

std::vector<RespCommandSpec> respItemCommands()
{
    return {
        cellWriter("hset", -4, applyHset).brief(),
        cellWriter("hmset", -4, applyHmset).brief(),
        cellWriter("hsetnx", 4, applyHsetnx),
        cellWriter("hdel", -3, applyRemoveItems<RespType::Hash>).brief(),
        cellReader("hget", 3, applyHget).brief(),
        cellReader("hmget", -3, applyHmget).brief(),
        cellReader("hstrlen", 3, applyHstrlen).brief(),
        cellReader("hexists", 3, applyHasItem<RespType::Hash>).brief(),
        cellReader("hlen", 2, applyCountItems<RespType::Hash>),
        cellReader("hgetall", 2, applyListItems<RespType::Hash>),
        cellReader("hkeys", 2, applyListFields<&CellItems::Item::name>),
        cellReader("hvals", 2, applyListFields<&CellItems::Item::bytes>),
        cellReader("hscan", -3, applyScanItems<RespType::Hash>),
        cellWriter("sadd", -3, applySadd).brief(),
        cellWriter("srem", -3, applyRemoveItems<RespType::Set>).brief(),
        cellReader("sismember", 3, applyHasItem<RespType::Set>).brief(),
        cellReader("smismember", -3, applySmismember),
        cellReader("scard", 2, applyCountItems<RespType::Set>),
        cellReader("smembers", 2, applyListItems<RespType::Set>),
        cellReader("sscan", -3, applyScanItems<RespType::Set>),
    };
}

} // namespace ringmaster
