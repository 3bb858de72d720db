// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_frame.h"

namespace ringmaster {
namespace {

RingLayout ringIn(const QRectF& area, QPointF centre, double outer)
{
    RingLayout layout;
    layout.area = area;
    layout.ring = {.centre = centre, .outer = outer, .inner = outer - 16};
    return layout;
}

SlideFrame wideFrame(bool hasBoard)
{
    SlideFrame frame{.canvas = SlideFrame::canvasOf(SlideShape::Wide),
                     .margin = 28,
                     .picture = ringIn({8, 6, 1350, 626}, {683, 330}, 290),
                     .seating = {{.width = 170, .lines = 2, .scale = 1.45}, {270, 236}},
                     .caption = {60, 638, 1246, 76},
                     .dotsY = 726,
                     .footerY = 750};
    if (hasBoard) {
        frame.picture = ringIn({8, 6, 980, 626}, {498, 330}, 270);
        frame.seating = {{.width = 160, .lines = 2, .scale = 1.4}, {222, 250}};
        frame.board = {994, 56, 356, 570};
    }
    return frame;
}

SlideFrame uprightFrame(bool hasBoard, qsizetype nodes)
{
    SlideFrame frame{.canvas = SlideFrame::canvasOf(SlideShape::Upright),
                     .margin = 12,
                     .picture = ringIn({4, 4, 632, 1050}, {320, 560}, 290),
                     .seating = {{.width = 132, .lines = 2, .scale = 1.65}, {212, 250}},
                     .dotsY = 1068};
    if (hasBoard) {
        frame.picture = ringIn({4, 4, 632, 746}, {320, nodes == 4 ? 404.0 : 440.0}, 220);
        frame.seating.reach.setHeight(nodes == 4 ? 160 : 200); // four leave room for clients above and below
        frame.board = {8, 756, 624, 298};
    }
    return frame;
}

} // namespace

SlideFrame SlideFrame::of(SlideShape shape, const SlideBoard& board, qsizetype nodes)
{
    const bool isWide = shape == SlideShape::Wide;
    const bool hasBoard = !std::holds_alternative<std::monostate>(board);
    SlideFrame frame = isWide ? wideFrame(hasBoard) : uprightFrame(hasBoard, nodes);
    // If the board is about the ring, no card may hide a part of it.
    if (std::holds_alternative<KeyWalk>(board) || std::holds_alternative<RingMoves>(board)) {
        if (!isWide)
            frame.board.setTop(690);
        const QRectF area = isWide ? frame.picture.area : QRectF(4, 4, 632, 680);
        frame.picture = isWide ? ringIn(area, {498, 330}, 170) : ringIn(area, {320, 430}, 140);
        frame.seating.card.width = isWide ? 130 : 100;
        frame.seating.reach = isWide ? QSizeF(330, 250) : QSizeF(250, 250);
    }
    return frame;
}

} // namespace ringmaster
