// SPDX-License-Identifier: GPL-3.0-or-later
// What the rows of the overview say. Pure.
#pragma once

#include "nodecore/protocol/history/node_history.h"
#include "ui/theme/glyphs.h"

namespace ringmaster {

struct FindingLine {
    QString id; // stays while the line is about the same thing
    Health sign = Health::Unknown;
    QString severity = {}; // "Critical"
    QString title = {};
    QString text = {};
    QString time = {};   // "for 6 h"
    QString button = {}; // empty: there is none
    QString whyNot = {}; // why the button cannot be pressed now
    bool isPrimary = false;
    bool isDismissible = false;
    friend bool operator==(const FindingLine&, const FindingLine&) = default;
};

// The line has no button.
FindingLine lineOf(const Finding& finding, const QDateTime& now);
// For a finding that has ended. The button shows its time in the charts.
FindingLine lineOf(const Episode& episode, const QDateTime& now);

// Returns the wanted lines so that none of the shown ones moves: a line that is no longer wanted stays as
// ended, and new ones come last.
QList<FindingLine> inShownOrder(const QList<FindingLine>& wanted, const QList<FindingLine>& shown);

// "2 findings ended in the last 24 hours."; empty if no unplanned warning or worse did.
QString recentWords(const QList<Episode>& ended, const QDateTime& now);

} // namespace ringmaster
