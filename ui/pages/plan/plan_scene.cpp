// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_scene.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <QCoreApplication>
#include <QLineF>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr double offRingDistance = 20;

int slotsBetween(Slot a, Slot b)
{
    const int clockwise = static_cast<quint16>(b.value - a.value);
    return std::min(clockwise, slotCount - clockwise);
}

QList<HuedRange> newOwnersIn(const PlanForecast& forecast)
{
    const HashRing& now = forecast.now.ring.hashRing();
    const HashRing& after = forecast.after.ring.hashRing();
    QList<HuedRange> ranges;
    if (forecast.orders.isEmpty() || now.isEmpty() || after.isEmpty())
        return ranges;
    for (const SlotRange range : commonRanges(now, after)) {
        if (const NodeId owner = after.ownerOf(range.last); owner != now.ownerOf(range.last))
            ranges.append({range, forecast.after.hues.hueOf(forecast.nameOf(owner))});
    }
    return ranges;
}

QList<SceneNode> sceneNodes(const PlanForecast& forecast)
{
    using Role = SceneNode::Role;
    const ClusterSnapshot& after = forecast.after.snapshot;
    QList<QList<Slot>> tokens(after.members.size());
    for (const TokenSnapshot& token : after.tokens)
        tokens[token.member].append(token.slot);
    QList<SceneNode> nodes;
    for (qsizetype i = 0; i < after.members.size(); ++i) {
        const QString& name = after.members.at(i).name;
        const bool isOnRing = forecast.now.ring.hashRing().primarySlots(NodeId{quint64(i)}) > 0;
        const bool isNew = i >= forecast.now.snapshot.members.size();
        if (!isOnRing && !isNew && tokens.at(i).isEmpty())
            continue;
        const Role role = !isOnRing ? Role::Joins : tokens.at(i).isEmpty() ? Role::Departs : Role::Stays;
        nodes.append({name, role, tokens.at(i)});
    }
    return nodes;
}

ClusterScene clusterInPlan(const PlanForecast& forecast, const ClusterFacts& present,
                           const QList<SceneNode>& nodes)
{
    ClusterScene cluster = sceneOf(present);
    for (const SceneNode& node : nodes) {
        if (node.role == SceneNode::Role::Stays)
            continue;
        auto shown = std::ranges::find(cluster.nodes, node.name, &ShownNode::name);
        if (shown == cluster.nodes.end())
            shown = cluster.nodes.insert(
                cluster.nodes.size(),
                {.name = node.name,
                 .hue = forecast.after.hues.hueOf(node.name),
                 .state = node.role == SceneNode::Role::Joins ? NodeState::Joining : NodeState::Stopped});
        shown->isChanged = true;
        shown->caption =
            node.role == SceneNode::Role::Joins
                ? RingLine{QCoreApplication::translate("PlanScene", "Joins"), Health::Good}
                : RingLine{QCoreApplication::translate("PlanScene", "Goes out"), Health::Warning};
    }
    return cluster;
}

} // namespace

const SceneNode* PlanScene::node(const QString& name) const
{
    const auto found = std::ranges::find(nodes, name, &SceneNode::name);
    return found == nodes.end() ? nullptr : &*found;
}

Slot PlanScene::freeSlotFrom(Slot slot, int direction) const
{
    const HashRing& ring = after.ring.hashRing();
    for (int tried = 0; tried < slotCount && !ring.isEmpty() && ring.rangeOf(slot).last == slot; ++tried)
        slot.value = static_cast<quint16>(slot.value + direction);
    return slot;
}

PlanScene planScene(const PlanForecast& forecast, const ClusterFacts& present, const QString& ghost)
{
    PlanScene scene;
    scene.now = ringPicture(forecast.now);
    scene.after = ringPicture(forecast.after);
    for (const RingMove& move : forecast.moves)
        scene.moves.append({move.range, forecast.after.hues.hueOf(forecast.nameOf(move.from))});
    scene.newOwners = newOwnersIn(forecast);
    scene.nodes = sceneNodes(forecast);
    scene.cluster = clusterInPlan(forecast, present, scene.nodes);
    if (!ghost.isEmpty()) {
        NodeHues hues = forecast.after.hues;
        hues.assignHues({ghost});
        scene.nodes.append({ghost, SceneNode::Role::Ghost});
        scene.ghost = {.name = ghost,
                       .hue = hues.hueOf(ghost),
                       .state = NodeState::Standby,
                       .caption = {QCoreApplication::translate("PlanScene", "Drag it in")}};
    }
    return scene;
}

std::optional<Slot> shownToken(const PlanScene& scene, const QString& node, const SceneChoice& choice)
{
    const SceneNode* found = scene.node(node);
    if (found == nullptr || found->tokens.isEmpty())
        return std::nullopt;
    const Slot wished = node == choice.node && choice.near ? *choice.near : found->tokens.first();
    return std::ranges::min(found->tokens, {}, [wished](Slot token) { return slotsBetween(token, wished); });
}

SceneLayout SceneLayout::fitting(const QRectF& area, const ClusterScene& cluster)
{
    RingLayout whole = RingLayout::fitting(area);
    const double radius = whole.ring.outer + 16; // no key is marked beside it
    const double band = std::clamp(radius * 0.045, 6.0, 14.0);
    const auto ring = [&](double bandsInside) {
        const double outer = radius - bandsInside * band;
        return RingGeometry{.centre = whole.ring.centre, .outer = outer, .inner = outer - band};
    };
    whole.ring = ring(2.6);
    SceneLayout layout{
        .now = ring(2.6), .moves = ring(1.3), .after = ring(0), .seats = SceneGeometry::of(cluster, whole)};
    layout.ghost.setSize(layout.ghostFormat.size());
    layout.ghost.moveBottomRight(area.bottomRight() - QPointF(4, 4));
    return layout;
}

bool SceneLayout::isOffRing(QPointF point) const
{
    return QLineF(after.centre, point).length() > after.outer + offRingDistance;
}

Slot SceneLayout::slotToward(QPointF point) const
{
    return slotAtTurn(after.placeAt(point));
}

} // namespace ringmaster
