// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_deck.h"

#include <algorithm>

namespace ringmaster {

SlideDeck::SlideDeck()
{
    m_dwell.setSingleShot(true);
    connect(&m_dwell, &QTimer::timeout, this, &SlideDeck::goOnIfDue);
}

QList<Slide> SlideDeck::stepEnds() const
{
    QMap<int, Slide> ends;
    for (const Slide& slide : m_slides)
        ends.insert(slide.step, slide);
    ends.remove(0);
    return ends.values();
}

void SlideDeck::restart(const Slide& first)
{
    m_slides = {first};
    goTo(0);
}

void SlideDeck::append(const QList<Slide>& slides)
{
    m_slides += slides;
    goOnIfDue();
}

void SlideDeck::replaceLast(const QList<Slide>& slides)
{
    m_slides.resize(std::max<qsizetype>(0, m_slides.size() - slides.size()));
    m_slides += slides;
    Q_EMIT changed();
}

void SlideDeck::keepLatest(qsizetype count)
{
    const qsizetype surplus = m_slides.size() - count;
    if (surplus <= 0)
        return;
    m_slides.remove(0, surplus);
    m_index = std::max<qsizetype>(0, m_index - surplus);
    Q_EMIT changed();
}

void SlideDeck::goTo(qsizetype index)
{
    m_index = std::clamp<qsizetype>(index, 0, m_slides.size() - 1);
    m_isWaiting = m_isPlaying = false;
    m_dwell.stop();
    Q_EMIT changed();
}

void SlideDeck::goToEndOf(int step)
{
    goTo(std::ranges::count_if(std::as_const(m_slides),
                               [step](const Slide& slide) { return slide.step <= step; }) -
         1);
}

void SlideDeck::skip(int direction)
{
    const auto isEnd = [this](qsizetype index) {
        const Slide& slide = m_slides.at(index);
        return slide.steps == 0 ? !slide.isLastMessageNew : slide.step != m_slides.at(index + 1).step;
    };
    qsizetype index = m_index + direction;
    while (index > 0 && index < m_slides.size() - 1 && !isEnd(index))
        index += direction;
    goTo(index);
}

void SlideDeck::next()
{
    if (slidesAhead() > 0)
        return goTo(m_index + 1);
    m_isPlaying = false;
    m_isWaiting = true;
    Q_EMIT changed();
    Q_EMIT moreAsked();
}

void SlideDeck::play(std::chrono::milliseconds dwell)
{
    m_isPlaying = true;
    m_dwell.setInterval(dwell);
    goOnIfDue();
}

void SlideDeck::goOnIfDue()
{
    if (slidesAhead() > 0 && (m_isWaiting || (m_isPlaying && !m_dwell.isActive()))) {
        ++m_index;
        m_isWaiting = false;
        m_isPlaying = m_isPlaying && !current().isQuestion;
        if (m_isPlaying)
            m_dwell.start();
    }
    Q_EMIT changed();
}

} // namespace ringmaster
