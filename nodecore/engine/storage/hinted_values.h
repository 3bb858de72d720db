// SPDX-License-Identifier: GPL-3.0-or-later
// The keys for which a hint may hold a value, in order. A range has to name these, and need not name a key
// whose hints have only tombstones, or values that have expired or have been deleted.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/version/version_vector.h"

#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ringmaster {

class HintedValues {
public:
    using HintsByKey = std::map<Key, std::vector<quint64>>;

    // set: encoded and verified; no bytes if it is unknown.
    void add(quint64 hint, const Key& key, const QByteArray& set);
    void remove(quint64 hint);
    // This node has stored a set without a value for the key. Another node may have the hint of that delete.
    void forgetDeleted(const Key& key, const QByteArray& set);
    // A TTL counts from the first call after add(), so no wall clock can end it early.
    void forgetExpired(MonoTime now);

    const HintsByKey& keys() const { return m_keys; }

private:
    struct Hint {
        HintsByKey::iterator key;
        std::vector<Dot> values = {}; // none if the set cannot be read
        std::optional<MonoTime> end = {};
    };

    HintsByKey m_keys;
    std::unordered_map<quint64, Hint> m_hints;
    // The hints in which all values have a TTL, before and after their count has begun.
    std::map<quint64, Duration> m_uncounted;
    std::set<std::pair<MonoTime, quint64>> m_ends;
};

} // namespace ringmaster
