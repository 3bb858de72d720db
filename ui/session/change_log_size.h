// SPDX-License-Identifier: GPL-3.0-or-later
// The size of each change log that the window turns on.
#pragma once

#include <QString>

namespace ringmaster {

inline constexpr QLatin1StringView changeLogSize{"64M"};

} // namespace ringmaster
