// SPDX-License-Identifier: GPL-3.0-or-later
// Copies of stretches of the disk, which reader threads have made for scans. They stand in for the disk,
// below the memtable. Preloads says how long they are valid. Used by the owner's thread.
#pragma once

#include "nodecore/io/sqlite/segments/place.h"

#include <QCache>

#include <list>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster {

// The records that follow a place, to the end of an area.
struct DiskRange {
    segments::Bound after;
    Area last = 0;
    QByteArray prefix = {};       // only the names that begin with it
    bool isCheck = false;         // of the disk itself, so no earlier copy may serve
    bool skipsSoleValues = false; // see PrefixScan
    // Instead: the rows of this range, in its order. Such a copy serves only an equal range.
    std::optional<SideRange> side = {};
};

struct LoadedRange {
    DiskRange range;
    std::vector<Row> rows = {}; // the first ones of the range, ascending
    bool isComplete = false;    // if not, there is at least one row
    qsizetype bytes = 0;

    std::span<const Row> rowsAfter(segments::Place place) const;
};

inline segments::Place placeOfRow(const Row& row)
{
    return {row.area, row.name};
}

class LoadedRanges {
public:
    using Holder = const void*;
    // Limits for released ranges. They serve work that had to wait for its turn after its preload.
    static constexpr size_t maxReleased = 512;
    static constexpr qsizetype maxReleasedBytes = 16 * 1024 * 1024;

    // A side range has no holder: it stays until newer ones displace it, or until dropAll().
    void add(Holder holder, LoadedRange loaded);
    void release(Holder holder);
    void dropReleased();
    void dropAll();

    // Returns a range with which this scan can begin; null if there is none.
    const LoadedRange* startOf(const DiskRange& scan) const;
    const LoadedRange* find(const SideRange& range) const;
    // Returns the record or its absence, if a range shows it.
    std::optional<Value> find(segments::Place place) const;

private:
    struct Kept {
        LoadedRange loaded;
        Holder holder = nullptr; // null: released
    };
    std::list<Kept> m_ranges; // newest first
    // Each page of each client is one of these, so they are too many to search. By a hash of their range.
    QCache<size_t, LoadedRange> m_sideRanges{maxReleasedBytes};
};

} // namespace ringmaster
