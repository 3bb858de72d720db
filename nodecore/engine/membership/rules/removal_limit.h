// SPDX-License-Identifier: GPL-3.0-or-later
// Checks running removals against the consequences that their operators have accepted. Pure.
//
// A removal is planned on the member table of the node that begins it. That table may lack another removal
// that begins at the same moment, or the end of a leave. So the removal's record carries a limit: the
// consequences of its plan. The plan includes all removals that the node knew of, so the running removals may
// end together if one of their limits allows what they do together.
#pragma once

#include "nodecore/engine/membership/rules/risk.h"

#include <optional>

namespace ringmaster {

// The default allows no lasting consequence.
struct RemovalLimit {
    int slotsLost = 0;
    bool allowsLostQuorums = false;
    bool allowsFewerReplicas = false;

    // Returns the limit that allows the consequences of this plan.
    static RemovalLimit accepting(const ChangeRisk& risk);
    // Returns nothing if the removal has no limit: it was forced, or begun by a version without limits.
    static std::optional<RemovalLimit> of(const Member& removal);
    // Stores the limit in the bits of Member::supporters that the count leaves free. Versions without limits
    // copy and clear that field with the removal, and only compare it (opposing_removals.h). All versions
    // compare the whole field, so they decide alike; and only a removal with a majority has a limit, so it
    // still prevails over one without a majority.
    void storeIn(Member& removal) const;

    bool allows(const ChangeRisk& risk) const;
    friend bool operator==(const RemovalLimit&, const RemovalLimit&) = default;
};

struct ExcessRemoval {
    NodeId member;       // the removal to cancel
    QString consequence; // of all running removals together
};

// Returns nothing if the running removals may end. Otherwise returns one whose cancellation reduces their
// consequences; equal tables give the same one.
std::optional<ExcessRemoval> findExcessRemoval(const MemberTable& members);

} // namespace ringmaster
