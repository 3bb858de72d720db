// SPDX-License-Identifier: GPL-3.0-or-later
// The whole run on an axis of time: how busy it is, where its marks are, and the current event. Clicking and
// dragging seek.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QPixmap>
#include <QWidget>

namespace ringmaster {

class RunScrubber : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    RunScrubber(Playback& playback, const Theme& theme, QWidget* parent = nullptr);

    double xOf(recording::Time time) const;
    recording::Time timeAt(double x) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    void paintActivity(QPainter& painter) const;
    void paintMarks(QPainter& painter) const;

    Playback& m_playback;
    const Theme& m_theme;
    QPixmap m_track; // all except the cursor; null when it is out of date
};

} // namespace ringmaster
