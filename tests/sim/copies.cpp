// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/copies.h"

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/storage/hint_store.h"
#include "tests/sim/trace.h"

#include <algorithm>

namespace ringmaster::sim {

std::optional<SiblingSet> readSet(const Key& key, const QByteArray& bytes)
{
    Result<SiblingSet> set = SiblingSet::decodeForRepair(key, bytes);
    return set ? std::optional(std::move(*set)) : std::nullopt;
}

std::vector<Copy> durableCopies(VirtualCluster& cluster, const Key& key)
{
    std::vector<Copy> copies;
    const Slot slot = slotOf(Partitioner::Md5, key);
    for (int i = 0; i < cluster.size(); ++i) {
        const auto held = cluster.disk(i).store().durableObject(slot, key);
        if (held && *held) {
            if (std::optional<SiblingSet> set = readSet(key, **held))
                copies.push_back({i, nodeIdOf(i), false, std::move(*set)});
        }
        for (const SideEntry& entry : cluster.disk(i).durableSide(SideTable::Hints)) {
            if (!entry.bytes.contains(key.bytes()) && !entry.name.contains(key.bytes()))
                continue; // decoding verifies the checksums
            const Result<HintStore::Hint> hint = HintStore::decode(entry);
            if (!hint || hint->key != key)
                continue;
            if (std::optional<SiblingSet> set = readSet(key, hint->set))
                copies.push_back({i, hint->owner, true, std::move(*set)});
        }
    }
    return copies;
}

Label labelOf(const Sibling& sibling)
{
    return {sibling.dot.actor.value, sibling.dot.counter};
}

bool hasSeen(const SiblingSet& set, Label dot)
{
    return set.context().counterOf(ActorId{dot.first}) >= dot.second;
}

bool hasSeenAll(const SiblingSet& set, const SiblingSet& other)
{
    return std::ranges::all_of(other.allSiblings(),
                               [&set](const Sibling& sibling) { return hasSeen(set, labelOf(sibling)); });
}

namespace {

// True during the second vote, and whenever the leader has no copy, because it may then have sent the removal
// to the others. bit_rot_test has the case that this leaves out.
bool mayBeReapedNow(VirtualCluster& cluster, const Key& tombstone)
{
    const Slot slot = slotOf(Partitioner::Md5, tombstone);
    for (int i = 0; i < cluster.size(); ++i) {
        if (!cluster.isUp(i) || cluster.node(i).status().ring().isEmpty() ||
            cluster.node(i).status().ring().preferenceList(slot).front() != nodeIdOf(i))
            continue;
        const ReapStage stage =
            cluster.node(i).inspector().reapState(tombstone).progress.value_or(ReapProgress()).stage;
        const auto held = cluster.disk(i).store().latestObject(slot, tombstone);
        if (stage == ReapStage::SecondVote || (stage != ReapStage::Off && held && !*held))
            return true;
    }
    return false;
}

} // namespace

bool isHeldElsewhere(VirtualCluster& cluster, int node, const Key& key)
{
    const std::vector<Copy> copies = durableCopies(cluster, key);
    const auto own = std::find_if(copies.begin(), copies.end(),
                                  [node](const Copy& copy) { return copy.node == node && !copy.isHint; });
    if (own == copies.end() || (!own->set.hasValue() && mayBeReapedNow(cluster, key)))
        return false;
    return std::any_of(copies.begin(), copies.end(), [&](const Copy& copy) {
        return copy.node != node && copy.set.context().descends(own->set.context());
    });
}

int distinctCopies(const std::vector<Copy>& copies, Label dot)
{
    std::set<NodeId> owners;
    for (const Copy& copy : copies) {
        if (hasSeen(copy.set, dot))
            owners.insert(copy.owner);
    }
    return static_cast<int>(owners.size());
}

} // namespace ringmaster::sim
