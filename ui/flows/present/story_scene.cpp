// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_scene.h"

#include "ui/flows/present/story_words.h"
#include "ui/session/key_names.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QDateTime>

namespace ringmaster {
namespace {

using scenario::NodeDamage;
using scenario::NodeSight;
using scenario::Sight;

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(StoryScene)
};

const NodeSight* sightOf(const Sight& sight, const QString& name)
{
    const auto found = std::ranges::find(sight.nodes, name, &NodeSight::name);
    return found == sight.nodes.end() ? nullptr : &*found;
}

// The story knows what it has broken, so the picture need not wait for the nodes to notice.
ClusterSnapshot damagedCluster(const Sight& sight)
{
    ClusterSnapshot cluster = sight.cluster;
    for (MemberSnapshot& member : cluster.members) {
        const NodeSight* node = sightOf(sight, member.name);
        if (node == nullptr)
            continue;
        member.reachable = node->damage.process == NodeDamage::Process::Running;
        member.isAwaited = false;
        member.takesWrites = !node->damage.isDiskFull.value_or(false);
        member.keys = node->keys;
        member.hints = node->hints;
        for (auto link = node->damage.links.begin(); link != node->damage.links.end(); ++link) {
            if (link->isCut)
                member.cannotReach.append(link.key());
        }
    }
    return cluster;
}

// Timestamps order nothing, so only a story about clocks shows them.
HeldRow keyHolding(const NodeSight& node, const scenario::Script& script)
{
    HeldRow held{storyKeyName(), {}};
    for (const scenario::VersionSight& version : node.versions) {
        held.values.append(version.isTombstone ? StoryText::tr("tombstone") : slideValue(version.value));
        if (script.has(scenario::Verb::Clock))
            held.values.last() += QDateTime::fromMSecsSinceEpoch(version.writtenMs).toString(u" (HH:mm)");
    }
    if (held.values.isEmpty())
        held.values.append(StoryText::tr("no copy"));
    return held;
}

HeldRow lockHolding(const NodeSight& node)
{
    const bool isFree = node.lock.isEmpty() || node.lock.first().isTombstone;
    return {StoryText::tr("lock"),
            {isFree ? StoryText::tr("free") : clientName(QString::fromUtf8(node.lock.first().value))}};
}

QList<HeldRow> copiesOn(const NodeSight& node, const scenario::Script& script)
{
    if (!script.has(scenario::Subject::Request))
        return {{StoryText::tr("keys"), {grouped(node.keys)}}};
    if (!node.isReplica && node.versions.isEmpty())
        return {{{},
                 {script.has(scenario::Verb::Lock) ? StoryText::tr("no replica, no vote")
                                                   : StoryText::tr("no replica")}}};
    QList<HeldRow> rows{keyHolding(node, script)};
    if (script.has(scenario::Verb::Add))
        rows.append({StoryText::tr("likes"),
                     {node.counter.isEmpty() ? grouped(0) : slideValue(node.counter.first().value)}});
    if (script.has(scenario::Verb::Lock))
        rows.append(lockHolding(node));
    return rows;
}

QList<HeldRow> troublesOf(const NodeSight& node)
{
    QList<HeldRow> rows;
    if (node.damage.process == NodeDamage::Process::Killed)
        rows.append({{}, {StoryText::tr("killed")}, Health::Bad});
    else if (node.damage.process == NodeDamage::Process::Paused)
        rows.append({{}, {StoryText::tr("paused")}, Health::Bad});
    else if (!node.hasAnswered)
        rows.append({{}, {StoryText::tr("no answer")}, Health::Warning});
    if (!node.hints.isEmpty())
        rows.append({{}, {keptHintsWords({.name = node.name, .hints = node.hints})}, Health::Warning});
    if (const qint64 ms = node.damage.clockMs.value_or(0); ms != 0) {
        const QString by =
            qAbs(ms) < 1000 ? latencyWords(static_cast<double>(qAbs(ms))) : durationWords(qAbs(ms));
        rows.append({StoryText::tr("clock"),
                     {(ms > 0 ? StoryText::tr("%1 ahead") : StoryText::tr("%1 behind")).arg(by)},
                     Health::Warning});
    }
    if (node.damage.isDiskFull.value_or(false))
        rows.append({StoryText::tr("disk"), {StoryText::tr("full")}, Health::Warning});
    if (node.damage.diskSlowMs.value_or(0) > 0)
        rows.append({StoryText::tr("disk"), {StoryText::tr("slow")}, Health::Warning});
    return rows;
}

} // namespace

ClusterScene sceneOf(const Sight& sight, NodeHues hues)
{
    if (sight.cluster.members.isEmpty())
        return {};
    QStringList names;
    for (const MemberSnapshot& member : sight.cluster.members)
        names.append(member.name);
    hues.assignHues(names);
    ClusterScene scene = sceneOf(clusterFacts(damagedCluster(sight), {}, hues));
    for (ShownNode& node : scene.nodes) {
        const NodeSight* seen = sightOf(sight, node.name);
        if (seen && seen->damage.process == NodeDamage::Process::Paused)
            node.state = NodeState::Paused;
    }
    std::ranges::stable_sort(scene.nodes, {}, [&](const ShownNode& node) {
        return std::ranges::find(sight.nodes, node.name, &NodeSight::name) - sight.nodes.begin();
    });
    return scene;
}

QList<HeldRow> copiesIn(QList<HeldRow> rows)
{
    rows.removeIf([](const HeldRow& row) { return row.tone != Health::Unknown; });
    return rows;
}

Holdings holdingsOf(const Sight& sight, const scenario::Script& script, const Holdings& earlier)
{
    Holdings holdings;
    for (const NodeSight& node : sight.nodes) {
        const QList<HeldRow> copies =
            node.hasAnswered ? copiesOn(node, script) : copiesIn(earlier.value(node.name));
        holdings.insert(node.name, copies + troublesOf(node));
    }
    return holdings;
}

} // namespace ringmaster
