// SPDX-License-Identifier: GPL-3.0-or-later
// The fields in which the statistics report the backlog of a background task.
#pragma once

#include <QString>

namespace ringmaster::backlog_word {

inline constexpr QLatin1StringView items("backlog");
inline constexpr QLatin1StringView overdueMs("overdue_ms");

} // namespace ringmaster::backlog_word
