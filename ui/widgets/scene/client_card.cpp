// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/client_card.h"

#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/scene/card_lines.h"

#include <QCoreApplication>
#include <QLineF>

#include <algorithm>
#include <ranges>

namespace ringmaster {
namespace {

TextCard answerLines(const RingLine& answer, const CardLines& lines, const Theme& theme)
{
    constexpr double indent = 14;
    const TextStyle type = lines.style(FontRole::Body, toneColour(answer.tone, theme.palette()));
    const QStringView sign = answer.tone == Health::Good ? u"✓" : answer.tone == Health::Bad ? u"✕" : u"?";
    TextCard card = TextCard::line(sign.toString(), type);
    card.add(answer.text, type, {indent, 0}, lines.width() - indent);
    return CardLines::asLines(card);
}

// A tear goes on beyond the ring, and a straight one does so at both ends.
bool crossesTear(const QLineF& way, const QList<QLineF>& tears)
{
    constexpr double far = 100;
    return std::ranges::any_of(tears, [&](const QLineF& tear) {
        const QLineF whole(tear.pointAt(tears.size() == 1 ? -far : 0), tear.pointAt(far));
        return way.intersects(whole) == QLineF::BoundedIntersection;
    });
}

// An arrow needs some length, and should pass no other node.
double costOfWay(const QRectF& box, const QString& node, const SceneGeometry& geometry)
{
    const double leastArrow = 64 * geometry.card.scale;
    constexpr int samples = 12;
    const QPointF centre = geometry.centres.value(node);
    const QLineF way(edgeToward(box, centre), centre);
    const double length = way.length() * (1 - geometry.shareInside(centre, {{centre, way.p1()}}, 0));
    const bool passesAnother =
        geometry.hasCards() && std::ranges::any_of(std::views::iota(0, samples), [&](int sample) {
            const QString met = geometry.nodeAt(way.pointAt(static_cast<double>(sample) / samples));
            return !met.isEmpty() && met != node;
        });
    return QLineF(box.center(), centre).length() + 8 * std::max(0.0, leastArrow - length) +
           (passesAnother ? 600 : 0);
}

} // namespace

qsizetype linesWanted(const ShownClient& client, double width, const Theme& theme)
{
    const CardLines lines(width, theme);
    return CardLines::linesIn(lines.versions(client.holds, CardLines::anyRoom)) +
           (client.told.isEmpty() ? 0 : CardLines::linesIn(answerLines(client.told.last(), lines, theme)));
}

TextCard clientCard(const ShownClient& client, const CardFormat& format, const Theme& theme, double foot)
{
    const Palette& palette = theme.palette();
    const CardLines lines(format.width, theme);
    TextCard body = lines.versions(client.holds, format.lines - (client.told.isEmpty() ? 0 : 1));
    if (foot > 0 && client.holds.isEmpty())
        body = lines.remark({QCoreApplication::translate("ClientCard", "holds no value")});
    QList<TextCard> answers;
    for (const RingLine& answer : std::views::reverse(client.told)) {
        answers.prepend(answerLines(answer, lines, theme));
        if (CardLines::linesIn(body) + CardLines::linesIn(TextCard::column(answers, 0)) > format.lines) {
            answers.removeFirst();
            break;
        }
    }
    TextCard card(QSizeF(CardLines::margin, 0));
    card.setGround({.fill = palette.panel,
                    .frame = client.isActing ? QPen(palette.accent, 1.5) : QPen(palette.faint, 1),
                    .corner = 6});
    card.growTo({lines.width(), format.plainHeight() + foot});
    const TextCard name =
        CardLines::shortened(client.name, lines.style(FontRole::Strong, palette.text, 13), lines.width());
    card.add(name, {0, CardFormat::headMiddle - name.size().height() / 2});
    card.add(TextCard::column(QList{body} + answers, 0), {0, CardFormat::headHeight});
    card.setScale(format.scale);
    return card;
}

QList<LabelSpot> clientSpots(const ShownClient& client, QSizeF size, const QRectF& area,
                             const SceneGeometry& geometry)
{
    constexpr int stride = 12;
    constexpr double lastResort = 3000;
    const QRectF corners = area.adjusted(0, 0, -size.width(), -size.height());
    QList<QPointF> places;
    for (int down = 0; down <= corners.height(); down += stride)
        places << corners.topLeft() + QPointF(0, down) << corners.topRight() + QPointF(0, down);
    for (int along = 0; along <= corners.width(); along += stride)
        places << corners.topLeft() + QPointF(along, 0) << corners.bottomLeft() + QPointF(along, 0);
    const bool hasNode = geometry.centres.contains(client.near);
    const QPointF node = geometry.centres.value(client.near, {area.left(), geometry.layout.ring.centre.y()});
    QList<LabelSpot> spots;
    for (const QPointF topLeft : std::as_const(places))
        spots.append({{topLeft, size}});
    // The side of a single node among many may not reach an edge.
    for (const LabelSpot& spot : geometry.tears.isEmpty()
                                     ? QList<LabelSpot>()
                                     : spotsAround({node, geometry.radius}, size, {0, 1}, 160))
        spots.append({spot.box, lastResort});
    const auto isCutOff = [&](QPointF point) {
        return hasNode && crossesTear({point, node}, geometry.tears);
    };
    spots.removeIf([&](const LabelSpot& spot) { return isCutOff(spot.box.center()); });
    const RingGeometry& ring = geometry.layout.ring;
    for (auto& [box, cost] : spots) {
        cost += hasNode ? costOfWay(box, client.near, geometry) : QLineF(box.center(), node).length();
        cost += Disc{ring.centre, ring.outer}.touches(box) ? 400 : 0;
        cost += std::ranges::any_of(QPolygonF(box), isCutOff) ? lastResort : 0;
    }
    return spots;
}

} // namespace ringmaster
