// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/change_objections.h"

#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

Result<ChangeRisk> ChangeObjections::riskOf(const ChangeWish& wish, const MemberTable& table) const
{
    const auto isReachable = [this](NodeId node) { return m_picture.isReachable(node); };
    return planChange(table, {wish}, table.settings().now, isReachable, m_random)
        .transform([](const ChangePlan& plan) { return plan.risk; });
}

Result<void> ChangeObjections::refuseForItsConsequence(const ChangeWish& wish, const QString& act) const
{
    const Result<ChangeRisk> risk = riskOf(wish, m_picture.table());
    if (!risk)
        return std::unexpected(risk.error());
    if (risk->consequence.isEmpty())
        return {};
    return std::unexpected(refusalOf(*risk, act));
}

Result<void> ChangeObjections::refuseWithoutVotes(const Member& gone) const
{
    const AbsenceVotes votes = m_absences.votesOn(gone.id);
    if (votes.isMajority())
        return {};
    std::vector<NodeId> withoutReport = votes.withoutReport;
    std::erase(withoutReport, gone.id);
    return failure(
        ErrorCode::Conflict,
        QStringLiteral(
            "%2 of the ring's %3 members must report that %1 cannot be reached. Members that cannot reach "
            "it: %4. Members that reach it: %5. Members without a report: %6. Nothing was changed. If the "
            "members without a report are gone for good, use --force. Writes that only %1 has stored are "
            "then lost, unless it returns and gives them back. If those members are running and remove this "
            "side of a network partition, writes made on this side may be lost, too.")
            .arg(gone.name)
            .arg(votes.needed)
            .arg(m_picture.ring().nodes().size())
            .arg(m_picture.namesOf(votes.unreachable), m_picture.namesOf(votes.reaching),
                 m_picture.namesOf(withoutReport)));
}

Result<void> ChangeObjections::refuseLastCopies(const Member& gone) const
{
    std::set<NodeId> removed{gone.id};
    for (const auto& [id, member] : m_picture.table().members()) {
        if (isBeingRemoved(member))
            removed.insert(id);
    }
    const int lost = slotsLosingLastCopy(m_picture.ring(), m_picture.table(), removed);
    if (lost == 0)
        return {};
    return failure(
        ErrorCode::Conflict,
        QStringLiteral(
            "%3 has the only copy of %1 of %2 slots. This data would be lost, unless %3 returns and gives it "
            "back. Nothing was changed. Bring %3 back, or accept the loss with --force.")
            .arg(lost)
            .arg(slotCount)
            .arg(gone.name));
}

} // namespace ringmaster
