// SPDX-License-Identifier: GPL-3.0-or-later
// Scans records in order of (area, name), from the disk and the memory.
//
// This is correct even during a fold. An entry stays in memory until it is known to be folded, and if there
// is an entry, the scan skips the record on the disk, whatever version the fold has written there. Nothing
// else may use the memtable or the reader during a scan.
//
// OnDisk is like Durable, but returns the record on the disk if memory only caches it.
#pragma once

#include "nodecore/io/sqlite/disk_scan.h"
#include "nodecore/io/sqlite/memtable.h"

namespace ringmaster {

class MergedScan {
public:
    enum class Version { Durable, Latest, OnDisk };

    MergedScan(const DiskView& disk, const Memtable& memtable, Version version)
        : m_disk(viewFor(version, disk))
        , m_memtable(memtable)
        , m_version(version)
    {}

    // Call only one of these, once. See Store::scanPrefix(), Store::sideScan() and Store::sidePage().
    [[nodiscard]] Result<ObjectPage> page(const PrefixScan& wanted);
    [[nodiscard]] Result<std::vector<SideEntry>> sideEntries(SideTable table, const QByteArray& after,
                                                             int max);
    [[nodiscard]] Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max);
    [[nodiscard]] Result<SlotSummary> summaryWithout(Area slot, const QByteArray& key);

private:
    static DiskView viewFor(Version version, DiskView disk)
    {
        if (version == Version::OnDisk)
            disk.cache = nullptr;
        return disk;
    }
    // See DiskScan::begin. Call this once, before next().
    [[nodiscard]] Result<void> begin(Area area, const QByteArray* after, Area last,
                                     const QByteArray& prefix = {});
    [[nodiscard]] Result<void> begin(SideTable table, const QByteArray& after);
    // Returns nothing at the end. Absent records are those that the memory knows not to exist.
    enum class Absent : quint8 { Skipped, Returned };
    [[nodiscard]] Result<std::optional<Row>> next(Absent absent = Absent::Skipped);
    Result<void> readRow();
    Row rowOf(const Memtable::Entry& entry) const;
    void findEntry(Area area, std::optional<QByteArrayView> after);
    const Value& valueOf(const Memtable::Entry& entry) const
    {
        return m_version == Version::Latest ? entry.latest() : entry.durable();
    }

    DiskScan m_disk;
    const Memtable& m_memtable;
    const Version m_version;
    Area m_last = 0;
    QByteArray m_prefix;
    bool m_skipsSoleValues = false;
    qsizetype m_bytesFromDisk = 0;            // also of the rows that entries in memory hide
    std::optional<Row> m_row;                 // next record on the disk
    const Memtable::Entry* m_entry = nullptr; // next entry in memory
};

} // namespace ringmaster
