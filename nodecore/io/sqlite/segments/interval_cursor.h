// SPDX-License-Identifier: GPL-3.0-or-later
// Reads an interval of a large table from its stripes, in either order. It reads no block outside the
// interval, so damage there does not matter.
#pragma once

#include "nodecore/io/sqlite/segments/block_cache.h"
#include "nodecore/io/sqlite/segments/manifest.h"

#include <span>
#include <vector>

namespace ringmaster::segments {

class IntervalCursor {
public:
    // All arguments must outlive the cursor. Stands before the first record.
    IntervalCursor(BlobTables& tables, BlockCache& cache, const Manifest& manifest, const SideRange& range);

    // Returns the newest version of the next record, which may be a removal marker; null at the end. The
    // entry is valid until the next call. After an error the cursor is useless.
    [[nodiscard]] Result<const Entry*> next();

private:
    // What is left of one run. Each part is used up from the end at which the walk begins.
    struct RunRest {
        Place after;                       // a merge has taken the records up to here
        std::span<const Segment> segments; // not entered yet
        RowId firstBlock = 1;              // of the entered segment; not read yet
        RowId lastBlock = 0;
        BlockReader block = {};
        std::vector<Entry> entries = {}; // of that block, the next one last
    };

    void enter(const Stripe& stripe);
    void enterNextSegment(RunRest& run) const;
    Result<void> refill(RunRest& run);
    Result<void> readEntries(RunRest& run, RowId id);
    Place start() const { return {m_area, m_names.start}; }
    Place end() const { return m_names.end ? Place{m_area, *m_names.end} : Place{m_area + 1}; }

    BlobTables& m_tables;
    BlockCache& m_cache;
    const Area m_area;
    const KeyInterval& m_names;
    const KeyOrder m_order;
    std::span<const std::shared_ptr<const Stripe>> m_stripes; // not entered yet
    std::vector<RunRest> m_runs;                              // of the entered stripe, newest first
    Entry m_entry;
};

} // namespace ringmaster::segments
