// SPDX-License-Identifier: GPL-3.0-or-later
// The points of the charts: the figures of one node, or of all nodes together, at each moment. Pure.
#pragma once

#include "ui/pages/dashboard/figures/figure_history.h"
#include "ui/theme/glyphs.h"

#include <QList>

namespace ringmaster {

// Latencies are NaN if there was no request.
struct FigurePoint {
    TimeSpan span;
    bool followsGap = false; // nothing is known about the time since the previous point
    double reads = 0;        // a second
    double writes = 0;
    double requests = 0; // both together
    double readP50 = 0;  // ms
    double readP99 = 0;
    double writeP50 = 0;
    double writeP99 = 0;
    double failed = 0; // a second
    std::array<quint64, failureKinds> failures{};
    double hints = 0;
    double hintsDelivered = 0; // a second, like the next two
    double copied = 0;
    double readRepairs = 0;
    // Bytes. Of several nodes, those of the node that uses most.
    double disk = 0;
    double diskFree = 0;
    double memory = 0;
    QString diskNode;
    QString memoryNode;
};

// The figures of these nodes in one frame: rates are added up, and percentiles come from all requests
// together. Returns nothing if none of the nodes has answered. node: empty for all.
std::optional<FigurePoint> pointOf(const FigureFrame& frame, const QString& node);

// The points within the span, and the two beside it, so that lines reach its ends.
QList<FigurePoint> figurePoints(const FigureHistory& history, const QString& node, TimeSpan span);

struct Absence {
    QString node;
    TimeSpan span;
};

// When these nodes did not answer although they had answered before. Moments do not count, nor
// do times without frames, which nobody has observed.
QList<Absence> absencesIn(const FigureHistory& history, const QStringList& nodes, TimeSpan span);

struct NodeCurve {
    QString node;
    int hue = 0;
    QList<FigurePoint> points;
};

// More curves in one chart could not be told apart.
inline constexpr qsizetype mostNodeCurves = 8;

// Returns those of the nodes that have had the most requests within the span, in their given order.
QStringList busiestNodes(const FigureHistory& history, QStringList nodes, TimeSpan span);

// Where a finding began.
struct ChartMark {
    qint64 atMs = 0;
    Health sign = Health::Warning;
    QString title;
};

// Everything that the charts show.
struct ChartContent {
    QList<FigurePoint> points;
    TimeSpan span;
    QList<Absence> absences;
    bool isOneNode = false;
    int hue = 0;                 // of that one node
    QList<NodeCurve> nodes = {}; // otherwise; at most mostNodeCurves
    QList<ChartMark> marks = {};

    // Without those beside the span, which only lead the curves to its ends.
    QList<FigurePoint> visiblePoints() const;
};

// Returns the point that covers this moment; nullptr in a gap.
const FigurePoint* pointAt(const QList<FigurePoint>& points, qint64 ms);

// Failures within the points, by kind.
std::array<quint64, failureKinds> failuresIn(const QList<FigurePoint>& points);

} // namespace ringmaster
