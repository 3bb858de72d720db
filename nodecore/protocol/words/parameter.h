// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the native API's query parameters.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::parameter {

inline constexpr QLatin1StringView r("r");
inline constexpr QLatin1StringView pr("pr");
inline constexpr QLatin1StringView sinceUs("since_us");
inline constexpr QLatin1StringView w("w");
inline constexpr QLatin1StringView pw("pw");
inline constexpr QLatin1StringView sloppy("sloppy");
inline constexpr QLatin1StringView timeoutMs("timeout_ms");
inline constexpr QLatin1StringView trace("trace");
inline constexpr QLatin1StringView ttlS("ttl_s");
inline constexpr QLatin1StringView returned("return");
inline constexpr QLatin1StringView prefix("prefix");
inline constexpr QLatin1StringView cursor("cursor");
inline constexpr QLatin1StringView limit("limit");
inline constexpr QLatin1StringView slot("slot");
inline constexpr QLatin1StringView parts("parts");
inline constexpr QLatin1StringView lose("lose");
inline constexpr QLatin1StringView stale("stale");
inline constexpr QLatin1StringView by("by");

} // namespace ringmaster::parameter
