// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/absences.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

void Absences::take(NodeId from, const wire::RingState& state)
{
    const MonoTime asked{Duration{static_cast<Duration::rep>(state.answers)}};
    const bool isAnswer = state.answers != 0 && asked <= m_clock.now();
    m_watch.expects(from, std::chrono::milliseconds(state.removeAfterMs));
    m_watch.reported(from, state.absent, isAnswer ? std::optional(asked) : std::nullopt);
    if (isAnswer && state.grantsLease)
        m_lease.granted(from, asked);
}

bool Absences::isLeaseToBeAsked()
{
    const MonoTime now = m_clock.now();
    if (!m_lease.isNeeded() || now < m_askForLeaseAt)
        return false;
    m_askForLeaseAt = now + m_lease.askEvery();
    return true;
}

std::optional<Error> Absences::whyNotToAcknowledge() const
{
    const Member& self = m_records.self();
    if (self.state == MemberState::Removed)
        return Error{ErrorCode::Unavailable,
                     QStringLiteral("%1 was removed from the cluster. Ask another member.").arg(self.name)};
    const std::vector<NodeId>& nodes = m_picture.ring().nodes();
    if (!m_lease.isNeeded() || m_lease.isHeld(self.id, nodes, m_clock.now()) ||
        isMutant(Mutant::AcknowledgeUnleased))
        return std::nullopt;
    return Error{
        ErrorCode::Unavailable,
        QStringLiteral("%1 reaches less than half of the ring's %2 members, which remove unreachable members "
                       "after %3 s (--auto-remove-after). Therefore it acknowledges nothing: its writes "
                       "might be lost. Ask a member on the larger side of the network partition.")
            .arg(self.name)
            .arg(nodes.size())
            .arg(m_watch.removeAfter() / std::chrono::seconds(1))};
}

AbsenceVotes Absences::votesOn(NodeId member) const
{
    return countAbsenceVotes(member, m_picture.ring().nodes(), [&](NodeId observer) -> std::optional<bool> {
        if (observer == m_records.id())
            return !m_picture.isReachable(member);
        return m_picture.isReachable(observer) ? m_watch.seesUnreachable(observer, member) : std::nullopt;
    });
}

std::vector<NodeId> Absences::whoReaches(NodeId member) const
{
    std::vector<NodeId> reaching = votesOn(member).reaching;
    const bool isCounted = std::find(reaching.begin(), reaching.end(), m_records.id()) != reaching.end();
    if (m_picture.isReachable(member) && !isCounted)
        reaching.push_back(m_records.id());
    return reaching;
}

} // namespace ringmaster
