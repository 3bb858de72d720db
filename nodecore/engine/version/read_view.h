// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a sibling set that a reader gets: siblings, and a context that covers exactly these and the
// history.
//
// A write with the context of a view supersedes every sibling in the view. So the context keeps the entry of
// each actor that has a sibling in the view, however many there are. Other entries are dropped until
// maxContextEntries are left, those with the oldest times first (for equal times, the smaller actor first). A
// trimmed context may leave an unnecessary sibling, but never loses a value.
//
// The context also covers the siblings that the set hides because they have expired.
//
// A set beyond the limits is returned in parts: `left` is the number of siblings outside the view, and the
// context does not cover them. Resolve the part, then read again.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

// Maximum number of entries in a context, unless the siblings need more.
inline constexpr size_t maxContextEntries = 10;
// Absolute maximum.
inline constexpr size_t mostContextEntries = 1024;

struct ReadLimits {
    size_t contextEntries = maxContextEntries;
    size_t actors = mostContextEntries; // actors with a sibling in the view
    // Of all siblings in the view; at least one sibling is always returned.
    qsizetype valueBytes = 32 * 1024 * 1024;
};

struct ReadView {
    std::vector<Sibling> siblings; // in the order of the set: actors ascending, newest first within an actor
    size_t left = 0;               // number of siblings that are not in the view
    VersionVector context;
};

ReadView readView(const SiblingSet& set, const ReadLimits& limits = {});

// Returns the history of one sibling (SiblingSet::clockOf), trimmed to a context. A write with it replaces
// this sibling and older ones of its actor.
VersionVector contextOf(const Sibling& sibling, const SiblingSet& set, size_t maxEntries = maxContextEntries);

// Returns the context for a writer that is not shown the siblings. It covers no sibling but the writer's own.
// set: the key after the write. sent: the context of the write. The result does not cover `written` if an
// older sibling has the same actor, because a version vector would cover that sibling too. A write
// avoids that with Edit::wantsOwnContext.
VersionVector contextAfterWrite(const SiblingSet& set, Dot written, const VersionVector& sent);

} // namespace ringmaster
