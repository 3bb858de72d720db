// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/scene_painter.h"

#include "ui/widgets/ring/ring_band.h"
#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/scene/scene_painter.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr double paleOpacity = 0.4;

// Every range is at least one pixel long, so that the smallest move can be seen.
void drawHuedRanges(QPainter& painter, const RingGeometry& ring, const QList<HuedRange>& ranges,
                    const Palette& palette)
{
    const double pixel = 1 / ring.outerLength({0, 1});
    for (const HuedRange& each : ranges) {
        const TurnSpan turns = turnsOf(each.range);
        painter.fillPath(ring.sector({turns.from, std::max(turns.length, pixel)}), palette.node(each.hue));
    }
}

} // namespace

void drawSceneRings(QPainter& painter, const SceneLayout& layout, const PlanScene& scene, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(paleOpacity);
    drawRingBand(painter, layout.now, scene.now, theme);
    painter.setOpacity(scene.newOwners.isEmpty() ? 1 : paleOpacity);
    drawRingBand(painter, layout.after, scene.after, theme);
    painter.setOpacity(1);
    painter.strokePath(layout.moves.arc({0, 1}, (layout.moves.inner + layout.moves.outer) / 2),
                       palette.hairline);
    drawHuedRanges(painter, layout.moves, scene.moves, palette);
    drawHuedRanges(painter, layout.after, scene.newOwners, palette);
}

void drawSceneNodes(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                    const QString& chosen, const Theme& theme)
{
    SceneLabels labels;
    labels.placeCards(scene.cluster, layout.seats, theme);
    paintNodes(painter, scene.cluster, layout.seats, chosen, theme);
    paintCards(painter, labels);
}

void drawChosenToken(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                     const QString& node, Slot token, const QColor& colour)
{
    const QLineF tie(layout.seats.centres.value(node),
                     layout.after.at((token.value + 1.0) / slotCount, layout.after.inner));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colour, 1, Qt::DotLine));
    painter.drawLine(tie);
    painter.setPen(QPen(colour, 1.5));
    painter.drawPath(layout.after.sector(turnsOf(scene.after.ring.hashRing().rangeOf(token)), 2));
}

void drawPlanSummary(QPainter& painter, const SceneLayout& layout, const PlanSummary& words,
                     const Theme& theme)
{
    const Palette& palette = theme.palette();
    const RingLayout& around = layout.seats.layout;
    const double width = around.areWordsBeside ? around.words.width() : around.area.width();
    const FontRole large = around.areWordsBeside ? FontRole::Headline : FontRole::Strong;
    QList<TextCard> lines;
    for (const auto& [text, role, colour] :
         {std::tuple(words.above, FontRole::Secondary, palette.secondary),
          std::tuple(words.headline, large, palette.text),
          std::tuple(words.below, FontRole::Secondary, toneColour(words.tone, palette))}) {
        if (!text.isEmpty())
            lines.emplaceBack().add(text, {theme.font(role), colour}, {0, 0}, width);
    }
    TextCard::column(lines, 1).paint(painter);
}

} // namespace ringmaster
