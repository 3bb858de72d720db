// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/replacement.h"

namespace ringmaster {

const Member* Replacement::replaced() const
{
    for (const auto& [id, member] : m_picture.table().members()) {
        if (member.name == m_replaced && member.state != MemberState::Removed && !member.tokens.empty())
            return &member;
    }
    return nullptr;
}

bool Replacement::isPending() const
{
    const MemberState state = m_records.self().state;
    return isWanted() &&
           (state == MemberState::New || state == MemberState::Pending || state == MemberState::Standby);
}

bool Replacement::isForcedFor(NodeId gone) const
{
    return m_force == Force::Yes && !m_picture.isReachable(gone);
}

Result<void> Replacement::refuseReachableMember() const
{
    const Member* gone = replaced();
    if (gone == nullptr)
        return failure(
            ErrorCode::Conflict,
            QStringLiteral("The ring has no member %1 to replace (--replace). \"ringctl status\" lists the "
                           "members. Without --replace this node joins with tokens of its own.")
                .arg(m_replaced));
    const std::vector<NodeId> reaching = m_absences.whoReaches(gone->id);
    if (!reaching.empty() && !isForcedFor(gone->id))
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 is running (reached by %2), so it is not replaced. Let it leave, "
                                      "or stop it and run: ringctl cluster replace %1 --with %3.")
                           .arg(gone->name, m_picture.namesOf(reaching), m_records.self().name));
    if (m_force == Force::No)
        return m_objections.refuseLastCopies(*gone);
    return {};
}

Result<void> Replacement::judge() const
{
    if (const auto refused = refuseReachableMember(); !refused || m_force == Force::Yes)
        return refused;
    return m_objections.refuseWithoutVotes(*replaced());
}

Result<void> Replacement::ask(Force force)
{
    m_force = force;
    if (isWanted()) {
        if (const auto refused = judge(); !refused)
            return refused;
    }
    m_waitsBecause.clear();
    return {};
}

// Without a majority the node keeps asking, like a joining node.
bool Replacement::mayBegin()
{
    if (const auto refused = refuseReachableMember(); !refused) {
        standBy(refused.error().message);
        return false;
    }
    const auto refused = judge();
    const QString why = refused ? QString() : refused.error().message;
    if (std::exchange(m_waitsBecause, why) != why && !why.isEmpty())
        m_log.write({Severity::Warning, "replacing-waits", why});
    return refused.has_value();
}

void Replacement::standBy(const QString& why)
{
    m_waitsBecause = why;
    m_log.write({Severity::Warning,
                 "waiting-as-standby",
                 QStringLiteral("waiting as STANDBY. {why}"),
                 {{"why", why}}});
    m_force = Force::No;
    Member record = m_records.self();
    record.target.reset();
    record.replaces = NodeId{};
    record.state = MemberState::Standby;
    m_records.changeOwn(std::move(record));
}

void Replacement::cancelIfReplacedReturned()
{
    const Member& self = m_records.self();
    const bool isReplacing = self.state == MemberState::Pending && self.replaces != NodeId{};
    if (!m_records.isSettled() || !isReplacing)
        return;
    const std::vector<NodeId> reaching = m_absences.whoReaches(self.replaces);
    if (reaching.empty() || isForcedFor(self.replaces))
        return;
    standBy(QStringLiteral("%1 is back (reached by %2) and keeps its tokens. The data that was copied to "
                           "this node returns to the other members.")
                .arg(m_picture.nameOf(self.replaces), m_picture.namesOf(reaching)));
}

// Checks the last copies again: another replica may have lost its disk since the replacement began.
bool Replacement::mayFinish()
{
    const NodeId gone = m_records.self().replaces;
    if (gone == NodeId{} || m_force == Force::Yes)
        return true;
    const Member* member = m_picture.table().find(gone);
    if (m_force == Force::No && member != nullptr) {
        if (const auto refused = m_objections.refuseLastCopies(*member); !refused) {
            standBy(refused.error().message);
            return false;
        }
    }
    return m_absences.votesOn(gone).isMajority();
}

} // namespace ringmaster
