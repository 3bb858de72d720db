// SPDX-License-Identifier: GPL-3.0-or-later
// The reader of a Rehearsal. It answers from memory, and notes what it would have to read from the disk.
#pragma once

#include "nodecore/io/sqlite/disk_reader.h"
#include "nodecore/io/sqlite/merged_scan.h"
#include "nodecore/io/sqlite/side_reader.h"

#include <optional>
#include <vector>

namespace ringmaster {

// The parts of a store that its reads use.
struct StoreContent {
    Memtable& memtable;
    DiskReader& disk;
    const std::vector<SlotSummary>& slots;
};

class RehearsalReader final : public StoreReader {
public:
    struct Misses {
        std::vector<KeyedReader::Name> records;
        std::vector<RangeLoad> ranges;
    };
    // Runs the rehearsal.
    static Misses missesOf(const Rehearsal& reads, const StoreContent& store);

    Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) override;
    Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) override;
    Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords, qsizetype maxBytes) override;
    Result<ObjectPage> scanDisk(const ObjectCursor& from, Slot last, int maxRecords,
                                qsizetype maxBytes) override;
    Result<ObjectPage> scanPrefix(const PrefixScan& wanted) override;
    SlotSummary slotSummary(Slot slot) const override { return m_store.slots[slot.value]; }
    Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) override;
    Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after, int max) override;
    Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max) override;
    Result<SidePage> sideRange(const SideRange& wanted) override;

private:
    using Version = MergedScan::Version;

    explicit RehearsalReader(const StoreContent& store)
        : m_store(store)
    {}
    Result<std::optional<QByteArray>> record(Version version, Area area, const QByteArray& name);
    Result<ObjectPage> page(Version version, const PrefixScan& wanted);
    // Returns read(MergedScan&). rows, bytes: how much to load if that misses something.
    template <class Read>
    auto scanning(Version version, int rows, qsizetype bytes, Read read);

    const StoreContent& m_store;
    Misses m_misses;
};

} // namespace ringmaster
