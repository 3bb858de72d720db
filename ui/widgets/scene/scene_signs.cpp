// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_signs.h"

#include "ui/widgets/ring/ring_words.h"

#include <QPainter>

namespace ringmaster {
namespace {

constexpr double besideNode = 14;

QFont pillFont(const Theme& theme)
{
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(11);
    return font;
}

QColor inkOfNote(const RingLine& words, const Palette& palette)
{
    return words.tone == Health::Unknown ? palette.text : toneColour(words.tone, palette);
}

} // namespace

void drawEnvelope(QPainter& painter, QPointF centre, double width, const QColor& colour,
                  const Palette& palette)
{
    QRectF box(0, 0, width, width * 0.68);
    box.moveCenter(centre);
    painter.setPen(QPen(colour, 1.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(mixed(colour, palette.panel, 0.12));
    painter.drawRoundedRect(box, 2, 2);
    painter.drawPolyline(QPolygonF{box.topLeft() + QPointF(1, 1), centre + QPointF(0, width * 0.06),
                                   box.topRight() + QPointF(-1, 1)});
}

void drawCross(QPainter& painter, QPointF centre, double reach, const QColor& colour)
{
    painter.setPen(QPen(colour, 2, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(centre + QPointF(-reach, -reach), centre + QPointF(reach, reach));
    painter.drawLine(centre + QPointF(-reach, reach), centre + QPointF(reach, -reach));
}

void drawArrowHead(QPainter& painter, const SceneWay& way, double length, const QColor& colour)
{
    const QPointF base = way.at(1 - length / std::max(way.line.length(), length));
    const QPointF across = SceneWay{{base, way.line.p2()}}.across() * 0.45 * length;
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(QPolygonF{way.line.p2(), base + across, base - across});
}

void drawLeader(QPainter& painter, const SceneGeometry& geometry, const QString& node, const QRectF& label,
                const Palette& palette)
{
    const QPointF centre = geometry.centres.value(node);
    const QLineF line(centre, nearestIn(label, centre));
    if (geometry.covers(centre, line.p2(), besideNode))
        return;
    painter.setPen(QPen(palette.secondary, 1, Qt::DotLine));
    painter.drawLine(line.pointAt(geometry.shareInside(centre, {line}, 0)), line.p2());
}

bool drawNote(QPainter& painter, const QRectF& room, const RingLine& words, const Theme& theme)
{
    constexpr int leastPixels = 9;
    QFont font = pillFont(theme);
    while (QFontMetricsF(font).horizontalAdvance(words.text) > room.width() - 6) {
        if (font.pixelSize() == leastPixels)
            return false;
        font.setPixelSize(font.pixelSize() - 1);
    }
    const QColor ink = inkOfNote(words, theme.palette());
    painter.setPen(Qt::NoPen);
    painter.setBrush(mixed(ink, theme.palette().panel, 0.1));
    painter.drawRoundedRect(room.adjusted(0, 1, 0, 0), 6, 6);
    painter.setFont(font);
    painter.setPen(ink);
    painter.drawText(room.adjusted(0, 1, 0, 0), Qt::AlignCenter, words.text);
    return true;
}

QSizeF pillSize(const QString& text, const Theme& theme)
{
    return {QFontMetricsF(pillFont(theme)).horizontalAdvance(text) + 20, 22};
}

void drawPill(QPainter& painter, const QRectF& box, const RingLine& words, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setFont(pillFont(theme));
    const QColor colour = inkOfNote(words, palette);
    painter.setPen(QPen(mixed(colour, palette.panel, 0.3), 1));
    painter.setBrush(palette.panel);
    painter.drawRoundedRect(box, 11, 11);
    painter.setPen(colour);
    painter.drawText(box, Qt::AlignCenter, words.text);
}

} // namespace ringmaster
