// SPDX-License-Identifier: GPL-3.0-or-later
// The inverse of slotOfHandPlacedToken(): where a client of the Flask store sees a token.
#pragma once

#include "nodecore/engine/ring/partitioner.h"

namespace ringmaster {

// The largest position whose keys belong to a token at slot: 0..9999 with Md5Mod10000, the slot with Md5.
quint64 positionOfToken(Partitioner partitioner, Slot slot);

} // namespace ringmaster
