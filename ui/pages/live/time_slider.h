// SPDX-License-Identifier: GPL-3.0-or-later
// The last minutes of a picture as a line with its marks. A click or a drag goes to a moment; Left and Right
// go from mark to mark, Space pauses, and End goes live.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_player.h"

#include <QWidget>

namespace ringmaster {

class TimeSlider : public QWidget {
    Q_OBJECT
public:
    // player and theme: must outlive the slider.
    TimeSlider(ScenePlayer& player, const Theme& theme, QWidget* parent);

    QSize sizeHint() const override { return {240, 36}; }
    QSize minimumSizeHint() const override { return {60, 36}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    qint64 spanMs() const;
    double xOf(qint64 ms) const;
    qint64 timeAt(double x) const;
    void goToMark(int direction);
    void paintMarks(QPainter& painter) const;

    ScenePlayer& m_player;
    const Theme& m_theme;
    bool m_wasPaused = false;         // before the drag
    std::pair<int, qint64> m_painted; // the knob's pixel, and the half second
};

} // namespace ringmaster
