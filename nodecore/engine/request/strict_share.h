// SPDX-License-Identifier: GPL-3.0-or-later
// What a listing needs from strict/ to have every acknowledged write of a strict key.
#pragma once

#include "nodecore/engine/wire/message.h"

#include <functional>
#include <vector>

namespace ringmaster {

// By default the node has no strict keys.
struct StrictShare {
    // Adds strict keys to this node's own reply; see strict/listing.h.
    std::function<void(const wire::KeysRequest&, wire::KeysReply&)> addTo = [](const wire::KeysRequest&,
                                                                               wire::KeysReply&) {};
    // The rehearsal of addTo; see Preloader.
    std::function<void(StoreReader&, const wire::KeysRequest&)> rehearse = [](StoreReader&,
                                                                              const wire::KeysRequest&) {};
    // Returns further nodes that may hold strict keys: the members of the rings before the current one.
    std::function<std::vector<NodeId>()> formerMembers = [] { return std::vector<NodeId>(); };
};

} // namespace ringmaster
