// SPDX-License-Identifier: GPL-3.0-or-later
// When the Keys page reads an index. A key from an index costs a quorum read. A search round the ring costs
// far less for each key, but passes all keys of the cluster. A plain value.
#pragma once

#include "nodecore/base/key_interval.h"

#include <algorithm>

namespace ringmaster {

struct IndexUse {
    static constexpr int firstRows = 1000; // of a long list
    static constexpr int storedKeysPerRead = 50;

    QByteArrayList indexed = {};
    qint64 storedKeys = 0;                // an estimate
    KeyOrder order = KeyOrder::Ascending; // of the table

    // A small cluster lists all its keys in one round trip.
    bool helpsWith(const QByteArray& prefix) const
    {
        return storedKeys > firstRows && startsWithAny(prefix, indexed);
    }
    // A prefix with more keys is left to the search round the ring.
    qint64 mostKeys() const { return std::max<qint64>(firstRows, storedKeys / storedKeysPerRead); }
};

} // namespace ringmaster
