// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_geometry.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringmaster {
namespace {

constexpr double wholeAngle = 2 * std::numbers::pi;
constexpr double captionsHeight = 38;
constexpr double leastForCaptions = 78; // between the centres of neighbours
constexpr double leastInRow = 40;
constexpr int mostRows = 3;
constexpr qsizetype mostToPass = 16; // among more nodes, messages go straight

using Groups = QList<SceneGeometry::Group>;

Groups zonesOf(const ClusterScene& scene)
{
    QMap<QString, QStringList> zones;
    for (const ShownNode& node : scene.nodes)
        zones[node.zone].append(node.name);
    Groups groups;
    for (auto zone = zones.begin(); zone != zones.end(); ++zone)
        groups.append({zone.key(), zone.value()});
    return groups;
}

// Returns where these nodes stand on average while the cluster is whole.
double meanPlace(const QStringList& nodes, const QStringList& order)
{
    QPointF sum(0, 1e-6);
    for (const QString& node : nodes) {
        const double angle =
            wholeAngle * static_cast<double>(order.indexOf(node)) / static_cast<double>(order.size());
        sum += QPointF(std::sin(angle), std::cos(angle));
    }
    return wrapped(std::atan2(sum.x(), sum.y()) / wholeAngle);
}

// Nodes that do not run stand with the largest side. Each side keeps its clockwise order.
Groups sidesIn(const ClusterScene& scene, const QStringList& order)
{
    Groups groups(scene.sides.size());
    for (const QString& node : order) {
        const auto side = std::ranges::find_if(
            scene.sides, [&](const SceneSide& each) { return each.members.contains(node); });
        groups[side == scene.sides.end() ? 0 : side - scene.sides.begin()].members.append(node);
    }
    for (SceneGeometry::Group& group : groups) {
        group.place = meanPlace(group.members, order);
        std::ranges::stable_sort(group.members, {}, [&](const QString& node) {
            return wrapped(meanPlace({node}, order) - group.place + 0.5);
        });
    }
    return groups;
}

struct Spacing {
    double pitch = 0; // places between neighbours of a group
    double gap = 0;   // between groups
};

Spacing spacingOf(qsizetype nodes, qsizetype groups, bool isSplit)
{
    const auto all = static_cast<double>(nodes);
    const auto gaps = static_cast<double>(groups);
    if (groups == 1 || groups == nodes)
        return {1 / all, 1 / all};
    const double sideGap =
        std::clamp(1.3 / all, 0.1, 0.24); // places between the nodes on both sides of a tear
    const double gap = isSplit ? std::max(std::min(sideGap, 0.5 / gaps), 1.5 / (all + gaps / 2))
                               : std::max(1.4 / (all + 0.4 * gaps), std::min(0.06, 0.3 / gaps));
    return {(1 - gaps * gap) / (all - gaps), gap};
}

struct Orbits {
    double outer = 0;
    double step = 0; // inwards to the next row
    int rows = 1;
};

Orbits fitNodes(SceneGeometry& geometry, qsizetype nodes, double pitch)
{
    const double inner = geometry.layout.ring.inner;
    const auto apart = [&](double orbit) {
        return 2 * orbit * std::sin(std::numbers::pi * std::min(pitch, 0.5));
    };
    geometry.radius = std::clamp(inner * 0.125, 15.0, 38.0);
    Orbits orbits{
        nodes == 1 ? 0
                   : std::min(inner * (nodes <= 6 ? 0.66 : 0.8), inner - geometry.radius - captionsHeight)};
    geometry.hasCaptions = nodes == 1 || apart(orbits.outer) >= leastForCaptions;
    if (geometry.hasCaptions) {
        if (nodes > 1)
            geometry.radius = std::min(geometry.radius, apart(orbits.outer) * 0.27);
        return orbits;
    }
    orbits.outer = inner * 0.92 - std::min(geometry.radius, 20.0);
    orbits.rows = std::clamp(static_cast<int>(std::ceil(leastInRow / apart(orbits.outer))), 1, mostRows);
    const double innermost = orbits.outer * (1 - 0.17 * (orbits.rows - 1));
    geometry.radius = std::clamp(apart(innermost) * orbits.rows * 0.42, 4.0, std::min(geometry.radius, 20.0));
    orbits.step = 2.15 * geometry.radius;
    return orbits;
}

Orbits fitLargeNodes(SceneGeometry& geometry, qsizetype nodes, double pitch)
{
    const double inner = geometry.layout.ring.inner;
    geometry.radius = inner * std::min(0.15, 0.58 * std::sin(std::numbers::pi * std::min(pitch, 0.5)));
    geometry.mostNamePixels = geometry.radius;
    return {nodes == 1 ? 0 : inner * 0.93 - geometry.radius};
}

// Two sides are parted by a straight line if it passes all nodes. Otherwise the lines come from the middle.
QList<QLineF> tearsOf(const SceneGeometry& geometry, const Spacing& spacing)
{
    const RingGeometry& ring = geometry.layout.ring;
    const double reach = ring.outer + 18;
    QList<QLineF> tears;
    for (const SceneGeometry::Group& group : geometry.groups) {
        const double half = static_cast<double>(group.members.size() - 1) * spacing.pitch / 2;
        tears.append({ring.centre, ring.at(group.place + half + spacing.gap / 2, reach)});
    }
    const QPointF along = ring.at(geometry.groups.last().place, 1) - ring.centre;
    const auto distance = [&](const QString& node) {
        return QPointF::dotProduct(geometry.centres.value(node) - ring.centre, along);
    };
    const double before = distance(std::ranges::max(geometry.groups.first().members, {}, distance));
    const double beyond = distance(std::ranges::min(geometry.groups.last().members, {}, distance));
    if (geometry.groups.size() > 2 || beyond - before < 2 * geometry.radius + 8)
        return tears;
    const double middle = (before + beyond) / 2;
    const QPointF across = QPointF(-along.y(), along.x()) * std::sqrt(reach * reach - middle * middle);
    return {{ring.centre + along * middle - across, ring.centre + along * middle + across}};
}

// Returns the smallest bend that keeps clear of all nodes; 0 if there is none.
double bendPastNodes(const SceneGeometry& geometry, const QLineF& line)
{
    const QPointF across = SceneWay{line}.across();
    const QPointF along = line.p2() - line.p1();
    for (const double steps : {0, 1, -1, 2, -2, 3, -3, 4, -4}) {
        const double bend = steps * geometry.radius * 0.8;
        const bool isClear =
            std::all_of(geometry.centres.begin(), geometry.centres.end(), [&](QPointF centre) {
                const double share =
                    QPointF::dotProduct(centre - line.p1(), along) / QPointF::dotProduct(along, along);
                const double beside =
                    QPointF::dotProduct(centre - line.p1(), across) - 4 * share * (1 - share) * bend;
                return share < 0.05 || share > 0.95 || std::abs(beside) > geometry.radius + 10;
            });
        if (isClear)
            return bend;
    }
    return 0;
}

} // namespace

