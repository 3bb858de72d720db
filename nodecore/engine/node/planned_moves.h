// SPDX-License-Identifier: GPL-3.0-or-later
// Computes what a planned change moves between which nodes, and which ranges each source must count. Pure.
//
// Several nodes may copy overlapping ranges from one source. The source is asked to count the disjoint ranges
// between all end points instead. There are never more of them than slots, so every CountsRequest can be
// decoded.
#pragma once

#include "nodecore/engine/ring/ring_plan.h"
#include "nodecore/engine/wire/message.h"

#include <map>

namespace ringmaster {

// Data that moves from one node to another.
struct PlannedFlow {
    NodeId from;
    NodeId to;
    int slots = 0;
    quint64 objects = 0;
    quint64 bytes = 0; // estimated
};

class PlannedMoves {
public:
    PlannedMoves() = default;
    explicit PlannedMoves(const std::vector<RingMove>& moves);
    PlannedMoves(PlannedMoves&&) = default;
    PlannedMoves& operator=(PlannedMoves&&) = default;

    // Returns the sources that have not reported a count yet, ascending.
    std::vector<NodeId> sources() const;
    // Returns an empty list if the node is no source or has already reported.
    std::vector<wire::CountsRequest::Range> rangesOf(NodeId source) const;
    // `objects` has one count per range of rangesOf(source); otherwise the call is ignored.
    void counted(NodeId source, const std::vector<quint64>& objects, quint32 bytesEach);

    std::vector<PlannedFlow> flows() const; // sorted by `to`, then `from`

private:
    struct Part {
        int first; // slots, inclusive
        int last;
        PlannedFlow* flow; // in m_flows
    };
    struct Source {
        std::vector<Part> parts;
        std::vector<int> begins; // first slot of each range, then the end of the last one
    };

    std::map<std::pair<NodeId, NodeId>, PlannedFlow> m_flows; // the key is (to, from)
    std::map<NodeId, Source> m_sources;
};

} // namespace ringmaster
