// SPDX-License-Identifier: GPL-3.0-or-later
// Computes the effects of a change of the ring before it is made. Pure.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/membership/rules/risk.h"
#include "nodecore/engine/membership/table/member_table.h"
#include "nodecore/engine/ring/ring_plan.h"

#include <functional>

namespace ringmaster {

struct ChangeWish {
    enum class Kind : quint8 {
        Join,    // of a member without tokens, or of a new node
        Leave,   // of a running member
        Remove,  // of a member that is gone
        Move,    // of a member, to other tokens
        Replace, // a new node takes over the tokens of a member
        // Moves tokens to members that own too little, until the load is even (ring/token_rebalance.h).
        Rebalance,
        Settings, // another N, R or W
    };
    Kind kind = Kind::Join;
    QString name;                 // of the node that changes; empty for Rebalance and Settings
    std::vector<Slot> tokenSlots; // for Join and Move; a Join without them gets `tokens` chosen ones
    int tokens = 64;              // for a capacity of 1; see tokensFor()
    QString zone;                 // for a Join of a new node
    double capacity = 1.0;        // for a Join of a new node
    QString replaces;             // for Replace: the member whose tokens are taken over
    ReplicationWish replication;  // for Settings
};

struct ChangePlan {
    HashRing before;
    HashRing after;
    Replication replication; // after the change
    RingPlan moves;
    MemberTable members; // includes new nodes, for their names
    ChangeRisk risk;
};

// Plans the changes in this order, each on the ring that results from the previous ones. Errors: Malformed or
// Conflict, with the reason, for an unknown member, a member named twice, a join of a member that has tokens,
// an empty ring, or a rebalance while the ring changes or a member is unreachable. rules: the cluster's
// current settings. Planning many tokens takes seconds; isOver is called between steps, and if it returns
// true the function returns DeadlinePassed.
[[nodiscard]] Result<ChangePlan> planChange(const MemberTable& members, const std::vector<ChangeWish>& wishes,
                                            const Replication& rules,
                                            const std::function<bool(NodeId)>& isReachable, Random& random,
                                            const std::function<bool()>& isOver = {});

} // namespace ringmaster
