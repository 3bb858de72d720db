// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/damage/store_copy.h"

#include "nodecore/io/sqlite/segments/cursor.h"
#include "nodecore/io/sqlite/segments/lookup.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Collects records in batches. After a failure it takes no more.
class RecordSink {
public:
    explicit RecordSink(SqliteStore& target)
        : m_target(target)
    {}

    bool hasFailed() const { return !m_outcome; }

    // Leaves out the store's own entries, and names that no store can have written. Also leaves out the
    // index, which may lack rows, and which the node builds anew.
    void add(Area area, const QByteArray& name, const Value& value)
    {
        if (area == ownArea || area == indexArea || area >= areaCount)
            return;
        if (!isSlot(area))
            m_batch.side.push_back({.table = sideTableOf(area), .name = name, .bytes = value.content()});
        else if (Result<Key> key = Key::fromBytes(name))
            m_batch.objects.push_back({.slot = Slot{static_cast<quint16>(area)},
                                       .key = std::move(*key),
                                       .bytes = value.content(),
                                       .live = value.live});
        m_bytes += weightOf(name, value.bytes.size());
        if (m_bytes >= batchBytes)
            m_outcome = flush();
    }

    Result<void> flush()
    {
        WriteBatch batch = std::exchange(m_batch, {});
        m_bytes = 0;
        return m_outcome.and_then([&] {
            return commitNow(
                m_target, [&](Store::WriteDone done) { m_target.write(std::move(batch), std::move(done)); });
        });
    }

private:
    static constexpr qsizetype batchBytes = qsizetype{1} << 20;

    SqliteStore& m_target;
    WriteBatch m_batch;
    qsizetype m_bytes = 0;
    Result<void> m_outcome;
};

// The runs only supply names. Each value comes from a look-up, which knows the newest version.
void copyStripe(segments::BlobTables& blobs, const segments::Stripe& stripe, RecordSink& sink)
{
    constexpr qsizetype cachedBlocks = 64;
    segments::BlockCache cache(cachedBlocks);
    for (const segments::Run& run : stripe.runs) {
        for (segments::RunCursor cursor(blobs, run, {.cache = &cache}); !sink.hasFailed();) {
            if (!cursor.advance())
                continue;
            if (cursor.atEnd())
                break;
            const segments::Place place = cursor.entry().place;
            if (const Result<Value> value = segments::find(blobs, stripe, place, &cache);
                value && value->present)
                sink.add(place.area, place.name.toByteArray(), *value);
        }
    }
}

// After an unreadable page, the scan goes on with the next area. Returns true if it has met none, except in
// the index.
bool copyKeyedTable(Connection& source, RecordSink& sink)
{
    bool isWhole = true;
    for (Area area = 0; area < areaCount; ++area) {
        const QString sql =
            u"SELECT area, name, live, bytes FROM records WHERE area >= %1 ORDER BY area, name"_s.arg(area);
        const Result<void> read = source.forEachRow(sql, [&](const QSqlQuery& row) {
            const Area found = row.value(0).toUInt();
            const QByteArray name = row.value(1).toByteArray();
            sink.add(found, name, {true, row.value(2).toBool(), row.value(3).toByteArray()});
            if (found < areaCount)
                area = std::max(area, found);
            return Result<void>();
        });
        if (read)
            break;
        isWhole &= area == indexArea;
    }
    return isWhole;
}

} // namespace

Result<StoreCopy> copyReadableRecords(Connection& source, const segments::Manifest& manifest,
                                      const LoadedStore& loaded, SqliteStore& target)
{
    RecordSink sink(target);
    // The rows come first, so that one with a damaged name replaces no record of the segments.
    const StoreCopy copy{.lacksRows = !copyKeyedTable(source, sink)};
    segments::BlobTables blobs(source);
    for (const auto& stripe : manifest.stripes) {
        if (stripe->after.place().area != indexArea)
            copyStripe(blobs, *stripe, sink);
    }
    for (const LoadedStore::JournalRow& row : loaded.journal) {
        for (const Change& change : row.changes)
            sink.add(change.area, change.name, change.next);
    }
    return sink.flush().transform([&copy] { return copy; });
}

Result<void> commitNow(SqliteStore& store, const std::function<void(Store::WriteDone)>& write)
{
    Result<void> outcome;
    write([&outcome](Result<void> stored) { outcome = std::move(stored); });
    while (store.pending() > 0) {
        store.workNow();
        store.deliverNow();
    }
    return outcome;
}

} // namespace ringmaster
