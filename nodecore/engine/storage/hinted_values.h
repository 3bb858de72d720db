// SPDX-License-Identifier: GPL-3.0-or-later
// The keys for which a hint may hold a value, in order. A range has to name these, and need not name a key
// whose hints have only tombstones or values that have expired.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <map>
#include <optional>
#include <unordered_map>

namespace ringmaster {

class HintedValues {
public:
    // set: encoded and verified; no bytes if it is unknown.
    void add(quint64 hint, const Key& key, const QByteArray& set);
    void remove(quint64 hint);
    // A TTL counts from the first call after add(), so no wall clock can end it early.
    void forgetExpired(MonoTime now);

    // With the number of such hints.
    const std::map<Key, int>& keys() const { return m_keys; }

private:
    struct Countdown {
        Duration ttl;
        std::optional<MonoTime> end;
    };

    std::map<Key, int> m_keys;
    std::unordered_map<quint64, std::map<Key, int>::iterator> m_hints;
    std::map<quint64, Countdown> m_expiring; // of the hints in which all values have a TTL
};

} // namespace ringmaster
