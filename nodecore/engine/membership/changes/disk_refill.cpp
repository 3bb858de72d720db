// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/disk_refill.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>

namespace ringmaster {

void DiskRefill::ringChanged()
{
    for (const NodeId node : std::exchange(m_ringNodes, m_picture.ring().nodes())) {
        if (m_records.self().isUnfilled && m_picture.table().find(node)->state == MemberState::Removed)
            ++m_removedMeanwhile;
    }
    m_filledBy.clear();
    m_bestCompared.clear();
    m_ringSince = m_clock.now();
}

void DiskRefill::compared(NodeId peer, MonoTime began, StoreCondition condition)
{
    if (began < m_ringSince || !m_records.self().isUnfilled)
        return;
    m_filledBy.add(peer, condition == StoreCondition::Complete);
    StoreCondition& best = m_bestCompared.try_emplace(peer, condition).first->second;
    best = std::min(best, condition);
}

// An older store may date from before its cluster had other members. Those that run call it within this time.
bool DiskRefill::mayHaveForgottenMembers() const
{
    constexpr Duration membersCallWithin = std::chrono::seconds(5);
    return m_records.condition() == StoreCondition::Older && m_picture.table().members().size() == 1 &&
           m_clock.now() < m_began + membersCallWithin;
}

// replicas: those of one slot, including this node.
DiskRefill::Outcome DiskRefill::outcomeOf(const std::vector<NodeId>& replicas) const
{
    const Replication& replication = m_picture.rings().replication();
    if (mayHaveForgottenMembers() ||
        !m_filledBy.haveAll(replication.smallerQuorum(), replicas, m_records.id(), {}))
        return Outcome::Pending;
    const StoreCondition own = m_records.condition();
    if (own < StoreCondition::Older)
        return Outcome::Complete;
    int lacking = 1 + m_removedMeanwhile;
    size_t empty = own == StoreCondition::Emptied ? 1 : 0;
    for (const NodeId node : replicas) {
        const auto compared = m_bestCompared.find(node);
        if (compared == m_bestCompared.end())
            continue;
        lacking += compared->second >= StoreCondition::Older ? 1 : 0;
        empty += compared->second == StoreCondition::Emptied ? 1 : 0;
    }
    if (empty == replicas.size())
        return Outcome::Lost;
    const int acknowledgers = std::min(replication.writeQuorum, static_cast<int>(replicas.size()));
    return lacking >= acknowledgers ? Outcome::MayBeLost : Outcome::Complete;
}

DiskRefill::SlotCounts DiskRefill::countOutcomes() const
{
    SlotCounts counts;
    for (const SlotRange range : replicaRanges(m_picture.ring())) {
        if (m_picture.ring().isPrimary(m_records.id(), range.last))
            counts[outcomeOf(m_picture.ring().preferenceList(range.last))] += range.slots();
    }
    return counts;
}

void DiskRefill::endIfOver()
{
    if (!m_records.self().isUnfilled || !m_records.isSettled() || m_records.standing().isOutdated)
        return;
    SlotCounts slots = countOutcomes();
    const bool wasWaiting = std::exchange(m_awaitsAcceptance, slots[Outcome::Lost] > 0);
    if (m_awaitsAcceptance) {
        report(slots[Outcome::Lost]);
        if (!wasWaiting)
            m_log.write(
                {Severity::Error,
                 "slots-lost",
                 QStringLiteral(
                     "no other member has a copy of {lost} of {slots} slots: all their replicas have lost "
                     "their data folders. Reads of keys that are not found there fail. \"ringctl status\" "
                     "says how to return to the folders if they still exist. Otherwise run \"ringctl cluster "
                     "accept-loss\", and restore a backup if there is one"),
                 {{"lost", slots[Outcome::Lost]}, {"slots", slotCount}}});
        return;
    }
    if (slots[Outcome::Pending] > 0)
        return;
    if (slots[Outcome::MayBeLost] > 0) {
        report(slots[Outcome::MayBeLost]);
        m_log.write({Severity::Error,
                     "writes-may-be-lost",
                     QStringLiteral("as many replicas as acknowledge a write (W) have lost data in {lost} of "
                                    "{slots} slots. This node now has all that the replicas have, but writes "
                                    "that only their previous folders held are missing. \"ringctl status\" "
                                    "shows this until you run \"ringctl cluster accept-loss\""),
                     {{"lost", slots[Outcome::MayBeLost]}, {"slots", slotCount}}});
    }
    if (m_picture.ring().nodes().size() > 1)
        m_log.write(
            {Severity::Info, "filled-again",
             m_records.condition() == StoreCondition::Unverified
                 ? QStringLiteral("this node has been compared with the other replicas, and is complete")
                 : QStringLiteral("the other members have refilled this node")});
    end();
}

// The report is written before the record that ends the refill.
void DiskRefill::report(int lostSlots)
{
    StoreStanding standing = m_records.standing();
    if (static_cast<quint32>(lostSlots) <= standing.lostSlots)
        return;
    standing.lostSlots = static_cast<quint32>(lostSlots);
    m_records.changeStanding(std::move(standing));
}

void DiskRefill::end()
{
    m_filledBy.clear();
    m_bestCompared.clear();
    m_removedMeanwhile = 0;
    m_awaitsAcceptance = false;
    Member record = m_records.self();
    record.isUnfilled = false;
    m_records.changeOwn(std::move(record));
}

Result<void> DiskRefill::acceptLoss()
{
    StoreStanding standing = m_records.standing();
    if (standing.lostSlots == 0)
        return {};
    const bool isUnfilled = m_records.self().isUnfilled;
    // A replica that is down may be about to return with its right folder.
    const bool reachesCompared =
        std::all_of(m_bestCompared.begin(), m_bestCompared.end(), [this](const auto& entry) {
            return entry.second != StoreCondition::Emptied || m_picture.isReachable(entry.first);
        });
    if (isUnfilled &&
        (!m_records.isSettled() || !reachesCompared || countOutcomes().contains(Outcome::Pending)))
        return failure(
            ErrorCode::Conflict,
            QStringLiteral(
                "Other replicas of the keys of %1 are down or have not been compared yet, and they may have "
                "data. Nothing was changed. Start or remove the members that are down, and try again.")
                .arg(m_records.self().name));
    m_log.write({Severity::Warning,
                 "loss-accepted",
                 QStringLiteral("an operator has accepted the loss of writes in {lost} slots"),
                 {{"lost", standing.lostSlots}}});
    standing.lostSlots = 0;
    m_records.changeStanding(std::move(standing));
    if (isUnfilled)
        end();
    return {};
}

// A slot is released as soon as its own replicas have been compared, unless a loss has to be reported first.
bool DiskRefill::mayLack(Slot slot) const
{
    // Without a ring the node cannot know which slots are its own.
    if (m_picture.ring().isEmpty())
        return true;
    if (!m_records.self().isUnfilled || !m_picture.rings().holds(m_records.id(), slot))
        return false;
    return !m_picture.ring().isPrimary(m_records.id(), slot) ||
           outcomeOf(m_picture.ring().preferenceList(slot)) != Outcome::Complete;
}

} // namespace ringmaster
