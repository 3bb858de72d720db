// SPDX-License-Identifier: GPL-3.0-or-later
// Tells without the disk that a record of the keyed table does not exist: a growing list of Bloom filters.
//
// "May contain" is wrong for up to 1 % of the names that were never added, for each of its parts, and never
// the other way round. Names cannot be removed. The filter grows by further parts, each twice as large as the
// one before. It takes 12 bits a name, up to three times that after it has grown. Not thread-safe.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"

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
    void addPart(size_t names);
    bool contains(quint64 hash) const;

    std::vector<QByteArray> m_parts; // names are added to the last one
    size_t m_capacity = 0;           // of all parts, in names
    size_t m_names = 0;
};

} // namespace ringmaster
