// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what has been folded, from segments or from the keyed table, with a read-only connection. Filters in
// memory answer for most records that do not exist. Used by the owner's thread.
#pragma once

#include "nodecore/io/sqlite/disk_gauge.h"
#include "nodecore/io/sqlite/disk_scan.h"
#include "nodecore/io/sqlite/segments/shared_manifest.h"
#include "nodecore/io/sqlite/store_counters.h"
#include "nodecore/io/sqlite/stored_names.h"

namespace ringmaster {

class DiskReader {
public:
    // Loads the manifest. Returns Damaged if it cannot be read.
    [[nodiscard]] static Result<std::unique_ptr<DiskReader>> on(std::unique_ptr<Connection> connection);

    // Returns a Value with present = false if there is no record, and Damaged if it cannot be read.
    [[nodiscard]] Result<Value> read(Area area, const QByteArray& name);
    [[nodiscard]] Result<std::vector<Row>> read(const SideRange& range);
    // Returns the Result of attempt(DiskView), which may be repeated.
    template <class Attempt>
    auto view(const std::vector<SlotSummary>& slots, Attempt attempt)
    {
        return m_manifest->read(
            [&](const segments::Manifest& manifest) { return attempt(viewOf(manifest, slots)); });
    }
    DiskView viewOf(const segments::Manifest& manifest, const std::vector<SlotSummary>& slots);

    // For Preloads. peek() returns what read() would, if that needs no disk.
    std::optional<Value> peek(Area area, const QByteArray& name) const;
    LoadedRanges& loaded() { return m_loaded; }
    void countPreloaded(const Value& value, DiskGauge::Wait waited);
    void countWait(DiskGauge::Wait waited) { m_gauge.add(waited); }
    const DiskGauge& gauge() const { return m_gauge; }

    // The filter of the keyed table; see StoredNames.
    void noteWritten(Area area, QByteArrayView name);
    [[nodiscard]] bool fillFilter(const Memtable& memtable) { return m_names.fillSome(memtable, *m_rows); }
    StoredNames& storedNames() { return m_names; }

    const std::shared_ptr<segments::SharedManifest>& manifest() const { return m_manifest; }
    // Only those of reads and filters.
    StoreCounters counters() const;

private:
    DiskReader(std::unique_ptr<KeyedReader> rows, Connection& connection)
        : m_rows(std::move(rows))
        , m_blobs(connection)
    {}
    Result<Value> readIn(const segments::Manifest& manifest, Area area, const QByteArray& name);
    bool mayHold(const segments::Manifest& manifest, segments::Place place) const;
    void count(const Value& value, DiskGauge::Wait waited);

    std::unique_ptr<KeyedReader> m_rows; // owns the connection
    segments::BlobTables m_blobs;
    std::shared_ptr<segments::SharedManifest> m_manifest;
    // A block spans many slots, and scans often go slot by slot.
    segments::BlockCache m_scanned{64};
    // Imports, restores and repairs read neighbouring records one by one. Random reads would displace the
    // blocks of scans, so single reads have their own cache.
    segments::BlockCache m_searched{16};
    // A page of the index reads a block of each run, and the next page goes on in the same blocks.
    segments::BlockCache m_ranged{64};
    StoredNames m_names;
    LoadedRanges m_loaded;
    DiskGauge m_gauge;
    StoreCounters m_counters;
};

} // namespace ringmaster
