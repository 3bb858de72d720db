// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/interval_cursor.h"

#include <algorithm>
#include <utility>

namespace ringmaster::segments {

namespace {

template <class Item>
const Item& takeNextOf(std::span<const Item>& items, KeyOrder order)
{
    const bool isAscending = order == KeyOrder::Ascending;
    const Item& next = isAscending ? items.front() : items.back();
    items = items.subspan(isAscending ? 1 : 0, items.size() - 1);
    return next;
}

} // namespace

IntervalCursor::IntervalCursor(BlobTables& tables, BlockCache& cache, const Manifest& manifest,
                               const SideRange& range)
    : m_tables(tables)
    , m_cache(cache)
    , m_area(areaOf(range.table))
    , m_names(range.names)
    , m_order(range.order)
{
    if (!m_names.isEmpty())
        m_stripes = std::span(manifest.stripes)
                        .first(manifest.stripeOf(end()) + 1)
                        .subspan(manifest.stripeOf(start()));
}

void IntervalCursor::enter(const Stripe& stripe)
{
    m_runs.clear();
    m_runs.reserve(stripe.runs.size());
    for (auto run = stripe.runs.rbegin(); run != stripe.runs.rend(); ++run) {
        const std::span<const Segment> fromStart = run->from(start());
        // The first segment that reaches the end may begin before it.
        const size_t beyond = std::max<size_t>(run->from(end()).size(), 1) - 1;
        m_runs.push_back(
            {.after = run->after.place(), .segments = fromStart.first(fromStart.size() - beyond)});
    }
}

void IntervalCursor::enterNextSegment(RunRest& run) const
{
    const Segment& segment = takeNextOf(run.segments, m_order);
    run.firstBlock = std::max(segment.blockOf(std::max(start(), run.after)), segment.id() + 1);
    run.lastBlock = end() > segment.last() ? segment.lastBlock() : segment.blockOf(end());
}

// Leaves the entries empty only at the end of the run.
Result<void> IntervalCursor::refill(RunRest& run)
{
    while (run.entries.empty()) {
        if (run.firstBlock <= run.lastBlock) {
            const RowId id = m_order == KeyOrder::Ascending ? run.firstBlock++ : run.lastBlock--;
            if (Result<void> read = readEntries(run, id); !read)
                return read;
        } else if (!run.segments.empty()) {
            enterNextSegment(run);
        } else {
            break;
        }
    }
    return {};
}

Result<void> IntervalCursor::readEntries(RunRest& run, RowId id)
{
    Result<BlockReader> block = m_cache.read(m_tables, id);
    if (!block)
        return std::unexpected(block.error());
    run.block = *std::move(block);
    for (Entry entry; !run.block.atEnd();) {
        if (!run.block.read(entry))
            return m_tables.blocks.damaged(id);
        if (entry.place >= end())
            break;
        if (entry.place >= start() && entry.place > run.after)
            run.entries.push_back(entry);
    }
    if (m_order == KeyOrder::Ascending)
        std::ranges::reverse(run.entries);
    return {};
}

// There are so few runs that a heap would be no faster.
Result<const Entry*> IntervalCursor::next()
{
    for (;;) {
        const Entry* first = nullptr;
        for (RunRest& run : m_runs) {
            if (Result<void> filled = refill(run); !filled)
                return std::unexpected(filled.error());
            if (!run.entries.empty() &&
                (first == nullptr || comesBefore(m_order, run.entries.back().place.name, first->place.name)))
                first = &run.entries.back();
        }
        if (first != nullptr) {
            m_entry = *first;
            for (RunRest& run : m_runs) {
                if (!run.entries.empty() && run.entries.back().place == m_entry.place)
                    run.entries.pop_back();
            }
            return &m_entry;
        }
        if (m_stripes.empty())
            return nullptr;
        enter(*takeNextOf(m_stripes, m_order));
    }
}

} // namespace ringmaster::segments
