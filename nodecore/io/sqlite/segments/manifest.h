// SPDX-License-Identifier: GPL-3.0-or-later
// Says which segments make up the store. Plain values.
//
// The slots are divided into 64 equal stripes, and each large table into further ones, whose bounds follow
// its names. A stripe is a list of runs, and a run is a list of segments that do not overlap. A record's
// value is its version in the newest run that has one.
//
//   stripe      = dead bytes:var, [after:place, [id of a segment:var]]
//   row 1 to 64 = stripe                                                      sealed
//   row 65      = boundary:place, {stripes of tables:var, {place}}            sealed
//   from row 66 = after:place, stripe                                         of a table; sealed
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
    // Without segments.
    Manifest();

    // True if the record belongs into segments, false if it belongs into the keyed table.
    bool covers(Place place) const
    {
        const std::optional<Bound>& reached = boundaryFor(place.area);
        return reached && mayBeInSegments(place.area) && place <= reached->place();
    }
    // True if no record of the area belongs into the keyed table.
    bool coversAllOf(Area area) const
    {
        const std::optional<Bound>& reached = boundaryFor(area);
        return reached && mayBeInSegments(area) && area < reached->place().area;
    }
    bool coversAllObjects() const { return coversAllOf(slotCount - 1); }
    bool hasStripesOf(Area area) const { return covers({area}); }

    // Returns the number of the place's stripe. REQUIRES: hasStripesOf(place.area), or it is a slot.
    size_t stripeOf(Place place) const
    {
        return isSlot(place.area) ? place.area / (slotCount / stripeCount) : tableStripeOf(place);
    }
    const Stripe& stripeAt(Place place) const { return *stripes[stripeOf(place)]; }

    // Those of the objects, then those of the tables in their order. No stripe has rows of two tables.
    std::vector<std::shared_ptr<const Stripe>> stripes;
    // How far the migrations have come; nothing: it has not begun.
    std::optional<Bound> boundary; // through the objects, and then the index
    std::optional<Bound> companionBoundary;

private:
    const std::optional<Bound>& boundaryFor(Area area) const
    {
        return isCompanion(area) ? companionBoundary : boundary;
    }
    size_t tableStripeOf(Place place) const;
};

// Reads the manifest and all indexes. Returns Damaged if one of them cannot be read. With WhatIsLeft, a
// stripe that cannot be read is empty and has no bound.
[[nodiscard]] Result<Manifest> loadManifest(BlobTables& tables, Loading loading = Loading::Whole);
// Writes the rows in which `next` differs from `stored`.
[[nodiscard]] Result<void> storeManifest(BlobTables& tables, const Manifest& stored, const Manifest& next);

} // namespace ringmaster::segments
