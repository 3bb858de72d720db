// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces this node's actor when the current one must not mint any more dots (see version/README.md). The
// next actor is durable before it mints.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/replica.h"

#include <functional>
#include <vector>

namespace ringmaster {

class ActorSuccession {
public:
    // All references must outlive this object.
    ActorSuccession(Replica& replica, Membership& membership, const Clock& clock, Timers& timers,
                    Random& random)
        : m_replica(replica)
        , m_membership(membership)
        , m_clock(clock)
        , m_timers(timers)
        , m_random(random)
    {}

    // Calls goOn once the next actor mints. Does not call it if the store refuses the change.
    void retire(std::function<void()> goOn);
    // Like retire(), but only if deleting these hints would lose track of dots of the current actor;
    // otherwise calls goOn at once.
    void retireIfDotsWouldBeLost(const std::vector<HintStore::Hint>& hints, std::function<void()> goOn);
    // Stops minting, and retries every second until a new actor is durable.
    void replaceSpent();

private:
    Replica& m_replica;
    Membership& m_membership;
    const Clock& m_clock;
    Timers& m_timers;
    Random& m_random;
};

} // namespace ringmaster
