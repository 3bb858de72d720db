// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/cell_write.h"

#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/modify/shown_value.h"

#include <optional>
#include <vector>

namespace ringmaster {

namespace {

void requireUnchanged(PutRequest& write, const SiblingSet& read)
{
    write.precondition = read.hasValue() ? Precondition::Unchanged : Precondition::Absent;
    // The general way gives the same, but builds the JSON of a set or a map twice.
    const std::optional<ShownValue> merging = crdt::soleTypeOf(read) ? shownValueOf(read) : std::nullopt;
    if (merging && read.context().entries().size() < mostContextEntries) {
        write.context = read.context();
        write.contextExpiry = expiryOf(merging->version);
    } else {
        write.context = contextOfAll(read);
        write.contextExpiry = firstExpiry(read, write.context);
    }
}

crdt::Update::Scope scopeOfItems(const Cell& cell)
{
    using enum crdt::Update::Scope;
    if (cell.items->isNew() && !std::ranges::all_of(cell.read.allSiblings(), &Sibling::tombstone))
        return Whole;
    return cell.isExpiryChanged ? ItemsAndTtl : Items;
}

std::vector<Dot> valuesOfOtherTypes(const SiblingSet& read, crdt::Type type)
{
    std::vector<Dot> others;
    for (const Sibling& version : read.allSiblings()) {
        const std::optional<crdt::Label> label = crdt::labelIn(version.metadata);
        if (!version.tombstone && (!label || label->type != type))
            others.push_back(version.dot);
    }
    return others;
}

} // namespace

PutRequest writeOfCell(const Key& key, const Cell& cell)
{
    PutRequest write{
        .key = key, .content = cell.value, .context = {}, .options = {}, .contentType = cell.contentType};
    requireUnchanged(write, cell.read);
    write.needsMajority = cell.needsMajority;
    if (!cell.items) {
        write.replacesAll = true;
        write.renews = cell.version;
        write.seenRenewal = cell.read.lastRenewal();
        write.keepsExpiry = cell.keepsExpiry;
    }
    if (const std::optional<Cell::Expiry> expiry = cell.expiry) {
        write.ttl = Ttl(expiry->atMs - cell.nowMs);
        if (!expiry->isRelative)
            write.endsAt = WallTime{expiry->atMs};
    }
    if (const std::optional<CellItems>& items = cell.items) {
        setUpdate(write, {.type = items->type(), .changes = items->changes(), .scope = scopeOfItems(cell)});
        if (cell.valueCount > 1 && !items->isNew()) // the client has chosen the newest value
            write.replaces = valuesOfOtherTypes(cell.read, items->type());
    }
    return write;
}

} // namespace ringmaster
