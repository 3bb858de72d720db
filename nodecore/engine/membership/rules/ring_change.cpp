// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/ring_change.h"

#include <algorithm>

namespace ringmaster {

std::unexpected<Error> otherChangeIsUnderWay()
{
    return failure(
        ErrorCode::Conflict,
        QStringLiteral("Another change of the ring is running. Wait until it has ended, or cancel it."));
}

void RingChange::ringsChanged(const RingView& rings, quint64 change, std::set<NodeId> gone)
{
    if (m_change == change)
        return;
    m_change = change;
    m_gone = std::move(gone);
    m_agreedSince.reset();
    m_compared.clear();
    m_haveSeenIt.clear();
    for (const auto& [member, report] : m_reports) {
        if (report.change == change)
            m_haveSeenIt.insert(member);
    }
    recompute(rings);
}

void RingChange::reported(NodeId member, Report report)
{
    m_reports[member] = report;
    if (report.change == m_change)
        m_haveSeenIt.insert(member);
}

bool RingChange::haveAllSeenIt(const RingView& rings) const
{
    return std::all_of(rings.nodes().begin(), rings.nodes().end(),
                       [this](NodeId node) { return node == m_self || m_haveSeenIt.contains(node); });
}

void RingChange::compared(const RingView& rings, NodeId peer, MonoTime began, bool isFilled)
{
    if (!m_agreedSince || began < *m_agreedSince)
        return;
    m_compared.add(peer, isFilled);
    recompute(rings);
}

void RingChange::recompute(const RingView& rings)
{
    const std::vector<Slot> coming = rings.toCatchUp(m_self);
    const int quorum = rings.replication().smallerQuorum();
    m_hasCaughtUp = std::all_of(coming.begin(), coming.end(), [this, &rings, quorum](Slot slot) {
        return m_compared.haveAll(quorum, rings.current().preferenceList(slot), m_self, m_gone);
    });
}

bool RingChange::isOver(const RingView& rings) const
{
    const std::vector<NodeId>& nodes = rings.catchingUp();
    return std::all_of(nodes.begin(), nodes.end(), [this](NodeId node) {
        if (node == m_self)
            return m_hasCaughtUp;
        const auto report = m_reports.find(node);
        return report != m_reports.end() && report->second.caughtUp == m_change;
    });
}

} // namespace ringmaster
