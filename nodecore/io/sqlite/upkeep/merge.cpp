// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/merge.h"

#include "nodecore/base/mutant.h"
#include "nodecore/io/sqlite/segments/cursor.h"

#include <algorithm>

namespace ringmaster::segments {

namespace {

// Deleting a large value writes a page of the B-tree, and passes over the value's own pages.
constexpr qint64 bytesToDeleteRow = 4096;
constexpr qint64 bytesDeletedPerByteRead = 16;

qint64 weightInBlock(const Entry& entry)
{
    return weightOf(entry.place.name, entry.bytes.size());
}

// Returns the inputs. The output stands right before them, at plan.firstRun.
std::span<Run> beginOrContinue(Stripe& stripe, const MergePlan& plan)
{
    std::vector<Run>& runs = stripe.runs;
    if (!isMerging(stripe)) {
        for (Run& run : std::span(runs).subspan(plan.firstRun, plan.runs))
            run.role = Run::Role::MergeInput;
        runs.insert(runs.begin() + static_cast<ptrdiff_t>(plan.firstRun), {.role = Run::Role::MergeOutput});
    }
    return std::span(runs).subspan(plan.firstRun + 1,
                                   std::ranges::count(runs, Run::Role::MergeInput, &Run::role));
}

void endMerge(Stripe& stripe, const MergePlan& plan)
{
    stripe.runs[plan.firstRun].role = Run::Role::Resting;
    std::erase_if(stripe.runs, [](const Run& run) { return run.segments.empty(); });
}

class MergeStep {
public:
    MergeStep(Editor& editor, const MergePlan& plan)
        : m_editor(editor)
        , m_plan(plan)
        , m_stripe(editor.editStripe(plan.stripe))
        , m_inputs(beginOrContinue(m_stripe, plan))
        , m_output(editor.beginSegment())
    {}

    Result<StepCost> perform(qint64 bytes)
    {
        Result<void> done = copyRecords(bytes);
        // Deleting comes first, so that the output gets the freed pages.
        for (auto input = m_inputs.begin(); done && input != m_inputs.end(); ++input)
            done = trim(*input);
        if (done && !m_output.isEmpty())
            done = m_editor.store(m_output).transform([this](Segment segment) {
                m_stripe.runs[m_plan.firstRun].segments.push_back(std::move(segment));
            });
        return done.transform([this] {
            dropEmptyInputs();
            return m_cost;
        });
    }

private:
    Result<void> copyRecords(qint64 bytes)
    {
        // A marker is needed as long as an older run may have a version for it to hide.
        const bool keepsMarkers = m_plan.firstRun > 0 && !isMutant(Mutant::DropMarkersEarly);
        MergingCursor cursor(m_editor.tables(), m_inputs, {});
        do {
            const Result<bool> hasMore = cursor.advance();
            if (!hasMore || !*hasMore)
                return hasMore.transform([](bool) {});
            Entry newest = cursor.newest();
            const bool isKept = newest.present || keepsMarkers;
            for (const RunCursor* const version : cursor.versions().subspan(isKept ? 1 : 0)) {
                if (Result<void> dropped = drop(version->entry(), newest); !dropped)
                    return dropped;
            }
            if (isKept) {
                m_output.add(newest);
                m_cost.readBytes += weightInBlock(newest);
                m_cost.writtenBytes += weightInBlock(newest);
            }
        } while (m_cost.readBytes < bytes);
        m_reached = Bound(cursor.newest().place);
        return {};
    }

    // The versions that need one row follow each other, so a run above the inputs needs it only if `newest`
    // does.
    Result<void> drop(const Entry& entry, Entry& newest)
    {
        const bool ownsRow = entry.largeRow != 0 && !entry.borrowsRow;
        const bool freesRow = ownsRow && entry.largeRow != newest.largeRow;
        const qint64 freed = entry.largeRow == 0 || freesRow ? entry.weight() : weightInBlock(entry);
        m_stripe.deadBytes = std::max<qint64>(0, m_stripe.deadBytes - freed);
        m_cost.readBytes += weightInBlock(entry);
        if (!freesRow) {
            newest.borrowsRow &= !ownsRow;
            return {};
        }
        m_cost.readBytes += bytesToDeleteRow + entry.size / bytesDeletedPerByteRead;
        m_cost.writtenBytes += bytesToDeleteRow;
        return m_editor.tables().largeValues.remove(entry.largeRow, entry.largeRow);
    }

    Result<void> trim(Run& input)
    {
        const Place reached = m_reached.place();
        if (reached <= input.after.place())
            return {};
        input.after = m_reached;
        m_cost.writtenBytes += 2 * bytesToDeleteRow;
        BlobTable& blocks = m_editor.tables().blocks;
        while (!input.segments.empty()) {
            const Segment& first = input.segments.front();
            if (first.last() > reached)
                return blocks.remove(first.id() + 1, first.blockOf(reached) - 1);
            if (Result<void> removed = blocks.remove(first.id(), first.lastBlock()); !removed)
                return removed;
            input.segments.erase(input.segments.begin());
        }
        return {};
    }

    void dropEmptyInputs()
    {
        std::erase_if(m_stripe.runs, [](const Run& run) {
            return run.role == Run::Role::MergeInput && run.segments.empty();
        });
        if (isMerging(m_stripe))
            return;
        if (m_stripe.runs.size() == 1)
            m_stripe.deadBytes = 0; // a wrong count must not make the next merge due
        endMerge(m_stripe, m_plan);
    }

    Editor& m_editor;
    const MergePlan& m_plan;
    Stripe& m_stripe;
    const std::span<Run> m_inputs;
    SegmentBuilder m_output;
    Bound m_reached{Place{areaCount}}; // the last record of this step, or the end of all records
    StepCost m_cost;
};

} // namespace

bool isMerging(const Stripe& stripe)
{
    return std::ranges::count(stripe.runs, Run::Role::MergeInput, &Run::role) > 0;
}

Result<StepCost> stepMerge(Editor& editor, const MergePlan& plan, qint64 bytes)
{
    return MergeStep(editor, plan).perform(bytes);
}

void abandonMerge(Stripe& stripe, const MergePlan& plan)
{
    for (Run& input : beginOrContinue(stripe, plan))
        input.role = Run::Role::Unmergeable;
    endMerge(stripe, plan);
}

} // namespace ringmaster::segments
