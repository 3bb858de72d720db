// SPDX-License-Identifier: GPL-3.0-or-later
// The areas of a slide on its canvas. Pure arithmetic.
#pragma once

#include "ui/widgets/scene/scene_geometry.h"
#include "ui/widgets/slides/board.h"

namespace ringmaster {

// An upright slide is for a phone. It has no caption, because a browser sets that text better.
enum class SlideShape { Wide, Upright };

struct SlideFrame {
    QSizeF canvas;
    double margin = 0;
    RingLayout picture;
    SceneGeometry::Seating seating; // the cards have the least number of lines
    QRectF board = {};              // null without a board
    QRectF caption = {};            // null on an upright slide
    double dotsY = 0;
    double footerY = 0;

    static constexpr QSizeF canvasOf(SlideShape shape)
    {
        return shape == SlideShape::Wide ? QSizeF(1366, 768) : QSizeF(640, 1080);
    }
    static SlideFrame of(SlideShape shape, const SlideBoard& board, qsizetype nodes);
};

} // namespace ringmaster
