// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/playback.h"

namespace ringmaster {

using recording::EventIndex;
using recording::noEvent;

namespace {

constexpr int mostStepsPerSecond = 1024;
constexpr int mostFramesPerSecond = 32;

// Returns noEvent if the ascending list has no event in that direction.
EventIndex neighbourIn(const std::vector<EventIndex>& events, EventIndex from, PlayDirection direction)
{
    if (direction == PlayDirection::Forward) {
        const auto next = std::ranges::upper_bound(events, from);
        return next == events.end() ? noEvent : *next;
    }
    const auto here = std::ranges::lower_bound(events, from);
    return here == events.begin() ? noEvent : *std::prev(here);
}

// The same, but the first event follows the last.
EventIndex neighbourRound(const std::vector<EventIndex>& events, EventIndex from, PlayDirection direction)
{
    const EventIndex neighbour = neighbourIn(events, from, direction);
    if (neighbour != noEvent || events.empty())
        return neighbour;
    return direction == PlayDirection::Forward ? events.front() : events.back();
}

} // namespace

Playback::Playback(std::shared_ptr<const recording::Run> run, QObject* parent)
    : QObject(parent)
    , m_run(std::move(run))
    , m_steps(m_run->select(m_filter))
    , m_step(m_steps.empty() ? -1 : 0)
{
    m_chosen = index();
    m_objection = neighbourIn(m_run->objections(), noEvent, PlayDirection::Forward);
    m_hues.assignHues(m_run->nodes());
    setStepsPerSecond(m_stepsPerSecond);
    connect(&m_timer, &QTimer::timeout, this, &Playback::advance);
}

void Playback::setFilter(const recording::Filter& filter)
{
    if (filter == m_filter)
        return;
    Q_EMIT filterAboutToChange();
    m_filter = filter;
    m_steps = m_run->select(filter);
    const auto passed = std::ranges::upper_bound(m_steps, m_chosen) - m_steps.begin();
    m_step = m_steps.empty() ? -1 : std::max(0, static_cast<int>(passed) - 1);
    Q_EMIT filterChanged();
    Q_EMIT moved();
}

int Playback::stepAt(recording::Time time) const
{
    const auto timeOf = [this](EventIndex each) { return m_run->at(each).at; };
    return static_cast<int>(std::ranges::upper_bound(m_steps, time, {}, timeOf) - m_steps.begin()) - 1;
}

QString Playback::key() const
{
    return m_filter.key.isEmpty() && current() ? current()->keys.value(0) : m_filter.key;
}

QList<int> Playback::accusedRequests() const
{
    return m_objection == noEvent ? QList<int>()
                                  : m_run->at(m_objection).as<recording::Objection>()->requests;
}

void Playback::goToStep(int step)
{
    setPlaying(false);
    setStep(step);
}

void Playback::goToTime(recording::Time time)
{
    goToStep(stepAt(time));
}

void Playback::goToMark(PlayDirection direction)
{
    const EventIndex mark = neighbourIn(m_run->marks(), index(), direction);
    if (mark != noEvent)
        goToEvent(mark);
    else
        goToStep(direction == PlayDirection::Forward ? stepCount() : 0);
}

void Playback::goToObjection(PlayDirection direction)
{
    goToEventAndItsKey(index() == m_objection ? neighbourRound(m_run->objections(), index(), direction)
                                              : m_objection);
}

void Playback::goToAccusedRequest()
{
    const QList<int> accused = accusedRequests();
    std::vector<EventIndex> events;
    for (EventIndex each = 0; each < m_run->size(); ++each) {
        const std::optional<int> id = requestOf(m_run->at(each));
        if (id && accused.contains(*id))
            events.push_back(each);
    }
    goToEventAndItsKey(neighbourRound(events, index(), PlayDirection::Forward));
}

void Playback::setPlaying(bool plays)
{
    if (plays == isPlaying())
        return;
    if (plays && m_step == stepCount() - 1)
        setStep(0);
    if (plays)
        m_timer.start();
    else
        m_timer.stop();
    Q_EMIT playingChanged();
}

void Playback::setStepsPerSecond(int speed)
{
    m_stepsPerSecond = std::clamp(speed, 1, mostStepsPerSecond);
    m_timer.setInterval(1000 / std::min(m_stepsPerSecond, mostFramesPerSecond));
    Q_EMIT playingChanged();
}

void Playback::goToEvent(EventIndex index)
{
    goToStep(static_cast<int>(std::ranges::lower_bound(m_steps, index) - m_steps.begin()));
}

void Playback::goToEventAndItsKey(EventIndex index)
{
    if (index == noEvent)
        return;
    setFilter({m_run->at(index).keys.value(0), m_filter.showsBackground});
    goToEvent(index);
}

void Playback::setStep(int step)
{
    const int wanted = m_steps.empty() ? -1 : std::clamp(step, 0, stepCount() - 1);
    const bool hasMoved = std::exchange(m_step, wanted) != wanted;
    m_chosen = index();
    const bool isNewObjection = m_chosen != m_objection && current() && current()->as<recording::Objection>();
    if (isNewObjection)
        m_objection = m_chosen;
    if (hasMoved || isNewObjection)
        Q_EMIT moved();
}

// Playing stops at an objection, however fast it is.
void Playback::advance()
{
    const int next = m_step + std::max(1, m_stepsPerSecond / mostFramesPerSecond);
    const EventIndex objection = neighbourIn(m_run->objections(), index(), PlayDirection::Forward);
    const bool isOver = next >= stepCount() - 1;
    if (objection != noEvent && (isOver || objection <= indexAt(next)))
        goToEvent(objection);
    else if (isOver)
        goToStep(next);
    else
        setStep(next);
}

} // namespace ringmaster
