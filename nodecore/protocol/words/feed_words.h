// SPDX-License-Identifier: GPL-3.0-or-later
// The words of the change feed (resources/manual/clients/changes.md).
#pragma once

#include "nodecore/protocol/words/access_words.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"

namespace ringmaster {

namespace field {
inline constexpr QLatin1StringView expired("expired");
inline constexpr QLatin1StringView overwritten("overwritten");
} // namespace field

namespace parameter {
inline constexpr QLatin1StringView changes("changes");
inline constexpr QLatin1StringView since("since");
inline constexpr QLatin1StringView stream("stream");
inline constexpr QLatin1StringView waitMs("wait_ms");
} // namespace parameter

// Values of `since` that are no tokens.
inline constexpr QLatin1StringView sinceNow("now");
inline constexpr QLatin1StringView sinceOldest("oldest");

} // namespace ringmaster
