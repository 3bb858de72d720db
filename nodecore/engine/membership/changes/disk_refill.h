// SPDX-License-Identifier: GPL-3.0-or-later
// Refills a store that is not known to be complete from the other replicas of its slots. Until then the
// node's record says Member::isUnfilled, because the absence of a key on this node proves nothing.
//
// If W replicas of a slot have lost data at the same time, acknowledged writes may be gone. The refill ends,
// and the loss is reported until an operator accepts it. If all replicas of a slot are empty, the refill does
// not end before that: their disks may only be unmounted, and an empty replica must not vouch for another
// one.
#pragma once

#include "nodecore/engine/membership/exchange/cluster_picture.h"
#include "nodecore/engine/membership/records/member_records.h"
#include "nodecore/engine/membership/rules/comparisons.h"

namespace ringmaster {

class DiskRefill {
public:
    // All references must outlive this object.
    DiskRefill(MemberRecords& records, const ClusterPicture& picture, const Clock& clock, Log& log)
        : m_records(records)
        , m_picture(picture)
        , m_clock(clock)
        , m_log(log)
        , m_began(clock.now())
    {}

    // Forgets all comparisons: they were made with the replicas of the earlier ring.
    void ringChanged();
    // Call this when an anti-entropy round that started at `began` has brought this node all that peer
    // held. condition: that of the peer's store during the round.
    void compared(NodeId peer, MonoTime began, StoreCondition condition);
    // Ends the refill if each slot was compared with enough of its other replicas, or reports a loss.
    void endIfOver();
    // Returns true if this node is, or may be, a replica of the slot and may lack writes that it has
    // acknowledged.
    bool mayLack(Slot slot) const;

    // Returns true if the refill waits for an operator, because all replicas of some slots are empty.
    bool awaitsAcceptance() const { return m_awaitsAcceptance; }
    // Ends the report of a loss, and a refill that waits for this. Returns Conflict while replicas that may
    // have the data have not been compared yet.
    [[nodiscard]] Result<void> acceptLoss();

private:
    enum class Outcome { Pending, Complete, MayBeLost, Lost };
    using SlotCounts = std::map<Outcome, int>;

    bool mayHaveForgottenMembers() const;
    Outcome outcomeOf(const std::vector<NodeId>& replicas) const;
    SlotCounts countOutcomes() const;
    void report(int lostSlots);
    void end();

    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const Clock& m_clock;
    Log& m_log;
    const MonoTime m_began;
    // Since the last change of the ring, and in this refill.
    Comparisons m_filledBy;
    std::map<NodeId, StoreCondition> m_bestCompared;
    MonoTime m_ringSince;
    std::vector<NodeId> m_ringNodes;
    int m_removedMeanwhile = 0; // members that were removed during this refill, with whatever only they held
    bool m_awaitsAcceptance = false;
};

} // namespace ringmaster
