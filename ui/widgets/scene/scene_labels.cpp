// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_labels.h"

#include "ui/widgets/clocks/clock_card.h"

#include <QFontMetricsF>

#include <cmath>

namespace ringmaster {
namespace {

constexpr double costOfCoveringRing = 200;
constexpr QSizeF sceneButton{64, 30};
constexpr qsizetype mostWithButtons = 12; // nodes

double advanceOf(const QString& text, const QFont& font)
{
    return std::ceil(QFontMetricsF(font).horizontalAdvance(text));
}

// A statement stands at the left or right edge, as near to a corner and to its side as it can.
QList<LabelSpot> statementSpots(const SceneSide& side, double place, const RingLayout& layout,
                                const Theme& theme)
{
    double width = advanceOf(groupWords(side.members), theme.font(FontRole::Strong));
    for (const RingLine& line : side.statement)
        width = std::max(width, advanceOf(line.text, theme.font(FontRole::Secondary)));
    const QSizeF size(width + SceneLabels::statementIndent,
                      SceneLabels::statementLine * static_cast<double>(side.statement.size() + 1));
    const QRectF corners = layout.area.adjusted(20, 8, -12 - size.width(), -4 - size.height());
    const QPointF ofSide = layout.ring.at(place, layout.ring.outer);
    QList<LabelSpot> spots;
    for (int slide = 0; slide <= corners.height() / 2; slide += 8) {
        const QRectF at = corners.adjusted(0, slide, 0, -slide);
        for (const QPointF topLeft : {at.topRight(), at.bottomRight(), at.bottomLeft()}) {
            const QRectF box(topLeft, size);
            const double intoRing =
                layout.ring.outer - QLineF(layout.ring.centre, nearestIn(box, layout.ring.centre)).length();
            spots.append(
                {box, QLineF(box.center(), ofSide).length() + 2 * slide + 40 * std::max(0.0, intoRing)});
        }
    }
    return spots;
}

QList<LabelSpot> zoneSpots(const SceneGeometry::Group& zone, const SceneGeometry& geometry,
                           const Theme& theme)
{
    const RingGeometry& ring = geometry.layout.ring;
    double orbit = ring.inner;
    for (const QString& member : zone.members)
        orbit = std::min(orbit, QLineF(ring.centre, geometry.centres.value(member)).length());
    const QPointF at = ring.at(zone.place, orbit - geometry.radius - (geometry.hasCaptions ? 44 : 24));
    return spotsAround({at, 0}, {std::min(advanceOf(zone.zone, theme.font(FontRole::Section)), 72.0), 16},
                       ring.centre - at, 24);
}

// Keeps the words away from the buttons that the live page lays over the picture. Returns the middle of Heal.
QPointF reserveButtons(const ClusterScene& scene, const SceneGeometry& geometry, LabelRoom& room)
{
    for (const ShownNode& node : scene.nodes) {
        if (node.canStart && scene.nodes.size() <= mostWithButtons)
            room.reserve(boxAround(geometry.centres.value(node.name) -
                                       QPointF(0, geometry.radius + 8 + sceneButton.height() / 2),
                                   sceneButton));
    }
    const QPointF middle =
        geometry.tears.size() == 1 ? geometry.tears.first().center() : geometry.layout.ring.centre;
    if (!scene.canCut || (geometry.tears.isEmpty() && scene.cutLinks.isEmpty()))
        return middle;
    const QRectF best = boxAround(middle, sceneButton);
    return room.place(QList<LabelSpot>{{best, -1}} + spotsAround({middle, 0}, sceneButton, {0, 1}, 64))
        .value_or(best)
        .center();
}

bool liesInside(const QRectF& box, const RingGeometry& ring)
{
    const QPointF apart = box.center() - ring.centre;
    return std::hypot(std::abs(apart.x()) + box.width() / 2, std::abs(apart.y()) + box.height() / 2) <
           ring.inner;
}

TextCard clocksBelow(const ShownNode& node, const Theme& theme)
{
    constexpr qsizetype mostClocks = 3;
    if (node.clocks.isEmpty())
        return TextCard();
    QList<TextCard> parts{ClockPen{.theme = theme, .side = 17}.stack(node.clocks.mid(0, mostClocks))};
    if (node.clocks.size() > mostClocks)
        parts.append(TextCard::line(QStringLiteral("+%1").arg(node.clocks.size() - mostClocks),
                                    {SceneLabels::captionFont({}, theme), theme.palette().secondary}));
    TextCard card({4, 3});
    card.add(TextCard::row(parts, 4, Qt::AlignBottom), {0, 0});
    return card;
}

void placeCaption(SceneLabels& labels, const ShownNode& node, const SceneGeometry& geometry,
                  const Theme& theme)
{
    QList<RingLine> lines{node.caption, {keptHintsWords(node), Health::Warning}};
    lines.removeIf([](const RingLine& line) { return line.text.isEmpty(); });
    if (lines.isEmpty() && node.clocks.isEmpty())
        return;
    TextCard clocks = clocksBelow(node, theme);
    QSizeF size = clocks.size() + QSizeF(0, SceneLabels::captionLine * static_cast<double>(lines.size()));
    for (const RingLine& line : std::as_const(lines))
        size.setWidth(
            std::max(size.width(), advanceOf(line.text, SceneLabels::captionFont(line, theme)) + 8));
    const Disc disc{geometry.centres.value(node.name), geometry.radius + 7};
    QList<LabelSpot> spots = spotsAround(disc, size, {0, 1}, geometry.hasCaptions ? 40 : 96);
    for (LabelSpot& spot : spots) {
        if (!node.clocks.isEmpty() && !liesInside(spot.box, geometry.layout.ring))
            spot.cost += costOfCoveringRing;
    }
    const auto box = labels.room.place(spots);
    if (!box)
        return;
    clocks.moveTo({box->center().x() - clocks.size().width() / 2, box->bottom() - clocks.size().height()});
    labels.captions.append({.node = node.name, .lines = lines, .box = *box, .clocks = clocks});
}

} // namespace

QFont SceneLabels::captionFont(const RingLine& line, const Theme& theme)
{
    QFont font = theme.font(line.tone == Health::Unknown ? FontRole::Secondary : FontRole::Strong);
    font.setPixelSize(11);
    return font;
}

SceneLabels SceneLabels::of(const ClusterScene& scene, const SceneGeometry& geometry, const RingMarks& marks,
                            const Theme& theme)
{
    SceneLabels labels;
    LabelRoom& room = labels.room = LabelRoom(geometry.layout.area);
    room.reserve(geometry.layout.client);
    for (const QPointF centre : geometry.centres)
        room.reserve(Disc{centre, geometry.radius + 3});
    labels.ring = RingLabels::of(geometry.layout, scene.ring, marks, theme, room);
    labels.heal = reserveButtons(scene, geometry, room);
    for (const ShownNode& node : scene.nodes) {
        if (geometry.hasCaptions || node.name == marks.node || !node.clocks.isEmpty())
            placeCaption(labels, node, geometry, theme);
    }
    labels.groups.resize(geometry.groups.size());
    for (qsizetype i = geometry.groups.size() - 1; i >= 0; --i) { // the smallest side chooses first
        const SceneGeometry::Group& group = geometry.groups.at(i);
        labels.groups[i] =
            room.place(geometry.tears.isEmpty()
                           ? zoneSpots(group, geometry, theme)
                           : statementSpots(scene.sides.at(i), group.place, geometry.layout, theme))
                .value_or(QRectF());
    }
    return labels;
}

} // namespace ringmaster
