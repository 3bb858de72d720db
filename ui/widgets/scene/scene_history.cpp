// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_history.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qint64 betweenPlaysMs = 500;
constexpr qint64 longestWaitMs = 6000; // a queue of plays must not fall further behind the cluster
constexpr qint64 longestPlayMs = 10'000;
constexpr qint64 sameMarkMs = 4000;

// Returns the first entry that is later than `ms`.
template <class Entries>
auto after(Entries& entries, qint64 ms)
{
    return std::partition_point(entries.begin(), entries.end(),
                                [ms](const auto& entry) { return entry.atMs <= ms; });
}

// Keeps the entry that was the latest when the kept time began.
template <class Entries>
void insertAndForget(Entries& entries, typename Entries::value_type entry)
{
    const qint64 oldestMs = entry.atMs - SceneHistory::keptMs;
    const auto at = after(entries, entry.atMs);
    entries.insert(at, std::move(entry));
    while (entries.size() > SceneHistory::mostOfEach || (entries.size() > 1 && entries[1].atMs <= oldestMs))
        entries.pop_front();
}

} // namespace

void SceneHistory::add(ClusterScene scene, qint64 nowMs)
{
    const ClusterScene& last = m_scenes.back().value;
    if (scene == last)
        return;
    if (scene.ring.spans == last.ring.spans)
        scene.ring.spans = last.ring.spans; // shares their memory
    if (m_scenes.size() == 1 && last.nodes.isEmpty())
        m_scenes.clear();
    insertAndForget(m_scenes, {nowMs, std::move(scene)});
}

void SceneHistory::add(ScenePlay play, qint64 nowMs)
{
    if (play.weight != ScenePlay::Weight::Whole)
        return insertAndForget(m_plays, {nowMs, std::move(play)});
    const bool overtakes = play.isUsers() && !m_wholePlays.empty() && !m_wholePlays.back().value.isUsers();
    const qint64 beginsMs = overtakes ? nowMs : std::clamp(m_busyUntilMs, nowMs, nowMs + longestWaitMs);
    m_busyUntilMs = beginsMs + play.lastFlightMs() + betweenPlaysMs;
    if (!play.sentence.text.isEmpty())
        insertAndForget(m_marks, {play.label, play.sentence, beginsMs});
    insertAndForget(m_wholePlays, {beginsMs, std::move(play)});
}

void SceneHistory::add(const SceneMark& mark)
{
    const auto same = std::find_if(after(m_marks, mark.atMs - sameMarkMs), m_marks.end(),
                                   [&](const SceneMark& earlier) { return earlier.label == mark.label; });
    if (same != m_marks.end() && &*same == markAt(mark.atMs))
        same->sentence = mark.sentence;
    else
        insertAndForget(m_marks, mark);
}

const ClusterScene& SceneHistory::sceneAt(qint64 ms) const
{
    const auto later = after(m_scenes, ms);
    return (later == m_scenes.begin() ? later : later - 1)->value;
}

QList<Playing> SceneHistory::playingAt(qint64 ms) const
{
    QList<Playing> playing;
    const auto addIfRunning = [&](const Timed<ScenePlay>& entry) {
        if (ms - entry.atMs < entry.value.lengthMs() || entry.value.stays)
            playing.append({&entry.value, static_cast<int>(ms - entry.atMs)});
    };
    std::for_each(after(m_plays, ms - longestPlayMs), after(m_plays, ms), addIfRunning);
    const auto later = after(m_wholePlays, ms);
    if (later == m_wholePlays.begin())
        return playing;
    // A play that has ended does not linger over a cluster that has changed since.
    const Timed<ScenePlay>& whole = *(later - 1);
    const SceneMark* mark = markAt(ms);
    const bool isOutdated = mark != nullptr && mark->atMs > whole.atMs && !mark->label.isEmpty();
    if (!isOutdated || ms - whole.atMs <= whole.value.lastFlightMs())
        addIfRunning(whole);
    return playing;
}

const SceneMark* SceneHistory::markAt(qint64 ms) const
{
    const auto later = after(m_marks, ms);
    return later == m_marks.begin() ? nullptr : &*(later - 1);
}

std::optional<qint64> SceneHistory::nextPlayAfter(qint64 ms) const
{
    std::optional<qint64> next;
    for (const auto* plays : {&m_plays, &m_wholePlays}) {
        const auto found = std::find_if(after(*plays, ms), plays->end(), [](const Timed<ScenePlay>& entry) {
            return entry.value.weight != ScenePlay::Weight::Faint;
        });
        if (found != plays->end())
            next = std::min(next.value_or(found->atMs), found->atMs);
    }
    return next;
}

} // namespace ringmaster
