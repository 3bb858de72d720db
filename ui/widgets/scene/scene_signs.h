// SPDX-License-Identifier: GPL-3.0-or-later
// Small shapes that the painters of a scene share.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/ring/ring_picture.h"

class QPainter;

namespace ringmaster {

// A hint, in the colour of its owner.
void drawEnvelope(QPainter& painter, QPointF centre, double width, const QColor& colour,
                  const Palette& palette);

void drawCross(QPainter& painter, QPointF centre, double reach, const QColor& colour);

// A few words in a rounded box that hides what is below it. The box is moved into `area` if necessary.
void drawPill(QPainter& painter, QPointF centre, const RingLine& words, const QRectF& area,
              const Theme& theme);

} // namespace ringmaster
