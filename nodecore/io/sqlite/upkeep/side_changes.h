// SPDX-License-Identifier: GPL-3.0-or-later
// What a fold has to write for the records that are no objects: the newest change of each. No hash spreads
// these records, so they are kept sorted.
#pragma once

#include "nodecore/io/sqlite/tables/name_tree.h"

#include <map>

namespace ringmaster {

class SideChanges {
public:
    size_t size() const { return m_size; }
    // A record that is created and removed again leaves no change.
    void add(Change change);
    // In the order of area and name. There must be one.
    Change takeFirst();

private:
    struct Record {
        Change change; // its replacedWeight is that of the oldest change
        QByteArrayView name() const { return change.name; }
    };

    std::map<Area, NameTree<Record>> m_areas;
    size_t m_size = 0;
};

} // namespace ringmaster
