// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/shown_value.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>
#include <limits>
#include <vector>

namespace ringmaster {

namespace {

std::vector<Sibling> lastSiblings(const SiblingSet& siblings)
{
    if (siblings.versionCount() < 2)
        return siblings.siblings();
    SiblingSet last = siblings;
    last.hideOverwritten();
    return last.siblings();
}

} // namespace

bool showsAnyValue(const SiblingSet& siblings)
{
    return crdt::soleTypeOf(siblings) ? isPresent(siblings) : siblings.hasValue();
}

std::optional<Sibling> latestValue(const SiblingSet& siblings)
{
    if (!showsAnyValue(siblings))
        return std::nullopt;
    std::optional<Sibling> latest;
    for (const Sibling& each : lastSiblings(siblings)) {
        // Of the writes of one node, the set lists the latest first.
        if (!each.tombstone && (!latest || latest->written < each.written))
            latest = each;
    }
    return latest;
}

std::optional<Dot> lastOverwriteIn(const SiblingSet& siblings)
{
    if (siblings.versionCount() < 2 || siblings.lastOverwrite() == 0)
        return std::nullopt;
    const std::vector<Sibling> last = lastSiblings(siblings);
    return last.size() == 1 ? std::optional(last.front().dot) : std::nullopt;
}

VersionVector contextOfAll(const SiblingSet& siblings)
{
    return readView(siblings, {.valueBytes = std::numeric_limits<qsizetype>::max()}).context;
}

std::optional<ShownValue> shownValueOf(const SiblingSet& siblings)
{
    if (const std::optional<crdt::Type> type = crdt::soleTypeOf(siblings)) {
        if (!isPresent(siblings))
            return std::nullopt;
        std::vector<Sibling> versions = siblings.effectiveSiblings();
        std::erase_if(versions, [](const Sibling& version) { return version.tombstone; });
        return ShownValue{*std::ranges::min_element(versions, crdt::outlives), type};
    }
    const std::optional<Sibling> latest = latestValue(siblings);
    if (!latest)
        return std::nullopt;
    return ShownValue{
        .version = *latest,
        .type = siblings.hasStates() ? crdt::typeOfContent(contentTypeIn(latest->metadata)) : std::nullopt,
        .valueCount =
            static_cast<size_t>(std::ranges::count(lastSiblings(siblings), false, &Sibling::tombstone))};
}

} // namespace ringmaster
