// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_labels.h"

#include "ui/widgets/scene/client_card.h"
#include "ui/widgets/scene/node_card.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

constexpr CardFormat asideFormat{.width = 148, .lines = 2};
constexpr CardFormat clientFormat{.width = 164, .lines = 3};
constexpr CardFormat nameOnly{.width = 68, .lines = 0};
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
    const QPointF at = ring.at(zone.place, orbit - geometry.radius - (geometry.hasCards() ? 44 : 24));
    return spotsAround({at, 0}, {std::min(advanceOf(zone.zone, theme.font(FontRole::Section)), 72.0), 16},
                       ring.centre - at, 24);
}

// Keeps the words away from the buttons that the live page lays over the picture. Returns the middle of Heal.
QPointF reserveButtons(const ClusterScene& scene, const SceneGeometry& geometry, LabelRoom& room)
{
    for (const ShownNode& node : scene.nodes) {
        if (node.canStart && scene.nodes.size() <= mostWithButtons && !geometry.card.hasNote())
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

SceneLabels::Card cardAt(QPointF topLeft, const ShownNode& node, const ClusterScene& scene,
                         const CardFormat& format, const Theme& theme)
{
    TextCard text = nodeCard(node, scene, format, theme);
    text.moveTo(topLeft);
    const QRectF note(text.box().bottomLeft(), QSizeF(format.size().width(), CardFormat::noteHeight));
    return {.node = node.name, .text = text, .note = format.hasNote() ? note : QRectF()};
}

// The inside of the ring is for the arrows.
QList<LabelSpot> asideSpots(QPointF node, const SceneGeometry& geometry)
{
    constexpr double costOfInside = 1000;
    const RingGeometry& ring = geometry.layout.ring;
    QList<LabelSpot> spots =
        spotsAround({ring.centre, ring.outer + 12}, asideFormat.sizeWithNote(), {1, 0}, 160);
    for (LabelSpot& spot : spots)
        spot.cost = QLineF(node, nearestIn(spot.box, node)).length();
    for (const LabelSpot& spot :
         spotsAround({node, geometry.radius + 8}, asideFormat.sizeWithNote(), ring.centre - node, 96))
        spots.append({spot.box, spot.cost + costOfInside});
    return spots;
}

// A client stands near the middle of an edge, so that the corners stay free. Only a card with just a name may
// touch the ring.
void placeClients(SceneLabels& labels, const ClusterScene& scene, const SceneGeometry& geometry,
                  bool mayBeWhole, const Theme& theme)
{
    const RingLayout& layout = geometry.layout;
    const Disc ring{layout.ring.centre, layout.ring.outer + 2};
    const auto place = [&](const ShownClient& client, TextCard text, bool isWhole) {
        QList<LabelSpot> spots =
            clientSpots(client, text.size(), layout.area.adjusted(8, 4, -8, -4), geometry);
        spots.removeIf([&](const LabelSpot& spot) {
            return isWhole && (spot.box.intersects(layout.words) || ring.touches(spot.box));
        });
        for (auto& [box, cost] : spots)
            cost += 2 * std::abs(box.center().y() - ring.centre.y()) +
                    (box.intersects(layout.words) ? 9000 : 0) + (ring.touches(box) ? 1000 : 0);
        const std::optional<QRectF> box = labels.room.place(spots);
        if (box) {
            text.moveTo(box->topLeft());
            labels.clients.insert(client.name, {text, isWhole});
        }
        return box.has_value();
    };
    for (const ShownClient& client : scene.clients) {
        if (!mayBeWhole ||
            !place(client, clientCard(client, clientFormat, theme, SceneLabels::clientFoot), true))
            place(client,
                  clientCard({.name = client.name, .near = {}, .isActing = client.isActing}, nameOnly, theme),
                  false);
    }
    if (scene.clients.size() == 1) {
        constexpr QSizeF button(132, 30);
        const double x = layout.area.right() - 8 - button.width() / 2;
        const QRectF box = boxAround({x, layout.ring.centre.y()}, button);
        if (!ring.touches(box))
            labels.invitation = labels.room.place({{box}}).value_or(QRectF());
    }
}

SceneLabels placeAll(const ClusterScene& scene, const SceneGeometry& geometry, const RingMarks& marks,
                     bool hasWholeClients, const Theme& theme)
{
    SceneLabels labels;
    LabelRoom& room = labels.room = LabelRoom(geometry.layout.area);
    room.reserve(geometry.layout.client);
    labels.placeCards(scene, geometry, theme);
    placeClients(labels, scene, geometry, hasWholeClients, theme);
    labels.ring = RingLabels::of(geometry.layout, scene.ring, marks, theme, room);
    labels.heal = reserveButtons(scene, geometry, room);
    labels.groups.resize(geometry.groups.size());
    for (qsizetype i = geometry.groups.size() - 1; i >= 0; --i) { // the smallest side chooses first
        const SceneGeometry::Group& group = geometry.groups.at(i);
        labels.groups[i] =
            room.place(geometry.tears.isEmpty()
                           ? zoneSpots(group, geometry, theme)
                           : statementSpots(scene.sides.at(i), group.place, geometry.layout, theme))
                .value_or(QRectF());
    }
    labels.placeCardsAside(scene, geometry, marks.node, theme);
    return labels;
}

} // namespace

QRectF SceneLabels::noteRoomOf(const QString& node) const
{
    const auto card = std::ranges::find_if(
        cards, [&node](const Card& each) { return each.node == node && !each.note.isNull(); });
    return card == cards.end() ? QRectF() : card->note;
}

void SceneLabels::placeCards(const ClusterScene& scene, const SceneGeometry& geometry, const Theme& theme)
{
    for (const ShownNode& node : scene.nodes) {
        if (!geometry.hasCards()) {
            room.reserve(Disc{geometry.centres.value(node.name), geometry.radius + 3});
            continue;
        }
        const QPointF topLeft = geometry.boxOf(node.name).topLeft();
        cards.append(cardAt(topLeft, node, scene, geometry.card, theme));
        room.reserve(QRectF(topLeft, geometry.card.sizeWithNote()));
    }
}

void SceneLabels::placeCardsAside(const ClusterScene& scene, const SceneGeometry& geometry,
                                  const QString& selected, const Theme& theme)
{
    for (const ShownNode& node : geometry.card.hasNote() ? QList<ShownNode>() : scene.nodes) {
        if (node.name != selected && node.copies.isEmpty())
            continue;
        if (const auto box = room.place(asideSpots(geometry.centres.value(node.name), geometry)))
            cards.emplaceBack(cardAt(box->topLeft(), node, scene, asideFormat, theme)).isAside = true;
    }
}

// The copies of the key matter more than the clients' cards.
SceneLabels SceneLabels::of(const ClusterScene& scene, const SceneGeometry& geometry, const RingMarks& marks,
                            const Theme& theme)
{
    const SceneLabels labels = placeAll(scene, geometry, marks, true, theme);
    const bool lacksCard = std::ranges::any_of(scene.nodes, [&labels](const ShownNode& node) {
        return !node.copies.isEmpty() && labels.noteRoomOf(node.name).isNull();
    });
    return lacksCard && !scene.clients.isEmpty() ? placeAll(scene, geometry, marks, false, theme) : labels;
}

} // namespace ringmaster
