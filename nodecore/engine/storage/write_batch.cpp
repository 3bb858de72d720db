// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/store.h"

#include <algorithm>

namespace ringmaster {

bool WriteBatch::storesValue() const
{
    const bool isNew = !isRestoring;
    return (isNew && std::any_of(objects.begin(), objects.end(),
                                 [](const ObjectChange& change) { return change.bytes && change.live; })) ||
           std::any_of(side.begin(), side.end(),
                       [](const SideChange& change) { return change.bytes && change.holdsValue; });
}

} // namespace ringmaster
