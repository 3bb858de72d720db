// SPDX-License-Identifier: GPL-3.0-or-later
// The parameters for clients that want one value for each key.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::verb_word {

inline constexpr QLatin1StringView overwrite("overwrite");
inline constexpr QLatin1StringView newest("newest");
inline constexpr QLatin1StringView keepTtl("keep_ttl");

} // namespace ringmaster::verb_word
