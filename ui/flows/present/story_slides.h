// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the slides of a story from what its run has seen, step by step. A step has a slide for each fault and
// each message, and then one with its own sentence, so the sentence comes when the picture shows it to be
// true.
#pragma once

#include "nodecore/lab/scenario/runner.h"
#include "ui/flows/present/story_boards.h"

namespace ringmaster {

// Only the title and what the story is about.
Slide titleSlide(const scenario::Script& script);

class StorySlides {
public:
    // REQUIRES: run.opening is set, and the runner looks after each statement. hues: see sceneOf().
    StorySlides(const scenario::Run& run, NodeHues hues);

    // Before the first step, the cluster with what the story is about.
    const Slide& latest() const { return m_slide; }
    // Returns the slides of the step that has just ended. Call it once for each step.
    QList<Slide> takeStep(const scenario::Run& run);

private:
    void addFault(const QString& sentence, const scenario::Sight& after, int line,
                  const scenario::Cast& cast);
    void addRequest(const scenario::Statement& statement, const scenario::Sight& after);
    void addReturnedHints();
    void addChangesOfHiddenKeys();
    void markKey(const QByteArray& name);
    void addSlide(const RingLine& caption);
    // Shows m_sight, and returns the nodes whose copies have changed without a message that the story knows.
    QStringList catchUp();

    scenario::Script m_script;
    NodeHues m_hues;
    scenario::Sight m_sight; // the latest one
    Slide m_slide;
    QList<Slide> m_made; // of the present step
    StoryBoards m_boards;
    QMap<std::pair<QByteArray, QString>, QByteArrayList> m_seen; // by the script's key and client
    QSet<QString> m_returnedHints;
    QMap<QString, QStringList> m_changedUnseen; // the nodes, by the name of a key that no card has shown
};

} // namespace ringmaster
