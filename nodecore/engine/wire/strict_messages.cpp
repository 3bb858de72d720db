// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/strict_messages.h"

#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message_codecs.h"

namespace ringmaster::wire {

namespace {

quint64 readBallot(ByteReader& from)
{
    const quint64 ballot = from.varint();
    if (ballot > maxStrictVersion)
        from.fail();
    return ballot;
}

void writeFlag(ByteWriter& to, bool flag)
{
    to.u8(flag ? 1 : 0);
}

bool hasCopies(const VoteReply& reply)
{
    return std::ranges::any_of(reply.items, [](const auto& item) { return !item.copy.isEmpty(); });
}

void writeCursor(ByteWriter& to, const PullRequest::Cursor& cursor)
{
    writeFlag(to, cursor.hasVotes);
    to.u16(cursor.slot.value);
    writeOptionalKey(to, cursor.after);
}

PullRequest::Cursor readCursor(ByteReader& from)
{
    return {readFlag(from), Slot{from.u16()}, readOptionalKey(from)};
}

} // namespace

void writeReceipts(ByteWriter& to, const std::vector<Receipt>& receipts)
{
    writeList(to, receipts, [&to](const Receipt& receipt) {
        to.u64(receipt.name);
        to.u32(receipt.fingerprint);
        to.varint(receipt.version);
        to.varint(static_cast<quint64>(receipt.sum));
    });
}

std::vector<Receipt> readReceipts(ByteReader& from, quint64 most)
{
    return readList<Receipt>(from, 14, most, [](ByteReader& in) {
        return Receipt{.name = in.u64(),
                       .fingerprint = in.u32(),
                       .version = readBallot(in),
                       .sum = static_cast<qint64>(in.varint())};
    });
}

void write(ByteWriter& to, const VoteRequest& m)
{
    writeList(to, m.items, [&to](const VoteRequest::Item& item) {
        writeRequestId(to, item.round);
        writeKey(to, item.key);
        to.u8(static_cast<quint8>(item.phase));
        to.u64(item.view);
        to.varint(item.range.first);
        to.varint(item.range.last);
        to.varint(item.ballot);
        to.bytes(item.set);
        writeList(to, item.names, [&to](quint64 name) { to.u64(name); });
    });
    if (std::ranges::none_of(m.items, [](const auto& item) { return item.knownCopy.has_value(); }))
        return;
    for (const VoteRequest::Item& item : m.items) {
        writeFlag(to, item.knownCopy.has_value());
        if (item.knownCopy)
            to.u64(*item.knownCopy);
    }
}

VoteRequest read(ByteReader& from, std::in_place_type_t<VoteRequest>)
{
    VoteRequest m{readList<VoteRequest::Item>(from, 16, maxVoteItems, [](ByteReader& in) {
        return VoteRequest::Item{.round = readRequestId(in),
                                 .key = readKey(in),
                                 .phase = readUpTo(in, Phase::Complete),
                                 .view = in.u64(),
                                 .range = {readBallot(in), readBallot(in)},
                                 .ballot = readBallot(in),
                                 .set = in.bytes(maxSetBytes),
                                 .names = readList<quint64>(in, 8, maxRecalledWrites,
                                                            [](ByteReader& name) { return name.u64(); })};
    })};
    if (from.remaining() == 0)
        return m;
    for (VoteRequest::Item& item : m.items) {
        if (readFlag(from))
            item.knownCopy = from.u64();
    }
    if (std::ranges::none_of(m.items, [](const auto& item) { return item.knownCopy.has_value(); }))
        from.fail();
    return m;
}

void write(ByteWriter& to, const VoteReply& m)
{
    to.varint(m.highest);
    writeList(to, m.items, [&to](const VoteReply::Item& item) {
        writeRequestId(to, item.round);
        writeKey(to, item.key);
        to.u8(static_cast<quint8>(item.verdict));
        to.varint(item.ballot);
        writeFlag(to, item.isChosen);
        to.bytes(item.set);
        writeReceipts(to, item.receipts);
    });
    if (!m.clock)
        return;
    to.u64(static_cast<quint64>(m.clock->msSinceEpoch));
    for (const VoteReply::Item& item : m.items) {
        to.varint(item.dueVersion);
        for (const Receipt& receipt : item.receipts)
            to.u32(receipt.terms);
    }
    if (!hasCopies(m))
        return;
    for (const VoteReply::Item& item : m.items)
        to.bytes(item.copy);
}

VoteReply read(ByteReader& from, std::in_place_type_t<VoteReply>)
{
    const auto readItem = [](ByteReader& in) {
        return VoteReply::Item{.round = readRequestId(in),
                               .key = readKey(in),
                               .verdict = readUpTo(in, Verdict::Busy),
                               .ballot = readBallot(in),
                               .isChosen = readFlag(in),
                               .set = in.bytes(maxSetBytes),
                               .receipts = readReceipts(in, maxRecalledWrites)};
    };
    VoteReply m{readBallot(from), readList<VoteReply::Item>(from, 8, maxVoteItems, readItem)};
    if (from.remaining() == 0)
        return m;
    m.clock = WallTime{static_cast<qint64>(from.u64())};
    for (VoteReply::Item& item : m.items) {
        item.dueVersion = readBallot(from);
        for (Receipt& receipt : item.receipts)
            receipt.terms = from.u32();
    }
    if (from.remaining() == 0)
        return m;
    for (VoteReply::Item& item : m.items)
        item.copy = from.bytes(maxSetBytes);
    if (!hasCopies(m))
        from.fail();
    return m;
}

void write(ByteWriter& to, const PullRequest& m)
{
    writeRequestId(to, m.id);
    to.u64(m.view);
    writeCursor(to, m.from);
    to.u16(m.last.value);
    writeList(to, m.held, [&to](PullRequest::HeldSlot held) {
        to.u16(held.slot.value);
        to.u64(held.hash);
    });
}

PullRequest read(ByteReader& from, std::in_place_type_t<PullRequest>)
{
    return {.id = readRequestId(from),
            .view = from.u64(),
            .from = readCursor(from),
            .last = Slot{from.u16()},
            .held = readList<PullRequest::HeldSlot>(from, 10, maxPulledSlots, [](ByteReader& in) {
                return PullRequest::HeldSlot{Slot{in.u16()}, in.u64()};
            })};
}

void write(ByteWriter& to, const PullReply& m)
{
    writeRequestId(to, m.id);
    writeFlag(to, m.isVoter);
    to.varint(m.highest);
    writeList(to, m.items, [&to](const PullReply::Item& item) {
        writeKey(to, item.key);
        to.varint(item.ballot);
        writeFlag(to, item.isChosen);
        to.bytes(item.set);
    });
    writeFlag(to, m.next.has_value());
    if (m.next)
        writeCursor(to, *m.next);
}

PullReply read(ByteReader& from, std::in_place_type_t<PullReply>)
{
    const auto readItem = [](ByteReader& in) {
        return PullReply::Item{.key = readKey(in),
                               .ballot = readBallot(in),
                               .isChosen = readFlag(in),
                               .set = in.bytes(maxSetBytes)};
    };
    return {.id = readRequestId(from),
            .isVoter = readFlag(from),
            .highest = readBallot(from),
            .items = readList<PullReply::Item>(from, 5, maxVoteItems, readItem),
            .next = readFlag(from) ? std::optional(readCursor(from)) : std::nullopt};
}

void write(ByteWriter& to, const VoterState& m)
{
    to.u64(m.ring);
    to.u64(m.view);
    writeFlag(to, m.hasHistory);
    writeFlag(to, m.hasPulled);
    writeFlag(to, m.isVoter);
    to.u64(m.settings);
    to.u8(static_cast<quint8>(m.stage));
    to.bytes(m.history);
    if (m.stamp != 0)
        to.varint(m.stamp);
}

VoterState read(ByteReader& from, std::in_place_type_t<VoterState>)
{
    VoterState m{.ring = from.u64(),
                 .view = from.u64(),
                 .hasHistory = readFlag(from),
                 .hasPulled = readFlag(from),
                 .isVoter = readFlag(from),
                 .settings = from.u64(),
                 .stage = readUpTo(from, PrefixStage::HasKeys),
                 .history = from.bytes(maxRingHistoryBytes)};
    if (from.remaining() == 0)
        return m;
    m.stamp = from.varint();
    if (m.stamp == 0)
        from.fail();
    return m;
}

void write(ByteWriter& to, const LeadRequest& m)
{
    writeFlag(to, m.isRead);
    writeFlag(to, m.increment.has_value());
    if (m.increment)
        to.u64(static_cast<quint64>(*m.increment));
    writeFlag(to, m.isExpiry);
    write(to, m.write);
}

LeadRequest read(ByteReader& from, std::in_place_type_t<LeadRequest>)
{
    return {.isRead = readFlag(from),
            .increment = readFlag(from) ? std::optional(static_cast<qint64>(from.u64())) : std::nullopt,
            .isExpiry = readFlag(from),
            .write = read(from, std::in_place_type<ForwardRequest>)};
}

void write(ByteWriter& to, const LeadReply& m)
{
    write(to, m.result);
}

LeadReply read(ByteReader& from, std::in_place_type_t<LeadReply>)
{
    return {read(from, std::in_place_type<ForwardReply>)};
}

void write(ByteWriter& to, const Turn& m)
{
    to.u8(static_cast<quint8>(m.step));
    to.bytes(m.key.bytes());
}

Turn read(ByteReader& from, std::in_place_type_t<Turn>)
{
    return {.step = readUpTo(from, Turn::Step::End), .key = readKey(from)};
}

} // namespace ringmaster::wire