QPointF SceneWay::across() const
{
    return QPointF(-line.dy(), line.dx()) / std::max(line.length(), 1.0);
}

QPointF SceneWay::at(double share) const
{
    return line.pointAt(share) + across() * 4 * share * (1 - share) * bend;
}

QPainterPath SceneWay::until(double share) const
{
    const QPointF control = line.center() + across() * 2 * bend;
    QPainterPath path(line.p1());
    path.quadTo(QLineF(line.p1(), control).pointAt(share), at(share));
    return path;
}

QList<LabelSpot> SceneWay::spotsOn(QSizeF size) const
{
    QList<LabelSpot> spots;
    for (int percent = 10; percent <= 85; percent += 5)
        spots.append({boxAround(at(percent / 100.0), size), std::abs(percent - 40) / 2.0});
    return spots;
}

SceneGeometry SceneGeometry::of(const ClusterScene& scene, const RingLayout& layout, Viewer viewer)
{
    SceneGeometry geometry;
    geometry.layout = layout;
    if (scene.nodes.isEmpty())
        return geometry;
    Groups groups = zonesOf(scene);
    QStringList order;
    for (const Group& zone : std::as_const(groups))
        order += zone.members;
    Groups sides = scene.sides.size() > 1 ? sidesIn(scene, order) : Groups();
    sides.removeIf([](const Group& side) { return side.members.isEmpty(); });
    const bool isSplit = sides.size() > 1;
    if (isSplit)
        groups = sides;
    const Spacing spacing = spacingOf(order.size(), groups.size(), isSplit);
    const bool isLarge = viewer == Viewer::InHall && order.size() <= mostToPass;
    const Orbits orbits = (isLarge ? fitLargeNodes : fitNodes)(geometry, order.size(), spacing.pitch);
    const auto halfOf = [&](const Group& group) {
        return static_cast<double>(group.members.size() - 1) * spacing.pitch / 2;
    };
    // The smallest side stays where its nodes were.
    double place = isSplit ? groups.last().place + halfOf(groups.last()) + spacing.gap : 0;
    if (isLarge)
        place += 0.5 + 0.5 / static_cast<double>(order.size());
    for (Group& group : groups) {
        group.place = wrapped(place + halfOf(group));
        for (int i = 0; i < group.members.size(); ++i)
            geometry.centres.insert(
                group.members.at(i),
                layout.ring.at(place + i * spacing.pitch, orbits.outer - (i % orbits.rows) * orbits.step));
        place += 2 * halfOf(group) + spacing.gap;
    }
    if (groups.size() > 1)
        geometry.groups = groups;
    if (isSplit)
        geometry.tears = tearsOf(geometry, spacing);
    return geometry;
}

