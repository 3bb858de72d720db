// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/hash_tree.h"

#include <algorithm>

namespace ringmaster {

namespace {

// A child's contribution to its parent's hash. It depends on the child's position, so reordered children give
// another hash. (A simple multiply-and-rotate mix suffices, because the inputs are cryptographic hashes.)
quint64 contribution(quint64 child, quint64 position)
{
    quint64 mixed = (child + position) * 0x9e3779b97f4a7c15ULL;
    mixed ^= mixed >> 29;
    mixed *= 0xbf58476d1ce4e5b9ULL;
    mixed ^= mixed >> 32;
    return mixed;
}

} // namespace

quint64 HashTree::at(int level, int index) const
{
    const std::vector<Family>& families = m_levels[static_cast<size_t>(level)];
    const auto found = std::ranges::lower_bound(families, index / fanOut, {}, &Family::parent);
    const bool isStored = found != families.end() && found->parent == index / fanOut;
    return isStored ? found->hashes[static_cast<size_t>(index % fanOut)] : 0;
}

inline quint64& HashTree::append(int level, int index)
{
    std::vector<Family>& families = m_levels[static_cast<size_t>(level)];
    if (families.empty() || families.back().parent != index / fanOut)
        families.push_back({.parent = index / fanOut});
    return families.back().hashes[static_cast<size_t>(index % fanOut)];
}

inline void HashTree::addToParent(int level, int index, quint64 hash)
{
    if (hash != 0)
        append(level - 1, index / fanOut) += contribution(hash, static_cast<quint64>(index % fanOut) + 1);
}

HashTree::Builder::Builder(Leaves leaves, quint64 expectedSlots)
    : m_leaves(leaves)
{
    if (leaves == Leaves::Kept)
        m_tree.m_levels[leafLevel].reserve(std::min<quint64>(expectedSlots, widthOf(leafLevel - 1)));
}

void HashTree::Builder::add(Slot slot, quint64 hash)
{
    if (m_leaves == Leaves::Kept)
        m_tree.append(leafLevel, slot.value) = hash;
    m_tree.addToParent(leafLevel, slot.value, hash);
}

HashTree HashTree::Builder::finish() &&
{
    for (int level = leafLevel - 1; level > 0; --level) {
        for (const Family& family : m_tree.m_levels[static_cast<size_t>(level)]) {
            int index = family.parent * fanOut;
            for (const quint64 hash : family.hashes)
                m_tree.addToParent(level, index++, hash);
        }
    }
    return std::move(m_tree);
}

} // namespace ringmaster
