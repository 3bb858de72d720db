// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_signs.h"

#include "ui/widgets/ring/ring_words.h"

#include <QPainter>

namespace ringmaster {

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

void drawPill(QPainter& painter, QPointF centre, const RingLine& words, const QRectF& area,
              const Theme& theme)
{
    const Palette& palette = theme.palette();
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(11);
    painter.setFont(font);
    QRectF box(0, 0, painter.fontMetrics().horizontalAdvance(words.text) + 20, 22);
    box.moveCenter(centre);
    box.moveLeft(std::max(area.left(), std::min(box.left(), area.right() - box.width())));
    const QColor colour = words.tone == Health::Unknown ? palette.text : toneColour(words.tone, palette);
    painter.setPen(QPen(mixed(colour, palette.panel, 0.3), 1));
    painter.setBrush(palette.panel);
    painter.drawRoundedRect(box, 11, 11);
    painter.setPen(colour);
    painter.drawText(box, Qt::AlignCenter, words.text);
}

} // namespace ringmaster
