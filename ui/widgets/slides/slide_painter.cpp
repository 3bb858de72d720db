// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_painter.h"

#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/ring/ring_band.h"
#include "ui/widgets/scene/scene_painter.h"
#include "ui/widgets/scene/scene_signs.h"

#include <QPainter>

#include <algorithm>

namespace ringmaster {
namespace {

void paintSlideRing(QPainter& painter, const Slide& slide, const SlideLayout& layout, const Theme& theme)
{
    RingPicture ring = slide.scene.ring;
    for (RingSpan& span : ring.spans)
        span.isDenied = false; // on a slide, red is for tears and refusals
    QList<int> strong;
    const auto* walk = std::get_if<KeyWalk>(&slide.board);
    const bool showsStops = slide.key && (walk == nullptr || walk->stage == KeyWalk::Stage::Nodes);
    for (const KeyStop& stop : showsStops ? keyStops(ring, *slide.key) : QList<KeyStop>())
        strong.append(stop.span);
    drawRingBand(painter, layout.geometry.layout.ring, ring, theme, strong);
    if (const auto* moves = std::get_if<RingMoves>(&slide.board)) {
        const RingGeometry& circle = layout.geometry.layout.ring;
        for (const SlotRange& range : moves->ranges)
            painter.strokePath(circle.arc(turnsOf(range), circle.outer + 9),
                               QPen(theme.palette().node(moves->hue), 7, Qt::SolidLine, Qt::FlatCap));
    }
    painter.setPen(QPen(theme.palette().background, 2));
    painter.setBrush(theme.palette().text);
    if (layout.keyDot)
        painter.drawEllipse(*layout.keyDot, 7, 7);
}

void paintSlideArrow(QPainter& painter, const SlideLayout::Arrow& arrow, double travelled)
{
    const bool isLost = arrow.kind == Flight::Kind::Missing;
    const double head = arrow.isNew ? 20 : 15;
    const double untilHead = isLost ? 1 : 1 - 0.8 * head / std::max(arrow.way.line.length(), head);
    const double share = arrow.isNew ? travelled : 1;
    painter.strokePath(arrow.way.until(share * untilHead),
                       QPen(arrow.colour, arrow.isNew ? 5 : 2.5, isLost ? Qt::DotLine : Qt::SolidLine));
    if (share < 1)
        return;
    if (isLost)
        drawCross(painter, arrow.way.line.p2(), 8, arrow.colour);
    else
        drawArrowHead(painter, arrow.way, head, arrow.colour);
}

void paintStepDots(QPainter& painter, const Slide& slide, const SlideFrame& frame, const Palette& palette)
{
    constexpr int mostDots = 40;
    const double pitch = std::min(24.0, frame.canvas.width() / (slide.steps + 1));
    painter.setPen(Qt::NoPen);
    for (int step = 1; step <= slide.steps && slide.steps <= mostDots; ++step) {
        painter.setBrush(step <= slide.step ? palette.accent : mixed(palette.faint, palette.background, 0.4));
        const double x = frame.canvas.width() / 2 + pitch * (step - (slide.steps + 1) / 2.0);
        painter.drawEllipse(QPointF(x, frame.dotsY), 5, 5);
    }
}

} // namespace

void paintSlide(QPainter& painter, QSizeF area, const Slide& slide, const SlideLayout& layout,
                const Theme& theme, double travelled)
{
    painter.save();
    painter.fillRect(QRectF({}, area), theme.palette().background);
    painter.setTransform(SlideLayout::onto(area, layout.frame.canvas), true);
    painter.setRenderHint(QPainter::Antialiasing);
    if (!slide.scene.nodes.isEmpty()) {
        paintSlideRing(painter, slide, layout, theme);
        paintNodes(painter, slide.scene, layout.geometry, {}, theme);
    }
    paintLeaders(painter, layout.geometry, layout.nodes, theme);
    for (const SlideLayout::Arrow& arrow : layout.arrows)
        paintSlideArrow(painter, arrow, travelled);
    paintCards(painter, layout.nodes);
    for (const TextCard& card : layout.cards)
        card.paint(painter);
    paintStepDots(painter, slide, layout.frame, theme.palette());
    painter.restore();
}

} // namespace ringmaster
