// SPDX-License-Identifier: GPL-3.0-or-later
// What a read or a write has returned for a key, and when.
#pragma once

#include "nodecore/client/node_client.h"

#include <chrono>

namespace ringmaster {

struct KeyAnswer {
    Key key;
    ClientValue value;
    std::chrono::steady_clock::time_point received = std::chrono::steady_clock::now();

    std::chrono::seconds age() const
    {
        return std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - received);
    }
};

} // namespace ringmaster
