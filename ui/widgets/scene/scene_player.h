// SPDX-License-Identifier: GPL-3.0-or-later
// The time of a picture: takes what happens now, and shows either that or an earlier moment.
//
// Slowing affects only the time during which a request or hints are on their way. Afterwards the picture
// catches up, unless the user has paused it or has gone back. GUI thread.
#pragma once

#include "ui/widgets/scene/scene_history.h"

#include <QObject>
#include <QTimer>

#include <functional>

namespace ringmaster {

class ScenePlayer : public QObject {
    Q_OBJECT
public:
    using SteadyMs = std::function<qint64()>;
    // clock: empty for the real one.
    explicit ScenePlayer(SteadyMs clock = {});

    void show(ClusterScene scene);
    void play(ScenePlay play);
    void mark(const QString& label, const RingLine& sentence);
    // The same for the moment at which the requests that are waiting have been seen.
    void markAfterPlays(const QString& label, const RingLine& sentence);
    // Forgets all plays and marks.
    void restart();

    const SceneHistory& history() const { return m_history; }
    qint64 nowMs() const { return m_clock(); }
    qint64 shownMs() const { return m_shownMs; }
    qint64 oldestMs() const;
    const ClusterScene& scene() const { return m_history.sceneAt(m_shownMs); }
    QList<Playing> playing() const { return m_history.playingAt(m_shownMs); }

    // False after a pause or a step back, until goLive(); also while slowing has left the picture behind.
    bool isLive() const { return m_isLive && m_advancedMs - m_shownMs < mostLiveLagMs; }
    bool isPaused() const { return m_isPaused; }
    void setPaused(bool isPaused);
    void goTo(qint64 ms);
    void goLive();
    // speed: above 0, at most 1.
    void setSpeed(double speed);

    // Frames come only while the picture can be seen.
    void setWatched(bool isWatched);
    // Brings shownMs() up to the clock. The player calls it for each frame.
    void advance();

Q_SIGNALS:
    void moved(); // anything above may have changed
    void playAdded(const ringmaster::ScenePlay& play);
    void markAdded(const ringmaster::RingLine& sentence);

private:
    static constexpr qint64 mostLiveLagMs = 1000;

    bool isFlying() const;
    void planFrame();

    SteadyMs m_clock;
    SceneHistory m_history;
    qint64 m_beganMs;
    qint64 m_advancedMs; // by the clock
    qint64 m_shownMs;
    double m_speed = 1;
    bool m_isLive = true;
    bool m_isPaused = false;
    bool m_isWatched = false;
    QTimer m_frame;
};

} // namespace ringmaster
