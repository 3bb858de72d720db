// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/own_changes.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

namespace {

Result<void> notNow(const QString& what, MemberState state)
{
    return failure(
        ErrorCode::Conflict,
        QStringLiteral(
            "This node is %1 and cannot %2 now. \"status\" shows the running change, \"cancel\" cancels it.")
            .arg(nameOf(state), what));
}

} // namespace

Result<void> OwnChanges::join(std::vector<Slot> tokens, Force force)
{
    const Member& self = m_records.self();
    if (self.state != MemberState::Standby && self.state != MemberState::Left && !isHandingOver(self))
        return notNow(QStringLiteral("join"), self.state);
    if (self.state == MemberState::Left && !m_questions.holdsNothing())
        return failure(
            ErrorCode::Conflict,
            QStringLiteral("Its data folder is older than its departure, and the data may have been deleted "
                           "since. To join again, start the node with an empty folder."));
    if (const auto refused = m_replacement.ask(force); !refused)
        return refused;
    m_joining.begin(std::move(tokens));
    return {};
}

Result<void> OwnChanges::judgeLeave() const
{
    ChangeWish wish;
    wish.kind = ChangeWish::Kind::Leave;
    wish.name = m_records.self().name;
    return m_objections.refuseForItsConsequence(wish, QStringLiteral("%1 cannot leave").arg(wish.name));
}

Result<void> OwnChanges::leave(Force force)
{
    const Member& self = m_records.self();
    if (self.state != MemberState::Ready || self.target)
        return notNow(QStringLiteral("leave"), self.state);
    if (m_picture.rings().isChanging())
        return otherChangeIsUnderWay();
    if (m_picture.ring().nodes().size() <= 1)
        return failure(
            ErrorCode::Conflict,
            QStringLiteral("This node is the last one on the ring: no other node could take over its data."));
    const Result<void> accepted = force == Force::No ? judgeLeave() : Result<void>();
    if (!accepted)
        return accepted;
    Member record = self;
    record.state = MemberState::Leaving;
    record.isForced = force != Force::No;
    record.target = std::vector<Slot>();
    m_records.changeOwn(std::move(record));
    return {};
}

Result<void> OwnChanges::move(std::vector<Slot> tokens)
{
    const Member& self = m_records.self();
    if (self.state != MemberState::Ready || self.target)
        return notNow(QStringLiteral("move"), self.state);
    if (m_picture.rings().isChanging())
        return otherChangeIsUnderWay();
    if (tokens.empty())
        return failure(ErrorCode::Malformed, QStringLiteral("The move needs at least one token."));
    std::sort(tokens.begin(), tokens.end());
    tokens.erase(std::unique(tokens.begin(), tokens.end()), tokens.end());
    Member record = self;
    record.target = std::move(tokens);
    m_records.changeOwn(std::move(record));
    return {};
}

bool OwnChanges::isUnderWay() const
{
    const Member& self = m_records.self();
    return self.target.has_value() || self.state == MemberState::New;
}

Result<void> OwnChanges::cancel()
{
    const Member& self = m_records.self();
    if (!isUnderWay() || m_records.isStoringOwn())
        return notNow(QStringLiteral("cancel"), self.state);
    Member record = self;
    record.target.reset();
    record.replaces = NodeId{};
    record.isForced = false;
    record.state = record.tokens.empty() ? MemberState::Standby : MemberState::Ready;
    m_records.changeOwn(std::move(record));
    return {};
}

void OwnChanges::reconsiderLeave()
{
    const Member& self = m_records.self();
    const bool isLeaving = self.state == MemberState::Leaving && self.target && !self.isRemoval;
    if (!isLeaving || self.isForced || !m_records.isSettled() ||
        !m_picture.table().changersNow().contains(self.id) || isMutant(Mutant::JudgeLeavesOnce))
        return;
    const quint64 rings = m_picture.rings().digest();
    if (rings == m_acceptedFor)
        return;
    const Result<void> accepted = judgeLeave();
    if (accepted) {
        m_acceptedFor = rings;
        return;
    }
    m_log.write({Severity::Warning,
                 "leave-taken-back",
                 QStringLiteral("this node stays: the ring has changed since its leave was accepted. {why}"),
                 {{"why", accepted.error().message}}});
    (void)cancel(); // refused: a record is being stored; the next call tries again
}

void OwnChanges::finish()
{
    reconsiderLeave();
    if (!m_replacement.mayFinish() || !isUnderWay() || m_records.isStoringOwn())
        return;
    Member record = m_records.self();
    record.isForced = false;
    const NodeId replaced = std::exchange(record.replaces, NodeId{});
    record.tokens = *std::exchange(record.target, std::nullopt);
    record.state = record.tokens.empty() ? MemberState::Leaving : MemberState::Ready;
    // Both records must change in one commit and one table. If only one of them arrived, both members would
    // claim the tokens.
    std::vector<Member> others;
    if (const Member* gone = m_picture.table().find(replaced))
        others.push_back(removedRecord(*gone, record.id));
    m_records.changeOwn(std::move(record), others);
}

// LEFT promises that this node holds nothing, so other members do not ask it before they reap a tombstone.
// The empty batch makes sure that all earlier writes have been stored or refused.
void OwnChanges::endLeavingIfEmpty()
{
    const auto isOver = [this] {
        return !m_records.isStoringOwn() && isHandingOver(m_records.self()) &&
               m_questions.knowsWhatItHolds() && m_questions.holdsNothing();
    };
    if (!m_records.isStarted() || m_isCheckingEmpty || !isOver())
        return;
    m_isCheckingEmpty = true;
    WriteBatch nothing;
    nothing.isSynced = true;
    m_store.write(std::move(nothing), [this, isOver](const Result<void>& stored) {
        m_isCheckingEmpty = false;
        if (!stored || !isOver())
            return;
        Member record = m_records.self();
        record.state = MemberState::Left;
        m_records.changeOwn(std::move(record));
    });
}

void OwnChanges::returnedAllData()
{
    Member record = m_records.self();
    if (record.state != MemberState::Removed || !record.mayGiveBack)
        return;
    record.mayGiveBack = false;
    m_records.changeOwn(std::move(record));
}

} // namespace ringmaster
