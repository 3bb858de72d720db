// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/regrouping.h"

#include "nodecore/io/sqlite/segments/cursor.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ringmaster::segments {

namespace {

bool hasDamage(const Stripe& stripe)
{
    return std::ranges::count(stripe.runs, Run::Role::Unmergeable, &Run::role) > 0;
}

// Returns the end of a segment near the middle. REQUIRES: at least two segments.
Place middleOf(const Run& run)
{
    auto segment = run.segments.begin();
    for (qint64 left = run.bytes() / 2 - segment->bytes(); left > 0 && segment + 2 != run.segments.end();)
        left -= (++segment)->bytes();
    return segment->last();
}

// Returns the first segment that ends after the place.
std::vector<Segment>::iterator firstAfter(Run& run, Place place)
{
    return std::ranges::partition_point(run.segments,
                                        [place](const Segment& each) { return each.last() <= place; });
}

bool hasSegmentAcross(Run& run, Place place)
{
    const auto segment = firstAfter(run, place);
    return segment != run.segments.end() && run.after.place() < place &&
           segment->blockOf(place) != segment->id();
}

// Appends a segment with the next entries up to `last`, if there are any.
Result<void> copyUpTo(Editor& editor, RunCursor& cursor, Place last, std::vector<Segment>& copies)
{
    SegmentBuilder copy = editor.beginSegment();
    while (!cursor.atEnd() && cursor.entry().place <= last) {
        copy.add(cursor.entry());
        if (Result<void> advanced = cursor.advance(); !advanced)
            return advanced;
    }
    if (copy.isEmpty())
        return {};
    return editor.store(copy).transform([&copies](Segment segment) { copies.push_back(std::move(segment)); });
}

Result<StepCost> cutSegmentAcross(Editor& editor, Run& run, Place place)
{
    const auto at = firstAfter(run, place);
    const Run old{.segments = {*at}, .after = run.after};
    const Segment& whole = old.segments.front();
    RunCursor cursor(editor.tables(), old, {});
    std::vector<Segment> parts;
    return cursor.advance()
        .and_then([&] { return copyUpTo(editor, cursor, place, parts); })
        .and_then([&] { return copyUpTo(editor, cursor, whole.last(), parts); })
        .and_then([&] { return editor.tables().blocks.remove(whole.id(), whole.lastBlock()); })
        .transform([&] {
            run.segments.insert(run.segments.erase(at), parts.begin(), parts.end());
            return StepCost{.readBytes = whole.bytes(), .writtenBytes = whole.bytes()};
        });
}

// REQUIRES: no segment lies across the place.
std::vector<Stripe> halvesOf(Stripe stripe, Place place)
{
    Stripe lower{.runs = {}, .after = stripe.after};
    Stripe upper{.runs = {}, .after = Bound(place)};
    for (Run& run : stripe.runs) {
        const auto middle = firstAfter(run, place);
        if (middle != run.segments.begin())
            lower.runs.push_back({.segments = {run.segments.begin(), middle}, .after = run.after});
        if (middle != run.segments.end())
            upper.runs.push_back({.segments = {middle, run.segments.end()}, .after = run.after});
    }
    return {std::move(lower), std::move(upper)};
}

// No run of one stripe hides a record of the other, so their order does not matter.
Stripe joined(Stripe lower, const Stripe& upper)
{
    lower.runs.insert(lower.runs.end(), upper.runs.begin(), upper.runs.end());
    return lower;
}

// All rows of the manifest after a changed stripe move.
StepCost costOfMoving(const Manifest& manifest, size_t stripe)
{
    constexpr qint64 bytesPerRow = 512;
    return {.writtenBytes = bytesPerRow * static_cast<qint64>(manifest.stripes.size() - stripe)};
}

} // namespace

std::optional<Regrouping> chooseRegrouping(const Manifest& manifest, qint64 stripeBytes)
{
    for (size_t number = stripeCount; number < manifest.stripes.size(); ++number) {
        const Stripe& stripe = *manifest.stripes[number];
        if (hasDamage(stripe))
            continue;
        if (!stripe.runs.empty() && stripe.runs.front().bytes() >= stripeBytes &&
            stripe.runs.front().segments.size() > 1)
            return Regrouping{number, Bound(middleOf(stripe.runs.front()))};
        if (number + 1 == manifest.stripes.size())
            break;
        const Stripe& next = *manifest.stripes[number + 1];
        const bool areSmall = stripe.bytes() + next.bytes() < stripeBytes / 4;
        const bool isSameTable = stripe.after.place().area == next.after.place().area;
        if (isSameTable && !hasDamage(next) && (areSmall || stripe.runs.empty() || next.runs.empty()))
            return Regrouping{number, std::nullopt};
    }
    return std::nullopt;
}

Result<StepCost> stepRegrouping(Editor& editor, const Regrouping& plan)
{
    Stripe& stripe = editor.editStripe(plan.stripe);
    if (!plan.splitAfter) {
        editor.replaceStripes(plan.stripe, 2, {joined(stripe, *editor.manifest().stripes[plan.stripe + 1])});
        return costOfMoving(editor.manifest(), plan.stripe);
    }
    const Place place = plan.splitAfter->place();
    for (Run& run : stripe.runs) {
        if (hasSegmentAcross(run, place))
            return cutSegmentAcross(editor, run, place);
    }
    editor.replaceStripes(plan.stripe, 1, halvesOf(stripe, place));
    return costOfMoving(editor.manifest(), plan.stripe);
}

} // namespace ringmaster::segments
