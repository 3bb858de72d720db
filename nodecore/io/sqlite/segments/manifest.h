// SPDX-License-Identifier: GPL-3.0-or-later
// Says which segments make up the store. Plain values.
//
// The slots are divided into stripes. A stripe is a list of runs, and a run is a list of segments that do not
// overlap. A record's value is its version in the newest run that has one.
//
//   row 1 to 64 = dead bytes:var, [after:place, [id of a segment:var]]        a stripe; sealed
//   row 65      = the boundary:place                                          sealed
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"
#include "nodecore/io/sqlite/segments/segment.h"
#include "nodecore/io/sqlite/tables/loading.h"

#include <array>
#include <memory>
#include <span>

namespace ringmaster::segments {

inline constexpr size_t stripeCount = 64;

constexpr size_t stripeOf(Area slot)
{
    return slot / (slotCount / stripeCount);
}

struct Run {
    // Not stored: after a restart, the runs of an interrupted merge are runs like any others.
    enum class Role : quint8 { Resting, MergeInput, MergeOutput, Unmergeable };

    std::vector<Segment> segments = {}; // ascending; empty only in a MergeOutput
    Bound after = {};                   // a merge has taken the records up to here
    Role role = Role::Resting;

    qint64 bytes() const;
    // Returns the segments that end at the place or later.
    std::span<const Segment> from(Place place) const;
};

struct Stripe {
    std::vector<Run> runs; // oldest first
    qint64 deadBytes = 0;  // the weight of hidden versions and of removal markers

    qint64 bytes() const;
};

struct Manifest {
    // Without segments.
    Manifest() { stripes.fill(std::make_shared<const Stripe>()); }

    // True if the record belongs into segments, false if it belongs into the keyed table.
    bool covers(Place place) const { return boundary && isSlot(place.area) && place <= boundary->place(); }
    bool coversAllObjects() const { return boundary && !isSlot(boundary->place().area); }

    std::array<std::shared_ptr<const Stripe>, stripeCount> stripes;
    std::optional<Bound> boundary; // how far the migration has come; nothing: it has not begun
};

// Reads the manifest and all indexes. Returns Damaged if one of them cannot be read.
[[nodiscard]] Result<Manifest> loadManifest(BlobTables& tables, Loading loading = Loading::Whole);
// Writes the rows in which `next` differs from `stored`.
[[nodiscard]] Result<void> storeManifest(BlobTables& tables, const Manifest& stored, const Manifest& next);

} // namespace ringmaster::segments
