// SPDX-License-Identifier: GPL-3.0-or-later
// Slides on the full screen, and nothing else. The last line names the keys; a right click offers the same
// acts. The window deletes itself when it is closed.
#pragma once

#include "ui/widgets/slides/slide_view.h"

#include <functional>

namespace ringmaster {

class PresentWindow : public SlideView {
    Q_OBJECT
public:
    // Fills the parent's screen. If there are several screens it takes another one, which is usually the
    // projector.
    void present();

protected:
    // theme: must outlive the window. parent: may be null.
    PresentWindow(const Theme& theme, QWidget* parent);

    QAction* addAct(const QString& text, const QKeySequence& key, const std::function<void()>& act);
    // What Space will do, or why it does nothing.
    void setNextWords(const QString& words);
    // Replaces the last line for a few seconds.
    void say(const QString& sentence);

    void mousePressEvent(QMouseEvent* event) override;

private:
    void savePicture();
    void showKeys();

    QString m_nextWords;
    QTimer m_saying;
};

} // namespace ringmaster
