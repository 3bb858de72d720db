// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/side_reader.h"

#include "nodecore/io/sqlite/segments/lookup.h"
#include "nodecore/io/sqlite/side_range.h"

#include <QFile>

#include <sys/stat.h>
#include <utility>

namespace ringmaster {

namespace {

quint64 inodeAt(const QString& path)
{
    struct stat file {};
    return ::stat(QFile::encodeName(path).constData(), &file) == 0 ? file.st_ino : 0;
}

} // namespace

SideReader::Source SideReader::sourceAt(const QString& path,
                                        std::shared_ptr<const segments::SharedManifest> manifest)
{
    return {path, inodeAt(path), std::move(manifest)};
}

KeyedReader* SideReader::keyedTable()
{
    if (m_rows || inodeAt(m_source.path) != m_source.inode)
        return m_rows.get();
    auto connection = Connection::open(m_source.path, Connection::Access::ReadOnly);
    if (!connection)
        return nullptr;
    Connection& shared = **connection;
    std::ignore = shared.execute(QStringLiteral("PRAGMA cache_size=128")); // pages; any size is correct
    m_rows = KeyedReader::on(std::move(*connection)).value_or(nullptr);
    if (m_rows)
        m_blobs.emplace(shared);
    return m_rows.get();
}

std::optional<Value> SideReader::read(Area area, const QByteArray& name)
{
    if (keyedTable() == nullptr)
        return std::nullopt;
    Result<Value> value = m_source.manifest->read([&](const segments::Manifest& manifest) {
        if (!segments::isInSegments(area))
            return m_rows->read(area, name);
        return segments::find(*m_blobs, manifest.stripeAt({area, name}), {area, name}, &m_cache);
    });
    return value ? std::optional(std::move(*value)) : std::nullopt;
}

std::optional<LoadedRange> SideReader::read(const RangeLoad& load)
{
    if (keyedTable() == nullptr)
        return std::nullopt;
    if (load.range.side)
        return readSide(load.range);
    LoadedRange loaded;
    std::ignore = m_source.manifest->read([&](const segments::Manifest& manifest) {
        loaded = {.range = load.range};
        return scan(manifest, load, loaded);
    });
    return loaded.isComplete || !loaded.rows.empty() ? std::optional(std::move(loaded)) : std::nullopt;
}

std::optional<LoadedRange> SideReader::readSide(const DiskRange& range)
{
    Result<std::vector<Row>> rows = m_source.manifest->read([&](const segments::Manifest& manifest) {
        return readRange(*m_blobs, m_cache, manifest, *range.side);
    });
    if (!rows)
        return std::nullopt;
    LoadedRange loaded{.range = range, .rows = *std::move(rows), .isComplete = true};
    for (const Row& row : loaded.rows)
        loaded.bytes += weightOf(row.name, row.value);
    return loaded;
}

Result<void> SideReader::scan(const segments::Manifest& manifest, const RangeLoad& load, LoadedRange& loaded)
{
    const segments::Place start = load.range.after.place();
    const auto isEmptySlot = [&](Area slot) {
        return slot - start.area < load.emptySlots.size() && load.emptySlots[slot - start.area];
    };
    DiskScan disk({.rows = *m_rows,
                   .blobs = *m_blobs,
                   .manifest = manifest,
                   .cache = load.range.isCheck ? nullptr : &m_cache,
                   .isEmptySlot = isEmptySlot});
    const QByteArray after = start.name.toByteArray();
    disk.skipSoleValues(load.range.skipsSoleValues);
    disk.begin(start.area, &after, load.range.last, load.range.prefix);
    constexpr qsizetype bytesPerTransaction = 32 * 1024;
    qsizetype pausedAt = 0;
    // A page ends when MergedScan has the record after it, and has read the row after that.
    for (int rowsAhead = 2; rowsAhead > 0;) {
        rowsAhead -= loaded.rows.size() >= load.rows || loaded.bytes >= load.bytes ? 1 : 0;
        Result<std::optional<Row>> row = disk.next();
        if (!row)
            return std::unexpected(row.error());
        loaded.isComplete = !*row;
        if (loaded.isComplete)
            break;
        // Names in the keyed table have no checksum, and a search among unsorted rows would miss sound ones.
        if (placeOfRow(**row) <= (loaded.rows.empty() ? start : placeOfRow(loaded.rows.back()))) {
            loaded.rows.clear();
            break;
        }
        loaded.bytes += (*row)->name.size() + (*row)->value.bytes.size();
        loaded.rows.push_back(std::move(**row));
        if (loaded.bytes - pausedAt >= bytesPerTransaction) {
            disk.pauseAfter(loaded.rows.back());
            pausedAt = loaded.bytes;
        }
    }
    return {};
}

} // namespace ringmaster
