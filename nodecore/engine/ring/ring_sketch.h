// SPDX-License-Identifier: GPL-3.0-or-later
// A model of the ring for trying out tokens: it is cheap to change, and quickly computes how a change affects
// the loads.
//
// Nodes are indices: first the nodes of the HashRing in their order, then the joiner if it is not among them.
// Ranges are indices in the order of the tokens at their ends.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/ring/preference_walk.h"

#include <optional>

namespace ringmaster {

// The slots that a node owns and replicates, and its fair shares by capacity.
struct NodeLoad {
    double primaryShare = 0;
    double replicaShare = 0;
    double primary = 0;
    double replica = 0;

    // Returns by how much the node owns more than its share, as a fraction of the share; negative if it owns
    // less.
    double primaryExcess() const { return primary / primaryShare - 1; }
};

// A new token of the joiner inside a range. The joiner takes the first `size` slots. 0 < size < length of the
// range.
struct RangeCut {
    size_t range = 0;
    int size = 0;
};

// The change in the number of slots that a node replicates after a cut: `fixed` from the preceding ranges,
// plus cutSlots for each slot of the cut.
struct ReplicaShift {
    int node = 0;
    int fixed = 0;
    int cutSlots = 0;

    int slots(const RangeCut& cut) const { return fixed + cutSlots * cut.size; }
};

class RingSketch {
public:
    // ring: made from `members`, not empty. Capacities that are not positive numbers count as 1.
    RingSketch(const HashRing& ring, const std::vector<RingMember>& members, const RingMember& joiner);

    Q_DISABLE_COPY_MOVE(RingSketch) // the walks refer to its zones

    int joiner() const { return m_joiner; }
    int nodes() const { return static_cast<int>(m_loads.size()); }
    int replicas() const { return m_replicas; }
    const NodeLoad& loadOf(int node) const { return m_loads[static_cast<size_t>(node)]; }

    size_t ranges() const { return m_marks.size(); }
    int ownerOf(size_t range) const { return m_marks[range].node; }
    int lengthOf(size_t range) const;

    // Returns how a cut of this range changes the replica loads. Approximate if preference lists reach far
    // around the ring. Valid until the next call.
    const std::vector<ReplicaShift>& shiftsOf(size_t range);
    // Makes the cut and returns its token.
    Slot make(const RangeCut& cut);

private:
    struct Mark {
        int slot;
        int node;
    };

    void takeShares(const std::vector<double>& capacities);
    // Returns the preference list of the range, as if the joiner had a token just before that of
    // joinerBefore.
    const std::vector<int>& listOf(PreferenceWalk& walk, size_t range,
                                   std::optional<size_t> joinerBefore) const;
    ReplicaShift& shiftOf(int node);

    const int m_joiner;
    const int m_replicas;
    std::vector<Mark> m_marks; // sorted by slot
    std::vector<NodeLoad> m_loads;
    const ZoneIndex m_zones;
    PreferenceWalk m_walkBefore;
    PreferenceWalk m_walkAfter;
    std::vector<ReplicaShift> m_shifts;
    std::vector<int> m_shiftOfNode; // index into m_shifts, or -1
};

} // namespace ringmaster
