// SPDX-License-Identifier: GPL-3.0-or-later
// Slides of a story that needs no nodes. Each step writes another value.
#pragma once

#include "tests/ui/sample_scenes.h"
#include "ui/widgets/slides/request_slides.h"
#include "ui/widgets/slides/slide_deck.h"

namespace ringmaster::sample {

// A slide for each message, and one with the step's sentence.
inline QList<Slide> stepSlides(int step)
{
    const QString value = QStringLiteral("order %1").arg(step * 7919);
    Slide before;
    before.title = QStringLiteral("Orders");
    before.step = step;
    before.steps = 40;
    before.scene = sceneOf(facts(clusterOf(5)));
    const ToldRequest told{.client = QStringLiteral("Bob"),
                           .via = QStringLiteral("n1"),
                           .question = {value, QStringLiteral("Bob writes %1 through n1.").arg(value)},
                           .answer = {QStringLiteral("done"), QStringLiteral("Bob hears that it is done.")},
                           .told = {QStringLiteral("wrote ") + value, Health::Good}};
    const QList<HeldRow> held{{QStringLiteral("cart"), {value}}};
    QList<Slide> slides = requestSlides(before, {{QStringLiteral("n2"), held}}, told, failoverWrite());
    Slide end = slides.last();
    end.caption = {QStringLiteral("Two replicas hold %1, although one node did not answer.").arg(value)};
    return slides << end;
}

inline void fillDeck(SlideDeck& deck, int steps)
{
    Slide title;
    title.title = QStringLiteral("Orders");
    deck.restart(title);
    for (int step = 1; step <= steps; ++step)
        deck.append(stepSlides(step));
}

} // namespace ringmaster::sample
