// SPDX-License-Identifier: GPL-3.0-or-later
// A full store refuses a whole batch if one set in it has a value. Repair filters its sets before it merges
// them, so that tombstones, and sets that bring nothing new, do not wait behind such a set.
#pragma once

#include "nodecore/engine/storage/replica.h"

#include <vector>

namespace ringmaster {

// Empties the sets whose merge the store would refuse for lack of room, and returns their indices, ascending.
// Removes the sets at the end for which one merge has no time. Does nothing while the store has room.
std::vector<size_t> leaveOutWhatNeedsRoom(std::vector<ReceivedSet>& sets, Replica& replica,
                                          const Store& store);

// The answer to a peer whose sets were left out.
Error noRoomForValues();

} // namespace ringmaster
