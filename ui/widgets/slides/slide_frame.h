// SPDX-License-Identifier: GPL-3.0-or-later
// The areas of a slide on its canvas. Pure arithmetic.
#pragma once

#include "ui/widgets/ring/ring_geometry.h"

namespace ringmaster {

// An upright slide is for a phone. It has no caption, because a browser sets that text better.
enum class SlideShape { Wide, Upright };

struct SlideFrame {
    enum class Clients { OnBothSides, AtLeft, Above };

    QSizeF canvas;
    double margin = 0;
    RingLayout picture;
    Clients clients = Clients::OnBothSides;
    QSizeF clientRoom;
    QRectF board = {};   // null without a board
    QRectF caption = {}; // null on an upright slide
    double dotsY = 0;
    double footerY = 0;

    static constexpr QSizeF canvasOf(SlideShape shape)
    {
        return shape == SlideShape::Wide ? QSizeF(1366, 768) : QSizeF(640, 1080);
    }
    static SlideFrame of(SlideShape shape, bool hasBoard, qsizetype clients);
};

} // namespace ringmaster
