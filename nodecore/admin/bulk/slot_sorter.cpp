// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/slot_sorter.h"

#include "nodecore/base/md5.h"
#include "nodecore/io/os/blocks.h"
#include "nodecore/protocol/bulk_format.h"

#include <QDir>

#include <algorithm>
#include <sys/resource.h>

namespace ringmaster {

namespace {

constexpr size_t sorterBuckets = 1024;
constexpr qint64 mostBucketBytes = qint64{4} << 20;
constexpr qint64 frequentFrom = 32; // records in a slot, beyond twice the average

//   record = slot:2, key:bytes, line:var, strict:1, counted at:var, values:var, [value:bytes, type:bytes,
//   TTL:var, end:var]...
void writeSortedRecord(ByteWriter& to, Slot slot, const Record& record)
{
    to.u16(slot.value);
    to.bytes(record.key);
    to.varint(static_cast<quint64>(record.line));
    to.u8(record.isStrict ? 1 : 0);
    to.varint(static_cast<quint64>(record.countedAtMs));
    to.varint(static_cast<quint64>(record.values.size()));
    for (qsizetype at = 0; at < record.values.size(); ++at) {
        const auto [bytes, contentType, ttl, expiresMs] = record.whole(at);
        to.bytes(bytes);
        to.bytes(contentType);
        to.varint(static_cast<quint64>(ttl.count()));
        to.varint(static_cast<quint64>(expiresMs));
    }
}

// Reads what follows the key; only passes over it if `record` is null.
void readSortedRecord(ByteReader& from, Record* record)
{
    const auto line = static_cast<qint64>(from.varint());
    const bool isStrict = from.u8() != 0;
    const auto countedAtMs = static_cast<qint64>(from.varint());
    if (record != nullptr) {
        record->line = line;
        record->isStrict = isStrict;
        record->countedAtMs = countedAtMs;
    }
    for (quint64 left = from.varint(); left > 0 && !from.failed(); --left) {
        const QByteArrayView bytes = from.view(from.remaining());
        const QByteArrayView type = from.view(from.remaining());
        const std::chrono::seconds ttl(from.varint());
        const auto end = static_cast<qint64>(from.varint());
        if (record != nullptr)
            record->append({bytes.toByteArray(), type.toByteArray(), ttl, end});
    }
}

} // namespace

SlotSorter::SlotSorter(Options options)
    : m_options(std::move(options))
    , m_file(QDir(m_options.folder).filePath(QStringLiteral("ringmaster-import")))
    , m_buckets(sorterBuckets)
{
    m_options.mostBytes = std::min(m_options.mostBytes, freeBytesAt(m_options.folder) / 4);
    // A write beyond `ulimit -f` would end the process.
    if (rlimit limit{};
        ::getrlimit(RLIMIT_FSIZE, &limit) == 0 && std::cmp_less(limit.rlim_cur, m_options.mostBytes))
        m_options.mostBytes = static_cast<qint64>(limit.rlim_cur);
    for (size_t i = 0; i < m_options.lanes; ++i)
        m_lanes.push_back({i * sorterBuckets / m_options.lanes, (i + 1) * sorterBuckets / m_options.lanes});
}

void SlotSorter::add(const Record& record)
{
    const Slot slot = slotOf(Position{md5Start(record.key)});
    Bucket& bucket = m_buckets[slot.value / (slotCount / sorterBuckets)];
    writeSortedRecord(bucket.newest, slot, record);
    ++m_size;
    m_hasFrequentKey |= ++m_recordsInSlot[slot.value] > frequentFrom + 2 * m_size / slotCount;
    if (bucket.newest.size() >= m_options.pieceBytes)
        store(bucket);
}

// Qt's buffer is left out, because after a failed write it would also fail the reads.
void SlotSorter::store(Bucket& bucket)
{
    const Piece piece{m_fileBytes, bucket.newest.size()};
    const bool isStored =
        piece.offset + piece.size <= m_options.mostBytes && bucket.bytes + piece.size <= mostBucketBytes &&
        (m_file.isOpen() || static_cast<QFile&>(m_file).open(QIODevice::ReadWrite | QIODevice::Unbuffered)) &&
        m_file.seek(piece.offset) && m_file.write(bucket.newest.result()) == piece.size;
    m_isFull |= !isStored;
    if (!isStored)
        return;
    m_fileBytes += piece.size;
    bucket.stored.push_back(piece);
    bucket.bytes += piece.size;
    bucket.newest = ByteWriter(m_options.pieceBytes * 5 / 4);
}

bool SlotSorter::loadNextBucket(Lane& lane)
{
    Bucket bucket = std::move(m_buckets[lane.nextBucket++]);
    lane.bytes.resize(bucket.bytes);
    for (char* to = lane.bytes.data(); const Piece& piece : bucket.stored) {
        if (!m_file.seek(piece.offset) || m_file.read(to, piece.size) != piece.size)
            return false;
        to += piece.size;
    }
    lane.bytes += bucket.newest.result();
    ByteReader from(lane.bytes);
    while (from.remaining() > 0 && !from.failed()) {
        lane.waiting.push_back(
            {from.u16(), from.view(Key::maxBytes), QByteArrayView(lane.bytes).last(from.remaining())});
        readSortedRecord(from, nullptr);
    }
    std::ranges::sort(lane.waiting, std::greater(), [](const Place& place) {
        return std::tuple(place.slot, std::string_view(place.key.begin(), place.key.end()),
                          place.rest.data());
    });
    return !from.failed();
}

Result<Record> SlotSorter::take()
{
    while (!m_lanes.empty()) {
        const auto lane = m_lanes.begin() + static_cast<ptrdiff_t>(m_taken / maxBulkEntries % m_lanes.size());
        if (!lane->waiting.empty()) {
            Record record{lane->waiting.back().key.toByteArray(), {}};
            ByteReader from(lane->waiting.back().rest);
            readSortedRecord(from, &record);
            lane->waiting.pop_back();
            --m_size;
            ++m_taken;
            return record;
        }
        if (lane->nextBucket == lane->endBucket)
            m_lanes.erase(lane);
        else if (!loadNextBucket(*lane))
            break;
    }
    return failure(ErrorCode::Damaged,
                   QStringLiteral("The temporary file in %1 cannot be read.").arg(m_options.folder));
}

} // namespace ringmaster
