// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/merged_range.h"

#include <utility>

namespace ringmaster {

SidePage mergedRange(const SideRange& wanted, std::vector<Row> rows, const Memtable& memtable)
{
    SidePage page;
    if (wanted.names.isEmpty())
        return page;
    const auto max = static_cast<size_t>(wanted.max);
    const size_t mostEntries = 4 * max; // some are removals
    const std::vector<const Memtable::Entry*> entries = memtable.within(wanted, mostEntries);
    const size_t mostRows = !rows.empty() && !rows.back().value.present ? rows.size() : max;
    page.entries.reserve(rows.size());
    for (size_t row = 0, entry = 0; !page.next && (row < rows.size() || entry < entries.size());) {
        const bool isOnDisk =
            row < rows.size() &&
            (entry == entries.size() || comesBefore(wanted.order, rows[row].name, entries[entry]->name()));
        Row next = isOnDisk ? std::move(rows[row])
                            : Row{0, entries[entry]->name().toByteArray(), entries[entry]->latest()};
        row += isOnDisk || (row < rows.size() && rows[row].name == next.name) ? 1 : 0;
        entry += isOnDisk ? 0 : 1;
        if (next.value.present)
            page.entries.push_back({next.name, std::move(next.value.bytes)});
        if (page.entries.size() == max || row == mostRows || entry == mostEntries)
            page.next = next.name;
    }
    return page;
}

} // namespace ringmaster
