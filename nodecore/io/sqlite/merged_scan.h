// SPDX-License-Identifier: GPL-3.0-or-later
// Scans records in order of (area, name), from the keyed table and the memory.
//
// This is correct even during a fold. An entry stays in memory until the keyed table is known to contain it,
// and if there is an entry, the scan skips the table's row, whatever version the fold has written there.
// Nothing else may use the memtable or the reader during a scan.
//
// OnDisk is like Durable, but returns the table's row if memory only caches it.
#pragma once

#include "nodecore/io/sqlite/memtable.h"
#include "nodecore/io/sqlite/tables/keyed_reader.h"

namespace ringmaster {

class MergedScan {
public:
    enum class Version { Durable, Latest, OnDisk };

    MergedScan(KeyedReader& reader, const Memtable& memtable, Version version)
        : m_reader(reader)
        , m_memtable(memtable)
        , m_version(version)
    {}
    ~MergedScan()
    {
        if (m_begun)
            m_reader.endScan();
    }
    MergedScan(const MergedScan&) = delete;
    MergedScan& operator=(const MergedScan&) = delete;

    // See KeyedReader::beginScan. Call this once, before next().
    [[nodiscard]] Result<void> begin(Area area, const QByteArray* after, Area last,
                                     const QByteArray& prefix = {});
    // Returns nothing at the end.
    [[nodiscard]] Result<std::optional<Row>> next();

private:
    Result<void> readRow();
    void findEntry(Area area, std::optional<QByteArrayView> after);
    const Value& valueOf(const Memtable::Entry& entry) const
    {
        return m_version == Version::Latest ? entry.latest() : entry.durable();
    }

    KeyedReader& m_reader;
    const Memtable& m_memtable;
    const Version m_version;
    Area m_last = 0;
    QByteArray m_prefix;
    bool m_begun = false;
    std::optional<Row> m_row;                 // next row of the table
    const Memtable::Entry* m_entry = nullptr; // next entry in memory
};

} // namespace ringmaster
