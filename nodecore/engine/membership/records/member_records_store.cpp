// SPDX-License-Identifier: GPL-3.0-or-later
// MemberRecords: what this node's record and its standing say about its own store.
#include "nodecore/engine/membership/records/member_records.h"

#include <algorithm>

namespace ringmaster {

// Uses only what the store itself shows. The members may know more; see exchange/store_check.h.
void MemberRecords::judgeStoreAtStart(bool isNewStore)
{
    m_standing.process = self().process;
    if (m_config.isFirstStart && m_table.members().size() <= 1) {
        m_standing.isFoundedOnPurpose = true;
        m_standing.isClaimed = false;
    }
    if (isNewStore && !self().tokens.empty())
        diskWasLost(); // the member table in this new store was copied from the old one
    if (m_ports.store.hasLostWrites())
        markUnfilled(StoreCondition::Older);
    if (m_config.trustsCopy) {
        if (std::exchange(m_standing.isOutdated, false))
            markUnfilled(StoreCondition::Older);
        else if (m_standing.whyUnfilled == StoreCondition::Unverified)
            m_self.now.isUnfilled = false;
        return;
    }
    if (isNewStore || m_ports.store.isContinuation() || !hasOtherReplicas(m_table))
        return;
    if (markUnfilled(StoreCondition::Unverified))
        m_ports.log.write(
            {Severity::Info, "copy-used",
             QStringLiteral("the data folder was moved or copied, or has another owner or mode. The "
                            "node keeps all its data, and confirms that a key is absent as soon as "
                            "it has been compared with the other replicas")});
}

// Returns true if the condition has become worse. A node without tokens is no replica, so it lacks nothing.
bool MemberRecords::markUnfilled(StoreCondition why)
{
    const bool isKnown = self().isUnfilled && m_standing.whyUnfilled >= why;
    if (isKnown || (self().tokens.empty() && why != StoreCondition::Emptied))
        return false;
    m_self.now.isUnfilled = true;
    m_standing.whyUnfilled = why;
    return true;
}

void MemberRecords::diskWasLost()
{
    if (markUnfilled(StoreCondition::Emptied))
        m_ports.log.write(
            {Severity::Warning, "disk-lost",
             QStringLiteral("this node has tokens, but its data folder is new: its disk was lost. The other "
                            "members refill it. Until then it cannot confirm that a key is absent")});
}

void MemberRecords::storeIsOlder()
{
    if (markUnfilled(StoreCondition::Older) && m_isStarted)
        storeOwn({});
}

StoreCondition MemberRecords::condition() const
{
    return self().isUnfilled ? m_standing.whyUnfilled : StoreCondition::Complete;
}

void MemberRecords::changeStanding(StoreStanding standing, Store::WriteDone done)
{
    m_standing = std::move(standing);
    WriteBatch batch;
    rememberStanding(batch, m_standing);
    batch.isSynced = true;
    m_ports.store.write(std::move(batch), [this, done = std::move(done)](const Result<void>& stored) {
        if (!stored && stored.error().code == ErrorCode::ReadOnly)
            m_ports.timers.startAt(m_ports.clock.now() + storeRetry,
                                   [this, done] { changeStanding(m_standing, done); });
        else if (done)
            done(stored);
    });
}

} // namespace ringmaster
