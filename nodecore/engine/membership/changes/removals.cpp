// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/removals.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

namespace {

bool onlyRemovalsAreUnderWay(const MemberTable& members)
{
    if (members.settings().next)
        // Other changes wait for this one (changersNow()), which may itself wait for the absent member.
        return true;
    return std::none_of(members.members().begin(), members.members().end(), [](const auto& entry) {
        const Member& member = entry.second;
        const bool changes = member.target || (member.state == MemberState::Leaving && holdsTokens(member));
        return changes && !isBeingRemoved(member);
    });
}

std::unexpected<Error> conflict(const QString& why)
{
    return failure(ErrorCode::Conflict, why);
}

std::unexpected<Error> noSuchMember()
{
    return failure(ErrorCode::Absent, QStringLiteral("There is no such member."));
}

Member recordAfterCancel(Member record)
{
    record.target.reset();
    record.isRemoval = false;
    record.isForced = false;
    record.supporters = 0;
    record.removedBy = NodeId{};
    record.state = MemberState::Ready;
    record.raiseVersionForIt();
    return record;
}

} // namespace

// ---- beginning ------------------------------------------------------------------------------------------

// Checks what not even Force can override.
Result<void> Removals::judge(const Member& found) const
{
    const Member& self = m_records.self();
    if (isGone(self))
        return conflict(
            QStringLiteral("The other members are removing %1, so it cannot remove others.").arg(self.name));
    if (m_picture.isReachable(found.id))
        return conflict(QStringLiteral("%1 is running. Let it leave, or stop it first.").arg(found.name));
    if (found.state == MemberState::Removed)
        return conflict(QStringLiteral("%1 is already REMOVED.").arg(found.name));
    if (isBeingRemoved(found) || m_records.isChangingOther(found.id))
        return conflict(QStringLiteral("%1 is already being removed.").arg(found.name));
    // Several absent members can be removed together, because the data of one may have to come from another.
    if (holdsTokens(found) && m_picture.rings().isChanging() && !found.target &&
        !onlyRemovalsAreUnderWay(m_picture.table()))
        return otherChangeIsUnderWay();
    if (holdsTokens(found) && m_picture.rings().next().nodes().size() <= 1)
        return conflict(QStringLiteral("%1 is the last member of the ring.").arg(found.name));
    return {};
}

// Returns the consequences that the removal may have. Without Force there must be none; lost data is reported
// first.
Result<RemovalLimit> Removals::limitFor(const Member& member, Force force) const
{
    if (force == Force::No) {
        if (const auto refused = m_objections.refuseLastCopies(member); !refused)
            return std::unexpected(refused.error());
    }
    ChangeWish wish;
    wish.kind = ChangeWish::Kind::Remove;
    wish.name = member.name;
    // The plan includes the removals that this node is still storing.
    const Result<ChangeRisk> risk = m_objections.riskOf(wish, m_records.tableAsWritten());
    if (risk && force == Force::No && !risk->consequence.isEmpty())
        return std::unexpected(refusalOf(*risk, QStringLiteral("%1 cannot be removed").arg(member.name)));
    return risk.transform(RemovalLimit::accepting);
}

Result<void> Removals::remove(NodeId member, Force force)
{
    const Member* found = m_picture.table().find(member);
    if (found == nullptr)
        return noSuchMember();
    if (const auto refused = judge(*found); !refused)
        return refused;
    if (force != Force::Yes) {
        if (const auto refused = m_objections.refuseWithoutVotes(*found); !refused) {
            m_events.askForVotes();
            return refused;
        }
    }
    const AbsenceVotes votes = m_absences.votesOn(member);
    Member record = *found;
    record.removedBy = m_records.id();
    // The removal counts as one by majority even if Force was needed for its consequences.
    record.isForced = force == Force::Yes && !votes.isMajority();
    record.supporters = static_cast<quint32>(votes.unreachable.size());
    if (!holdsTokens(*found)) {
        m_records.changeOther(removedRecord(std::move(record), m_records.id()));
        return {};
    }
    if (force != Force::Yes) {
        const Result<RemovalLimit> limit = limitFor(*found, force);
        if (!limit)
            return std::unexpected(limit.error());
        limit->storeIn(record);
    }
    record.target = std::vector<Slot>();
    record.isRemoval = true;
    record.state = MemberState::Leaving;
    record.raiseVersionForIt();
    m_records.changeOther(std::move(record));
    return {};
}

// Removes members by the rule of AbsenceWatch. If remove() refuses, a later call tries again.
void Removals::removeLongAbsent()
{
    const MonoTime now = m_clock.now();
    const AbsenceWatch& watch = m_absences.watch();
    for (const NodeId absent : watch.longAbsent(now)) {
        const Member* member = m_picture.table().find(absent);
        const bool hasPart = member != nullptr &&
                             (member->state == MemberState::Ready || member->state == MemberState::Leaving ||
                              member->state == MemberState::Pending);
        if (!hasPart || finisher() != m_records.id() ||
            !watch.isAgreed(absent, m_records.id(), m_picture.ring().nodes(), now))
            continue;
        if (!remove(absent, Force::No))
            continue;
        m_events.removing(absent, watch.removeAfter());
        return;
    }
}

// ---- taking back ----------------------------------------------------------------------------------------

void Removals::refreshVetoes()
{
    std::set<NodeId> removals;
    for (const auto& [id, member] : m_picture.table().members()) {
        if (isBeingRemoved(member))
            removals.insert(id);
    }
    m_vetoes.update(removals, m_records.isStarted() && m_picture.rings().isChanging() &&
                                  !m_picture.change().hasCaughtUp());
}

