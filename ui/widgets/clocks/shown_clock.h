// SPDX-License-Identifier: GPL-3.0-or-later
// A vector clock as people see it: a row of cells. Plain values; KeyClocks makes them, and clock_card.h draws
// them. All clocks of a key have the same columns.
#pragma once

#include <QList>
#include <QString>

#include <optional>

namespace ringmaster {

struct ClockCell {
    QString name;                // of the column, such as "n2", or "n2'" for the node's second one
    QString head;                // the same in a few characters
    std::optional<int> hue = {}; // nothing: no member is known to have taken these writes
    quint64 count = 0;
    std::optional<quint64> readUpTo = {}; // if the version includes no write between this one and `count`
    QString text = {};                    // the count, or both numbers
    qsizetype widest = 1;                 // characters of the longest text in the column
    bool isAhead = false;                 // of all other siblings
    friend bool operator==(const ClockCell&, const ClockCell&) = default;
};

using ShownClock = QList<ClockCell>;

// "n1:2 n2:1", as the forms and ringctl write it.
QString spokenClock(const ShownClock& clock);
// "ahead at n2"; empty if no cell is ahead.
QString aheadWords(const ShownClock& clock);
// How to read a clock, in a few sentences.
QString clockLegend();

} // namespace ringmaster
