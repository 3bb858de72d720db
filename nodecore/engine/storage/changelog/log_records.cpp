// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/changelog/log_records.h"

#include "nodecore/engine/version/checksum.h"

namespace ringmaster {

namespace {

// The entry's name, fields and checksum, and the store's bytes for a record.
constexpr quint64 entryOverhead = 48;

} // namespace

QByteArray withLogChecksum(ByteWriter& record, quint64 seed)
{
    record.u64(checksumOf(record.result(), seed));
    return record.take();
}

ByteReader checkedLogReader(QByteArrayView record, quint64 seed)
{
    constexpr qsizetype checksumBytes = sizeof(quint64);
    if (record.size() >= checksumBytes) {
        const QByteArrayView content = record.chopped(checksumBytes);
        if (ByteReader(record.last(checksumBytes)).u64() == checksumOf(content, seed))
            return ByteReader(content);
    }
    ByteReader failed(QByteArrayView{});
    failed.fail();
    return failed;
}

QByteArray LogBounds::encoded() const
{
    ByteWriter to;
    for (const LogMark& mark : {oldest, end}) {
        to.varint(mark.number);
        to.varint(mark.offset);
    }
    return withLogChecksum(to);
}

std::optional<LogBounds> LogBounds::decode(QByteArrayView bytes)
{
    ByteReader from = checkedLogReader(bytes);
    const LogBounds bounds{.oldest = {from.varint(), from.varint()}, .end = {from.varint(), from.varint()}};
    return from.finished() ? std::optional(bounds) : std::nullopt;
}

quint64 ChangeEntry::cost() const
{
    return entryOverhead + static_cast<quint64>(key.bytes().size() + set.size());
}

QByteArray ChangeEntry::encoded(quint64 logId) const
{
    ByteWriter to(static_cast<qsizetype>(cost()));
    to.varint(at.offset);
    to.u16(slot.value);
    to.bytes(key.bytes());
    to.bytes(set);
    return withLogChecksum(to, logId + at.number);
}

std::optional<ChangeEntry> ChangeEntry::decode(QByteArrayView bytes, quint64 logId, quint64 number)
{
    ByteReader from = checkedLogReader(bytes, logId + number);
    const quint64 offset = from.varint();
    const Slot slot{from.u16()};
    Result<Key> key = Key::fromBytes(from.bytes(Key::maxBytes));
    QByteArray set = from.bytes(bytes.size());
    if (!key || !from.finished())
        return std::nullopt;
    return ChangeEntry{.at = {number, offset}, .slot = slot, .key = std::move(*key), .set = std::move(set)};
}

QByteArray ChangeEntry::nameOf(quint64 number)
{
    ByteWriter to(sizeof number);
    to.u64(number);
    return to.take();
}

} // namespace ringmaster
