// SPDX-License-Identifier: GPL-3.0-or-later
// The risks of a planned change. During the change, unreachable members may leave keys without a quorum or
// delay the transfer of data. After the change, data may be lost, keys may have too few replicas for R or W,
// or fewer than N. Pure.
#pragma once

#include "nodecore/engine/membership/table/member_table.h"

#include <functional>
#include <set>

namespace ringmaster {

// N, R and W before and after the change.
struct PlanRules {
    Replication before;
    Replication after;
};

struct ChangeRisk {
    // Slots for which fewer replicas than a quorum are reachable during the change, on the current or the
    // next ring.
    int slotsAtRisk = 0;
    // Slots whose data is lost; see slotsLosingLastCopy().
    int slotsLost = 0;
    // Slots that lack more replicas for R or W than before: their keys cannot be read, or written, after the
    // change.
    int slotsWithoutQuorumAfter = 0;
    // Slots that lack more replicas for N than before.
    int slotsBelowReplicasAfter = 0;
    // In a cluster with strict keys: slots whose removed primaries could have decided a write alone.
    int slotsLosingMajority = 0;
    // Unreachable members without which the change does not end: they receive data, or their data is needed
    // to verify what others receive (RingChange).
    std::set<NodeId> waitsFor;
    // Lasting effects of the change on data, quorums or replicas, as text. A change with such effects is
    // refused without Force::Yes. Empty if there are none.
    QString consequence;
    // All risks as text, including `consequence`; empty if there are none.
    QString words;
    // Warnings that need no consent: a member that is removed or replaced may still run, or a position is
    // taken. Empty if there are none.
    QString caution;
};

// Returns the error that refuses such a change and says how to force it. act: for example "n2 cannot leave".
Error refusalOf(const ChangeRisk& risk, const QString& act);

// Returns the number of slots that lose a replica and keep none with their data. A replica that has lost its
// disk and is not refilled yet does not have the data.
int slotsLosingLastCopy(const HashRing& ring, const MemberTable& members, const std::set<NodeId>& removed);

// members: the members of both rings, for their names. removed: those that the change removes or replaces.
ChangeRisk riskOf(const HashRing& before, const HashRing& after, const MemberTable& members,
                  const std::set<NodeId>& removed, const PlanRules& rules,
                  const std::function<bool(NodeId)>& isReachable);

// Adds what follows from members that answer, but take no writes, to the words.
void addFullMembers(ChangeRisk& risk, const HashRing& before, const HashRing& after,
                    const MemberTable& members, const PlanRules& rules, const std::set<NodeId>& full,
                    const std::function<bool(NodeId)>& isReachable);

} // namespace ringmaster
