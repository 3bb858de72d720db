// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the versions of a story's keys, and makes the board that its script asks for.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/widgets/clocks/key_clocks.h"
#include "ui/widgets/slides/slide.h"

namespace ringmaster {

class StoryBoards {
public:
    // Without "show", a script that joins a node shows what moves, and one in which versions may meet shows
    // their family tree.
    explicit StoryBoards(const scenario::Script& script);

    // REQUIRES: the statement is a "show".
    void choose(const scenario::Statement& statement);
    // Takes note of new versions and of the ring.
    void learn(const scenario::Sight& sight, const NodeHues& hues);
    // Gives the slide the board and the clocks, as of the latest learn().
    void fill(Slide& slide) const;
    // Returns the clock that the client of the latest request holds now; empty if the slides show none.
    // REQUIRES: the request has succeeded.
    ShownClock clockAfter(const scenario::Statement& request) const;

private:
    struct Versions {
        QString name;                  // of the key, for display
        QList<ClientVersion> all = {}; // in the order in which the story has met them
        KeyClocks clocks = {};
    };

    void learnVersions(const scenario::RunKey& key);
    SlideBoard board() const;

    scenario::Verb m_shown = scenario::Verb::ShowNothing;
    QByteArray m_key;
    QMap<QByteArray, Versions> m_versions; // of the plain keys, by their names in the script
    ClusterSnapshot m_ringBefore;          // the latest join
    scenario::Sight m_sight;
    NodeHues m_hues;
};

} // namespace ringmaster
