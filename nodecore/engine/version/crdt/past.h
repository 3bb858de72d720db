// SPDX-License-Identifier: GPL-3.0-or-later
// A read shows several states under the dot of one. These functions give that dot the causal past of all,
// for clocks and for the history. Pure.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

#include <vector>

namespace ringmaster::crdt {

// For a result of SiblingSet::siblings(): true if it is a counter, a set or a map.
bool isJoined(const Sibling& shown);
// True if one of SiblingSet::siblings() is. Decodes no state.
bool showsJoined(const SiblingSet& set);

// SiblingSet::clockOf(), with the dots of all versions that the sibling stands for.
VersionVector wholeClockOf(const Sibling& shown, const SiblingSet& set);
// Returns the sibling as if its writer had seen all versions that it stands for; see seen.h.
Sibling withWholePast(Sibling shown, const std::vector<Sibling>& all);

// Returns a stored version as the history keeps it: without remains and, if reads showed its dot, with the
// join that they showed. The checksum is outdated. all: the version and its siblings.
Sibling asRemembered(Sibling version, const std::vector<Sibling>& all, WallTime now);

} // namespace ringmaster::crdt
