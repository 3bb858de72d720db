// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/merge_policy.h"

#include <algorithm>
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

// From 6 to 10. Hashing fills all stripes evenly, so with one factor all would be due at the same time.
double growthOf(size_t stripe)
{
    return 6 + 4 * static_cast<double>(stripe) / stripeCount;
}

// In both functions, sizes are those of the runs from `first` on.
MergePlan planByGrowth(size_t stripe, size_t first, const std::vector<qint64>& sizes)
{
    MergePlan plan;
    qint64 sum = 0;
    qint64 largest = 1;
    for (size_t i = sizes.size(); i-- > 0;) {
        sum += sizes[i];
        largest = std::max(largest, sizes[i]);
        const double urgency = static_cast<double>(sum) / static_cast<double>(largest) / growthOf(stripe);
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

MergePlan planFor(size_t number, const Stripe& stripe, Space space)
{
    std::vector<qint64> sizes; // of the runs that are newer than all damage
    for (const Run& run : stripe.runs) {
        sizes.push_back(run.bytes());
        if (run.role == Run::Role::Unmergeable)
            sizes.clear();
    }
    const size_t first = stripe.runs.size() - sizes.size();
    const bool isScarce = space.isScarce;
    const qint64 deadBytes = stripe.deadBytes - (isScarce ? 0 : space.slackBytes);
    // Above damage, the dead bytes may be out of reach.
    const bool canFree = first == 0 ? !sizes.empty() : isScarce && sizes.size() > 1;
    const double dead = canFree ? static_cast<double>(deadBytes) / static_cast<double>(stripe.bytes()) : 0;
    const MergePlan whole{
        .stripe = number, .firstRun = first, .runs = sizes.size(), .urgency = dead / deadShare};
    if (whole.urgency >= 1 && deadBytes >= leastDeadBytes)
        return whole;
    if (const MergePlan plan = planByGrowth(number, first, sizes); plan.runs > 0)
        return plan;
    if (sizes.size() >= tooManyRuns)
        return planByCount(number, first, sizes);
    return isScarce ? whole : MergePlan();
}

} // namespace

std::optional<MergePlan> chooseMerge(const Manifest& manifest, Space space)
{
    MergePlan chosen;
    for (size_t stripe = 0; stripe < stripeCount; ++stripe) {
        if (const MergePlan plan = planFor(stripe, *manifest.stripes[stripe], space);
            plan.urgency > chosen.urgency)
            chosen = plan;
    }
    return chosen.runs > 0 ? std::optional(chosen) : std::nullopt;
}

} // namespace ringmaster::segments
