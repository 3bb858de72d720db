// SPDX-License-Identifier: GPL-3.0-or-later
// The loads over the Redis protocol. A node and Redis get the same commands. For Redis, each round trip ends
// with WAIT 1, which is not counted as a request. Each function prints its result, or returns false if the
// server closes a connection or refuses the secret.
#pragma once

#include "tests/bench/app_load/options.h"

namespace ringmaster::bench {

// Reads and renews a random login with GETEX.
[[nodiscard]] bool runLogins(const Options& options);
// Sends HSET, EXPIRE and HGETALL for each of 100 random profiles in one pipeline.
[[nodiscard]] bool runProfiles(const Options& options);
// Overwrites a random field of the hash "large".
[[nodiscard]] bool runFields(const Options& options);

} // namespace ringmaster::bench
