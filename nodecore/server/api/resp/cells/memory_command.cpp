// SPDX-License-Identifier: GPL-3.0-or-later
// MEMORY USAGE, with which tools look for large keys.
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

namespace {

qint64 bytesOfValues(const RespCell& cell)
{
    qint64 bytes = 0;
    if (cell.valueCount > 1 && !cell.isChanged) {
        for (const Sibling& sibling : readView(cell.read).siblings)
            bytes += sibling.value.size();
        return bytes;
    }
    if (cell.value)
        return cell.value->size();
    for (const CellItems::Item& item : cell.allItems())
        bytes += item.name.size() + item.bytes.size();
    return bytes;
}

// MEMORY USAGE key [SAMPLES count]. All items are counted, whatever the count is.
void applyMemory(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const bool hasSamples = words.size() == 5 && words[3].toUpper() == "SAMPLES";
    if (words[1].toUpper() != "USAGE" || (words.size() != 3 && !hasSamples)) {
        to.error("ERR MEMORY knows only USAGE key [SAMPLES count]");
        return;
    }
    if (hasSamples && !integerIn(words[4], to))
        return;
    if (cell.exists())
        to.number(cell.key.size() + bytesOfValues(cell));
    else
        to.null();
}

} // namespace

std::vector<RespCommandSpec> respMemoryCommands()
{
    RespCommandSpec memory = cellReader("memory", -2, applyMemory).despiteSiblings();
    memory.firstKey = 2;
    memory.lastKey = 2;
    return {memory};
}

} // namespace ringmaster
