// SPDX-License-Identifier: GPL-3.0-or-later
// When the Keys page reads an index, and how far. A plain value.
#pragma once

#include "nodecore/base/key_interval.h"
#include "nodecore/protocol/index_budget.h"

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
    // Less than indexBudget() where the cluster has so few keys that the search round the ring is quicker.
    int budgetFor(const QByteArray& prefix) const
    {
        const qint64 worthReading = std::max<qint64>(firstRows, storedKeys / storedKeysPerRead);
        return static_cast<int>(std::min<qint64>(indexBudget(prefix), worthReading));
    }
};

} // namespace ringmaster
