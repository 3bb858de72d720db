// SPDX-License-Identifier: GPL-3.0-or-later
// The words of the Redis port in JSON.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::redis_word {

inline constexpr QLatin1StringView databases("redis_databases");
// In /health: host:port, under which clients reach the Redis port.
inline constexpr QLatin1StringView address("redis_address");

// The statistics. Each field is 1 once the node has logged its warning.
inline constexpr QLatin1StringView section("redis");
inline constexpr QLatin1StringView ordinaryLocks("locks_on_ordinary_keys");
inline constexpr QLatin1StringView crossSlot("cross_slot_refused");
inline constexpr QLatin1StringView selectRefused("select_refused");

} // namespace ringmaster::redis_word
