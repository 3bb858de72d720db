// SPDX-License-Identifier: GPL-3.0-or-later
// What the parts of this folder use of their node.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/wire/hello.h"

#include <functional>
#include <utility>

namespace ringmaster::strict {

// All references must outlive the parts.
struct Ports {
    const Clock& clock;
    Timers& timers;
    Random& random;
    Transport& transport;
    Store& store;
    Log& log;
    Replica& replica;
    HintStore& hints;
    const PeerDirectory& peers;
    Membership& membership;
    wire::RequestIds& ids;
    TraceLog& traces;

    // During a change of the prefixes, the key has the kind that it had before.
    bool isStrict(const Key& key) const { return membership.settings().strict.covers(key.bytes()); }
    bool decidesConditions() const { return hasKindsOfWrite(transport); }
    TimerId after(Duration delay, std::function<void()> call) const
    {
        return timers.startAt(clock.now() + delay, std::move(call));
    }
    // The sender of a lost message asks again, or runs into its deadline.
    void send(NodeId to, const wire::Message& message) const
    {
        (void)transport.send(to, wire::encode(message));
    }
};

} // namespace ringmaster::strict
