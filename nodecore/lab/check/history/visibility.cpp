// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/visibility.h"

#include <algorithm>

namespace ringmaster::history {

namespace {

// True if the node was being removed during the read, and did not answer it.
bool isBypassed(int node, const Operation& read, const Promises& promises)
{
    const auto removed = promises.removed.find(node);
    if (removed == promises.removed.end())
        return false;
    const Handover& handover = removed->second;
    return read.ended.step > handover.removalBegan && read.began.step <= handover.completed &&
           std::none_of(read.holders.begin(), read.holders.end(),
                        [node](const Holder& holder) { return holder.node == node; });
}

// A write that all primaries acknowledged has no such excuse: removals may not take every replica of a key.
bool arePrimariesBypassed(const Operation& write, const Operation& read, const Promises& promises)
{
    return write.primaries > 0 && write.primaries < promises.replicas && !promises.removed.empty() &&
           std::all_of(write.holders.begin(), write.holders.end(), [&](const Holder& holder) {
               return holder.isFallback || isBypassed(holder.node, read, promises);
           });
}

} // namespace

// True if the write must survive the run: it was acknowledged, and not only by a node whose disk was lost
// later. With W=1 a single disk may hold the write, directly or after a fallback has handed it over. From W=2
// on, one lost disk is no excuse.
bool Visibility::mustSurvive(const Operation& write) const
{
    if (!write.isWriting() || !write.answered())
        return false;
    const std::optional<StoreLoss>& loss = m_promises.loss;
    // With N=1, a fallback hands its copy to the one primary, which may have acknowledged the write too.
    const bool endsOnOneDisk = write.holders.size() == 1 ||
                               (m_promises.replicas == 1 && write.quorum <= 1 && !write.holders.empty());
    if (!loss || write.ended.step > loss->step || !endsOnOneDisk)
        return true;
    return std::ranges::any_of(
        write.holders, [&](const Holder& holder) { return holder.node != loss->node && !holder.isFallback; });
}

bool Visibility::mustBeVisible(const Operation& write, const Operation& read) const
{
    if (!mustSurvive(write) || write.ended.step > read.began.step)
        return false;
    if (read.isFinal)
        return true;
    const bool saysAbsent = m_promises.absentNeedsPrimaries && (read.isAbsent() || read.kind == OpKind::List);
    const int asked = saysAbsent ? std::max(read.primaries, read.quorum) : read.primaries;
    return m_promises.overlapCounts && asked >= m_promises.leastPrimaries &&
           asked + write.primaries > m_promises.replicas && !arePrimariesBypassed(write, read, m_promises);
}

bool mayBeDue(const Operation& write, MonoTime time)
{
    return write.ttl > Duration{0} && time - write.began.time >= write.ttl - std::chrono::milliseconds(1);
}

bool Visibility::mayHaveExpired(const Operation& write, const Operation& answer, bool mayBeHidden) const
{
    return write.ttl > Duration{0} && write.mayBeThere() && write.began.step < answer.ended.step &&
           (mayBeDue(write, answer.ended.time) || m_promises.allClocksJump || mayBeHidden);
}

// Correct wall clocks count milliseconds.
bool Visibility::mayWinOver(const Operation& rival, const Operation& overwrite) const
{
    if (rival.id == overwrite.id || m_causality.behind(overwrite.id).surely.contains(rival.id))
        return false;
    return !rival.answered() || m_promises.clocksDiffer ||
           overwrite.began.time - rival.ended.time <= std::chrono::milliseconds(1);
}

bool Visibility::mayHaveLostToExpired(const Operation& write, const Operation& answer,
                                      const Operations& ofKey) const
{
    return write.replacesAll && write.mayBeThere() && write.began.step < answer.ended.step &&
           std::ranges::any_of(ofKey, [&](const Operation* other) {
               return other->replacesAll && mayHaveExpired(*other, answer, m_promises.clocksDiffer) &&
                      mayWinOver(*other, write);
           });
}

OpSet Visibility::supersededByDeletes(const Operation& answer, const Operations& ofKey) const
{
    // Other answers record what was hidden. A listing does not, and neither does the read
    // before a write that needs an absent key, which replaces what was hidden.
    const auto neededAbsence = [&answer](const Operation* write) {
        return write->condition.kind == ConditionKind::Absent && write->mayBeThere() &&
               write->began.step < answer.ended.step;
    };
    const bool isUnrecorded = answer.kind == OpKind::List || std::ranges::any_of(ofKey, neededAbsence);
    OpSet seen;
    for (const Operation* other : ofKey) {
        if (mayHaveExpired(*other, answer, isUnrecorded && m_promises.clocksDiffer) ||
            (isUnrecorded && mayHaveLostToExpired(*other, answer, ofKey))) {
            seen.insert(other->id);
            seen.insertAll(m_causality.behind(other->id).maybe);
        }
        if (other->kind == OpKind::Delete && other->mayBeThere() && other->began.step < answer.ended.step)
            seen.insertAll(m_causality.behind(other->id).maybe);
    }
    return seen;
}

} // namespace ringmaster::history
