// SPDX-License-Identifier: GPL-3.0-or-later
// The arithmetic of the charts' axes: where the labels stand, and how the time axis moves and zooms. Pure.
#pragma once

#include "ui/pages/dashboard/figures/figure_points.h"

#include <functional>

namespace ringmaster {

struct AxisMark {
    double at = 0; // in the axis' own unit
    QString words;
};

struct ValueScale {
    double low = 0;
    double high = 1;
    bool isLogarithmic = false;
    QList<AxisMark> marks; // `at` is a position() between low and high

    // Where a value is on the axis. Values beyond the ends of a logarithmic axis are moved to them.
    double position(double value) const;
};

// From 0 to a round number of at least `most`, with a mark in the middle.
ValueScale linearScale(double most, const std::function<QString(double)>& words);
// Whole powers of ten around both values, which must be above 0.
ValueScale logarithmicScale(double least, double most, const std::function<QString(double)>& words);

// Round times within the span, at most this many. utcOffsetMs: of the local time.
QList<AxisMark> timeMarks(TimeSpan span, int most, qint64 utcOffsetMs);
// "03:12:40" for a moment of today, otherwise "Tue 03:12".
QString markerWords(qint64 ms);

constexpr qint64 shortestSpanMs = 10 * 1000;

// Makes the span shorter or longer around its end, or around `fixedMs`. factor: of the length. The result
// lies within `whole`.
TimeSpan zoomed(TimeSpan span, double factor, qint64 fixedMs, TimeSpan whole);
TimeSpan within(TimeSpan span, TimeSpan whole);

} // namespace ringmaster
