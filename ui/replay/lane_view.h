// SPDX-License-Identifier: GPL-3.0-or-later
// The space-time diagram as a widget. A click goes to a step, the wheel moves through the steps, and a tool
// tip tells a step in full.
#pragma once

#include "ui/replay/lane_geometry.h"
#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class LaneView : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    LaneView(Playback& playback, const Theme& theme, QWidget* parent = nullptr);

    LaneGeometry geometryNow() const;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    Playback& m_playback;
    const Theme& m_theme;
    int m_wheelRest = 0; // a touch pad turns by less than a notch
};

} // namespace ringmaster
