// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_scene.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <QLineF>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr double discDistance = 24; // from the outer ring to the centre of a disc
constexpr double sceneMargin = discDistance + SceneLayout::discRadius + 4;
constexpr double offRingDistance = 52;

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
        const bool isDown = !isNew && !forecast.now.snapshot.members.at(i).reachable;
        nodes.append({name, forecast.after.hues.hueOf(name), role, tokens.at(i), isDown});
    }
    return nodes;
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

PlanScene planScene(const PlanForecast& forecast, const QString& ghost)
{
    PlanScene scene;
    scene.now = ringPicture(forecast.now);
    scene.after = ringPicture(forecast.after);
    for (const RingMove& move : forecast.moves)
        scene.moves.append({move.range, forecast.after.hues.hueOf(forecast.nameOf(move.from))});
    scene.newOwners = newOwnersIn(forecast);
    scene.nodes = sceneNodes(forecast);
    if (!ghost.isEmpty()) {
        NodeHues hues = forecast.after.hues;
        hues.assignHues({ghost});
        scene.nodes.append({ghost, hues.hueOf(ghost), SceneNode::Role::Ghost});
    }
    return scene;
}

std::optional<Slot> shownToken(const PlanScene& scene, const QString& node, const SceneChoice& choice)
{
    const SceneNode* found = scene.node(node);
    if (found == nullptr || found->tokens.isEmpty())
        return std::nullopt;
    const qsizetype spread = scene.nodes.size() - (scene.nodes.last().role == SceneNode::Role::Ghost ? 1 : 0);
    const double evenTurn = double(found - scene.nodes.data()) / double(spread);
    const Slot wished = node == choice.node && choice.near ? *choice.near : slotAtTurn(evenTurn);
    return std::ranges::min(found->tokens, {}, [wished](Slot token) { return slotsBetween(token, wished); });
}

SceneLayout SceneLayout::fitting(const QRectF& area)
{
    const double radius = std::max(60.0, std::min(area.width(), area.height()) / 2 - sceneMargin);
    const double band = std::clamp(radius * 0.065, 6.0, 14.0);
    const auto ring = [&](double bandsInside) {
        const double outer = radius - bandsInside * band;
        return RingGeometry{.centre = area.center(), .outer = outer, .inner = outer - band};
    };
    return {ring(3), ring(1.5), ring(0)};
}

QPointF SceneLayout::discBeside(Slot token) const
{
    return after.at((token.value + 1.0) / slotCount, after.outer + discDistance);
}

QList<NodeDisc> SceneLayout::discs(const PlanScene& scene, const SceneChoice& choice) const
{
    using Role = SceneNode::Role;
    const double far = after.outer + discDistance;
    QList<QPointF> freeCorners{{-far, far}, {far, far}, {-far, -far}};
    QList<NodeDisc> placed;
    const auto place = [&](const SceneNode& node) {
        NodeDisc disc{node, after.centre + QPointF(far, -far), shownToken(scene, node.name, choice)};
        if (disc.token)
            disc.centre = discBeside(*disc.token);
        else if (node.role == Role::Departs && !freeCorners.isEmpty())
            disc.centre = after.centre + freeCorners.takeFirst();
        else if (node.role != Role::Ghost)
            return;
        const auto covers = [&](const NodeDisc& other) {
            return QLineF(other.centre, disc.centre).length() < 2 * discRadius;
        };
        if (std::ranges::none_of(placed, covers))
            placed.append(disc);
    };
    if (const SceneNode* chosen = scene.node(choice.node))
        place(*chosen);
    for (const SceneNode& node : scene.nodes) {
        if (node.name != choice.node && (node.role != Role::Stays || scene.nodes.size() <= mostDiscs + 1))
            place(node);
    }
    return placed;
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
