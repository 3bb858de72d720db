// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a changed cell into a write. Pure.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/server/modify/cell.h"

namespace ringmaster {

// The write has the condition that the key is as it was read, and default options.
PutRequest writeOfCell(const Key& key, const Cell& cell);

} // namespace ringmaster
