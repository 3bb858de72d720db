// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/side_changes.h"

namespace ringmaster {

void SideChanges::add(Change change)
{
    NameTree<Record>& records = m_areas[change.area];
    Record* const known = records.find(change.name);
    if (known == nullptr) {
        records.add(std::make_unique<Record>(Record{std::move(change)}));
        ++m_size;
    } else if (!change.next.present && known->change.replacedWeight == 0) {
        // A replayed change has no weight, and rightly so: a fold may have written it before the crash.
        records.take(change.name);
        --m_size;
    } else {
        known->change.next = std::move(change.next);
    }
}

Change SideChanges::takeFirst()
{
    while (m_areas.begin()->second.isEmpty())
        m_areas.erase(m_areas.begin());
    NameTree<Record>& records = m_areas.begin()->second;
    --m_size;
    return std::move(records.take(records.next(std::nullopt)->name())->change);
}

} // namespace ringmaster
