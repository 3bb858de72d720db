// SPDX-License-Identifier: GPL-3.0-or-later
// How much repair slows down for clients: it uses all of the time while no client is active, and a fifth of
// it otherwise.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <functional>

namespace ringmaster {

struct Pacing {
    // True if any node of the cluster serves clients now, as far as this node knows.
    std::function<bool()> clientsAreServed;

    bool isQuiet() const { return !clientsAreServed || !clientsAreServed(); }

    // How long to rest after an exchange of this duration, from request to reply.
    Duration restAfter(Duration exchange) const
    {
        using std::chrono::milliseconds;
        constexpr int restsPerExchange = 4;
        if (isQuiet())
            return Duration{0};
        return std::clamp<Duration>(exchange * restsPerExchange, milliseconds(2), milliseconds(200));
    }
};

} // namespace ringmaster
