// SPDX-License-Identifier: GPL-3.0-or-later
// The keys and slots that clients have asked for most often lately. On the node's thread.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/node/inspection/space_saving.h"

namespace ringmaster {

struct HotSpots {
    Duration covered{0}; // the time in which these requests were counted; it ends now
    FrequentItems<Key> keys;
    FrequentItems<Slot> slots;
};

// Counts in periods, and remembers the present period and the one before it.
class HotSpotCounter {
public:
    static constexpr size_t counters = 64;
    static constexpr Duration period = std::chrono::seconds(15);

    explicit HotSpotCounter(MonoTime now)
        : m_began(now)
    {}

    void count(const Key& key, Slot slot, MonoTime now);
    HotSpots hotSpots(MonoTime now) const;

private:
    struct Period {
        qint64 number = 0; // since m_began
        SpaceSaving<Key, counters> keys = {};
        SpaceSaving<Slot, counters> slots = {};
    };

    MonoTime m_began;
    std::array<Period, 2> m_periods; // the even and the odd one
};

} // namespace ringmaster
