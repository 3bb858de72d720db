// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the votes on whether a member is gone. This takes a majority of the ring's members; the member in
// question counts as one that does not answer.
//
// A single node that cannot reach a member proves nothing, because it may be cut off itself. Two majorities
// always share a member, so the two sides of a network partition never remove each other, and of two equal
// halves neither has a majority. Without a majority only an operator can know, and uses --force. Pure.
#pragma once

#include "nodecore/base/types.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

struct AbsenceVotes {
    std::vector<NodeId> unreachable;   // observers that cannot reach the member
    std::vector<NodeId> reaching;      // observers that reach it, so it is alive
    std::vector<NodeId> withoutReport; // observers without a report, and the member itself
    size_t needed = 0;

    bool isMajority() const { return unreachable.size() >= needed; }
};

// seesUnreachable: returns an observer's report on the member, nothing if there is none.
inline AbsenceVotes countAbsenceVotes(NodeId member, const std::vector<NodeId>& ring,
                                      const std::function<std::optional<bool>(NodeId)>& seesUnreachable)
{
    AbsenceVotes votes;
    votes.needed = ring.size() / 2 + 1;
    for (const NodeId observer : ring) {
        const std::optional<bool> report = observer == member ? std::nullopt : seesUnreachable(observer);
        (!report ? votes.withoutReport : *report ? votes.unreachable : votes.reaching).push_back(observer);
    }
    return votes;
}

} // namespace ringmaster
