// SPDX-License-Identifier: GPL-3.0-or-later
// What each chart of the Dashboard shows, and in which words.
#pragma once

#include "ui/pages/dashboard/figures/figure_points.h"

#include <QStringList>

#include <functional>

namespace ringmaster {

struct ChartCurve {
    double FigurePoint::*value = nullptr;
    bool isDashed = false;
};

// Above the chart: "812/s", and below it "━ reads 596/s", "╌ writes 216/s".
struct ChartWords {
    QString value;
    QStringList notes; // at most two
};

struct ChartSpec {
    QString id;
    QString title;
    bool isLogarithmic = false;
    bool isBad = false; // values above 0 are drawn in the colour of failures
    QList<ChartCurve> curves;
    double FigurePoint::*ofEachNode = nullptr; // replaces the curves while all nodes are shown
    QString (*axisWords)(double value) = nullptr;
    // now: the point to describe. all: every visible point. isOneNode: the points are those of one node.
    std::function<ChartWords(const FigurePoint& now, const QList<FigurePoint>& all, bool isOneNode)> words;
};

// The first charts show what clients notice. The others are shown on demand.
inline constexpr int mainChartCount = 4;
QList<ChartSpec> chartSpecs();

// "421 MB", "1.5 GB"; in steps of 1 000, as disks are sold.
QString volumeWords(double bytes);
// "quorum not met"
QString failureWords(FailureKind kind);

} // namespace ringmaster
