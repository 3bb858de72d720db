// SPDX-License-Identifier: GPL-3.0-or-later
// The statistics of the Redis port. Each field is 1 once the node has logged its warning.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::redis_word {

inline constexpr QLatin1StringView section("redis");
inline constexpr QLatin1StringView ordinaryLocks("locks_on_ordinary_keys");
inline constexpr QLatin1StringView crossSlot("cross_slot_refused");

} // namespace ringmaster::redis_word
