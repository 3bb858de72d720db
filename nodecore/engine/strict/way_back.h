// SPDX-License-Identifier: GPL-3.0-or-later
// A single node that has taken over the folder of a program without strict keys can go back to that program
// until it is finalized. That program could not read settings with a strict prefix, so none is added before.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster::strict {

// An entry in SideTable::Meta. The host of the node writes and removes it.
inline constexpr QByteArrayView wayBackEntryName = "way back";

inline bool keepsWayBack(Store& store)
{
    return store.side(SideTable::Meta, wayBackEntryName.toByteArray()).value_or(std::nullopt).has_value();
}

} // namespace ringmaster::strict
