// SPDX-License-Identifier: GPL-3.0-or-later
// The last minutes of a picture: its scenes, plays and marks by time. A value, bounded in age and in number.
// Times are milliseconds of any steady clock, and never go back.
#pragma once

#include "ui/widgets/scene/cluster_scene.h"
#include "ui/widgets/scene/scene_play.h"

#include <deque>

namespace ringmaster {

// A moment that is worth going back to.
struct SceneMark {
    QString label; // on the time line
    RingLine sentence;
    qint64 atMs = 0;
};

// A play at one moment. Valid until the history changes.
struct Playing {
    const ScenePlay* play = nullptr;
    int ms = 0; // since it began
};

class SceneHistory {
public:
    static constexpr qint64 keptMs = 180'000;
    static constexpr size_t mostOfEach = 4000;

    void add(ClusterScene scene, qint64 nowMs);
    // A whole play waits until the one before it has been seen, and gets a mark. The user's waits only for
    // the user's.
    void add(ScenePlay play, qint64 nowMs);
    // Replaces a mark of the last seconds that has the same label.
    void add(const SceneMark& mark);

    // Before the first scene, returns that scene.
    const ClusterScene& sceneAt(qint64 ms) const;
    // Returns at most one whole play, as the last.
    QList<Playing> playingAt(qint64 ms) const;
    // The latest mark until then; null if there is none.
    const SceneMark* markAt(qint64 ms) const;
    const std::deque<SceneMark>& marks() const { return m_marks; }

    // When the next play that is not faint begins after `ms`; nothing if none does.
    std::optional<qint64> nextPlayAfter(qint64 ms) const;
    // Until then the messages of whole plays are on their way.
    qint64 busyUntilMs() const { return m_busyUntilMs; }

private:
    template <class T>
    struct Timed {
        qint64 atMs = 0;
        T value;
    };

    std::deque<Timed<ClusterScene>> m_scenes{{}};
    std::deque<Timed<ScenePlay>> m_plays; // faint ones, and those aside
    std::deque<Timed<ScenePlay>> m_wholePlays;
    std::deque<SceneMark> m_marks;
    qint64 m_busyUntilMs = 0;
};

} // namespace ringmaster
