// SPDX-License-Identifier: GPL-3.0-or-later
// The scenarios of clients that behave like stock ones: default quorums, ordinary keys, and faults that last
// longer than a client waits. No disk is harmed.
#pragma once

#include "tests/sim/scenario.h"

namespace ringmaster::sim {

inline constexpr quint64 firstLoginSeed = 7'000'000'000;
inline constexpr quint64 firstConditionSeed = 8'000'000'000;

constexpr bool hasStockClients(quint64 seed)
{
    return seed >= firstLoginSeed && seed < 9'000'000'000;
}

constexpr bool hasSecondRenewer(quint64 seed)
{
    return seed % 3 == 1;
}

// Such a run goes on until its short TTLs are over and its tombstones can be reaped.
constexpr bool hasShortTtls(quint64 seed)
{
    return seed % 5 < 2;
}

// A seed that ends in 0 has no faults and keeps its ring.
Scenario drawStockScenario(quint64 seed);

} // namespace ringmaster::sim