Result<void> Removals::cancel(NodeId member)
{
    const Member* found = m_picture.table().find(member);
    if (found == nullptr)
        return noSuchMember();
    if (found->state == MemberState::Removed)
        return conflict(QStringLiteral("%1 is REMOVED, which is final. To join again under this name, start "
                                       "the node with ringnode --rejoin.")
                            .arg(found->name));
    if (!isBeingRemoved(*found))
        return conflict(
            QStringLiteral("%1 is not being removed. Only %1 itself can cancel a change that it began.")
                .arg(found->name));
    if (m_records.isChangingOther(member))
        return conflict(QStringLiteral("The record of %1 is being written. Check its state in a moment.")
                            .arg(found->name));
    if (!m_vetoes.held().contains(member) || !onlyRemovalsAreUnderWay(m_picture.table()))
        return conflict(
            QStringLiteral("This node cannot cancel the removal of %1: it already has all its data, or was "
                           "started during the removal, so the removal may be complete. Ask the other "
                           "members. If none of them can cancel it, it ends soon.")
                .arg(found->name));
    m_records.changeOther(recordAfterCancel(*found));
    return {};
}

void Removals::cancelForReturnedMembers()
{
    const std::set<NodeId> vetoes = m_vetoes.held();
    for (const NodeId member : vetoes) {
        if (m_picture.isReachable(member) && cancel(member))
            m_log.write({Severity::Warning,
                         "removal-taken-back",
                         QStringLiteral("{member} is back: cancelling its removal"),
                         {{"member", m_picture.nameOf(member)}}});
    }
}

const std::optional<ExcessRemoval>& Removals::excessRemoval()
{
    const quint64 table = m_picture.table().digest();
    if (std::exchange(m_excessFoundIn, table) != table && !isMutant(Mutant::JudgeRemovalsOnce))
        m_excess = findExcessRemoval(m_picture.table());
    return m_excess;
}

// Needs no veto: no member that sees these removals ends them, and a majority sees them.
void Removals::cancelExcessRemoval()
{
    if (!m_records.isSettled() || finisher() != m_records.id() || !m_picture.change().allAgree())
        return;
    const std::optional<ExcessRemoval>& excess = excessRemoval();
    if (!excess || m_records.isChangingOther(excess->member) || !m_picture.isSeenByMajority())
        return;
    m_log.write(
        {Severity::Warning,
         "removal-not-accepted",
         QStringLiteral("cancelling the removal of {member}: the cluster has changed since the removal "
                        "was accepted, and now {why}. Bring {member} back, or remove it again with "
                        "--force"),
         {{"member", m_picture.nameOf(excess->member)}, {"why", excess->consequence}}});
    m_records.changeOther(recordAfterCancel(*m_picture.table().find(excess->member)));
}

// ---- ending ---------------------------------------------------------------------------------------------

// Returns the smallest id, so that all members with the same view agree. If two members do end a removal,
// both write the same record.
NodeId Removals::finisher() const
{
    for (const auto& [id, member] : m_picture.table().members()) {
        if (member.state == MemberState::Ready && m_picture.isReachable(id))
            return id;
    }
    return {};
}

void Removals::finish()
{
    if (finisher() != m_records.id() || excessRemoval())
        return;
    std::vector<Member> gone;
    for (const auto& [id, member] : m_picture.table().members()) {
        if (isBeingRemoved(member))
            gone.push_back(member);
    }
    if (!isReadyToFinish(gone))
        return;
    for (const Member& record : gone)
        m_records.changeOther(removedRecord(record, m_records.id()));
}

// A majority of the ring must see the same removals as this node, unless an operator has forced one of them.
// So two sides of a network partition cannot both end a removal.
bool Removals::isReadyToFinish(const std::vector<Member>& gone) const
{
    const bool isForced =
        std::any_of(gone.begin(), gone.end(), [](const Member& member) { return member.isForced; });
    return isForced || m_picture.isSeenByMajority();
}

Result<void> Removals::writeOff(NodeId member)
{
    const Member* found = m_picture.table().find(member);
    if (found == nullptr)
        return noSuchMember();
    if (found->state != MemberState::Removed)
        return conflict(
            QStringLiteral("%1 is %2. Only the data of a removed member can be written off. Remove it first.")
                .arg(found->name, nameOf(found->state)));
    if (!found->mayGiveBack || m_records.isChangingOther(member))
        return conflict(
            QStringLiteral("%1 has already given back all its data, or was written off.").arg(found->name));
    m_records.changeOther(writtenOffRecord(*found));
    return {};
}

// Measured by this node's clock since its own start, so a removed member may get more time, never less.
void Removals::writeOffLongAbsent()
{
    const MonoTime now = m_clock.now();
    const MemberTable& table = m_picture.table();
    std::erase_if(m_awaitedSince, [&](const auto& entry) {
        return !table.find(entry.first)->mayGiveBack || m_picture.isReachable(entry.first);
    });
    std::vector<Member> due;
    for (const auto& [id, member] : table.members()) {
        if (!member.mayGiveBack || m_picture.isReachable(id))
            continue;
        const auto [since, isNew] = m_awaitedSince.try_emplace(id, now);
        if (now - since->second >= m_mayReturn && !m_records.isChangingOther(id))
            due.push_back(member);
    }
    if (due.empty() || finisher() != m_records.id())
        return;
    for (const Member& member : due) {
        m_log.write(
            {Severity::Warning,
             "removed-member-written-off",
             QStringLiteral(
                 "{member} was removed and has not returned within {allowed_s} s (--removed-may-return): the "
                 "cluster no longer waits for its data, and refuses it if the member returns"),
             {{"member", member.name}, {"allowed_s", m_mayReturn / std::chrono::seconds(1)}}});
        m_records.changeOther(writtenOffRecord(member));
    }
}

} // namespace ringmaster
