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

void drawLeader(QPainter& painter, const Disc& node, const QRectF& label, const Palette& palette)
{
    const QLineF line(node.centre, nearestIn(label, node.centre));
    if (line.length() <= node.radius + besideNode)
        return;
    painter.setPen(QPen(palette.secondary, 1, Qt::DotLine));
    painter.drawLine(line.pointAt(node.radius / line.length()), line.p2());
}

QSizeF pillSize(const QString& text, const Theme& theme)
{
    return {QFontMetricsF(pillFont(theme)).horizontalAdvance(text) + 20, 22};
}

void drawPill(QPainter& painter, const QRectF& box, const RingLine& words, const Theme& theme)
{
    const Palette& palette = theme.palette();
    painter.setFont(pillFont(theme));
    const QColor colour = words.tone == Health::Unknown ? palette.text : toneColour(words.tone, palette);
    painter.setPen(QPen(mixed(colour, palette.panel, 0.3), 1));
    painter.setBrush(palette.panel);
    painter.drawRoundedRect(box, 11, 11);
    painter.setPen(colour);
    painter.drawText(box, Qt::AlignCenter, words.text);
}

} // namespace ringmaster
