// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>

namespace ringmaster {

std::vector<Slot> tokenSlots(const HashRing& a, const HashRing& b)
{
    std::vector<Slot> ends;
    ends.reserve(a.tokens().size() + b.tokens().size());
    for (const HashRing* ring : {&a, &b}) {
        for (const Token& token : ring->tokens())
            ends.push_back(token.slot);
    }
    std::sort(ends.begin(), ends.end());
    ends.erase(std::unique(ends.begin(), ends.end()), ends.end());
    return ends;
}

std::vector<SlotRange> commonRanges(const HashRing& a, const HashRing& b)
{
    std::vector<Slot> ends = tokenSlots(a, b);
    if (ends.empty() || ends.back() != lastSlot)
        ends.push_back(lastSlot);
    std::vector<SlotRange> ranges;
    ranges.reserve(ends.size());
    quint16 first = 0;
    for (const Slot end : ends) {
        ranges.push_back(SlotRange{Slot{first}, end});
        first = static_cast<quint16>(end.value + 1);
    }
    return ranges;
}

std::vector<SlotRange> replicaRanges(const HashRing& ring)
{
    return commonRanges(ring, HashRing());
}

} // namespace ringmaster
