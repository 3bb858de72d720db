// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/merge_policy.h"

#include <algorithm>
#include <limits>
#include <numeric>

namespace ringmaster::segments {

namespace {

// Runs of very unequal sizes are merged when there are this many, because each run costs every read some
// time.
constexpr size_t tooManyRuns = 32;
constexpr size_t mergedOfTooMany = 8;
// The dead bytes that make a merge of the whole stripe due, for each byte that the merge has to read.
constexpr double deadShare = 1.0 / 3;
constexpr qint64 leastDeadBytes = 4096;

// A range may have to pass all markers of a stripe of the index, as at the head of a queue. So many of them
// make a merge of the whole stripe due, and so does this share of its entries.
constexpr double markersUnderLoad = 8192;
constexpr double markersAtRest = 1024;
constexpr double markerShare = 1.0 / 4;
constexpr qint64 leastMarkers = 64;
// Without a heavy load, each run of the index is four times as large as all newer ones together. Only runs
// of a few blocks wait for the usual growth, or each small fold would cause a merge in every stripe.
constexpr double indexGrowthAtRest = 1.25;
constexpr qint64 fewBlocksBytes = 32 * 1024;

// At rest, this share of markers makes a merge of another table's stripe due. Each may stand for a large
// value.
constexpr double companionMarkerShareAtRest = 1.0 / 16;

bool isIndex(const Stripe& stripe)
{
    return stripe.after.place().area == indexArea;
}

bool isAtRest(Space space)
{
    return !space.isScarce && space.slackBytes == 0;
}

// From 6 to 10. Scattered keys fill all stripes evenly, so with one factor all would be due at the same time.
double growthOf(size_t stripe, qint64 bytes, bool isIndexAtRest)
{
    if (isIndexAtRest && bytes >= fewBlocksBytes)
        return indexGrowthAtRest;
    return 6 + 4 * static_cast<double>(stripe % stripeCount) / stripeCount;
}

// In both functions, sizes are those of the runs from `first` on.
MergePlan planByGrowth(size_t stripe, size_t first, const std::vector<qint64>& sizes, bool isIndexAtRest)
{
    MergePlan plan;
    qint64 sum = 0;
    qint64 largest = 1;
    for (size_t i = sizes.size(); i-- > 0;) {
        sum += sizes[i];
        largest = std::max(largest, sizes[i]);
        const double urgency =
            static_cast<double>(sum) / static_cast<double>(largest) / growthOf(stripe, sum, isIndexAtRest);
        if (urgency >= 1)
            plan = {.stripe = stripe,
                    .firstRun = first + i,
                    .runs = sizes.size() - i,
                    .urgency = std::max(urgency, plan.urgency)};
    }
    return plan;
}

MergePlan planByCount(size_t stripe, size_t first, const std::vector<qint64>& sizes)
{
    const auto costFrom = [&sizes](size_t i) {
        return std::accumulate(&sizes[i], &sizes[i] + mergedOfTooMany, qint64{0});
    };
    size_t cheapest = 0;
    for (size_t i = 1; i + mergedOfTooMany <= sizes.size(); ++i)
        cheapest = costFrom(i) < costFrom(cheapest) ? i : cheapest;
    return {.stripe = stripe,
            .firstRun = first + cheapest,
            .runs = mergedOfTooMany,
            .urgency = static_cast<double>(sizes.size()) / tooManyRuns};
}

double urgencyOfMarkers(const Stripe& stripe, Segment::Counts all, Space space)
{
    const auto markers = static_cast<double>(all.markers);
    const double share = markers / static_cast<double>(all.entries);
    if (!isIndex(stripe))
        return share / (isAtRest(space) ? companionMarkerShareAtRest : markerShare);
    // A stripe that may be empty is merged however small it is, so that it can be given up.
    if (!space.isScarce && all.markers < leastMarkers && 2 * all.markers < all.entries)
        return 0;
    return std::max(share / markerShare, markers / (isAtRest(space) ? markersAtRest : markersUnderLoad));
}

// Writes to a table are blind, so any newer row may hide an older one. REQUIRES: there are runs.
double urgencyOfWholeTable(const Stripe& stripe, Space space)
{
    Segment::Counts all;
    for (const Run& run : stripe.runs) {
        for (const Segment& segment : run.segments) {
            all.entries += segment.counts().entries;
            all.markers += segment.counts().markers;
        }
    }
    const qint64 oldest = stripe.runs.front().bytes();
    const double ofRows = static_cast<double>(stripe.bytes() - oldest) /
                          static_cast<double>(oldest + fewBlocksBytes + 4 * space.slackBytes);
    // On a full disk, those merges come first that are known to free something.
    const double lastOfAll = ofRows > 0 ? std::numeric_limits<double>::min() : 0;
    return std::max(ofRows >= 1 ? ofRows : lastOfAll, urgencyOfMarkers(stripe, all, space));
}

// Returns 1 or more if merging the runs from `first` on frees enough; less if it frees only a little.
double urgencyOfWhole(size_t number, const Stripe& stripe, size_t first, Space space)
{
    const size_t runs = stripe.runs.size() - first;
    if (number >= stripeCount)
        return first == 0 && runs > 0 ? urgencyOfWholeTable(stripe, space) : 0;
    const qint64 deadBytes = stripe.deadBytes - (space.isScarce ? 0 : space.slackBytes);
    // Above damage, the dead bytes may be out of reach.
    const bool canFree = first == 0 ? runs > 0 : space.isScarce && runs > 1;
    if (!canFree || (deadBytes < leastDeadBytes && !space.isScarce))
        return 0;
    return static_cast<double>(deadBytes) / static_cast<double>(stripe.bytes()) / deadShare;
}

MergePlan planFor(size_t number, const Stripe& stripe, Space space)
{
    std::vector<qint64> sizes; // of the runs that are newer than all damage
    for (const Run& run : stripe.runs) {
        sizes.push_back(run.bytes());
        if (run.role == Run::Role::Unmergeable)
            sizes.clear();
    }
    const size_t first = stripe.runs.size() - sizes.size();
    const MergePlan whole{.stripe = number,
                          .firstRun = first,
                          .runs = sizes.size(),
                          .urgency = urgencyOfWhole(number, stripe, first, space)};
    if (whole.urgency >= 1)
        return whole;
    if (const MergePlan plan = planByGrowth(number, first, sizes, isIndex(stripe) && isAtRest(space));
        plan.runs > 0)
        return plan;
    if (sizes.size() >= tooManyRuns)
        return planByCount(number, first, sizes);
    return space.isScarce ? whole : MergePlan();
}

} // namespace

std::optional<MergePlan> chooseMerge(const Manifest& manifest, Space space)
{
    MergePlan chosen;
    for (size_t stripe = 0; stripe < manifest.stripes.size(); ++stripe) {
        if (const MergePlan plan = planFor(stripe, *manifest.stripes[stripe], space);
            plan.urgency > chosen.urgency)
            chosen = plan;
    }
    return chosen.runs > 0 ? std::optional(chosen) : std::nullopt;
}

} // namespace ringmaster::segments
