// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/copy_collector.h"

#include <utility>
#include <vector>

namespace ringmaster {

namespace {

RecordHealer::Heard heardFrom(const PlacementView& view, NodeId self)
{
    RecordHealer::Heard heard{true, true};
    for (const PlacementReplica& replica : view.preferenceList) {
        if (replica.node == self)
            continue;
        heard.isComplete = heard.isComplete && replica.siblings;
        heard.isCompleteButDamaged = heard.isCompleteButDamaged && (replica.siblings || replica.isDamaged);
    }
    return heard;
}

SiblingSet mergedCopies(const PlacementView& view, NodeId self)
{
    SiblingSet merged;
    for (const PlacementReplica& replica : view.preferenceList) {
        if (replica.node != self)
            merged.merge(replica.set);
    }
    return merged;
}

} // namespace

// The replicas answer last: a hint is deleted only after its owner has it, so one that was delivered
// meanwhile is in the owner's answer.
void CopyCollector::askOthers(const Key& key, RecordHealer::Whom whom, Answer answer)
{
    if (whom == RecordHealer::Whom::Replicas)
        return askReplicas(key, {}, std::move(answer));
    std::vector<NodeId> others = peers.membersThatMayHold();
    std::erase(others, peers.self());
    const auto askTheReplicas = [this, key, answer = std::move(answer)](const PlacementView& view) {
        RecordHealer::Answers known{mergedCopies(view, peers.self()), {}, heardFrom(view, peers.self())};
        if (const Result<SiblingSet> own = hints.durableFor(key))
            known.merged.merge(*own);
        askReplicas(key, std::move(known), answer);
    };
    coordinator.heldBy(others, key, positionOf(partitioner, key), askTheReplicas);
}

void CopyCollector::askReplicas(const Key& key, RecordHealer::Answers known, Answer answer)
{
    const auto add = [this, ringDigest = peers.rings().digest(), known = std::move(known),
                      answer = std::move(answer)](const PlacementView& view) {
        RecordHealer::Answers all = known;
        all.merged.merge(mergedCopies(view, peers.self()));
        // Nodes that were replicas when they were asked, and are none any more, prove nothing.
        if (!view.preferenceList.empty() && peers.rings().digest() == ringDigest)
            all.replicas = heardFrom(view, peers.self());
        answer(std::move(all));
    };
    coordinator.placement(key, positionOf(partitioner, key), add);
}

} // namespace ringmaster
