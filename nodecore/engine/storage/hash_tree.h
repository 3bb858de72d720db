// SPDX-License-Identifier: GPL-3.0-or-later
// A hash tree over the 65 536 slots. Two replicas compare their trees to find the slots that differ. (Merkle
// 1987; in Dynamo's anti-entropy, DeCandia et al. 2007, section 4.7.)
//
// It has five levels of 1, 16, 256, 4096 and 65 536 hashes. A node's hash is computed from its 16 children;
// it is 0 if there is no object below. Only hashes other than 0 are stored, so the size depends on the number
// of occupied slots. A tree is a snapshot, built from a Store's slot summaries without reading any object.
#pragma once

#include "nodecore/base/types.h"

#include <array>
#include <utility>
#include <vector>

namespace ringmaster {

class HashTree {
public:
    static constexpr int fanOut = 16;
    static constexpr int leafLevel = 4;
    using Leaf = std::pair<Slot, quint64>;

    // leaves: the hashes of the compared slots, ascending, each slot once.
    explicit HashTree(const std::vector<Leaf>& leaves);

    static constexpr int widthOf(int level) { return 1 << (4 * level); }
    quint64 root() const { return at(0, 0); }
    // level: 0 to leafLevel; index: 0 to widthOf(level)-1.
    quint64 at(int level, int index) const;

private:
    struct Node {
        int index = 0;
        quint64 hash = 0;
    };
    std::array<std::vector<Node>, leafLevel + 1> m_levels; // hashes other than 0, sorted by index
};

} // namespace ringmaster
