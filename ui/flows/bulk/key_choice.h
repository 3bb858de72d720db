// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that an act is meant for: all keys with a prefix, or keys that are named one by one.
#pragma once

#include "nodecore/admin/bulk/chosen_keys.h"

#include <optional>

namespace ringmaster {

struct KeyChoice {
    QByteArray prefix = {};              // empty: all keys of the cluster
    std::optional<ChosenKeys> keys = {}; // if set, the prefix is ignored

    static KeyChoice withPrefix(const QByteArray& prefix) { return {.prefix = prefix}; }
    static KeyChoice named(ChosenKeys keys) { return {.keys = std::move(keys)}; }
    static KeyChoice named(const QList<QByteArray>& keys)
    {
        SortedKeys sorted;
        for (const QByteArray& key : keys)
            sorted.insert(key);
        return named(ChosenKeys(std::move(sorted)));
    }
};

} // namespace ringmaster
