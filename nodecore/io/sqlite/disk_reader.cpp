// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/disk_reader.h"

#include "nodecore/io/os/wait_watch.h"
#include "nodecore/io/sqlite/segments/lookup.h"
#include "nodecore/io/sqlite/side_range.h"

namespace ringmaster {

Result<std::unique_ptr<DiskReader>> DiskReader::on(std::unique_ptr<Connection> connection)
{
    Connection& shared = *connection;
    // Only the few inner pages of the B-tree are read repeatedly. A small cache is faster, because it reuses
    // buffers that the processor's cache still holds.
    std::ignore = shared.execute(QStringLiteral("PRAGMA cache_size=48")); // pages; any size is correct
    Result<std::unique_ptr<KeyedReader>> rows = KeyedReader::on(std::move(connection));
    if (!rows)
        return std::unexpected(rows.error());
    std::unique_ptr<DiskReader> made(new DiskReader(std::move(*rows), shared));
    Result<segments::Manifest> manifest = segments::loadManifest(made->m_blobs);
    if (!manifest)
        return std::unexpected(manifest.error());
    made->m_manifest = std::make_shared<segments::SharedManifest>(std::move(*manifest));
    return made;
}

Result<Value> DiskReader::read(Area area, const QByteArray& name)
{
    return m_manifest->read([&](const segments::Manifest& manifest) { return readIn(manifest, area, name); });
}

Result<std::vector<Row>> DiskReader::read(const SideRange& range)
{
    if (const LoadedRange* const loaded = m_loaded.find(range))
        return loaded->rows;
    const WaitWatch watch;
    Result<std::vector<Row>> rows = m_manifest->read(
        [&](const segments::Manifest& manifest) { return readRange(m_blobs, m_ranged, manifest, range); });
    m_gauge.add(watch.waited());
    return rows;
}

Result<Value> DiskReader::readIn(const segments::Manifest& manifest, Area area, const QByteArray& name)
{
    const segments::Place place{area, name};
    if (!mayHold(manifest, place)) {
        ++m_counters.savedReads;
        return Value();
    }
    if (std::optional<Value> loaded = m_loaded.find(place))
        return std::move(*loaded);
    const WaitWatch watch;
    Result<Value> value = segments::isInSegments(area)
                              ? segments::find(m_blobs, manifest.stripeAt(place), place, &m_searched)
                              : m_rows->read(area, name);
    if (!value)
        return failure(ErrorCode::Damaged, value.error().message);
    count(*value, watch.waited());
    return value;
}

bool DiskReader::mayHold(const segments::Manifest& manifest, segments::Place place) const
{
    return segments::isInSegments(place.area) ? segments::mayHold(manifest.stripeAt(place), place)
                                              : m_names.mayContain(place.area, place.name);
}

std::optional<Value> DiskReader::peek(Area area, const QByteArray& name) const
{
    return mayHold(*m_manifest->current(), {area, name}) ? m_loaded.find(segments::Place{area, name})
                                                         : Value();
}

DiskView DiskReader::viewOf(const segments::Manifest& manifest, const std::vector<SlotSummary>& slots)
{
    return {.rows = *m_rows,
            .blobs = m_blobs,
            .manifest = manifest,
            .cache = &m_scanned,
            .isEmptySlot = [&slots](Area slot) { return slots[slot].objects == 0; },
            .loaded = &m_loaded};
}

void DiskReader::count(const Value& value, DiskGauge::Wait waited)
{
    ++m_counters.diskReads;
    m_counters.vainReads += value.present ? 0 : 1;
    m_gauge.add(waited);
}

void DiskReader::countPreloaded(const Value& value, DiskGauge::Wait waited)
{
    ++m_counters.parallelReads;
    count(value, waited);
}

void DiskReader::noteWritten(Area area, QByteArrayView name)
{
    // Nearly all votes go before their fold, and each name would cost its key's next vote a read. The others
    // are added with their fold.
    if (area != areaOf(SideTable::Votes))
        m_names.add(area, name);
}

StoreCounters DiskReader::counters() const
{
    StoreCounters counters = m_counters;
    counters.filterBytes = m_names.bytes();
    for (const auto manifest = m_manifest->current(); const auto& stripe : manifest->stripes) {
        for (const segments::Run& run : stripe->runs) {
            for (const segments::Segment& segment : run.segments)
                counters.filterBytes += static_cast<quint64>(segment.filter().size());
        }
    }
    return counters;
}

} // namespace ringmaster
