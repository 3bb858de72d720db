// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/inspection/hot_spots.h"

namespace ringmaster {

void HotSpotCounter::count(const Key& key, Slot slot, MonoTime now)
{
    const qint64 number = (now - m_began) / period;
    Period& present = m_periods[static_cast<size_t>(number) % m_periods.size()];
    if (present.number != number)
        present = {number};
    present.keys.add(key);
    present.slots.add(slot);
}

HotSpots HotSpotCounter::hotSpots(MonoTime now) const
{
    const qint64 oldest = std::max<qint64>(0, (now - m_began) / period - 1);
    std::vector<FrequentItems<Key>> keys;
    std::vector<FrequentItems<Slot>> slots;
    for (const Period& each : m_periods) {
        if (each.number < oldest)
            continue;
        keys.push_back(each.keys.summary());
        slots.push_back(each.slots.summary());
    }
    return {now - (m_began + oldest * period), mergedFrequentItems(keys, counters),
            mergedFrequentItems(slots, counters)};
}

} // namespace ringmaster
