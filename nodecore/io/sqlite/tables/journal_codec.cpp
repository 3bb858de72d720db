// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/journal_codec.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/sqlite/tables/own_entries.h"

namespace ringmaster {

namespace {

constexpr quint8 rowFormat = 1;
constexpr quint8 presentFlag = 1;
constexpr quint8 liveFlag = 2;
constexpr quint8 patchedFlag = 4;

quint8 packedCounts(const SummaryDelta& delta)
{
    return static_cast<quint8>((delta.objects + 1) * 3 + (delta.live + 1));
}

quint64 checksumWith(quint64 checksum, const Change& change, qsizetype storedBytes, bool isPatched)
{
    const Value& value = change.next;
    const quint64 size = value.present ? static_cast<quint64>(2 * storedBytes + 2 + value.live) : 0;
    quint64 numbers = change.area | size << 32 | quint64{isPatched} << 63;
    if (isSlot(change.area))
        numbers = (numbers | quint64{packedCounts(change.delta)} << 24) ^ change.delta.hash;
    return checksumOf(change.name, checksum ^ numbers);
}

Change sealOf(quint64 checksum)
{
    ByteWriter to;
    to.u64(checksum);
    return {
        .area = ownArea, .name = own_entry::seal, .next = {.present = true, .bytes = to.take()}, .delta = {}};
}

// Returns false if the row has a seal that does not match it.
bool removeSeal(std::vector<Change>& changes)
{
    if (changes.empty() || changes.back().area != ownArea || changes.back().name != own_entry::seal)
        return true;
    const Change seal = std::move(changes.back());
    changes.pop_back();
    quint64 checksum = 0;
    for (const Change& change : changes)
        checksum = checksumWith(checksum, change, change.next.bytes.size(), change.isPatched);
    return seal == sealOf(checksum);
}

Change decodeChange(ByteReader& from)
{
    Change change;
    const quint64 area = from.varint();
    if (area >= areaCount)
        from.fail();
    change.area = static_cast<Area>(area);
    change.name = from.bytes(isSlot(change.area) ? Key::maxBytes : maxBatchBytes);
    const quint8 flags = from.u8();
    change.next.present = flags & presentFlag;
    change.next.live = flags & liveFlag;
    change.isPatched = change.next.present && (flags & patchedFlag) != 0;
    if (change.next.present)
        change.next.bytes = from.bytes(maxBatchBytes);
    if (!isSlot(change.area))
        return change;
    const quint8 counts = from.u8();
    if (change.name.isEmpty() || counts > 8)
        from.fail();
    change.delta.objects = static_cast<qint8>(counts / 3 - 1);
    change.delta.live = static_cast<qint8>(counts % 3 - 1);
    change.delta.hash = from.u64();
    return change;
}

} // namespace

JournalEncoder::JournalEncoder(qsizetype sizeHint)
    : m_row(sizeHint)
{
    m_row.u8(rowFormat);
}

void JournalEncoder::add(const Change& change, QByteArrayView patch)
{
    const bool isPatched = !patch.isEmpty();
    const QByteArrayView stored = isPatched ? patch : QByteArrayView(change.next.bytes);
    m_row.varint(change.area);
    m_row.bytes(change.name);
    const quint8 live = change.next.live ? liveFlag : quint8{0};
    m_row.u8(change.next.present ? presentFlag | live | (isPatched ? patchedFlag : 0) : quint8{0});
    if (change.next.present)
        m_row.bytes(stored);
    if (isSlot(change.area)) {
        m_row.u8(packedCounts(change.delta));
        m_row.u64(change.delta.hash);
    }
    m_checksum = checksumWith(m_checksum, change, stored.size(), isPatched);
    ++m_changes;
}

QByteArray JournalEncoder::take()
{
    add(sealOf(m_checksum));
    return m_row.take();
}

Result<std::vector<Change>> decodeJournalRow(QByteArrayView row)
{
    ByteReader from(row);
    std::vector<Change> changes;
    if (from.u8() != rowFormat)
        from.fail();
    while (!from.failed() && from.remaining() > 0)
        changes.push_back(decodeChange(from));
    if (from.failed() || !removeSeal(changes)) {
        return failure(ErrorCode::Damaged,
                       QStringLiteral("A row of the journal (%1 bytes) cannot be read.").arg(row.size()));
    }
    return changes;
}

} // namespace ringmaster
