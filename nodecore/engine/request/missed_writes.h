// SPDX-License-Identifier: GPL-3.0-or-later
// Tells whether there are signs that a coordinator has missed writes. Such writes may lie on fewer than W
// primaries, so the coordinator then asks every node that could have one (catch_up.h).
//
// Two nodes judge, because each may know what the other does not:
// - The coordinator trusts its own copy if it is the key's first primary, and anti-entropy has compared it
//   with each other primary since the last sign of missed writes.
// - The forwarding node distrusts a first primary that it has recently found unreachable or passed over. That
//   primary may have noticed nothing, and learns of it only when the first hints arrive.
//
// A wrong "may have missed" costs one read. A plain value; the time is passed in.
#pragma once

#include "nodecore/base/env/clock.h"

#include <map>
#include <set>
#include <vector>

namespace ringmaster {

class MissedWrites {
public:
    // How long a forwarding node distrusts a primary: several times what a write takes to time out, and its
    // hint to be handed off.
    static constexpr Duration distrustFor = std::chrono::seconds(30);

    // This node may have missed writes until `when`: hints have arrived, the ring has changed, or the process
    // has stalled.
    void suspectOwnCopies(MonoTime when);
    // This node holds everything that `peer` held at `began`.
    void compared(NodeId peer, MonoTime began);
    void becameUnreachable(NodeId peer);
    void becameReachable(NodeId peer, MonoTime now);
    // An overwrite went to another node although `primary` is the key's first one.
    void passedOver(NodeId primary, MonoTime now);

    bool mayHaveMissedHere(NodeId self, const std::vector<NodeId>& primaries) const;
    // True while hints for this node may still be on their way.
    bool hasJustMissed(MonoTime now) const;
    bool mayHaveMissedAt(NodeId primary, MonoTime now) const;

private:
    MonoTime m_suspectedAt;
    MonoTime m_linkedAt;                     // when the last peer became reachable
    std::map<NodeId, MonoTime> m_comparedAt; // only peers that have been reachable since
    std::set<NodeId> m_unreachable;
    std::map<NodeId, MonoTime> m_distrustedUntil;
};

} // namespace ringmaster
