// SPDX-License-Identifier: GPL-3.0-or-later
// How much of a listing comes from an index.
//
// An index costs a quorum read for each key with the prefix. A walk round the ring costs much less for a key,
// but passes all keys of the cluster. So a listing takes its first keys from the index, and walks the ring
// only if more remain, or if a range fails: the walk needs no index, and can report gaps.
#pragma once

#include <QByteArrayView>

#include <limits>

namespace ringmaster {

// Returns how many keys to ask of an index; 0: begin with the walk.
// wanted: the caller stops after this many keys in byte order.
constexpr int indexBudget(QByteArrayView prefix, qint64 wanted = std::numeric_limits<qint64>::max())
{
    constexpr int mostKeys = 10'000;
    return prefix.isEmpty() && wanted > mostKeys ? 0 : mostKeys;
}

} // namespace ringmaster
