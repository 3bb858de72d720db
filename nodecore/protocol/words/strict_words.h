// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON fields about strict keys.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::strict_word {

inline constexpr QLatin1StringView prefixes("strict_prefixes");
inline constexpr QLatin1StringView prefix("prefix");
inline constexpr QLatin1StringView movingVotes("moving_votes");
inline constexpr QLatin1StringView slotsServed("strict_slots");
inline constexpr QLatin1StringView version("strict_version");
inline constexpr QLatin1StringView upTo("up_to");

} // namespace ringmaster::strict_word
