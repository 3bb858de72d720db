// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/scene_painter.h"

#include "ui/widgets/ring/ring_band.h"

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

QColor colourOfTone(Health tone, const Palette& palette)
{
    switch (tone) {
    case Health::Good:
        return palette.goodText;
    case Health::Warning:
        return palette.warningText;
    case Health::Bad:
        return palette.badText;
    case Health::Unknown:
        break;
    }
    return palette.secondary;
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

void drawNodeDisc(QPainter& painter, const SceneLayout& layout, const NodeDisc& disc, const Theme& theme)
{
    using Role = SceneNode::Role;
    constexpr double radius = SceneLayout::discRadius;
    const Palette& palette = theme.palette();
    const Role role = disc.node.role;
    const bool isPlanned = role == Role::Ghost || role == Role::Joins;
    const QColor bad = colourOfTone(Health::Bad, palette);
    QPen pen(disc.node.isDown ? bad : palette.node(disc.node.hue), 1.5);
    painter.setPen(pen);
    if (disc.token)
        painter.drawLine(disc.centre,
                         layout.after.at((disc.token->value + 1.0) / slotCount, layout.after.outer));
    pen.setStyle(isPlanned ? Qt::DashLine : disc.node.isDown ? Qt::DotLine : Qt::SolidLine);
    painter.setPen(pen);
    painter.setBrush(role == Role::Ghost || role == Role::Departs ? palette.background : palette.panel);
    painter.drawEllipse(disc.centre, radius, radius);
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(11);
    font.setStrikeOut(role == Role::Departs);
    painter.setFont(font);
    const QColor ink = role == Role::Ghost || role == Role::Departs ? palette.secondary : palette.text;
    painter.setPen(disc.node.isDown ? bad : ink);
    const QRectF box(disc.centre - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius));
    painter.drawText(box, Qt::AlignCenter,
                     painter.fontMetrics().elidedText(disc.node.name, Qt::ElideLeft, int(box.width()) - 2));
}

void drawChosenDisc(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                    const NodeDisc& disc, const QColor& colour)
{
    painter.setPen(QPen(colour, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(disc.centre, SceneLayout::discRadius + 3, SceneLayout::discRadius + 3);
    painter.setPen(QPen(colour, 1.5));
    if (disc.token)
        painter.drawPath(layout.after.sector(turnsOf(scene.after.ring.hashRing().rangeOf(*disc.token)), 2));
}

void drawCentreWords(QPainter& painter, const SceneLayout& layout, const CentreWords& words,
                     const Theme& theme)
{
    constexpr int flags = Qt::AlignHCenter | Qt::TextWordWrap;
    constexpr double leastForTitleFont = 220;
    constexpr double lineGap = 4;
    const Palette& palette = theme.palette();
    const double width = 1.75 * layout.now.inner;
    const QRectF column(layout.now.centre.x() - width / 2, 0, width, 2 * layout.now.inner);
    const QFont large = theme.font(width < leastForTitleFont ? FontRole::Strong : FontRole::Title);
    const QFont small = theme.font(FontRole::Secondary);
    const auto heightOf = [&](const QString& text, const QFont& font) {
        return text.isEmpty() ? 0 : QFontMetricsF(font).boundingRect(column, flags, text).height() + lineGap;
    };
    double top =
        layout.now.centre.y() -
        (heightOf(words.above, small) + heightOf(words.headline, large) + heightOf(words.below, small)) / 2;
    const auto draw = [&](const QString& text, const QFont& font, const QColor& colour) {
        painter.setFont(font);
        painter.setPen(colour);
        painter.drawText(column.translated(0, top), flags, text);
        top += heightOf(text, font);
    };
    draw(words.above, small, palette.secondary);
    draw(words.headline, large, palette.text);
    draw(words.below, small, colourOfTone(words.tone, palette));
}

} // namespace ringmaster
