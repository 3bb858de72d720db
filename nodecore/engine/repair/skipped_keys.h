// SPDX-License-Identifier: GPL-3.0-or-later
// Keys that repair skips because their replicas cannot be merged, usually because the key would have too many
// siblings.
//
// A skipped key is logged once, counted, and retried after a pause that doubles each time. The first pause is
// short, because the message may just have been damaged on its way. The key is resolved by a client that
// reads it and writes or deletes it with the context of that read.
//
// A plain value; time is passed in. Remembers at most maxRemembered keys.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <functional>
#include <map>
#include <vector>

namespace ringmaster {

class SkippedKeys {
public:
    static constexpr Duration firstPause = std::chrono::seconds(10);
    static constexpr Duration maxPause = std::chrono::minutes(5);
    static constexpr size_t maxRemembered = 1000;

    // onSkipped: called for each key that is not remembered yet.
    explicit SkippedKeys(std::function<void(const Key&, const QString& why)> onSkipped)
        : m_onSkipped(std::move(onSkipped))
    {}

    // held: recordHash of this node's copy; 0 if there is none.
    void skip(const Key& key, quint64 held, const QString& why, MonoTime now);
    // True if the key's pause has not ended and this node's copy has not changed.
    bool isPaused(const Key& key, quint64 held, MonoTime now) const;
    // Forgets keys that have not been skipped for a while: their replicas have been merged.
    void removeExpired(MonoTime now);

    size_t count() const { return m_keys.size(); }
    std::vector<Key> first(size_t max) const;

private:
    std::function<void(const Key&, const QString&)> m_onSkipped;
    struct Skipped {
        quint64 held = 0;
        MonoTime when; // skipped last
        Duration pause{0};
    };
    std::map<Key, Skipped> m_keys;
};

} // namespace ringmaster
