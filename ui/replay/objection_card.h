// SPDX-License-Identifier: GPL-3.0-or-later
// What the checkers say about a simulated run: the broken rule, what happened, and buttons that go there and
// to its requests. Shows Playback::objection(), or that there is none.
#pragma once

#include "ui/replay/playback.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace ringmaster {

class ObjectionCard : public QFrame {
    Q_OBJECT
public:
    // playback: must outlive the widget.
    explicit ObjectionCard(Playback& playback, QWidget* parent = nullptr);

private:
    void follow();

    Playback& m_playback;
    QLabel* m_rule;
    QLabel* m_story;
    QPushButton* m_go;
    QPushButton* m_requests;
};

} // namespace ringmaster
