// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/preloader.h"

#include <algorithm>
#include <optional>

namespace ringmaster {

namespace {

struct SlotRun {
    Slot last;
    quint64 objects = 0; // of all its slots
    quint64 wanted = 0;  // of the scanned ones
};

// REQUIRES: `first` is scanned.
SlotRun runFrom(Slot first, const StoreReader& reader, const SlotScans& scans)
{
    constexpr quint64 widestGap = 32; // objects; about one block
    SlotRun run{.last = first};
    quint64 gap = 0;
    for (int at = first.value;
         at <= scans.last.value && gap <= widestGap && std::cmp_less(run.wanted, scans.maxRecords); ++at) {
        const Slot slot{static_cast<quint16>(at)};
        const quint64 objects = reader.slotSummary(slot).objects;
        gap += objects;
        if (scans.isScanned(slot))
            run = {slot, run.objects + std::exchange(gap, 0), run.wanted + objects};
    }
    return run;
}

bool hasBudget(const SlotScans& scans)
{
    return scans.maxRecords > 0 && scans.maxBytes > 0;
}

// Takes the run's records off the budget; if they are not loaded yet, by the slots' summaries.
void rehearseRun(StoreReader& reader, const ObjectCursor& from, const SlotRun& run, SlotScans& scans)
{
    const int inGaps = static_cast<int>(run.objects - run.wanted);
    for (std::optional cursor = from; cursor && hasBudget(scans);) {
        Result<ObjectPage> page = reader.scan(*cursor, run.last, scans.maxRecords + inGaps, scans.maxBytes);
        if (!page) {
            scans.maxRecords -= static_cast<int>(std::min(run.wanted, quint64(scans.maxRecords)));
            return;
        }
        for (const ObjectRecord& record : page->records) {
            if (!scans.isScanned(record.slot))
                continue;
            --scans.maxRecords;
            scans.maxBytes -= record.bytes.size();
            if (scans.rehearseRecord)
                scans.rehearseRecord(record);
        }
        cursor = std::move(page->next);
    }
}

} // namespace

void Preloader::scan(const PrefixScan& wanted, std::function<void(Result<ObjectPage>)> done) const
{
    load([wanted](StoreReader& reader) { std::ignore = reader.scanPrefix(wanted); },
         [this, wanted, done = std::move(done)] { done(m_store.scanPrefix(wanted)); });
}

void rehearseScans(StoreReader& reader, SlotScans scans)
{
    for (int at = scans.from.slot.value; at <= scans.last.value && hasBudget(scans); ++at) {
        const Slot slot{static_cast<quint16>(at)};
        if (!scans.isScanned(slot))
            continue;
        const SlotRun run = runFrom(slot, reader, scans);
        rehearseRun(reader, slot == scans.from.slot ? scans.from : ObjectCursor{slot, std::nullopt}, run,
                    scans);
        at = run.last.value;
    }
}

} // namespace ringmaster
