// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks the removals that cannot have ended without this node's consent, so that this node may cancel them.
//
// Any member may begin or end a removal. If a third one cancelled it at the same time, the removal would be
// complete for some members and cancelled for others, and two parts of the cluster would use rings without a
// common replica. But a removal ends only after every receiving node has reported that it has its data
// (ring_change.h). A receiving node that has not reported this can therefore cancel the removal safely: until
// it reports, nobody ends the removal, on either side of a network partition. A node that was started during
// the removal may have reported this in its previous run, so it may not cancel. A plain value.
#pragma once

#include "nodecore/base/types.h"

#include <set>

namespace ringmaster {

class RemovalVetoes {
public:
    // removals: the members that are being removed. isAwaited: this node receives data and has not reported
    // that it has it. Call this after every change of either.
    void update(const std::set<NodeId>& removals, bool isAwaited)
    {
        std::erase_if(m_held, [&](NodeId member) { return !isAwaited || !removals.contains(member); });
        for (const NodeId member : removals) {
            if (isAwaited && !m_known.contains(member))
                m_held.insert(member);
        }
        m_known = removals;
    }

    const std::set<NodeId>& held() const { return m_held; }

private:
    std::set<NodeId> m_known;
    std::set<NodeId> m_held;
};

} // namespace ringmaster
