// SPDX-License-Identifier: GPL-3.0-or-later
// XXH3 with 64 bits (https://github.com/Cyan4973/xxHash, doc/xxhash_spec.md). Detects accidental damage on a
// disk, in memory or on the network, but not tampering. It must never change, because checksums are stored,
// and compared between nodes.
#pragma once

#include <QByteArrayView>

namespace ringmaster {

// To checksum several pieces, pass the checksum of one as the seed of the next.
quint64 checksumOf(QByteArrayView bytes, quint64 seed = 0);

} // namespace ringmaster
