// SPDX-License-Identifier: GPL-3.0-or-later
// Says why nodes copy keys to each other: for a join, a leave, another change of the ring, or a refill. The
// nodes report only what they copy, and do so for a while after its cause has ended. Pure.
#pragma once

#include "ui/session/cluster_facts.h"

#include <chrono>

namespace ringmaster {

class TransferCause {
public:
    using Time = std::chrono::milliseconds;

    // Call for each change of the facts or of the transfers. now: on any steady clock.
    void follow(const ClusterFacts& facts, bool isCopying, Time now);
    // For changes that the members' states do not show, such as a moved token or another N.
    void noteChangingRing(Time now);

    // For example "n6 joins"; "Anti-entropy" if there is no other cause.
    QString words() const;

private:
    QString causeIn(const ClusterFacts& facts) const;

    QString m_cause; // empty: none
    Time m_lastSeen{0};
    QString m_ringDigest;     // as last seen
    QStringList m_withRanges; // names, as last seen
};

} // namespace ringmaster
