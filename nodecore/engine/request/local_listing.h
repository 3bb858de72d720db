// SPDX-License-Identifier: GPL-3.0-or-later
// A node's share of a listing: the keys of its own objects, or of its hints.
#pragma once

#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

// Answers a KeysRequest from this node's own objects or, if request.ofHints, from its hints. Looks at a
// bounded number of them; the reply says where to continue.
wire::KeysReply listKeys(Store& store, const Replica& replica, HintStore& hints,
                         const wire::KeysRequest& request);
// Its rehearsal; see Preloader.
void rehearseListKeys(StoreReader& reader, const HintStore& hints, const wire::KeysRequest& request);

// Returns the last slot of the request up to which the store has no more objects than listKeys() looks at.
// Returns nothing if the first slot alone has more.
std::optional<Slot> lastSlotWithinBound(const StoreReader& store, const wire::KeysRequest& request);

} // namespace ringmaster
