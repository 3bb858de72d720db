// SPDX-License-Identifier: GPL-3.0-or-later
// How far the removal of one tombstone has come at its leader. See README.md for the steps.
#pragma once

#include "nodecore/base/types.h"

#include <vector>

namespace ringmaster {

enum class ReapStage : quint8 {
    Off,        // this node removes no tombstones
    Unnoticed,  // the leader holds no tombstone of the key
    Waiting,    // step 1
    FirstVote,  // step 2 is due or under way. It is repeated until every member has voted
    Quiet,      // every member has given its first vote
    SecondVote, // step 3 is due or under way
};

struct ReapProgress {
    ReapStage stage = ReapStage::Off;
    Duration timeLeft{0};              // of Waiting and Quiet
    std::vector<NodeId> notVoted = {}; // members that have not answered the vote that is under way
};

} // namespace ringmaster
