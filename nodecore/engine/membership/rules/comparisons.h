// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a node holds every acknowledged write of a slot, from the nodes with which it has compared
// its data (AntiEntropy::CompletedRound).
//
// An acknowledged write is on W replicas. A node that was compared with all replicas but W - 1 has every such
// write. After comparisons with all but R - 1, every read quorum contains a replica that was compared. A
// replica that has lost its disk may lack writes that it had acknowledged (Member::isUnfilled), so a
// comparison with it counts only if all other replicas were compared too. A write that none of them has is
// lost.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace ringmaster {

// Returns with how many of a slot's replicas a node must be compared. quorum: the smaller of R and W.
inline int comparisonsNeeded(size_t replicas, int quorum)
{
    return std::max(1, static_cast<int>(replicas) - quorum + 1);
}

class Comparisons {
public:
    // isFilled: peer had all its data when the comparison began.
    void add(NodeId peer, bool isFilled) { m_with[peer] |= isFilled; }
    void clear() { m_with.clear(); }

    // quorum: the smaller of R and W. replicas: those of the slot, possibly including self. gone: members
    // that will never answer again.
    bool haveAll(int quorum, const std::vector<NodeId>& replicas, NodeId self,
                 const std::set<NodeId>& gone) const;

private:
    std::map<NodeId, bool> m_with; // the value is true if a comparison began when the peer had all its data
};

} // namespace ringmaster
