// SPDX-License-Identifier: GPL-3.0-or-later
// Small signs that show a state by their shape as well as by their colour.
#pragma once

#include "ui/theme/palette.h"

#include <QIcon>
#include <QRectF>

#include <functional>

class QPainter;

namespace ringmaster {

enum class NodeSign {
    Solid,   // serving
    Half,    // starting or stopping
    Crossed, // down: hollow, hatched, crossed
    Hollow,  // stopped on purpose
};

// Draws a rounded square in the node's hue.
void drawNodeSign(QPainter& painter, const QRectF& box, const QColor& hue, NodeSign sign,
                  const QColor& ground);
// The same for a hue of the palette. The colours repeat after twelve hues, so the solid signs of the further
// ones have a mark: a dot, or a bar in one of three directions.
void drawNodeSign(QPainter& painter, const QRectF& box, const Palette& palette, int hue, NodeSign sign,
                  const QColor& ground);

enum class Health {
    Good,    // a disc
    Warning, // a triangle
    Bad,     // a square with a cross
    Unknown, // a ring
};

void drawHealth(QPainter& painter, const QRectF& box, Health health, const Palette& palette);

// The colour for a text with this tone.
QColor toneColour(Health tone, const Palette& palette);

// Returns a square icon of `size` logical pixels, painted by `draw`.
QIcon drawnIcon(int size, double pixelRatio,
                const std::function<void(QPainter& painter, const QRectF& box)>& draw);

// Draws the theme that a click selects: a moon in the light theme, a sun in the dark one.
void drawThemeSign(QPainter& painter, const QRectF& box, const Palette& palette);

} // namespace ringmaster
