// SPDX-License-Identifier: GPL-3.0-or-later
// How large a write may make a counter, a set or a map. The limits count what a read shows. Pure.
//
// Merges can take a value past the limits. So a write that puts such a value back calls itself a *copy*, by a
// parameter of its content type, and gets more room.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

namespace ringmaster::crdt {

class State;

// A copy may have this many times the bytes and the items of a value.
inline constexpr int copyFactor = 16;
inline constexpr size_t maxCopyItems = copyFactor * maxItems;

// Returns the content type for a copy. Returns the type of a plain value unchanged.
QByteArray asCopy(const QByteArray& contentType);
bool isCopy(QByteArrayView contentType);
// Returns the limit for a value with this content type.
qsizetype maxBytesOf(QByteArrayView contentType, qsizetype maxValueBytes);

// Returns TooLarge if the update has made the value larger, and the value is now past a limit.
// storedBytes: of `after`.
[[nodiscard]] Result<void> checkGrowth(const State& before, const State& after, qsizetype storedBytes,
                                       const Update& update);

} // namespace ringmaster::crdt
