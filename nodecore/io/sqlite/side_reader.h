// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what has been folded, on a thread beside the owner's. It reports no errors: it returns nothing, and
// the owner meets the error when it reads the same itself.
//
// Opens its connection at the first read. Must be used and destroyed on one thread.
#pragma once

#include "nodecore/io/sqlite/disk_scan.h"
#include "nodecore/io/sqlite/segments/shared_manifest.h"

#include <memory>
#include <optional>

namespace ringmaster {

struct RangeLoad {
    DiskRange range;
    // The load ends a few rows after one of these.
    size_t rows = 0;
    qsizetype bytes = 0;
    std::vector<bool> emptySlots = {}; // from the range's first slot on; see DiskView::isEmptySlot
};

class SideReader {
public:
    struct Source {
        QString path;
        quint64 inode = 0; // of the database, which somebody may move or replace while it is open
        std::shared_ptr<const segments::SharedManifest> manifest;
    };
    static Source sourceAt(const QString& path, std::shared_ptr<const segments::SharedManifest> manifest);

    // The source must outlive this object.
    explicit SideReader(const Source& source)
        : m_source(source)
    {}

    // Returns null if the database cannot be opened.
    KeyedReader* keyedTable();
    std::optional<Value> read(Area area, const QByteArray& name);
    // Ends before a part that cannot be read.
    std::optional<LoadedRange> read(const RangeLoad& load);

private:
    std::optional<LoadedRange> readSide(const DiskRange& range);
    Result<void> scan(const segments::Manifest& manifest, const RangeLoad& load, LoadedRange& loaded);

    const Source& m_source;
    std::unique_ptr<KeyedReader> m_rows; // owns the connection
    std::optional<segments::BlobTables> m_blobs;
    segments::BlockCache m_cache{16};
};

} // namespace ringmaster
