// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_geometry.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <ranges>

namespace ringmaster {
namespace {

constexpr double wholeAngle = 2 * std::numbers::pi;
constexpr qsizetype mostCards = 24;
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

// Returns the place of a seat. The first one is just after the bottom.
double placeOfSeat(qsizetype seat, qsizetype seats)
{
    return 0.5 + (static_cast<double>(seat) + 0.5) / static_cast<double>(seats);
}

// Returns where these nodes stand on average while the cluster is whole.
double meanPlace(const QStringList& nodes, const QStringList& order)
{
    QPointF sum(0, 1e-6);
    for (const QString& node : nodes) {
        const double angle = wholeAngle * placeOfSeat(order.indexOf(node), order.size());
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

// Returns the centre of the card at this place that comes nearest to the ring.
QPointF seatAt(const RingGeometry& ring, double place, const CardFormat& format)
{
    const QSizeF half = format.sizeWithNote() / 2;
    const QPointF outwards = ring.at(place, 1) - ring.centre;
    const double along = std::abs(outwards.x()) * half.width() + std::abs(outwards.y()) * half.height();
    const double acrossSquared = std::pow(half.width(), 2) + std::pow(half.height(), 2) - along * along;
    const double orbit = std::sqrt(std::max(0.0, std::pow(ring.inner - 8, 2) - acrossSquared)) - along;
    return ring.at(place, std::clamp(orbit, 0.0, 0.8 * ring.inner)) -
           QPointF(0, half.height() - format.size().height() / 2);
}

// Cards are wider than high, so the oval is broad at its top and bottom.
QPointF seatAt(const RingGeometry& ring, double place, QSizeF reach)
{
    const QPointF outwards = ring.at(place, 1) - ring.centre;
    const double across = std::copysign(std::pow(std::abs(outwards.x()), 0.6), outwards.x());
    return ring.centre + QPointF(across * reach.width(), outwards.y() * reach.height());
}

// Depends only on the number of nodes, so that no fault and no value moves a card.
CardFormat largestFormat(const RingGeometry& ring, qsizetype nodes)
{
    struct Choice {
        CardFormat format;
        double gap; // between neighbours, for arrows
    };
    for (const auto& [format, gap] :
         {Choice{{176, 3}, 56}, Choice{{148, 2}, 20}, Choice{{120, 2}, 8}, Choice{{80, 1}, 6}}) {
        QList<QRectF> seats;
        for (qsizetype seat = 0; seat < nodes; ++seat) {
            const QRectF box = boxAround(seatAt(ring, placeOfSeat(seat, nodes), format),
                                         format.sizeWithNote() + QSizeF(gap, gap));
            if (std::ranges::any_of(seats, [&box](const QRectF& other) { return other.intersects(box); }))
                break;
            seats.append(box);
        }
        if (seats.size() == nodes && format.width < 1.6 * ring.inner)
            return format;
    }
    return {};
}

Orbits fitNodes(SceneGeometry& geometry, double pitch)
{
    const double inner = geometry.layout.ring.inner;
    const auto apart = [&](double orbit) {
        return 2 * orbit * std::sin(std::numbers::pi * std::min(pitch, 0.5));
    };
    geometry.radius = std::clamp(inner * 0.125, 15.0, 20.0);
    Orbits orbits;
    orbits.outer = inner * 0.92 - geometry.radius;
    orbits.rows = std::clamp(static_cast<int>(std::ceil(leastInRow / apart(orbits.outer))), 1, mostRows);
    const double innermost = orbits.outer * (1 - 0.17 * (orbits.rows - 1));
    geometry.radius = std::clamp(apart(innermost) * orbits.rows * 0.42, 4.0, geometry.radius);
    orbits.step = 2.15 * geometry.radius;
    return orbits;
}

// Two sides are parted by a straight line if it passes all nodes. Otherwise the lines come from the middle.
QList<QLineF> tearsOf(const SceneGeometry& geometry, const Spacing& spacing, double leastReach)
{
    const RingGeometry& ring = geometry.layout.ring;
    const double reach = std::max(ring.outer, leastReach) + 18;
    QList<QLineF> tears;
    for (const SceneGeometry::Group& group : geometry.groups) {
        const double half = static_cast<double>(group.members.size() - 1) * spacing.pitch / 2;
        double place = group.place + half + spacing.gap / 2;
        if (geometry.hasCards() && geometry.centres.size() > 2) { // half way between the two neighbours
            const auto& next = geometry.groups.at((tears.size() + 1) % geometry.groups.size());
            place = ring.placeAt(geometry.centres.value(group.members.last()) / 2 +
                                 geometry.centres.value(next.members.first()) / 2);
        }
        tears.append({ring.centre, ring.at(place, reach)});
    }
    const QPointF along = ring.at(geometry.groups.last().place, 1) - ring.centre;
    const auto distance = [&](const QString& node) {
        return QPointF::dotProduct(geometry.centres.value(node) - ring.centre, along);
    };
    const double before = distance(std::ranges::max(geometry.groups.first().members, {}, distance));
    const double beyond = distance(std::ranges::min(geometry.groups.last().members, {}, distance));
    const QSizeF card = geometry.card.size();
    const double node = geometry.hasCards()
                            ? std::abs(along.x()) * card.width() + std::abs(along.y()) * card.height()
                            : 2 * geometry.radius;
    if (geometry.groups.size() > 2 || beyond - before < node + 8)
        return tears;
    const double middle = (before + beyond) / 2;
    const QPointF across = QPointF(-along.y(), along.x()) * std::sqrt(reach * reach - middle * middle);
    return {{ring.centre + along * middle - across, ring.centre + along * middle + across}};
}

// Returns the smallest bend that keeps clear of all nodes; 0 if there is none.
double bendPastNodes(const SceneGeometry& geometry, const QLineF& line)
{
    constexpr int samples = 24;
    for (const double steps : {0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6}) {
        const SceneWay way{line, steps * geometry.radius * 0.8};
        const auto isInTheWay = [&](int sample) {
            const QPointF point = way.at(static_cast<double>(sample) / samples);
            return std::any_of(geometry.centres.begin(), geometry.centres.end(), [&](QPointF centre) {
                return geometry.covers(centre, point, 10) && centre != line.p1() && centre != line.p2();
            });
        };
        if (std::ranges::none_of(std::views::iota(1, samples), isInTheWay))
            return way.bend;
    }
    return 0;
}

} // namespace

QPointF edgeToward(const QRectF& box, QPointF point)
{
    const QPointF apart = point - box.center();
    return box.center() + apart / std::max({std::abs(apart.x()) * 2 / box.width(),
                                            std::abs(apart.y()) * 2 / box.height(), 1.0});
}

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

SceneGeometry SceneGeometry::of(const ClusterScene& scene, const RingLayout& layout,
                                const std::optional<Seating>& seating)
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
    const auto seats = static_cast<double>(order.size());
    if (seating)
        geometry.card = seating->card;
    else if (order.size() <= mostCards)
        geometry.card = largestFormat(layout.ring, order.size());
    const Spacing spacing = spacingOf(order.size(), geometry.hasCards() ? 1 : groups.size(), isSplit);
    const Orbits orbits = fitNodes(geometry, spacing.pitch);
    const auto halfOf = [&](const Group& group) {
        return static_cast<double>(group.members.size() - 1) * spacing.pitch / 2;
    };
    // The smallest side stays where its nodes were.
    const double first = placeOfSeat(0, order.size());
    double place = isSplit ? groups.last().place + halfOf(groups.last()) + spacing.gap : first;
    if (geometry.hasCards()) {
        place = first + std::round((place - first) * seats) / seats;
        geometry.radius = geometry.card.size().height() / 2;
    }
    const auto centreAt = [&](double at, int row) {
        if (order.size() == 1)
            return layout.ring.centre;
        if (seating)
            return seatAt(layout.ring, at, seating->reach);
        return geometry.hasCards() ? seatAt(layout.ring, at, geometry.card)
                                   : layout.ring.at(at, orbits.outer - row * orbits.step);
    };
    for (Group& group : groups) {
        group.place = wrapped(place + halfOf(group));
        for (int i = 0; i < group.members.size(); ++i)
            geometry.centres.insert(group.members.at(i),
                                    centreAt(place + i * spacing.pitch, i % orbits.rows));
        place += 2 * halfOf(group) + spacing.gap;
    }
    if (groups.size() > 1)
        geometry.groups = groups;
    if (isSplit)
        geometry.tears = tearsOf(geometry, spacing, seating ? seating->reach.height() : 0);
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

QRectF SceneGeometry::boxOf(const QString& node, double margin) const
{
    const QSizeF size = hasCards() ? card.size() : QSizeF(2 * radius, 2 * radius);
    return boxAround(centres.value(node), size).adjusted(-margin, -margin, margin, margin);
}

QPainterPath SceneGeometry::outlineOf(const QString& node, double margin) const
{
    const double corner = (hasCards() ? 6 : radius) + margin;
    QPainterPath outline;
    outline.addRoundedRect(boxOf(node, margin), corner, corner);
    return outline;
}

bool SceneGeometry::covers(QPointF centre, QPointF point, double margin) const
{
    const QPointF apart = point - centre;
    if (!hasCards())
        return QPointF::dotProduct(apart, apart) <= (radius + margin) * (radius + margin);
    return std::abs(apart.x()) <= card.size().width() / 2 + margin && std::abs(apart.y()) <= radius + margin;
}

double SceneGeometry::shareInside(QPointF centre, const SceneWay& way, double margin) const
{
    double inside = 0;
    double outside = way.line.length() > 0 ? 1 : 0;
    while (outside - inside > 0.001) {
        const double middle = (inside + outside) / 2;
        (covers(centre, way.at(middle), margin) ? inside : outside) = middle;
    }
    return outside;
}

QString SceneGeometry::nodeAt(QPointF point) const
{
    for (auto node = centres.begin(); node != centres.end(); ++node) {
        if (covers(*node, point, 1))
            return node.key();
    }
    return {};
}

std::optional<SceneWay> SceneGeometry::way(const QString& from, const QString& to, const QRectF& client,
                                           double aside) const
{
    const auto isKnown = [this](const QString& name) { return name.isEmpty() || centres.contains(name); };
    if (from == to || !isKnown(from) || !isKnown(to))
        return std::nullopt;
    if (to < from) { // both directions pass a node on the same side
        const SceneWay back = way(to, from, client, -aside).value_or(SceneWay());
        return SceneWay{{back.line.p2(), back.line.p1()}, -back.bend};
    }
    const QPointF end = centres.value(to);
    const QLineF line(centres.value(from, edgeToward(client.adjusted(-4, -4, 4, 4), end)), end);
    const SceneWay whole{line.translated(SceneWay{line}.across() * aside),
                         centres.size() <= mostToPass ? bendPastNodes(*this, line) : 0};
    const double begins = from.isEmpty() ? 0 : std::min(0.5, shareInside(line.p1(), whole, 4));
    const double ends =
        std::max(begins, 1 - shareInside(end, {{whole.line.p2(), whole.line.p1()}, -whole.bend}, 4));
    return SceneWay{{whole.at(begins), whole.at(ends)}, whole.bend * (ends - begins) * (ends - begins)};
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
