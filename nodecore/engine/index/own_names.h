// SPDX-License-Identifier: GPL-3.0-or-later
// A node's share of a range: the keys for which it may hold a value, and where that proves the absence of
// other keys.
#pragma once

#include "nodecore/engine/index/index_builder.h"

namespace ringmaster {

// Its rehearsal is IndexedStore::rehearseNames().
wire::NamesReply ownNames(const IndexPorts& ports, IndexBuilder& builder, const wire::NamesRequest& request);

} // namespace ringmaster
