// SPDX-License-Identifier: GPL-3.0-or-later
// The names for readings of a node's monotonic clock, with which a program follows the node's traces.
#pragma once

#include <QLatin1StringView>

namespace ringmaster::field {

inline constexpr QLatin1StringView beganUs("began_us");
inline constexpr QLatin1StringView nowUs("now_us");

} // namespace ringmaster::field

namespace ringmaster::parameter {

inline constexpr QLatin1StringView sinceUs("since_us");

} // namespace ringmaster::parameter
