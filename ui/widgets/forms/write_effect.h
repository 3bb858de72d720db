// SPDX-License-Identifier: GPL-3.0-or-later
// Says what a write will do to the versions that a key is known to have. Pure.
#pragma once

#include "ui/widgets/forms/sibling_row.h"

#include <optional>

namespace ringmaster {

// Returns the siblings that have a value, with the TTL that is left `age` after their answer.
QList<ClientSibling> liveSiblings(const QList<ClientSibling>& siblings, std::chrono::seconds age);
// Returns the siblings that a write with this clock replaces.
QList<ClientSibling> coveredSiblings(const QList<ClientSibling>& siblings, const SiblingClock& clock);
// Sorts by the time of the write. Only for display, because the clocks of the nodes may differ.
QList<ClientSibling> newestFirst(QList<ClientSibling> siblings);

struct PlannedWrite {
    WholeValue value;
    std::optional<SiblingClock> clock;           // nothing: a context whose clock is unknown
    std::optional<QList<ClientSibling>> current; // the key's live siblings; nothing: unknown
    bool isSplit = false;                        // `current` is what one side of the network has
    bool clockIsCondition = false;               // then no clock means "if absent"
    bool isAbsent = false;                       // the latest read has found no version at all
};

struct WriteEffect {
    QString sentence;
    bool isRisky = false; // the write makes a conflict, ends one, or empties the value
};

WriteEffect effectOf(const PlannedWrite& write);
// The effect of a write that reads the key first. REQUIRES: the change has no bytes.
WriteEffect effectOf(const ValueChange& change);

// Compares two TTLs, and allows for the rounding in answers.
bool isSameExpiry(std::chrono::seconds one, std::chrono::seconds other);

} // namespace ringmaster
