// SPDX-License-Identifier: GPL-3.0-or-later
// Draws where findings began: a dashed line through the chart, and above it a sign and the finding's title.
#pragma once

#include "ui/pages/dashboard/figures/figure_points.h"
#include "ui/theme/theme.h"

class QPainter;

namespace ringmaster {

inline constexpr int chartMarkHeight = 24; // above the plot

// marks: the gravest first. A later one has no sign or no title where the earlier ones leave no room.
void paintChartMarks(QPainter& painter, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span,
                     const Theme& theme);
// Returns the titles of the marks near x, one in each line.
QString markTitlesAt(double x, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span);

} // namespace ringmaster
