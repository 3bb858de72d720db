// SPDX-License-Identifier: GPL-3.0-or-later
// How far a cluster skips beyond the version numbers of the strict keys that it takes over.
#pragma once

#include <QtGlobal>

namespace ringmaster {

// What their earlier cluster can have given out since: three years of 10 000 writes a second.
inline constexpr quint64 strictVersionMargin = 1'000'000'000'000;

} // namespace ringmaster
