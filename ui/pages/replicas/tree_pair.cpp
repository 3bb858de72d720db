// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/tree_pair.h"

#include <algorithm>

namespace ringmaster {

namespace {

int slotsPerBranch(int level)
{
    return HashTree::widthOf(HashTree::leafLevel - level);
}

bool isBehind(const ClientCopy& copy, const ClientCopy& other)
{
    for (auto entry = other.clock.begin(); entry != other.clock.end(); ++entry) {
        if (copy.clock.value(entry.key()) < entry.value())
            return true;
    }
    return std::any_of(copy.siblings.begin(), copy.siblings.end(),
                       [&](const ClientSibling& sibling) { return hasSuperseded(other, sibling.dot); });
}

ComparedKey::Verdict verdictOf(const ClientCopy& first, const ClientCopy& second)
{
    using enum ComparedKey::Verdict;
    if (!first.error.isEmpty() || !second.error.isEmpty())
        return Unreadable;
    if (first.hash == second.hash)
        return Equal;
    if (isBehind(first, second))
        return isBehind(second, first) ? BothAreBehind : FirstIsBehind;
    return isBehind(second, first) ? SecondIsBehind : OtherBytes;
}

} // namespace

int childOnPath(Slot slot, int level)
{
    return slot.value / slotsPerBranch(level) % HashTree::fanOut;
}

Slot throughChild(Slot slot, int level, int child)
{
    return Slot{
        static_cast<quint16>(slotsBelow(slot, level - 1).first.value + child * slotsPerBranch(level))};
}

SlotRange slotsBelow(Slot slot, int level)
{
    const int first = slot.value - slot.value % slotsPerBranch(level);
    return {Slot{static_cast<quint16>(first)}, Slot{static_cast<quint16>(first + slotsPerBranch(level) - 1)}};
}

const ClientTreePath::Branch& TreePair::child(size_t side, int level, int index) const
{
    return paths.at(side).children.at(static_cast<size_t>(level - 1)).at(static_cast<size_t>(index));
}

bool TreePair::differs(int level, int index) const
{
    return child(0, level, index) != child(1, level, index);
}

const ClientTreePath::Branch& TreePair::onPath(size_t side, int level) const
{
    return level == 0 ? paths.at(side).root : child(side, level, childOnPath(slot, level));
}

int TreePair::mostTellingChild(int level) const
{
    std::optional<int> occupied;
    for (int index = 0; index < HashTree::fanOut; ++index) {
        if (differs(level, index))
            return index;
        if (!occupied && child(0, level, index).objects > 0)
            occupied = index;
    }
    return occupied.value_or(0);
}

TreePlace nextDifference(const TreePair& trees)
{
    for (int level = HashTree::leafLevel; level > 0; --level) {
        for (int index = childOnPath(trees.slot, level) + 1; index < HashTree::fanOut; ++index) {
            if (trees.differs(level, index))
                return {throughChild(trees.slot, level, index), level};
        }
    }
    return {};
}

QList<ComparedKey> comparedKeys(const std::array<CopyListing, 2>& listings)
{
    std::map<std::pair<Slot, QByteArray>, ComparedKey> byPlace;
    for (size_t side = 0; side < listings.size(); ++side) {
        for (const ClientCopy& copy : listings[side].copies)
            byPlace.try_emplace({copy.slot, copy.key}, ComparedKey{copy.key, copy.slot})
                .first->second.copies[side] = copy;
    }
    for (const CopyListing& listing : listings) {
        if (listing.isComplete)
            continue;
        if (listing.copies.isEmpty())
            return {};
        byPlace.erase(byPlace.upper_bound({listing.copies.last().slot, listing.copies.last().key}),
                      byPlace.end());
    }
    QList<ComparedKey> keys;
    for (auto& [place, key] : byPlace) {
        key.verdict = verdictOf(key.copies[0], key.copies[1]);
        keys.append(key);
    }
    std::stable_partition(keys.begin(), keys.end(),
                          [](const ComparedKey& key) { return key.verdict != ComparedKey::Verdict::Equal; });
    return keys;
}

} // namespace ringmaster
