// SPDX-License-Identifier: GPL-3.0-or-later
// Joins the figures that the window has gathered with those that the nodes remember. Pure.
#pragma once

#include "ui/pages/dashboard/figures/figure_points.h"

namespace ringmaster {

// Returns the frames for the charts of this span. Up to an hour, the window's finer frames are used where
// there are any. For a longer span they only follow the last of the nodes' frames, and short frames are
// joined, so that few points are drawn.
FigureHistory withPast(const FigureHistory& gathered, const QList<FigureFrame>& past, TimeSpan span);

// Returns where findings began within the span, the gravest first. Notices and planned work have no marks.
QList<ChartMark> findingMarks(const QList<Finding>& present, const QList<Episode>& past, TimeSpan span);

} // namespace ringmaster
