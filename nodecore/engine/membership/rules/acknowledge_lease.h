// SPDX-License-Identifier: GPL-3.0-or-later
// A lease that this node needs to acknowledge requests if other members may remove it automatically
// (--auto-remove-after). Each other member of the ring grants a part of it.
//
// While the lease is held, no majority of the ring agrees to remove this node. A member that grants a request
// sent at time t has received a message from this node at t or later. So it agrees to a removal at the
// earliest removeAfter later, by its own clock (absence_watch.h). Both clocks are monotonic, and their rates
// differ by at most 1 %. Therefore this node counts the grant from t on, for removeAfter minus `margin`. No
// majority can agree if half of the ring's members, including this node, do not; so half of them are enough.
// (In a ring of four, both halves of a partition may go on, because neither can remove the other.) A running
// vote does no harm, because a voter grants no lease while its vote counts.
//
// Without the lease this node neither acknowledges writes nor answers reads. A write might only reach members
// that are being removed. A read might miss newer writes, made with a full quorum of a ring that this node
// does not know; then R + W > N would not hold. A node that is not on the ring needs grants from half of the
// ring's members: then none of them can have been removed.
//
// Removals by an operator do not depend on the lease. They need a majority or --force, and the removed
// members give back what they have acknowledged. A plain value.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <map>
#include <vector>

namespace ringmaster {

class AcknowledgeLease {
public:
    // removeAfter: 0 if no member removes this node automatically; the lease is then always held.
    explicit AcknowledgeLease(Duration removeAfter)
        : m_removeAfter(removeAfter)
    {}

    bool isNeeded() const { return m_removeAfter > Duration{0}; }
    // Two clocks that are off by 1 % in opposite directions, and the same again as a reserve.
    Duration length() const { return m_removeAfter - margin(); }
    // Interval between requests for the lease.
    Duration askEvery() const
    {
        return std::clamp<Duration>(m_removeAfter / 10, std::chrono::milliseconds(500),
                                    std::chrono::seconds(30));
    }

    // asked: when this node sent the request that the grant answers.
    void granted(NodeId by, MonoTime asked)
    {
        const auto [found, isNew] = m_granted.try_emplace(by, asked);
        if (!isNew)
            found->second = std::max(found->second, asked);
    }

    bool isHeld(NodeId self, const std::vector<NodeId>& ring, MonoTime now) const
    {
        if (!isNeeded())
            return true;
        const auto grants = std::count_if(ring.begin(), ring.end(), [&](NodeId member) {
            const auto found = m_granted.find(member);
            return member == self || (found != m_granted.end() && now - found->second < length());
        });
        return 2 * static_cast<size_t>(grants) >= ring.size();
    }

private:
    Duration margin() const { return m_removeAfter / 25; }

    Duration m_removeAfter;
    std::map<NodeId, MonoTime> m_granted; // per member, when the granted request was sent
};

} // namespace ringmaster