SceneGeometry SceneGeometry::comingFrom(const SceneGeometry& before, double share) const
{
    SceneGeometry between = *this;
    for (auto node = between.centres.begin(); node != between.centres.end(); ++node) {
        const QPointF from = before.centres.value(node.key(), layout.ring.centre);
        *node = from + (*node - from) * share;
    }
    between.radius = before.radius + (radius - before.radius) * share;
    return between;
}

QString SceneGeometry::nodeAt(QPointF point) const
{
    for (auto node = centres.begin(); node != centres.end(); ++node) {
        if (QLineF(*node, point).length() <= radius + 1)
            return node.key();
    }
    return {};
}

std::optional<SceneWay> SceneGeometry::way(const QString& from, const QString& to) const
{
    return way(from, to, {layout.client.right(), layout.client.center().y()});
}

std::optional<SceneWay> SceneGeometry::way(const QString& from, const QString& to, QPointF client) const
{
    const auto isKnown = [this](const QString& name) { return name.isEmpty() || centres.contains(name); };
    if (from == to || !isKnown(from) || !isKnown(to))
        return std::nullopt;
    if (to < from) { // both directions pass a node on the same side
        const SceneWay back = way(to, from, client).value_or(SceneWay());
        return SceneWay{{back.line.p2(), back.line.p1()}, -back.bend};
    }
    const QLineF line(centres.value(from, client), centres.value(to, client));
    const SceneWay whole{line, centres.size() <= mostToPass ? bendPastNodes(*this, line) : 0};
    const double edge = std::min(0.5, (radius + 4) / std::max(line.length(), 1.0));
    const double begins = from.isEmpty() ? 0 : edge;
    const double left = 1 - edge - begins;
    return SceneWay{{whole.at(begins), whole.at(1 - edge)}, whole.bend * left * left};
}

QStringList nodesCutOff(const ClusterScene& scene, const SceneGeometry& geometry, const QLineF& cut)
{
    QStringList left;
    QStringList right;
    for (const ShownNode& node : scene.nodes) {
        const QPointF offset = geometry.centres.value(node.name) - cut.p1();
        if (node.isRunning())
            (cut.dx() * offset.y() - cut.dy() * offset.x() < 0 ? left : right).append(node.name);
    }
    return left.size() <= right.size() ? left : right;
}

} // namespace ringmaster
