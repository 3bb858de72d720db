// SPDX-License-Identifier: GPL-3.0-or-later
// A row of slides that grows at its end, and the place of the one that is shown. Never empty. GUI thread.
#pragma once

#include "ui/widgets/slides/slide.h"

#include <QObject>
#include <QTimer>

namespace ringmaster {

class SlideDeck : public QObject {
    Q_OBJECT
public:
    SlideDeck();

    const QList<Slide>& slides() const { return m_slides; }
    const Slide& current() const { return m_slides.at(m_index); }
    qsizetype index() const { return m_index; }
    qsizetype slidesAhead() const { return m_slides.size() - 1 - m_index; }
    // The last slide of each step.
    QList<Slide> stepEnds() const;

    void restart(const Slide& first);
    void append(const QList<Slide>& slides);
    // Replaces as many slides as it is given.
    void replaceLast(const QList<Slide>& slides);
    void keepLatest(qsizetype count);

    // Each of these ends play().
    void goTo(qsizetype index);
    void goToEndOf(int step);
    // Goes to the nearest end of a step, or outside a story, of a request. direction: 1 or -1.
    void skip(int direction);
    // At the last slide, it emits moreAsked(), and goes on when another slide is appended.
    void next();
    bool isWaiting() const { return m_isWaiting; }

    // Goes on by itself whenever there is a further slide, up to a question. dwell: the time for each.
    void play(std::chrono::milliseconds dwell);
    bool isPlaying() const { return m_isPlaying; }

Q_SIGNALS:
    void changed();
    void moreAsked();

private:
    void goOnIfDue();

    QList<Slide> m_slides{Slide()};
    qsizetype m_index = 0;
    bool m_isWaiting = false;
    bool m_isPlaying = false;
    QTimer m_dwell;
};

} // namespace ringmaster
