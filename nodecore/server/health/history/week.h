// SPDX-License-Identifier: GPL-3.0-or-later
// The rules by which a node's history grows and is thinned out. Pure; the caller passes the time.
//
// Figures are kept for each minute of the last two hours, for ten minutes together during a day, and for
// whole hours before. The steps begin at round times of the clock, so the spans of all members line up.
#pragma once

#include "nodecore/protocol/history/node_history.h"

namespace ringmaster {

class Week {
public:
    // Of the texts of all episodes together. Beyond it, the slightest and shortest episodes are dropped.
    static constexpr qsizetype mostLetters = qsizetype{200} * 1000;

    const NodeHistory& history() const { return m_history; }
    QList<Finding> openFindings() const;

    // Takes the present findings. Returns the episodes that have begun, ended or become graver. An episode
    // ends when its finding was last seen, because the node may have been down since.
    QList<Episode> observe(const QList<Finding>& findings, const QDateTime& now);
    // Takes an episode from the file. A later line about an episode replaces the earlier ones.
    void restore(const Episode& episode);
    // Returns false and keeps nothing if the time has figures already, because the clock was set back.
    bool add(const FigureSpan& span);
    // Joins old figures, and drops what is older than a week or exceeds the bounds.
    void thinOut(qint64 nowMs);

private:
    void thinOutSpans(qint64 nowMs);
    void thinOutEpisodes(qint64 nowMs);

    NodeHistory m_history;
};

} // namespace ringmaster
