// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/loaded_ranges.h"

#include <algorithm>

namespace ringmaster {

namespace {

size_t hashOfRange(const SideRange& range)
{
    return qHashMulti(0, range.names.start, range.names.end.value_or(QByteArray()),
                      static_cast<int>(range.order), range.max);
}

} // namespace

std::span<const Row> LoadedRange::rowsAfter(segments::Place place) const
{
    return {std::ranges::upper_bound(rows, place, {}, placeOfRow), rows.end()};
}

void LoadedRanges::add(Holder holder, LoadedRange loaded)
{
    if (!loaded.range.side)
        return m_ranges.push_front({std::move(loaded), holder});
    constexpr qsizetype overhead = 8192; // also bounds their number
    const size_t hash = hashOfRange(*loaded.range.side);
    const qsizetype cost = std::min(loaded.bytes + overhead, maxReleasedBytes);
    m_sideRanges.insert(hash, new LoadedRange(std::move(loaded)), cost);
}

void LoadedRanges::dropAll()
{
    m_ranges.clear();
    m_sideRanges.clear();
}

void LoadedRanges::release(Holder holder)
{
    size_t count = 0;
    qsizetype bytes = 0;
    for (auto kept = m_ranges.begin(); kept != m_ranges.end();) {
        if (kept->holder == holder)
            kept->holder = nullptr;
        const bool isReleased = kept->holder == nullptr;
        count += isReleased ? 1 : 0;
        bytes += isReleased ? kept->loaded.bytes : 0;
        const bool goes =
            isReleased && (kept->loaded.range.isCheck || count > maxReleased || bytes > maxReleasedBytes);
        kept = goes ? m_ranges.erase(kept) : std::next(kept);
    }
}

void LoadedRanges::dropReleased()
{
    m_ranges.remove_if([](const Kept& kept) { return kept.holder == nullptr; });
}

const LoadedRange* LoadedRanges::startOf(const DiskRange& scan) const
{
    const segments::Place after = scan.after.place();
    for (const auto& [loaded, holder] : m_ranges) {
        const DiskRange& range = loaded.range;
        if (after.area <= range.last && after >= range.after.place() &&
            (loaded.isComplete || after < placeOfRow(loaded.rows.back())) &&
            scan.prefix.startsWith(range.prefix) && (range.isCheck || !scan.isCheck) &&
            (scan.skipsSoleValues || !range.skipsSoleValues))
            return &loaded;
    }
    return nullptr;
}

const LoadedRange* LoadedRanges::find(const SideRange& range) const
{
    const LoadedRange* const loaded = m_sideRanges.object(hashOfRange(range));
    return loaded != nullptr && loaded->range.side == range ? loaded : nullptr;
}

std::optional<Value> LoadedRanges::find(segments::Place place) const
{
    for (const auto& [loaded, holder] : m_ranges) {
        const DiskRange& range = loaded.range;
        if (place.area > range.last || place <= range.after.place() || !place.name.startsWith(range.prefix))
            continue;
        const auto row = std::ranges::lower_bound(loaded.rows, place, {}, placeOfRow);
        if (row != loaded.rows.end() && row->soleUntil && placeOfRow(*row) == place)
            continue;
        if (row != loaded.rows.end())
            return placeOfRow(*row) == place ? row->value : Value();
        if (loaded.isComplete)
            return Value();
    }
    return std::nullopt;
}

} // namespace ringmaster
