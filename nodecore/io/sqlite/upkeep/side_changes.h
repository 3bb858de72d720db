// SPDX-License-Identifier: GPL-3.0-or-later
// What a fold has to write for the records that are no objects: the newest change of each. No hash spreads
// these records, so they are kept sorted.
#pragma once

#include "nodecore/io/sqlite/btree_map.h"
#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/name_key.h"

#include <memory>

namespace ringmaster {

class SideChanges {
public:
    size_t size() const { return m_changes.size(); }
    // A record that is created and removed again leaves no change.
    void add(Change change);
    // In the order of area and name. There must be one.
    Change takeFirst();

private:
    // A key points into its change. The replacedWeight of a change is that of the record's oldest change.
    absl::btree_map<std::pair<Area, NameKey>, std::unique_ptr<Change>> m_changes;
};

} // namespace ringmaster
