// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of this folder use of their node. All of it must outlive them.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/index/indexed_store.h"
#include "nodecore/engine/repair/pacing.h"
#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/strict/acceptor.h"

#include <functional>

namespace ringmaster {

struct IndexPorts {
    const Clock& clock;
    Timers& timers;
    Transport& requests; // expects an answer to each message
    Transport& notices;
    IndexedStore& store;
    Log& log;
    Replica& replica;
    HintStore& hints;
    const PeerDirectory& peers;
    const Membership& membership;
    const strict::Voter& voter;
    wire::RequestIds& ids;
    Pacing pacing;
    std::function<void(GetRequest, GetCallback)> get; // like a client's read, without its statistics
    std::function<void()> prefixesChanged;
};

} // namespace ringmaster
