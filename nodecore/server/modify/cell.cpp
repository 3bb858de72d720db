// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/cell.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/modify/shown_value.h"

#include <QDateTime>

#include <utility>

namespace ringmaster {

Cell Cell::of(QByteArray key, const SiblingSet& siblings)
{
    Cell cell;
    cell.key = std::move(key);
    cell.read = siblings;
    cell.read.hideOverwritten();
    cell.nowMs = siblings.shownAt().value_or(WallTime{QDateTime::currentMSecsSinceEpoch()}).msSinceEpoch;
    const std::optional<ShownValue> shown = shownValueOf(siblings);
    if (!shown)
        return cell;
    const Sibling& latest = shown->version;
    if (shown->type) {
        cell.items.emplace(*shown->type, siblings);
        if (!traitsOf(shown->type).hasItems())
            cell.value = cell.item({}).value_or("0");
    } else {
        cell.value = latest.value;
        if (shown->valueCount == 1)
            cell.version = latest.dot;
        cell.contentType = contentTypeIn(latest.metadata);
    }
    if (const std::optional<WallTime> end = expiryOf(latest)) {
        cell.expiry = {end->msSinceEpoch};
        cell.nowMs = end->msSinceEpoch - timeLeft(latest, siblings).count();
    }
    cell.keepsExpiry = true;
    cell.valueCount = shown->valueCount;
    const std::vector<Sibling> versions = siblings.effectiveSiblings();
    for (const Sibling& version : versions) {
        // A tombstone beside a set or a map takes items from it.
        if ((shown->type || !version.tombstone) && !crdt::hasExpired(version, versions, siblings.shownAt()))
            cell.dots.push_back(version.dot);
    }
    return cell;
}

void Cell::expire(std::optional<Expiry> at)
{
    if (at && at->atMs <= nowMs)
        return remove();
    if (at || expiry)
        isChanged = isExpiryChanged = true;
    expiry = at;
    keepsExpiry = false;
}

void Cell::remove()
{
    isChanged = isChanged || exists();
    version.reset();
    value.reset();
    items.reset();
    expiry.reset();
    keepsExpiry = false;
    contentType.clear();
}

void Cell::setValue(Value bytes)
{
    value = std::move(bytes);
    items.reset();
    version.reset();
    isChanged = true;
}

std::vector<CellItems::Item> Cell::allItems() const
{
    return items ? items->all() : std::vector<CellItems::Item>();
}

bool Cell::removeItem(const QByteArray& name)
{
    if (!items || !items->remove(name))
        return false;
    isChanged = true;
    if (items->isEmpty())
        remove();
    return true;
}

} // namespace ringmaster
