// SPDX-License-Identifier: GPL-3.0-or-later
// Compresses single values, so that a read unpacks only its own value, and a merge unpacks nothing.
//
//   packed = xxh3(frame):u64, frame        one frame of Zstandard, without the size of its content
//
// Each thread that uses these functions keeps a context of Zstandard.
#pragma once

#include <QByteArray>

namespace ringmaster::segments {

// Returns no bytes if packing would save less than an eighth.
QByteArray packed(QByteArrayView value);

// Returns `size` bytes, which are damagedBytes() if the packed bytes are damaged.
QByteArray unpacked(QByteArrayView bytes, qsizetype size);

} // namespace ringmaster::segments
