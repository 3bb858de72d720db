// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for the limits of a node.
#pragma once

#include <QString>

namespace ringmaster::field {

inline constexpr QLatin1StringView maxValueBytes("max_value_bytes");

} // namespace ringmaster::field
