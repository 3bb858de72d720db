// SPDX-License-Identifier: GPL-3.0-or-later
// Writes of counters, sets and maps. An update travels like an overwrite, so while the key's first primary is
// reachable, that node applies all updates of the key, one after the other.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/version/crdt/value.h"

#include <optional>

namespace ringmaster {

// Makes the write carry the update instead of a value. It may still have a precondition and a TTL.
void setUpdate(PutRequest& write, const crdt::Update& update);

// For the node that receives a write. Turns a value with the content type of a counter, a set or a map into
// an update, and gives an update its limit. Leaves other writes alone.
[[nodiscard]] Result<void> admitUpdate(PutRequest& write, qsizetype maxValueBytes);

} // namespace ringmaster
