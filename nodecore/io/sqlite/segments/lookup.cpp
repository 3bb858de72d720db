// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/lookup.h"

#include "nodecore/base/mutant.h"
#include "nodecore/io/sqlite/segments/key_filter.h"

#include <QVarLengthArray>

namespace ringmaster::segments {

namespace {

// Returns the segments that may have the record, newest first.
QVarLengthArray<const Segment*, 32> candidatesFor(const Stripe& stripe, Place place)
{
    const quint64 hash = filterHashOf(place);
    QVarLengthArray<const Segment*, 32> found;
    if (isMutant(Mutant::FilterForgetsKeys) && hash % 8 == 0)
        return found;
    for (auto run = stripe.runs.rbegin(); run != stripe.runs.rend(); ++run) {
        const std::span<const Segment> rest = run->from(place);
        if (rest.empty() || place <= run->after.place())
            continue;
        const Segment& segment = rest.front();
        if (hasFilters(place.area))
            prefetchBucket(segment.filter(), hash);
        found.append(&segment);
    }
    // Each filter is a miss of the processor's cache. In a pass of their own, these waits overlap.
    found.removeIf([&](const Segment* segment) {
        return hasFilters(place.area) ? !mayContain(segment->filter(), hash)
                                      : segment->blockOf(place) == segment->id();
    });
    return found;
}

} // namespace

bool mayHold(const Stripe& stripe, Place place)
{
    return !candidatesFor(stripe, place).isEmpty();
}

Result<Value> find(BlobTables& tables, const Stripe& stripe, Place place, BlockCache* cache)
{
    return findEntry(tables, stripe, place, cache).and_then([&](const FoundEntry& found) {
        return tables.valueOf(found.entry);
    });
}

Result<FoundEntry> findEntry(BlobTables& tables, const Stripe& stripe, Place place, BlockCache* cache)
{
    for (const Segment* const segment : candidatesFor(stripe, place)) {
        const RowId id = segment->blockOf(place);
        if (id == segment->id())
            continue;
        Result<BlockReader> block = cache ? cache->read(tables, id) : tables.readBlock(id);
        if (!block)
            return std::unexpected(block.error());
        for (Entry entry; !block->atEnd() && entry.place < place;) {
            if (!block->read(entry))
                return tables.blocks.damaged(id);
            if (entry.place == place)
                return FoundEntry{*std::move(block), entry};
        }
    }
    return FoundEntry();
}

} // namespace ringmaster::segments
