// SPDX-License-Identifier: GPL-3.0-or-later
// One run of allocateTokens on a ring that has tokens already: a greedy choice, token by token.
//
// Each token of the joiner splits a range of another node: the joiner takes the slots up to its token, the
// other node keeps the rest. For each token the allocator draws some ranges as candidates, tries a few cuts
// of each, and takes the cut that brings the primary and replica loads of all affected nodes closest to their
// shares.
//
// Most candidates are ranges of nodes that own too much. Some are ranges whose replicas are on the node that
// holds most replicas. Without them a node that owns its fair share but holds too many replicas would hardly
// ever be relieved.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/engine/ring/ring_sketch.h"

namespace ringmaster {

class TokenAllocator {
public:
    // ring: made from `members`, not empty. random must outlive the allocator.
    TokenAllocator(const HashRing& ring, const std::vector<RingMember>& members, const RingMember& joiner,
                   int count, Random& random);

    std::vector<Slot> allocate();

private:
    bool cutNext(int tokensLeft);
    int spareOf(int node) const;
    std::vector<size_t> candidates(int size);
    std::vector<size_t> rangesOfGivers(int size, size_t wanted) const;
    std::vector<size_t> rangesOf(int size, double leastExcess) const;
    std::vector<size_t> rangesThatRelieve() const;
    void draw(std::vector<size_t>& pool, size_t wanted);
    // Returns by how much the cut worsens the balance. partDone: the fraction of its share that the joiner
    // should have by now.
    double costOf(const RangeCut& cut, const std::vector<ReplicaShift>& shifts, double partDone) const;

    RingSketch m_sketch;
    const int m_share; // slots that the joiner should own
    const int m_count; // number of its new tokens
    // Fraction of its share before the first cut; the joiner may already be on the ring.
    const double m_partHad;
    Random& m_random;
    std::vector<Slot> m_chosen;
};

} // namespace ringmaster
