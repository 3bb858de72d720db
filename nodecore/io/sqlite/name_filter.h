// SPDX-License-Identifier: GPL-3.0-or-later
// Tells without the disk that a record does not exist: a blocked Bloom filter over the names of all records
// (Putze, Sanders, Singler: "Cache-, Hash- and Space-Efficient Bloom Filters", 2007).
//
// "May contain" is wrong for up to 1 % of the names that were never added, for each of its parts, and never
// the other way round. Names cannot be removed. The filter grows by further parts, each twice as large as the
// one before. It takes 12 bits a name, up to three times that after it has grown. Not thread-safe.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"

#include <array>
#include <vector>

namespace ringmaster {

class NameFilter {
public:
    // expected: number of names for which one part is enough.
    explicit NameFilter(size_t expected = 4096);

    void add(Area area, QByteArrayView name);
    bool mayContain(Area area, QByteArrayView name) const;

    // About how many different names were added.
    size_t names() const { return m_names; }
    size_t bytes() const;

private:
    using Block = std::array<quint64, 8>; // a cache line
    struct Part {
        std::vector<Block> blocks;
        size_t names = 0;
        size_t capacity = 0;
    };
    static Part partFor(size_t names);
    static bool contains(const Part& part, quint64 hash);

    std::vector<Part> m_parts; // names are added to the last one
    size_t m_names = 0;
};

} // namespace ringmaster
