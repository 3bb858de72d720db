// SPDX-License-Identifier: GPL-3.0-or-later
// The members that are absent according to the ring's members, and this node's own lease: while others may
// consider this node absent, it acknowledges nothing.
#pragma once

#include "nodecore/engine/membership/exchange/cluster_picture.h"
#include "nodecore/engine/membership/rules/absence_watch.h"
#include "nodecore/engine/membership/rules/acknowledge_lease.h"
#include "nodecore/engine/membership/rules/removal_majority.h"

namespace ringmaster {

class Absences {
public:
    // removeAfter: see AbsenceWatch.
    Absences(Duration removeAfter, const MemberRecords& records, const ClusterPicture& picture,
             const Clock& clock)
        : m_records(records)
        , m_picture(picture)
        , m_clock(clock)
        , m_watch(removeAfter)
        , m_lease(removeAfter)
    {}

    AbsenceWatch& watch() { return m_watch; }
    const AbsenceWatch& watch() const { return m_watch; }

    // Handles a peer's report of absent members, and its grant for the lease.
    void take(NodeId from, const wire::RingState& state);
    // Returns true if it is time to ask the peers for the lease again.
    bool isLeaseToBeAsked();
    // Returns why this node must not acknowledge writes or answer reads: it was removed, or may have been.
    // Nothing if it may.
    std::optional<Error> whyNotToAcknowledge() const;

    AbsenceVotes votesOn(NodeId member) const;
    // Returns those of the ring's members and this node that reach the member.
    std::vector<NodeId> whoReaches(NodeId member) const;

private:
    const MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const Clock& m_clock;
    AbsenceWatch m_watch;
    AcknowledgeLease m_lease;
    MonoTime m_askForLeaseAt{};
};

} // namespace ringmaster
