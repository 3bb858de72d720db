// SPDX-License-Identifier: GPL-3.0-or-later
// The ports of a new local cluster. Node i serves HTTP on the base port + i, and peers on the peer base + i.
#pragma once

namespace ringmaster {

constexpr int usualBasePort = 8100;
constexpr int highestBasePort = 65000;

// Returns 0, which means any free ports, for a base port that has no room below it.
constexpr int peerBasePortFor(int basePort)
{
    constexpr int below = 1000;
    return basePort > below ? basePort - below : 0;
}

} // namespace ringmaster
