// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/flask/token_position.h"

namespace ringmaster {

quint64 positionOfToken(Partitioner partitioner, Slot slot)
{
    // Position 0 lies in slot 0, and slots ascend with positions.
    quint64 fitting = 0;
    quint64 beyond = slotCount;
    while (beyond - fitting > 1) {
        const quint64 middle = fitting + (beyond - fitting) / 2;
        const std::optional<Slot> there = slotOfHandPlacedToken(partitioner, middle);
        (there && *there <= slot ? fitting : beyond) = middle;
    }
    return fitting;
}

} // namespace ringmaster
