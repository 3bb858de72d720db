// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/change.h"

namespace ringmaster {

quint64 hashOf(const QByteArray& key, const Value& value)
{
    const Result<Key> valid = Key::fromBytes(key);
    return value.present && valid ? recordHash(*valid, value.bytes) : 0;
}

SummaryDelta summaryDelta(const Value& before, SummedUp summedUp, const Value& after, quint64 hashAfter)
{
    const int change = int{after.present && after.live} - (before.present ? summedUp.live : 0);
    // Larger changes mean that the count is wrong until it is recomputed.
    return {.objects = static_cast<qint8>(int{after.present} - int{before.present}),
            .live = static_cast<qint8>(std::clamp(change, -1, 1)),
            .hash = hashAfter - summedUp.hash};
}

SummaryDelta summaryDelta(const QByteArray& key, const Value& before, const Value& after)
{
    return summaryDelta(before, {hashOf(key, before), int{before.live}}, after, hashOf(key, after));
}

SlotSummary totalsOf(const std::vector<SlotSummary>& slots)
{
    SlotSummary totals;
    for (const SlotSummary& slot : slots) {
        totals.objects += slot.objects;
        totals.live += slot.live;
        totals.hash += slot.hash;
    }
    return totals;
}

} // namespace ringmaster
