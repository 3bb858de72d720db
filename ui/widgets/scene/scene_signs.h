// SPDX-License-Identifier: GPL-3.0-or-later
// Small shapes that the painters of a scene share.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_geometry.h"

class QPainter;

namespace ringmaster {

// A hint, in the colour of its owner.
void drawEnvelope(QPainter& painter, QPointF centre, double width, const QColor& colour,
                  const Palette& palette);

void drawCross(QPainter& painter, QPointF centre, double reach, const QColor& colour);

// The head at the end of the way.
void drawArrowHead(QPainter& painter, const SceneWay& way, double length, const QColor& colour);

// A thin line from a node to its label, unless the label stands right beside the node.
void drawLeader(QPainter& painter, const SceneGeometry& geometry, const QString& node, const QRectF& label,
                const Palette& palette);

// Words at the foot of a card. Returns false, and paints nothing, if they are too long for that room.
bool drawNote(QPainter& painter, const QRectF& room, const RingLine& words, const Theme& theme);

// A few words in a rounded box that hides what is below it.
QSizeF pillSize(const QString& text, const Theme& theme);
void drawPill(QPainter& painter, const QRectF& box, const RingLine& words, const Theme& theme);

} // namespace ringmaster
