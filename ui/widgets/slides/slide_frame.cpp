// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_frame.h"

#include <algorithm>

namespace ringmaster {
namespace {

RingLayout ringIn(const QRectF& area, QPointF centre, double outer)
{
    RingLayout layout;
    layout.area = area;
    layout.ring = {.centre = centre, .outer = outer, .inner = outer - 16};
    return layout;
}

SlideFrame wideFrame(bool hasBoard, double clients)
{
    const QRectF whole(8, 6, 1350, 626);
    SlideFrame frame{.canvas = SlideFrame::canvasOf(SlideShape::Wide),
                     .margin = 28,
                     .picture = ringIn(whole, whole.center(), 298),
                     .clientRoom = {236, 172},
                     .caption = {60, 638, 1246, 76},
                     .dotsY = 726,
                     .footerY = 750};
    if (hasBoard) {
        frame.picture =
            ringIn({8, 6, 922, 626}, {clients == 0 ? 470.0 : 584.0, 336}, clients == 0 ? 250 : 226);
        frame.clients = SlideFrame::Clients::AtLeft;
        frame.clientRoom = {200, std::min(150.0, 560 / std::max(clients, 1.0))};
        frame.board = {938, 56, 400, 570};
    }
    return frame;
}

SlideFrame uprightFrame(bool hasBoard, double clients)
{
    SlideFrame frame{.canvas = SlideFrame::canvasOf(SlideShape::Upright),
                     .margin = 12,
                     .picture = ringIn({4, 4, 632, 1050}, {320, 630}, 270),
                     .clients = SlideFrame::Clients::Above,
                     .clientRoom = {std::min(300.0, 616 / std::max(clients, 1.0) - 6), 160},
                     .dotsY = 1068};
    if (hasBoard) {
        frame.picture =
            ringIn({4, 4, 632, 632}, {320, clients == 0 ? 350.0 : 408.0}, clients == 0 ? 230 : 168);
        frame.clientRoom.setHeight(104);
        frame.board = {8, 640, 624, 414};
    }
    return frame;
}

} // namespace

SlideFrame SlideFrame::of(SlideShape shape, bool hasBoard, qsizetype clients)
{
    return (shape == SlideShape::Wide ? wideFrame : uprightFrame)(hasBoard, static_cast<double>(clients));
}

} // namespace ringmaster
