// SPDX-License-Identifier: GPL-3.0-or-later
// A hash tree over the 65 536 slots. Two replicas compare their trees to find the slots that differ. (Merkle
// 1987; in Dynamo's anti-entropy, DeCandia et al. 2007, section 4.7.)
//
// It has five levels of 1, 16, 256, 4096 and 65 536 hashes. A node's hash is computed from its 16 children;
// it is 0 if there is no object below. Such a node has no stored children, so a small store has a small tree.
// A tree is a snapshot, built from a Store's slot summaries without reading any object.
#pragma once

#include "nodecore/base/types.h"

#include <array>
#include <vector>

namespace ringmaster {

class HashTree {
public:
    static constexpr int fanOut = 16;
    static constexpr int leafLevel = 4;
    class Builder;

    static constexpr int widthOf(int level) { return 1 << (4 * level); }
    quint64 root() const { return at(0, 0); }
    // level: 0 to leafLevel; index: 0 to widthOf(level)-1.
    quint64 at(int level, int index) const;

private:
    // The children of one node.
    struct Family {
        int parent = 0;
        std::array<quint64, fanOut> hashes{};
    };
    // On each level, no index may be lower than the one before.
    quint64& append(int level, int index);
    void addToParent(int level, int index, quint64 hash);

    std::array<std::vector<Family>, leafLevel + 1> m_levels; // sorted by parent
};

class HashTree::Builder {
public:
    // The leaves take nearly all of a tree's memory. Without them, at() returns 0 on their level.
    enum class Leaves : quint8 { Kept, Omitted };
    explicit Builder(Leaves leaves = Leaves::Kept, quint64 expectedSlots = 0);

    // The slots must ascend.
    void add(Slot slot, quint64 hash);
    HashTree finish() &&;

private:
    HashTree m_tree;
    Leaves m_leaves;
};

} // namespace ringmaster
