// SPDX-License-Identifier: GPL-3.0-or-later
// Joins the states in the versions of a key into what a reader gets. Pure.
#pragma once

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/sibling_set.h"

#include <vector>

namespace ringmaster::crdt {

// Returns the version's state, or the remains that a tombstone or a plain value carries.
// only: see State::decode().
State stateIn(const Sibling& version, std::optional<ItemName> only = {});
// The same without decoding it; no bytes if the version has none.
QByteArrayView encodedStateIn(const Sibling& version);
// True if the set has a renewal, or a state that release 0.3.0 would take for an empty one.
bool needsProtocol13(const SiblingSet& set);
// True if the version and all others of its origin have expired at that time.
bool hasExpired(const Sibling& version, const std::vector<Sibling>& all, std::optional<WallTime> at);
// True if the first version expires later than the second.
bool outlives(const Sibling& one, const Sibling& other);

// Without what the set hides because it has expired.
State joinedState(const SiblingSet& set, std::optional<ItemName> only = {});
// Returns the type if all values that the set shows are of one. Decodes no state.
std::optional<Type> soleTypeOf(const SiblingSet& set);

// The work of SiblingSet::siblings(): replaces the states and the tombstones among the visible versions by
// one sibling for each type. That sibling has the value as JSON, the content type, and no checksum. Its dot,
// time and TTL are those of the version that lives longest.
std::vector<Sibling> joinedSiblings(const SiblingSet& set, std::vector<Sibling> visible);
// The same for one version without its siblings.
Sibling shownAlone(Sibling version);

} // namespace ringmaster::crdt
