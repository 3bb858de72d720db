// SPDX-License-Identifier: GPL-3.0-or-later
// The row below a story: Play, Step and Stop, the speed, and Repeat.
#pragma once

#include <QWidget>

#include <chrono>

class QCheckBox;
class QPushButton;

namespace ringmaster {

class StoryControls : public QWidget {
    Q_OBJECT
public:
    static constexpr std::chrono::milliseconds normalPace{4000};

    // page: becomes the parent, and gets an action with a shortcut for each button.
    explicit StoryControls(QWidget* page);

    QPushButton* playButton() const { return m_play; }
    QPushButton* stepButton() const { return m_step; }
    QPushButton* stopButton() const { return m_stop; }
    QCheckBox* repeatBox() const { return m_repeat; }

Q_SIGNALS:
    void playAsked(); // or a pause
    void stepAsked();
    void stopAsked();
    // pace: the time to read the sentence of a step.
    void paceAsked(std::chrono::milliseconds pace);

private:
    QPushButton* makeControl(const QString& name, const QString& description, const QKeySequence& shortcut,
                             void (StoryControls::*asked)());

    QPushButton* m_play;
    QPushButton* m_step;
    QPushButton* m_stop;
    QCheckBox* m_repeat;
};

} // namespace ringmaster
