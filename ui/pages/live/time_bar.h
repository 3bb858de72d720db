// SPDX-License-Identifier: GPL-3.0-or-later
// The card below the live picture: the sentence about the shown moment, a button for the next thing to try,
// and the controls of time. Its height is fixed, so nothing moves when the sentence changes.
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

Q_SIGNALS:
    void offerTaken();

private:
    QPushButton* makeSpeed();
    void follow();
    void showPause();

    ScenePlayer& m_player;
    const Theme& m_theme;
    QString m_invitation;
    QString m_narration;
    QLabel* m_sentence;
    QPushButton* m_offer;
    QPushButton* m_pause;
    QPushButton* m_live;
    bool m_showsPaused = false;
};

} // namespace ringmaster
