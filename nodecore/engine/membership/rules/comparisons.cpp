// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/comparisons.h"

namespace ringmaster {

bool Comparisons::haveAll(int quorum, const std::vector<NodeId>& replicas, NodeId self,
                          const std::set<NodeId>& gone) const
{
    int filled = 0;
    bool isWithAll = true;
    for (const NodeId node : replicas) {
        if (node == self || gone.contains(node))
            continue;
        const auto compared = m_with.find(node);
        isWithAll = isWithAll && compared != m_with.end();
        filled += compared != m_with.end() && compared->second ? 1 : 0;
    }
    return isWithAll || filled >= comparisonsNeeded(replicas.size(), quorum);
}

} // namespace ringmaster
