// SPDX-License-Identifier: GPL-3.0-or-later
// Node: asks the other members for what they hold of damaged records.
#include "nodecore/engine/node/node_impl.h"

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

void Node::Impl::watchIntegrity()
{
    m_replica.integrity().onWarning([this](const QString& line) {
        m_ports.log.write({Severity::Warning, "integrity", line});
    });
    m_replica.integrity().onDamage([this] { m_healer.wake(); });
    m_replica.integrity().onDamagedKey([this](const Key& key) {
        if (!isOrdinary(key.bytes()))
            m_strict.votesMayBeLost();
    });
}

// The replicas answer last: a hint is deleted only after its owner has it, so one that was delivered
// meanwhile is in the owner's answer.
void Node::Impl::askOthers(const Key& key, RecordHealer::Whom whom,
                           std::function<void(RecordHealer::Answers)> answer)
{
    if (whom == RecordHealer::Whom::Replicas)
        return askReplicas(key, {}, std::move(answer));
    std::vector<NodeId> others = membersThatMayHold();
    std::erase(others, self());
    const auto askTheReplicas = [this, key, answer = std::move(answer)](const PlacementView& view) {
        RecordHealer::Answers known{mergedCopies(view, self()), {}, heardFrom(view, self())};
        if (const Result<SiblingSet> own = m_hints.durableFor(key))
            known.merged.merge(*own);
        askReplicas(key, std::move(known), answer);
    };
    m_coordinator.heldBy(others, key, positionOf(m_config.partitioner, key), askTheReplicas);
}

void Node::Impl::askReplicas(const Key& key, RecordHealer::Answers known,
                             std::function<void(RecordHealer::Answers)> answer)
{
    const auto add = [this, ringDigest = rings().digest(), known = std::move(known),
                      answer = std::move(answer)](const PlacementView& view) {
        RecordHealer::Answers all = known;
        all.merged.merge(mergedCopies(view, self()));
        // Nodes that were replicas when they were asked, and are none any more, prove nothing.
        if (!view.preferenceList.empty() && rings().digest() == ringDigest)
            all.replicas = heardFrom(view, self());
        answer(std::move(all));
    };
    m_coordinator.placement(key, positionOf(m_config.partitioner, key), add);
}

} // namespace ringmaster
