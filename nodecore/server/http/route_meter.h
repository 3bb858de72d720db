// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers of a route and measures their latency.
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

struct RouteMeter {
    quint64 answers = 0;
    quint64 failures = 0; // answers with status 500 and above
    Duration took{0};     // sum over all answers, each from the request's arrival at the router

    void count(int status, Duration time)
    {
        constexpr int firstFailure = 500;
        ++answers;
        failures += status >= firstFailure ? 1 : 0;
        took += time;
    }
};

} // namespace ringmaster
