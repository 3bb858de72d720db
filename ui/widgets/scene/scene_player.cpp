// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_player.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

constexpr int smoothFrameMs = 16;
constexpr int calmFrameMs = 33; // for faint dots and streams
constexpr int restingFrameMs = 200;

} // namespace

ScenePlayer::ScenePlayer(SteadyMs clock)
    : m_clock(clock ? std::move(clock) : [] { return QDeadlineTimer::current().deadline(); })
    , m_beganMs(m_clock())
    , m_advancedMs(m_beganMs)
    , m_shownMs(m_beganMs)
{
    m_frame.setTimerType(Qt::PreciseTimer);
    connect(&m_frame, &QTimer::timeout, this, &ScenePlayer::advance);
}

void ScenePlayer::show(ClusterScene scene)
{
    m_history.add(std::move(scene), nowMs());
    advance();
}

void ScenePlayer::play(ScenePlay play)
{
    Q_EMIT playAdded(play);
    const bool joinsFrames =
        play.weight == ScenePlay::Weight::Faint && m_frame.isActive() && m_frame.interval() <= calmFrameMs;
    if (!joinsFrames)
        advance(); // otherwise the idle time before it would count as slowed
    m_history.add(std::move(play), nowMs());
    if (!joinsFrames)
        advance();
}

void ScenePlayer::mark(const QString& label, const RingLine& sentence)
{
    m_history.add(SceneMark{label, sentence, nowMs()});
    Q_EMIT markAdded(sentence);
    advance();
}

void ScenePlayer::markAfterPlays(const QString& label, const RingLine& sentence)
{
    m_history.add(SceneMark{label, sentence, std::max(nowMs(), m_history.busyUntilMs())});
    Q_EMIT markAdded(sentence);
    advance();
}

void ScenePlayer::restart()
{
    ClusterScene latest = m_history.sceneAt(nowMs());
    m_history = {};
    show(std::move(latest));
}

qint64 ScenePlayer::oldestMs() const
{
    return std::max(m_beganMs, nowMs() - SceneHistory::keptMs);
}

void ScenePlayer::setPaused(bool isPaused)
{
    advance();
    m_isPaused = isPaused;
    m_isLive = m_isLive && !isPaused;
    advance();
}

void ScenePlayer::goTo(qint64 ms)
{
    m_advancedMs = nowMs();
    m_shownMs = std::clamp(ms, oldestMs(), m_advancedMs);
    m_isLive = false;
    advance();
}

void ScenePlayer::goLive()
{
    m_isLive = true;
    m_isPaused = false;
    m_shownMs = m_advancedMs = nowMs();
    advance();
}

void ScenePlayer::setSpeed(double speed)
{
    advance();
    m_speed = speed;
}

void ScenePlayer::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    m_isLive ? goLive() : advance();
}

void ScenePlayer::advance()
{
    const qint64 now = nowMs();
    const qint64 passed = now - std::exchange(m_advancedMs, now);
    const bool isSlowed = m_speed < 1 && m_isWatched && isFlying();
    if (m_isLive && !isSlowed)
        m_shownMs = m_speed < 1 && m_isWatched
                        ? std::min(now, m_history.nextPlayAfter(m_shownMs).value_or(now))
                        : now;
    else if (!m_isPaused)
        m_shownMs += isSlowed ? std::llround(static_cast<double>(passed) * m_speed) : passed;
    m_shownMs = std::clamp(m_shownMs, std::min(oldestMs(), now), now);
    planFrame();
    Q_EMIT moved();
}

bool ScenePlayer::isFlying() const
{
    return std::ranges::any_of(playing(), [](const Playing& each) {
        return each.play->weight != ScenePlay::Weight::Faint && each.ms <= each.play->lastFlightMs();
    });
}

void ScenePlayer::planFrame()
{
    const bool moves = !scene().streams.isEmpty() || std::ranges::any_of(playing(), [](const Playing& each) {
        return each.ms < each.play->lengthMs();
    });
    const bool waits = !m_isLive || m_history.nextPlayAfter(m_shownMs).has_value();
    if (!m_isWatched || (!moves && !waits))
        return m_frame.stop();
    const int interval = m_isPaused || !moves ? restingFrameMs : isFlying() ? smoothFrameMs : calmFrameMs;
    if (!m_frame.isActive() || m_frame.interval() != interval)
        m_frame.start(interval);
}

} // namespace ringmaster
