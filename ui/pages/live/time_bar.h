// SPDX-License-Identifier: GPL-3.0-or-later
// The card below the live picture: the sentence about the shown moment, a button for the next thing to try,
// and the controls of time. It grows for a sentence that needs more than two lines, and keeps that height
// until its width changes, so the picture does not jump back and forth.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_player.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace ringmaster {

class TimeBar : public QFrame {
    Q_OBJECT
public:
    // player and theme: must outlive the bar. Its actions() pause, go live and change the speed.
    TimeBar(ScenePlayer& player, const Theme& theme, QWidget* parent);

    // Shown while nothing has happened lately.
    void setInvitation(const QString& sentence);
    // Shown instead of the player's sentences while the picture is live; empty: none.
    void setNarration(const QString& sentence);
    // text: empty hides the button.
    void setOffer(const QString& text);

    // The button Next of a tour, which takes the focus when the tour begins to wait.
    enum class Next { Hidden, Disabled, Enabled };
    void setNext(Next next);

Q_SIGNALS:
    void offerTaken();
    void nextAsked();
    void storyAsked();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QPushButton* makeSpeed();
    void follow();
    void fitSentence();
    void showPause();

    ScenePlayer& m_player;
    const Theme& m_theme;
    QString m_invitation;
    QString m_narration;
    QLabel* m_sentence;
    QPushButton* m_next;
    QPushButton* m_offer;
    QPushButton* m_pause;
    QPushButton* m_live;
    bool m_showsPaused = false;
};

} // namespace ringmaster
