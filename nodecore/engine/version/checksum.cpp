// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/checksum.h"

// This header makes the same calls use the widest vectors of the processor, which is several times as fast.
#if defined(__x86_64__) && __has_include(<xxh_x86dispatch.h>)
#include <xxh_x86dispatch.h>
#else
#include <xxhash.h>
#endif

namespace ringmaster {

quint64 checksumOf(QByteArrayView bytes, quint64 seed)
{
    return XXH3_64bits_withSeed(bytes.data(), static_cast<size_t>(bytes.size()), seed);
}

} // namespace ringmaster
