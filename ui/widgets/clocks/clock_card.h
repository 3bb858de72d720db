// SPDX-License-Identifier: GPL-3.0-or-later
// The one drawing of a vector clock: a row of cells in the hues of their nodes. A cell that is ahead has a
// frame.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/clocks/shown_clock.h"

namespace ringmaster {

struct ClockPen {
    const Theme& theme;
    double side = 18; // of a cell, in pixels
    // Of a longer clock only the cells that are ahead are drawn, each with its name, or else its largest one.
    qsizetype mostCells = 6;

    TextCard cells(const ShownClock& clock) const;
    // The names of the columns, to stand above cells().
    TextCard heads(const ShownClock& clock) const;
    // The heads, and the clocks below each other. REQUIRES: there is a clock.
    TextCard stack(const QList<ShownClock>& clocks) const;
};

// For a cell of a table: paints as many of the clocks side by side as have room, and the number of the
// others.
void paintClocksIn(QPainter& painter, const QRectF& box, const QList<ShownClock>& clocks, const Theme& theme);

} // namespace ringmaster
