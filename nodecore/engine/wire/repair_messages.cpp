// SPDX-License-Identifier: GPL-3.0-or-later
// Messages of anti-entropy, hinted handoff and reaping.
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message_codecs.h"

namespace ringmaster::wire {

void write(ByteWriter& to, const TreeRequest& m)
{
    writeRequestId(to, m.id);
    to.bytes(m.ringDigest);
    to.u8(m.level);
    writeList(to, m.indices, [&to](quint16 index) { to.u16(index); });
}

TreeRequest read(ByteReader& from, std::in_place_type_t<TreeRequest>)
{
    const auto index = [](ByteReader& reader) { return reader.u16(); };
    return {readRequestId(from), from.bytes(64), from.u8(), readList<quint16>(from, 2, maxTreeNodes, index)};
}

void write(ByteWriter& to, const TreeReply& m)
{
    writeReplyTo(to, m.to);
    to.u8(m.sameRing ? 1 : 0);
    writeList(to, m.hashes, [&to](quint64 hash) { to.u64(hash); });
}

TreeReply read(ByteReader& from, std::in_place_type_t<TreeReply>)
{
    const auto hash = [](ByteReader& reader) { return reader.u64(); };
    return {readReplyTo(from), readFlag(from), readList<quint64>(from, 8, maxTreeNodes * 16, hash)};
}

void write(ByteWriter& to, const SlotsRequest& m)
{
    writeRequestId(to, m.id);
    to.varint(m.held);
    to.u32(m.slotsLeft);
    to.u16(m.enoughItems);
    writeList(to, m.slots, [&to](const SlotsRequest::Item& item) {
        to.u16(item.slot.value);
        to.u8(item.wantsObjects ? 1 : 0);
        writeOptionalKey(to, item.after);
    });
}

SlotsRequest read(ByteReader& from, std::in_place_type_t<SlotsRequest>)
{
    const auto item = [](ByteReader& reader) {
        return SlotsRequest::Item{Slot{reader.u16()}, readFlag(reader), readOptionalKey(reader)};
    };
    return {readRequestId(from), from.varint(), from.u32(), from.u16(),
            readList<SlotsRequest::Item>(from, 4, maxSlotsAsked, item)};
}

void write(ByteWriter& to, const SlotsReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    to.u16(m.complete);
    writeOptionalKey(to, m.upTo);
    writeList(to, m.items, [&to](const SlotsReply::Item& item) {
        to.u16(item.slot.value);
        writeKey(to, item.key);
        to.u64(item.hash);
        to.bytes(item.set);
    });
}

SlotsReply read(ByteReader& from, std::in_place_type_t<SlotsReply>)
{
    constexpr qsizetype leastItemBytes = 13;
    const auto item = [](ByteReader& reader) {
        return SlotsReply::Item{Slot{reader.u16()}, readKey(reader), reader.u64(), reader.bytes(maxSetBytes)};
    };
    return {readReplyTo(from), readError(from), from.u16(), readOptionalKey(from),
            readList<SlotsReply::Item>(from, leastItemBytes, maxSlotItems, item)};
}

namespace {

void writeSyncItems(ByteWriter& to, const std::vector<SyncRequest::Item>& items)
{
    writeList(to, items, [&to](const SyncRequest::Item& item) {
        writeKey(to, item.key);
        to.bytes(item.set);
    });
}

std::vector<SyncRequest::Item> readSyncItems(ByteReader& from)
{
    constexpr qsizetype leastItemBytes = 3;
    const auto item = [](ByteReader& reader) {
        return SyncRequest::Item{readKey(reader), reader.bytes(maxSetBytes)};
    };
    return readList<SyncRequest::Item>(from, leastItemBytes, maxSyncItems, item);
}

} // namespace

void write(ByteWriter& to, const SyncRequest& m)
{
    writeRequestId(to, m.id);
    writeSyncItems(to, m.items);
}

SyncRequest read(ByteReader& from, std::in_place_type_t<SyncRequest>)
{
    return {readRequestId(from), readSyncItems(from)};
}

namespace {

void writeNumbers(ByteWriter& to, const std::vector<quint16>& numbers)
{
    writeList(to, numbers, [&to](quint16 number) { to.u16(number); });
}

std::vector<quint16> readNumbers(ByteReader& from)
{
    return readList<quint16>(from, 2, maxSyncItems, [](ByteReader& reader) { return reader.u16(); });
}

} // namespace

void write(ByteWriter& to, const SyncReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    to.u16(m.complete);
    writeNumbers(to, m.skipped);
    writeSyncItems(to, m.items);
}

SyncReply read(ByteReader& from, std::in_place_type_t<SyncReply>)
{
    return {readReplyTo(from), readError(from), from.u16(), readNumbers(from), readSyncItems(from)};
}

void write(ByteWriter& to, const HandoffRequest& m)
{
    writeRequestId(to, m.id);
    writeSyncItems(to, m.items);
}

HandoffRequest read(ByteReader& from, std::in_place_type_t<HandoffRequest>)
{
    return {readRequestId(from), readSyncItems(from)};
}

void write(ByteWriter& to, const HandoffReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    to.u16(m.complete);
    writeNumbers(to, m.skipped);
}

HandoffReply read(ByteReader& from, std::in_place_type_t<HandoffReply>)
{
    return {readReplyTo(from), readError(from), from.u16(), readNumbers(from)};
}

void write(ByteWriter& to, const HintsReturned& m)
{
    to.u64(m.owner.value);
    writeList(to, m.traces, [&to](TraceId trace) { to.u64(trace.value); });
}

HintsReturned read(ByteReader& from, std::in_place_type_t<HintsReturned>)
{
    const auto trace = [](ByteReader& reader) { return TraceId{reader.u64()}; };
    return {NodeId{from.u64()}, readList<TraceId>(from, 8, maxHintsReturned, trace)};
}

namespace {

void writeReapItems(ByteWriter& to, const std::vector<ReapCheckRequest::Item>& items)
{
    writeList(to, items, [&to](const ReapCheckRequest::Item& item) {
        writeKey(to, item.key);
        to.u64(item.hash);
    });
}

std::vector<ReapCheckRequest::Item> readReapItems(ByteReader& from)
{
    constexpr qsizetype leastItemBytes = 10;
    const auto item = [](ByteReader& reader) {
        return ReapCheckRequest::Item{readKey(reader), reader.u64()};
    };
    return readList<ReapCheckRequest::Item>(from, leastItemBytes, maxReapItems, item);
}

// The number of a round ends its message, and is left out if it is 0. Protocol 9 knows no such numbers.
void writeRound(ByteWriter& to, quint64 round)
{
    if (round != 0)
        to.varint(round);
}

quint64 readRound(ByteReader& from)
{
    if (from.failed() || from.finished())
        return 0;
    const quint64 round = from.varint();
    if (round == 0)
        from.fail();
    return round;
}

} // namespace

void write(ByteWriter& to, const ReapCheckRequest& m)
{
    writeRequestId(to, m.id);
    to.bytes(m.ringDigest);
    writeRequestId(to, m.firstId);
    writeReapItems(to, m.items);
    writeRound(to, m.round);
}

ReapCheckRequest read(ByteReader& from, std::in_place_type_t<ReapCheckRequest>)
{
    return {readRequestId(from), from.bytes(64), readRequestId(from), readReapItems(from), readRound(from)};
}

void write(ByteWriter& to, const ReapCheckReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    writeList(to, m.clear, [&to](quint8 clear) { to.u8(clear); });
    writeRound(to, m.highestRound);
}

ReapCheckReply read(ByteReader& from, std::in_place_type_t<ReapCheckReply>)
{
    const auto clear = [](ByteReader& reader) { return static_cast<quint8>(readFlag(reader) ? 1 : 0); };
    return {readReplyTo(from), readError(from), readList<quint8>(from, 1, maxReapItems, clear),
            readRound(from)};
}

void write(ByteWriter& to, const ReapRequest& m)
{
    writeReapItems(to, m.items);
    writeRound(to, m.round);
}

ReapRequest read(ByteReader& from, std::in_place_type_t<ReapRequest>)
{
    return {readReapItems(from), readRound(from)};
}

void write(ByteWriter& to, const ExpiryCheckRequest& m)
{
    writeRequestId(to, m.id);
    writeList(to, m.items, [&to](const ExpiryCheckRequest::Item& item) {
        writeKey(to, item.key);
        to.u64(item.dot.actor.value);
        to.varint(item.dot.counter);
    });
}

ExpiryCheckRequest read(ByteReader& from, std::in_place_type_t<ExpiryCheckRequest>)
{
    constexpr qsizetype leastBytes = 2 + 8 + 1;
    const auto item = [](ByteReader& reader) {
        return ExpiryCheckRequest::Item{readKey(reader), Dot{ActorId{reader.u64()}, reader.varint()}};
    };
    return {readRequestId(from), readList<ExpiryCheckRequest::Item>(from, leastBytes, maxExpiryItems, item)};
}

void write(ByteWriter& to, const ExpiryCheckReply& m)
{
    writeReplyTo(to, m.to);
    writeList(to, m.due, [&to](quint8 isDue) { to.u8(isDue); });
}

ExpiryCheckReply read(ByteReader& from, std::in_place_type_t<ExpiryCheckReply>)
{
    const auto vote = [](ByteReader& reader) { return static_cast<quint8>(readFlag(reader)); };
    return {readReplyTo(from), readList<quint8>(from, 1, maxExpiryItems, vote)};
}

} // namespace ringmaster::wire
