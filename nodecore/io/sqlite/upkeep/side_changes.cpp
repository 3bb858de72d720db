// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/side_changes.h"

namespace ringmaster {

void SideChanges::add(Change change)
{
    // Moving the change leaves the bytes of its name in place.
    const auto [at, isNew] = m_changes.try_emplace({change.area, NameKey(change.name)});
    if (isNew) {
        at->second = std::make_unique<Change>(std::move(change));
    } else if (!change.next.present && at->second->replacedWeight == 0) {
        // A replayed change has no weight, and rightly so: a fold may have written it before the crash.
        m_changes.erase(at);
    } else {
        at->second->next = std::move(change.next);
    }
}

Change SideChanges::takeFirst()
{
    return std::move(*m_changes.extract(m_changes.begin()).mapped());
}

} // namespace ringmaster
