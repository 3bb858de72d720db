// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/missed_writes.h"

#include <algorithm>

namespace ringmaster {

void MissedWrites::suspectOwnCopies(MonoTime when)
{
    m_suspectedAt = std::max(m_suspectedAt, when);
}

void MissedWrites::compared(NodeId peer, MonoTime began)
{
    m_comparedAt[peer] = began;
}

void MissedWrites::becameUnreachable(NodeId peer)
{
    m_comparedAt.erase(peer);
    m_unreachable.insert(peer);
}

void MissedWrites::becameReachable(NodeId peer, MonoTime now)
{
    m_linkedAt = now;
    if (m_unreachable.erase(peer) > 0)
        passedOver(peer, now);
}

void MissedWrites::passedOver(NodeId primary, MonoTime now)
{
    m_distrustedUntil[primary] = now + distrustFor;
}

bool MissedWrites::mayHaveMissedHere(NodeId self, const std::vector<NodeId>& primaries) const
{
    if (primaries.empty() || primaries.front() != self)
        return true;
    return std::any_of(primaries.begin() + 1, primaries.end(), [this](NodeId peer) {
        const auto found = m_comparedAt.find(peer);
        return found == m_comparedAt.end() || found->second < m_suspectedAt;
    });
}

bool MissedWrites::hasJustMissed(MonoTime now) const
{
    return now < std::max(m_suspectedAt, m_linkedAt) + distrustFor;
}

bool MissedWrites::mayHaveMissedAt(NodeId primary, MonoTime now) const
{
    const auto found = m_distrustedUntil.find(primary);
    return found != m_distrustedUntil.end() && now < found->second;
}

} // namespace ringmaster
