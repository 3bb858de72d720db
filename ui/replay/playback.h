// SPDX-License-Identifier: GPL-3.0-or-later
// The position in a run, the filter, and playing. All parts of the replay follow one Playback.
//
// The events that pass the filter are numbered as steps from 0. Playing advances by steps, not by time,
// because a run is bursts of microseconds between seconds of silence. GUI thread.
#pragma once

#include "nodecore/lab/recording/run.h"
#include "ui/session/node_hues.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace ringmaster {

enum class PlayDirection { Back, Forward };

class Playback : public QObject {
    Q_OBJECT
public:
    explicit Playback(std::shared_ptr<const recording::Run> run, QObject* parent = nullptr);

    const recording::Run& run() const { return *m_run; }
    int hueOf(const QString& node) const { return m_hues.hueOf(node); }

    const recording::Filter& filter() const { return m_filter; }
    // Stays at the current event. If the filter hides it, goes to the last step before it, and returns
    // with a later filter that shows it.
    void setFilter(const recording::Filter& filter);

    int stepCount() const { return static_cast<int>(m_steps.size()); }
    recording::EventIndex indexAt(int step) const { return m_steps.at(static_cast<size_t>(step)); }
    const recording::Event& eventAt(int step) const { return m_run->at(indexAt(step)); }
    // Returns the last step at or before the time; -1 if there is none.
    int stepAt(recording::Time time) const;

    // Without any step these are -1, noEvent and null.
    int step() const { return m_step; }
    recording::EventIndex index() const { return m_step < 0 ? recording::noEvent : indexAt(m_step); }
    const recording::Event* current() const { return m_step < 0 ? nullptr : &eventAt(m_step); }
    // The filter's key, or else the first key of the current event; may be empty.
    QString key() const;
    // The objection that was visited last, or else the first one; noEvent if the run has none.
    recording::EventIndex objection() const { return m_objection; }
    // The ids of the requests that objection() names.
    QList<int> accusedRequests() const;

    // These functions pause, and stay within the run.
    void goToStep(int step);
    void goToTime(recording::Time time);
    void goToMark(PlayDirection direction);
    // Goes to objection(), and from there to the next or previous one, round the ends. Filters for its key.
    void goToObjection(PlayDirection direction);
    // Goes to the next beginning or end of an accused request, round the end. Filters for its key.
    void goToAccusedRequest();

    bool isPlaying() const { return m_timer.isActive(); }
    // Playing at the end begins again.
    void setPlaying(bool plays);
    int stepsPerSecond() const { return m_stepsPerSecond; }
    // Takes the nearest speed from 1 to 1024.
    void setStepsPerSecond(int speed);

Q_SIGNALS:
    // Around a change of the steps; moved() follows.
    void filterAboutToChange();
    void filterChanged();
    void moved();
    void playingChanged(); // or the speed

private:
    void goToEvent(recording::EventIndex index);
    void goToEventAndItsKey(recording::EventIndex index);
    void setStep(int step);
    void advance();

    const std::shared_ptr<const recording::Run> m_run;
    NodeHues m_hues;
    recording::Filter m_filter;
    std::vector<recording::EventIndex> m_steps;
    int m_step = -1;
    recording::EventIndex m_chosen = recording::noEvent; // the current event, even while a filter hides it
    recording::EventIndex m_objection = recording::noEvent;
    int m_stepsPerSecond = 4;
    QTimer m_timer;
};

} // namespace ringmaster
