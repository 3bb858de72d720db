// SPDX-License-Identifier: GPL-3.0-or-later
// Side tables have no checksums of their own. These are for entries that must not count when damaged.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>

namespace ringmaster {

inline QByteArray withChecksum(QByteArrayView name, ByteWriter& entry)
{
    entry.u64(checksumOf(entry.result(), checksumOf(name)));
    return entry.take();
}

// Returns a reader of the entry's content, which has failed already if the checksum is wrong.
inline ByteReader checkedReader(QByteArrayView name, QByteArrayView entry)
{
    const QByteArrayView content = entry.chopped(std::min<qsizetype>(entry.size(), sizeof(quint64)));
    ByteReader reader(content);
    if (ByteReader(entry.sliced(content.size())).u64() != checksumOf(content, checksumOf(name)))
        reader.fail();
    return reader;
}

} // namespace ringmaster
