// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that an act is meant for: all keys with a prefix, or keys that are named one by one.
#pragma once

#include "ui/flows/bulk/chosen_keys.h"

#include <optional>

namespace ringmaster {

struct KeyChoice {
    QByteArray prefix = {};              // empty: all keys of the cluster
    std::optional<qint64> count = {};    // of the keys with the prefix, if known; a deletion counts again
    std::optional<ChosenKeys> keys = {}; // if set, prefix and count are ignored

    static KeyChoice withPrefix(const QByteArray& prefix, std::optional<qint64> count = {})
    {
        return {.prefix = prefix, .count = count};
    }
    static KeyChoice named(ChosenKeys keys) { return {.keys = std::move(keys)}; }
    // Chooses no key if the keys take more than PackedKeys::mostBytes.
    static KeyChoice named(const QList<QByteArray>& keys)
    {
        PackedKeys packed;
        return named(packed.append(keys) ? ChosenKeys(std::move(packed)) : ChosenKeys());
    }
};

} // namespace ringmaster
