// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_teller.h"

#include "ui/flows/scenarios/run_words.h"

namespace ringmaster {

StoryTeller::StoryTeller(SlideDeck& deck)
    : m_deck(deck)
{
    connect(&m_runner, &scenario::Runner::changed, this, &StoryTeller::follow);
    connect(&m_runner, &scenario::Runner::stepEnded, this, [this] {
        follow();
        m_deck.append(m_slides->takeStep(run()));
    });
}

void StoryTeller::start(const scenario::Script& script, scenario::ClusterPort& port, const NodeHues& hues)
{
    if (run().isActive())
        return;
    m_hues = hues;
    m_slides.reset();
    m_deck.restart(titleSlide(script));
    m_runner.start(script, port);
}

void StoryTeller::follow()
{
    if (run().opening && !m_slides) {
        m_deck.replaceLast({m_slides.emplace(run(), m_hues).latest()});
    } else if (run().outcome == scenario::Run::Outcome::NotStarted) {
        Slide slide = titleSlide(run().script);
        slide.caption = {runWords(run()).text, Health::Bad};
        m_deck.restart(slide);
    }
}

StoryRecording::StoryRecording(const scenario::Script& script, SlideDeck& deck)
    : m_teller(std::make_unique<StoryTeller>(deck))
{
    connect(&m_teller->runner(), &scenario::Runner::changed, this, &StoryRecording::finishIfOver,
            Qt::QueuedConnection);
    m_teller->start(script, m_cluster);
    m_teller->runner().play();
}

// A cluster that is thrown away needs no cleaning up.
void StoryRecording::finishIfOver()
{
    if (isFinished() ||
        (m_teller->run().isActive() && m_teller->run().phase != scenario::Run::Phase::CleaningUp))
        return;
    m_problem = m_teller->run().problem;
    m_teller.reset();
    m_cluster.discard();
    Q_EMIT finished();
}

} // namespace ringmaster
