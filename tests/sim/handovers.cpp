// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/handovers.h"

#include "tests/sim/copies.h"

#include <algorithm>

namespace ringmaster::sim {

std::set<int> Handovers::coveredNodes(const Key& key, const SiblingSet& set, std::set<int> holders,
                                      View droppingNode) const
{
    const auto found = m_byKey.find(key);
    if (found == m_byKey.end())
        return holders;
    // Grows from the holders outwards, so nodes that rely on each other in a circle are never added.
    for (size_t known = 0; known < holders.size();) {
        known = holders.size();
        for (const auto& [node, handover] : found->second) {
            if (handover.views.contains(droppingNode) && hasSeenAll(handover.set, set) &&
                std::ranges::includes(holders, handover.newOwners))
                holders.insert(node);
        }
    }
    return holders;
}

} // namespace ringmaster::sim
