// SPDX-License-Identifier: GPL-3.0-or-later
// The changes in the journal that are not folded yet.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/prefetch.h"
#include "nodecore/io/sqlite/tables/slot_group.h"
#include "nodecore/io/sqlite/upkeep/side_changes.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

struct FoldBuffer {
    struct JournalRow {
        quint64 seq;
        qsizetype bytes; // to delete
    };

    // The changes of neighbouring slots, oldest first, by area / slotsPerGroup. A fold sorts and frees one
    // bucket at a time, so that no commit waits while a whole journal is sorted.
    std::vector<std::vector<Change>> buckets = std::vector<std::vector<Change>>(slotCount / slotsPerGroup);
    SideChanges side;
    std::vector<JournalRow> rows; // ascending
    size_t objectChanges = 0;     // in all buckets
    qsizetype bytes = 0;          // of all rows, and of the values that they have as patches
    size_t sheets = 0;            // that hold rows

    bool isEmpty() const { return rows.empty(); }
    size_t changes() const { return objectChanges + side.size(); }
    quint64 lastSeq() const { return rows.empty() ? 0 : rows.back().seq; }

    void addRow(quint64 seq, qsizetype size, size_t onSheets = 0)
    {
        // Even a small row has a cost.
        constexpr qsizetype overhead = 64;
        rows.push_back({seq, onSheets > 0 ? 0 : size + overhead});
        bytes += size + overhead;
        sheets += onSheets;
    }
    void prefetchFor(const Change& change) const
    {
        if (!isSlot(change.area))
            return;
        if (const std::vector<Change>& bucket = buckets[change.area / slotsPerGroup];
            bucket.size() < bucket.capacity())
            prefetchObject(bucket.data() + bucket.size());
    }
    // Adds a change of the row. isNew: the slots table does not include its delta yet.
    void addChange(Change change, bool isNew = true)
    {
        // A row of a large table may be tiny in the journal, but takes nearly as much memory as an object.
        constexpr qsizetype tableRowOverhead = 96;
        bytes += isLargeTable(change.area) ? tableRowOverhead : 0;
        if (!isSlot(change.area))
            return side.add(std::move(change));
        if (!isNew)
            change.delta = {};
        std::vector<Change>& bucket = buckets[change.area / slotsPerGroup];
        bucket.reserve(64); // what a fold of small records mostly needs
        bytes += change.isPatched ? change.next.bytes.size() : 0;
        dropEarlierValue(bucket, change);
        bucket.push_back(std::move(change));
        ++objectChanges;
    }

private:
    // A fold writes only the newest value. A large one is worth the search, because its memory is reused
    // while the processor's cache still holds it.
    void dropEarlierValue(std::vector<Change>& bucket, const Change& change)
    {
        constexpr qsizetype largeBytes = 32 * 1024;
        if (change.next.bytes.size() < largeBytes)
            return;
        const auto earlier = std::find_if(bucket.rbegin(), bucket.rend(), [&change](const Change& each) {
            return each.area == change.area && each.name == change.name;
        });
        if (earlier == bucket.rend())
            return;
        // A part still counts, because an opening has to apply each patch.
        const qsizetype size = std::exchange(earlier->next.bytes, {}).size();
        bytes -= earlier->isPatched ? size - size / 32 : 0;
    }
};

} // namespace ringmaster
