// SPDX-License-Identifier: GPL-3.0-or-later
// Says which segments make up the store. Plain values.
//
// The slots are divided into 64 equal stripes, and the index by key into further ones, whose bounds follow
// its names. A stripe is a list of runs, and a run is a list of segments that do not overlap. A record's
// value is its version in the newest run that has one.
//
//   stripe      = dead bytes:var, [after:place, [id of a segment:var]]
//   row 1 to 64 = stripe                                                      sealed
//   row 65      = the boundary:place, {stripes of the index:var}              sealed
//   from row 66 = after:place, stripe                                         of the index; sealed
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"
#include "nodecore/io/sqlite/segments/segment.h"
#include "nodecore/io/sqlite/tables/loading.h"

#include <memory>
#include <span>

namespace ringmaster::segments {

inline constexpr size_t stripeCount = 64; // of objects

constexpr bool mayBeInSegments(Area area)
{
    return isSlot(area) || area == indexArea;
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
    Bound after = {};      // only in the index: the stripe reaches from here to the next one's `after`

    qint64 bytes() const;
};

struct Manifest {
    // Without segments.
    Manifest();

    // True if the record belongs into segments, false if it belongs into the keyed table.
    bool covers(Place place) const
    {
        return boundary && mayBeInSegments(place.area) && place <= boundary->place();
    }
    // True if no record of the area belongs into the keyed table.
    bool coversAllOf(Area area) const
    {
        return boundary && mayBeInSegments(area) && area < boundary->place().area;
    }
    bool coversAllObjects() const { return coversAllOf(slotCount - 1); }
    bool hasIndex() const { return covers({indexArea}); }

    // Returns the number of the place's stripe. REQUIRES: mayBeInSegments(place.area).
    size_t stripeOf(Place place) const
    {
        return isSlot(place.area) ? place.area / (slotCount / stripeCount) : indexStripeOf(place);
    }
    const Stripe& stripeAt(Place place) const { return *stripes[stripeOf(place)]; }

    // Those of the objects, then at least one of the index.
    std::vector<std::shared_ptr<const Stripe>> stripes;
    std::optional<Bound> boundary; // how far the migration has come; nothing: it has not begun

private:
    size_t indexStripeOf(Place place) const;
};

// Reads the manifest and all indexes. Returns Damaged if one of them cannot be read. WhatIsLeft leaves
// out the index by key.
[[nodiscard]] Result<Manifest> loadManifest(BlobTables& tables, Loading loading = Loading::Whole);
// Writes the rows in which `next` differs from `stored`.
[[nodiscard]] Result<void> storeManifest(BlobTables& tables, const Manifest& stored, const Manifest& next);

} // namespace ringmaster::segments
