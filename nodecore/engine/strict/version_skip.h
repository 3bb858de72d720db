// SPDX-License-Identifier: GPL-3.0-or-later
// How far the version numbers of strict keys skip when some that were given out may be unknown. Pure.
//
// The margin suffices for one skip. The clock only raises the result, so that it also lies above an earlier
// skip of which `highestKnown` knows nothing.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>

namespace ringmaster::strict {

inline constexpr quint64 versionMargin = 1'000'000'000'000; // three years of 10 000 writes a second

constexpr quint64 millisecondsForSkip(WallTime now)
{
    constexpr qint64 latest = qint64{1} << 42U; // in the year 2109
    return static_cast<quint64>(std::clamp<qint64>(now.msSinceEpoch, 0, latest));
}

// For a node that has lost commits, and has no other voter to ask.
constexpr quint64 versionAfterLoss(quint64 highestKnown, WallTime now)
{
    constexpr quint64 versionsPerMs = 100;
    const quint64 ms = millisecondsForSkip(now);
    return std::max(highestKnown + versionMargin + ms, versionsPerMs * ms);
}

// For a cluster that takes over a backup or a folder. Its source may have gone on, through up to three
// losses.
constexpr quint64 versionAfterTakeover(quint64 highestKnown, WallTime now)
{
    return versionAfterLoss(versionAfterLoss(versionAfterLoss(highestKnown, now), now), now) + versionMargin;
}

} // namespace ringmaster::strict
