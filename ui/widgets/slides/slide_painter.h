// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a slide as shapes and text, so that it stays sharp in a PDF or an SVG file.
#pragma once

#include "ui/widgets/slides/slide_layout.h"

namespace ringmaster {

// Fills an area from the origin. travelled: the share of their way that the new arrows have come, 0 to 1.
void paintSlide(QPainter& painter, QSizeF area, const Slide& slide, const SlideLayout& layout,
                const Theme& theme, double travelled = 1);

} // namespace ringmaster
