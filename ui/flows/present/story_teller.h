// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a script, and fills a deck with its slides as the steps end. GUI thread.
#pragma once

#include "nodecore/lab/scenario/clusters.h"
#include "ui/flows/present/story_slides.h"
#include "ui/widgets/slides/slide_deck.h"

namespace ringmaster {

class StoryTeller : public QObject {
    Q_OBJECT
public:
    // deck: must outlive the teller.
    explicit StoryTeller(SlideDeck& deck);

    // Steps, plays and stops the run.
    scenario::Runner& runner() { return m_runner; }
    const scenario::Run& run() const { return m_runner.run(); }

    // Like Runner::start(); also empties the deck. hues: see sceneOf().
    void start(const scenario::Script& script, scenario::ClusterPort& port, const NodeHues& hues = {});

private:
    void follow();

    SlideDeck& m_deck;
    scenario::Runner m_runner{scenario::Runner::Looks::EachStatement};
    NodeHues m_hues;
    std::optional<StorySlides> m_slides;
};

// Runs a whole story at once on a temporary cluster, so that nobody has to wait for a node while the slides
// are shown. The nodes end with the story, or with this object.
class StoryRecording : public QObject {
    Q_OBJECT
public:
    // deck: must outlive the recording.
    StoryRecording(const scenario::Script& script, SlideDeck& deck);

    bool isFinished() const { return m_teller == nullptr; }
    // Why the story could not start or has failed; usually empty.
    const QString& problem() const { return m_problem; }

Q_SIGNALS:
    void finished();

private:
    void finishIfOver();

    scenario::TemporaryCluster m_cluster;
    std::unique_ptr<StoryTeller> m_teller;
    QString m_problem;
};

} // namespace ringmaster
