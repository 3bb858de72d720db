// SPDX-License-Identifier: GPL-3.0-or-later
// Applies an Edit to a key that has states or gets one. Pure.
#pragma once

#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/spare_actors.h"

#include <functional>

namespace ringmaster::crdt {

// True if the edit has to go through write() instead of apply().
bool concerns(const Edit& edit, const SiblingSet& set);

struct Written {
    Dot dot;
    WallTime at; // may differ from the present, to keep an expiry
};
// Chooses the minter for a version that replaces this context.
using ChooseMinter = std::function<SpareActors::Minter(const VersionVector&)>;

// Like apply(), but the new version carries the states of all that it replaces. It changes nothing if it
// returns Conflict or TooLarge.
[[nodiscard]] Result<Written> write(Edit edit, SiblingSet& set, const Key& key, const ChooseMinter& choose,
                                    WallTime now, Layout layout);

// SiblingSet::adoptEntry(), for versions that must not count. If they have carried other actors' states, the
// set also forgets that it has replaced those.
void takeBack(SiblingSet& set, ActorId actor, const SiblingSet& other);

// State::apply() within the update's type and limits.h. Returns the encoded state. After an error the state
// must not be used.
[[nodiscard]] Result<QByteArray> updated(State& state, const Update& update, Dot dot);

} // namespace ringmaster::crdt
