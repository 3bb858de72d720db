// SPDX-License-Identifier: GPL-3.0-or-later
// MD5 would cost more than all else in a small change of a large value. So recordHash() takes XXH3 for the
// sets that such changes make, which no earlier release has hashed.
#pragma once

#include <QByteArrayView>

namespace ringmaster {

inline constexpr qsizetype leastQuickHashBytes = 1024;

// True if a version is renewed, is of a majority actor, or is a state with crdt::Layout::Counters. Verifies
// only the set's head.
bool hasQuickHash(QByteArrayView encodedSet);
// Tells a sound set from all others, for the replicas of a read. Its head has the checksums of the values.
quint64 readDigestOf(QByteArrayView encodedSet);

} // namespace ringmaster
