// SPDX-License-Identifier: GPL-3.0-or-later
// The places in a space-time diagram: a lane for the clients and for each node, and a column for each step.
// Columns are equally wide however much time lies between them, as in ShiViz. Pure; in logical pixels.
#pragma once

#include <QRectF>

#include <algorithm>
#include <cmath>

namespace ringmaster {

struct LaneGeometry {
    static constexpr double namesWidth = 84;
    static constexpr double columnWidth = 58;
    static constexpr double headHeight = 22; // for the labels of faults and objections
    static constexpr double footHeight = 22; // for the time between columns
    static constexpr double leastLaneHeight = 28;

    QSizeF area;
    int lanes = 1;   // lane 0 is the clients'
    int current = 0; // the step under the cursor

    static double heightFor(int lanes, double laneHeight)
    {
        return headHeight + lanes * laneHeight + footHeight;
    }

    QRectF plot() const { return QRectF({}, area).adjusted(namesWidth, headHeight, 0, -footHeight); }
    double laneY(int lane) const { return plot().top() + plot().height() * (lane + 0.5) / lanes; }

    // The cursor stays at three quarters of the plot, so that more of the past is visible than of the future.
    int firstStep() const { return std::max(0, current - (columns() - 1) * 3 / 4); }
    int lastStep() const { return firstStep() + columns(); } // visible only in part
    // step: may lie between two columns.
    double columnX(double step) const { return namesWidth + (step - firstStep() + 0.5) * columnWidth; }
    int stepAtX(double x) const
    {
        return firstStep() + static_cast<int>(std::floor((x - namesWidth) / columnWidth));
    }

private:
    int columns() const { return std::max(1, static_cast<int>(plot().width() / columnWidth)); }
};

} // namespace ringmaster
