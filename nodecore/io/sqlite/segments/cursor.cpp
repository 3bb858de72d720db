// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/cursor.h"

#include <algorithm>

namespace ringmaster::segments {

RunCursor::RunCursor(BlobTables& tables, const Run& run, const Range& range)
    : m_tables(tables)
    , m_range{std::max(range.after, run.after.place()), range.last, range.prefix, range.cache}
    , m_segments(run.from(m_range.after))
{}

bool RunCursor::chooseNextBlock()
{
    if (++m_blockId <= m_lastBlockId)
        return true;
    if (m_segments.empty())
        return false;
    const Segment& segment = m_segments.front();
    m_segments = m_segments.subspan(1);
    m_blockId = std::max(segment.blockOf(m_range.after), segment.id() + 1);
    m_lastBlockId = segment.blockOf({m_range.last, afterAllNames()});
    return m_blockId <= m_lastBlockId;
}

Result<void> RunCursor::advance()
{
    for (;;) {
        while (!m_block.atEnd()) {
            if (!m_block.read(m_entry))
                return m_tables.blocks.damaged(m_blockId);
            const Place place = m_entry.place;
            m_atEnd = place.area > m_range.last;
            if (m_atEnd || (place > m_range.after &&
                            (m_range.prefix.isEmpty() || place.name.startsWith(m_range.prefix))))
                return {};
        }
        m_atEnd = !chooseNextBlock();
        if (m_atEnd)
            return {};
        Result<BlockReader> block =
            m_range.cache ? m_range.cache->read(m_tables, m_blockId) : m_tables.readBlock(m_blockId);
        if (!block)
            return std::unexpected(block.error());
        m_block = std::move(*block);
    }
}

MergingCursor::MergingCursor(BlobTables& tables, std::span<const Run> runs, const Range& range)
{
    m_runs.reserve(runs.size());
    for (auto run = runs.rbegin(); run != runs.rend(); ++run)
        m_present.push_back(&m_runs.emplace_back(tables, *run, range));
}

// There are so few runs that a heap would be no faster.
Result<bool> MergingCursor::advance()
{
    for (RunCursor* const run : m_present) {
        if (Result<void> advanced = run->advance(); !advanced)
            return std::unexpected(advanced.error());
    }
    m_present.clear();
    for (RunCursor& run : m_runs) {
        if (run.atEnd())
            continue;
        const auto order =
            m_present.empty() ? std::strong_ordering::less : run.entry().place <=> newest().place;
        if (std::is_lt(order))
            m_present.clear();
        if (std::is_lteq(order))
            m_present.push_back(&run);
    }
    return !m_present.empty();
}

} // namespace ringmaster::segments
