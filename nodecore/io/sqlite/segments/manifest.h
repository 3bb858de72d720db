// SPDX-License-Identifier: GPL-3.0-or-later
// Says which segments make up the store. Plain values.
//
// The slots are divided into 64 equal stripes, and each large table into further ones, whose bounds follow
// its names. A stripe is a list of runs, and a run is a list of segments that do not overlap. A record's
// value is its version in the newest run that has one.
//
//   stripe      = dead bytes:var, [after:place, [id of a segment:var]]
//   row 1 to 64 = stripe                                                      sealed
//   row 65      = place, stripes of tables:var, place                         sealed
//   from row 66 = after:place, stripe                                         of a table; sealed
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"
#include "nodecore/io/sqlite/segments/segment.h"
#include "nodecore/io/sqlite/tables/loading.h"

#include <memory>
#include <span>

namespace ringmaster::segments {

inline constexpr size_t stripeCount = 64; // of objects
inline constexpr RowId headRow = 1 + stripeCount;

// False for the areas of the keyed table.
constexpr bool isInSegments(Area area)
{
    return isSlot(area) || isLargeTable(area);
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
    qint64 deadBytes = 0;  // the weight of hidden versions and of removal markers; only of objects
    Bound after = {};      // only in a table: the stripe reaches from here to the next one's `after`

    qint64 bytes() const;
};

struct Manifest {
    // Returns the number of the place's stripe. REQUIRES: isInSegments(place.area).
    size_t stripeOf(Place place) const
    {
        return isSlot(place.area) ? place.area / (slotCount / stripeCount) : tableStripeOf(place);
    }
    size_t tableStripeOf(Place place) const;
    const Stripe& stripeAt(Place place) const { return *stripes[stripeOf(place)]; }

    // Those of the objects, then those of the tables in their order. No stripe has rows of two tables.
    std::vector<std::shared_ptr<const Stripe>> stripes;
};

// Returns all stripes, without segments.
Manifest emptyManifest();

// Reads the manifest and all indexes. Returns Damaged if one of them cannot be read. With WhatIsLeft, a
// stripe that cannot be read is empty and has no bound. A database that is not upgraded may lack stripes.
[[nodiscard]] Result<Manifest> loadManifest(BlobTables& tables, Loading loading = Loading::Whole);
// Creates the tables of segments if they are missing, and writes all rows of the manifest.
[[nodiscard]] Result<void> createManifest(Connection& connection, const Manifest& manifest);
// Writes the rows in which `next` differs from `stored`.
[[nodiscard]] Result<void> storeManifest(BlobTables& tables, const Manifest& stored, const Manifest& next);

} // namespace ringmaster::segments
