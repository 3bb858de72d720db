// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_scene.h"

#include "ui/session/words.h"

#include <QCoreApplication>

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

QString heldWords(const NodeSight& node)
{
    QStringList values;
    for (const scenario::VersionSight& version : node.versions)
        values.append(version.isTombstone ? StoryText::tr("tombstone")
                                          : StoryText::tr("“%1”").arg(visibleBytes(version.value)));
    return values.isEmpty() ? StoryText::tr("no copy") : values.join(QStringLiteral(" + "));
}

// The version of the latest write is green, so that one can watch it spread.
RingLine storyCaption(const NodeSight& node, bool showsKey)
{
    if (node.damage.process != NodeDamage::Process::Running)
        return {node.damage.process == NodeDamage::Process::Killed ? StoryText::tr("killed")
                                                                   : StoryText::tr("paused"),
                Health::Bad};
    if (!node.hasAnswered)
        return {StoryText::tr("no answer"), Health::Warning};
    QStringList parts{showsKey ? heldWords(node)
                               : counted(node.keys, StoryText::tr("key"), StoryText::tr("keys"))};
    if (const qint64 ms = node.damage.clockMs.value_or(0); ms != 0)
        parts.append((ms > 0 ? StoryText::tr("clock +%1") : StoryText::tr("clock −%1"))
                         .arg(qAbs(ms) < 1000 ? latencyWords(static_cast<double>(qAbs(ms)))
                                              : durationWords(qAbs(ms))));
    if (node.damage.isDiskFull.value_or(false))
        parts.append(StoryText::tr("disk full"));
    if (node.damage.diskSlowMs.value_or(0) > 0)
        parts.append(StoryText::tr("disk slow"));
    const bool isLatest = std::ranges::any_of(node.versions, &scenario::VersionSight::isLatest);
    return {parts.join(QStringLiteral(", ")), isLatest ? Health::Good : Health::Unknown};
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
        node.caption = seen ? storyCaption(*seen, sight.showsKey) : RingLine();
        if (seen && seen->damage.process == NodeDamage::Process::Paused)
            node.state = NodeState::Paused;
    }
    return scene;
}

QList<ScenePlay> playsBetween(const Sight& before, const Sight& now)
{
    QList<ScenePlay> plays;
    for (const Timeline& request : now.requests) {
        const auto known = std::ranges::find(before.requests, request.request.id,
                                             [](const Timeline& each) { return each.request.id; });
        if (known == before.requests.end()) {
            plays.append(playOf(request, ScenePlay::Weight::Whole));
            continue;
        }
        for (const ClientTraceStep& step : request.request.steps) {
            if (step.event == TraceEvent::HintReturned && !known->request.steps.contains(step))
                plays.append(hintsPlay(step.node, step.owner, 1));
        }
    }
    return plays;
}

} // namespace ringmaster
