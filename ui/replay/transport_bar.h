// SPDX-License-Identifier: GPL-3.0-or-later
// The bar at the bottom of a replay: step, play, speed, the scrubber and the time. Its actions have keys that
// work in the whole window.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ringmaster {

class TransportBar : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    TransportBar(Playback& playback, const Theme& theme, QWidget* parent = nullptr);

private:
    void addKeys();
    QPushButton* makeButton(const QString& text, QAction* action);
    void follow();

    Playback& m_playback;
    QPushButton* m_play = nullptr;
    QLabel* m_speed;
    QLabel* m_time;
};

} // namespace ringmaster
