// SPDX-License-Identifier: GPL-3.0-or-later
// The voters that the rounds of a decision ask only after a refusal or a delay. A plain value.
//
// While all is well, only the leader and the fastest primaries vote on an ordinary key. The others just
// learn.
#pragma once

#include "nodecore/engine/strict/tally.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QVarLengthArray>

#include <utility>

namespace ringmaster::strict {

class SparedVoters {
public:
    using Nodes = QVarLengthArray<NodeId, 4>;

    // For a prepare. sortBySpeed: takes a std::span<NodeId>.
    template <class Sort>
    void spareSlowest(Tally& tally, NodeId self, const Sort& sortBySpeed)
    {
        spareAllBut(tally, self);
        sortBySpeed(m_nodes);
        m_nodes.remove(0, majorityOf(tally.entries().size()) - 1);
    }

    // For the accept. Of three primaries, the leader accepts first. Each of the others then completes the
    // majority, and so learns the result by its vote. That saves a round.
    void letLeaderVoteFirst(Tally& tally, NodeId self)
    {
        if (tally.entries().size() == 3 && !isEmpty())
            spareAllBut(tally, self);
    }
    bool wouldEachComplete(Tally& tally, NodeId self) const
    {
        return tally.entries().size() == 3 && m_nodes.size() == 2 &&
               tally.find(self)->verdict == wire::Verdict::Granted;
    }

    bool isEmpty() const { return m_nodes.isEmpty(); }
    bool contains(NodeId node) const { return m_nodes.contains(node); }
    Nodes take() { return std::exchange(m_nodes, {}); }

private:
    void spareAllBut(Tally& tally, NodeId self)
    {
        m_nodes.clear();
        for (const Tally::Entry& voter : tally.entries()) {
            if (voter.node != self)
                m_nodes.append(voter.node);
        }
    }

    Nodes m_nodes;
};

} // namespace ringmaster::strict
