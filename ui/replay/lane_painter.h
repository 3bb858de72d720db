// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the steps around the current one as a space-time diagram. Steps after the current one are faint.
// Create one painter for each frame.
#pragma once

#include "ui/replay/lane_geometry.h"
#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

class QPainter;

namespace ringmaster {

// Returns where the message of this step leaves its sender: at the step that caused it, if that step is
// shown, otherwise between two steps. REQUIRES: the step is a message.
double departureOf(const Playback& playback, int step);

class LanePainter {
public:
    LanePainter(QPainter& painter, const LaneGeometry& geometry, const Playback& playback,
                const Theme& theme);
    void paint();

private:
    enum class Side { Above, Below };

    void paintNames();
    void paintLane(int lane, const QString& node);
    void paintGap(int step);
    void paintStep(int step);
    void paintMessage(int step, const recording::Message& message);
    void paintClientArrow(int step);
    void paintOnLane(int step);
    void paintAcross(int step);
    void paintArrow(QLineF line, const QPen& pen);
    void paintLabel(int step, QPointF at, Side side, const QColor& colour);

    double yOf(const QString& node) const;
    QPen penFor(int step, const QColor& colour) const;

    QPainter& m_painter;
    const LaneGeometry m_geometry;
    const Playback& m_playback;
    const Theme& m_theme;
    const Palette& m_palette;
    const int m_lastStep;
};

} // namespace ringmaster
