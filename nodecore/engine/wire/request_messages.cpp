// SPDX-License-Identifier: GPL-3.0-or-later
// Messages between coordinators and replicas: reads, writes, deletes and listings.
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message_codecs.h"

namespace ringmaster::wire {

namespace {

void write(ByteWriter& to, Budget budget)
{
    to.u32(budget.ms);
    to.u64(budget.sentAtMs);
}

Budget readBudget(ByteReader& from)
{
    const quint32 ms = from.u32();
    return {ms, from.u64()};
}

// A time at the end of a message. Only sets with a TTL need one, so nodes before firstVersionWithTtl get
// none.
void writeTrailingTime(ByteWriter& to, std::optional<WallTime> time)
{
    if (time)
        to.u64(static_cast<quint64>(time->msSinceEpoch));
}

std::optional<WallTime> readTrailingTime(ByteReader& from)
{
    return from.remaining() > 0 ? std::optional(WallTime{static_cast<qint64>(from.u64())}) : std::nullopt;
}

// A flag at the end of a message, which is left out unless it is set.
void writeTrailingFlag(ByteWriter& to, bool flag)
{
    if (flag)
        to.u8(1);
}

bool readTrailingFlag(ByteReader& from)
{
    if (from.remaining() == 0)
        return false;
    if (!readFlag(from))
        from.fail();
    return true;
}

} // namespace

void write(ByteWriter& to, const ReadRequest& m)
{
    writeRequestId(to, m.id);
    write(to, m.budget);
    writeKey(to, m.key);
    to.u8(m.standsIn ? 1 : 0);
    if (!m.digest)
        return writeTrailingFlag(to, m.needsNoProof);
    to.u8(m.needsNoProof ? 3 : 2);
    to.u64(*m.digest);
}

ReadRequest read(ByteReader& from, std::in_place_type_t<ReadRequest>)
{
    ReadRequest m{readRequestId(from), readBudget(from), readKey(from), readFlag(from)};
    if (from.remaining() == 0)
        return m;
    const quint8 flags = from.u8();
    if (flags == 0 || flags > 3)
        from.fail();
    m.needsNoProof = (flags & 1U) != 0;
    if ((flags & 2U) != 0)
        m.digest = from.u64();
    return m;
}

constexpr QByteArrayView setWithDigest("\xff\xff\x45", 3); // no sibling set begins so

void write(ByteWriter& to, const ReadReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    to.bytes(m.hasDigest ? setWithDigest : QByteArrayView(m.set));
    writeTrailingTime(to, m.clock);
}

ReadReply read(ByteReader& from, std::in_place_type_t<ReadReply>)
{
    ReadReply m{readReplyTo(from), readError(from), from.bytes(maxSetBytes), readTrailingTime(from)};
    m.hasDigest = QByteArrayView(m.set) == setWithDigest;
    if (m.hasDigest)
        m.set.clear();
    return m;
}

void write(ByteWriter& to, const WriteRequest& m)
{
    writeRequestId(to, m.id);
    write(to, m.budget);
    writeKey(to, m.key);
    to.bytes(m.set);
    to.u8(m.hintFor ? 1 : 0);
    if (m.hintFor)
        to.u64(m.hintFor->value);
    to.u64(m.trace.value);
}

WriteRequest read(ByteReader& from, std::in_place_type_t<WriteRequest>)
{
    const auto hintFor = [&from]() -> std::optional<NodeId> {
        if (!readFlag(from))
            return std::nullopt;
        return NodeId{from.u64()};
    };
    return {readRequestId(from),     readBudget(from), readKey(from),
            from.bytes(maxSetBytes), hintFor(),        TraceId{from.u64()}};
}

void write(ByteWriter& to, const WriteReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
}

WriteReply read(ByteReader& from, std::in_place_type_t<WriteReply>)
{
    return {readReplyTo(from), readError(from)};
}

namespace {

enum class ForwardedBody : quint8 { None, Value, Update };

ForwardedBody bodyOf(const ForwardRequest& m)
{
    if (!m.content)
        return ForwardedBody::None;
    return m.isUpdate ? ForwardedBody::Update : ForwardedBody::Value;
}

// A checksum for the parts of a write that have none yet: future versions and their context.
quint64 checkOf(const ForwardRequest& m)
{
    ByteWriter rest;
    writeKey(rest, m.key);
    writeVersionVector(rest, m.context);
    rest.u8(static_cast<quint8>(bodyOf(m)));
    rest.u8(m.sloppy ? 1 : 0);
    rest.u8(m.quorum);
    rest.u8(m.primaryQuorum);
    rest.bytes(m.idempotencyId);
    return checksumOf(m.content.value_or(QByteArray()), checksumOf(rest.result()));
}

// In the byte of the precondition.
constexpr quint8 replacesAllFlag = 0x80;
constexpr quint8 hasTtlFlag = 0x40;
constexpr quint8 hasContextExpiryFlag = 0x20;
constexpr quint8 wantsOwnContextFlag = 0x10;
constexpr quint8 hasContentTypeFlag = 0x08;
constexpr quint8 hasEndFlag = 0x04;
constexpr quint8 preconditionBits = 0x03;

QByteArray editOf(const ForwardRequest& m)
{
    ByteWriter to;
    to.u8(static_cast<quint8>(m.precondition) | (m.replacesAll ? replacesAllFlag : 0) |
          (m.ttl != noTtl ? hasTtlFlag : 0) | (m.contextExpiry ? hasContextExpiryFlag : 0) |
          (m.wantsOwnContext ? wantsOwnContextFlag : 0) | (m.contentType.isEmpty() ? 0 : hasContentTypeFlag) |
          (m.endsAt ? hasEndFlag : 0));
    writeList(to, m.replaces, [&to](Dot dot) {
        to.u64(dot.actor.value);
        to.varint(dot.counter);
    });
    if (m.ttl != noTtl)
        to.varint(static_cast<quint64>(m.ttl.count()));
    if (m.contextExpiry)
        to.u64(static_cast<quint64>(m.contextExpiry->msSinceEpoch));
    if (!m.contentType.isEmpty())
        to.bytes(m.contentType);
    if (m.endsAt)
        to.u64(static_cast<quint64>(m.endsAt->msSinceEpoch));
    return to.take();
}

void readEdit(ByteReader& from, ForwardRequest& m)
{
    constexpr qsizetype leastDotBytes = 9;
    const quint8 conditions = from.u8();
    m.replacesAll = (conditions & replacesAllFlag) != 0;
    m.wantsOwnContext = (conditions & wantsOwnContextFlag) != 0;
    m.precondition = static_cast<Precondition>(conditions & preconditionBits);
    m.replaces = readList<Dot>(from, leastDotBytes, maxReplacedDots, [](ByteReader& dot) {
        return Dot{ActorId{dot.u64()}, dot.varint()};
    });
    if ((conditions & hasTtlFlag) != 0) {
        m.ttl = Ttl(static_cast<qint64>(from.varint()));
        if (m.ttl <= noTtl || m.ttl > maxTtl || !m.content)
            from.fail();
    }
    if ((conditions & hasContextExpiryFlag) != 0)
        m.contextExpiry = WallTime{static_cast<qint64>(from.u64())};
    if ((conditions & hasContentTypeFlag) != 0)
        m.contentType = from.bytes(maxContentTypeBytes);
    if ((conditions & hasEndFlag) != 0)
        m.endsAt = WallTime{static_cast<qint64>(from.u64())};
    if (from.u64() != checksumOf(editOf(m)))
        from.fail();
}

void writeForwarderView(ByteWriter& to, const ForwarderView& view)
{
    to.u8(view.distrustsCoordinator ? 1 : 0);
    to.u8(view.asksOnlyForRepeat ? 1 : 0);
    to.u8(view.clockDigest ? 1 : 0);
    if (view.clockDigest)
        to.u64(*view.clockDigest);
    to.u8(view.needsNoState ? 1 : 0);
}

// Takes the place of the first flag of a ForwarderView, which may follow.
constexpr quint8 kindOfWriteMark = 2;

QByteArray kindOfWriteOf(const ForwardRequest& m)
{
    ByteWriter to;
    to.u8(m.needsMajority ? 1 : 0);
    to.u8(m.keepsExpiry ? 1 : 0);
    to.u64(m.began);
    to.u8(m.renews ? 1 : 0);
    if (m.renews) {
        to.u64(m.renews->actor.value);
        to.varint(m.renews->counter);
    }
    to.u8(m.seenRenewal ? 1 : 0);
    if (m.seenRenewal)
        to.varint(*m.seenRenewal);
    return to.take();
}

void readKindOfWrite(ByteReader& from, ForwardRequest& m)
{
    m.needsMajority = readFlag(from);
    m.keepsExpiry = readFlag(from);
    m.began = from.u64();
    if (readFlag(from))
        m.renews = Dot{ActorId{from.u64()}, from.varint()};
    if (readFlag(from))
        m.seenRenewal = from.varint();
    if (from.u64() != checksumOf(kindOfWriteOf(m)) || !m.namesKindOfWrite())
        from.fail();
}

ForwarderView readForwarderView(ByteReader& from)
{
    ForwarderView view{.distrustsCoordinator = readFlag(from), .asksOnlyForRepeat = readFlag(from)};
    if (readFlag(from))
        view.clockDigest = from.u64();
    view.needsNoState = readFlag(from);
    if (view == ForwarderView())
        from.fail();
    return view;
}

} // namespace

void write(ByteWriter& to, const ForwardRequest& m)
{
    writeRequestId(to, m.id);
    write(to, m.budget);
    writeKey(to, m.key);
    to.u8(static_cast<quint8>(bodyOf(m)));
    if (m.content)
        to.bytes(*m.content);
    writeVersionVector(to, m.context);
    to.u8(m.quorum);
    to.u8(m.primaryQuorum);
    to.u8(m.sloppy ? 1 : 0);
    to.u64(m.trace.value);
    to.u8(m.wantsSteps ? 1 : 0);
    to.bytes(m.idempotencyId);
    to.u64(checkOf(m));
    if (!m.isEdit())
        return;
    const QByteArray edit = editOf(m);
    to.raw(edit);
    to.u64(checksumOf(edit));
    if (m.namesKindOfWrite()) {
        const QByteArray kind = kindOfWriteOf(m);
        to.u8(kindOfWriteMark);
        to.raw(kind);
        to.u64(checksumOf(kind));
    }
    if (m.forwarder != ForwarderView())
        writeForwarderView(to, m.forwarder);
}

ForwardRequest read(ByteReader& from, std::in_place_type_t<ForwardRequest>)
{
    ForwardedBody body = ForwardedBody::None;
    const auto content = [&]() -> SiblingSet::Content {
        body = ForwardedBody{from.u8()};
        if (body == ForwardedBody::None)
            return std::nullopt;
        return from.bytes(maxSetBytes);
    };
    ForwardRequest m{readRequestId(from), readBudget(from),        readKey(from),
                     content(),           readVersionVector(from), from.u8(),
                     from.u8(),           readFlag(from),          TraceId{from.u64()}};
    m.isUpdate = body == ForwardedBody::Update;
    m.wantsSteps = readFlag(from);
    m.idempotencyId = from.bytes(maxIdempotencyIdBytes);
    if (from.u64() != checkOf(m) || body != bodyOf(m))
        from.fail();
    if (from.remaining() == 0)
        return m;
    readEdit(from, m);
    if (ByteReader ahead = from; ahead.u8() == kindOfWriteMark) {
        from = ahead;
        readKindOfWrite(from, m);
    }
    if (!m.isEdit())
        from.fail();
    if (from.remaining() > 0)
        m.forwarder = readForwarderView(from);
    return m;
}

namespace {

void write(ByteWriter& to, const ReplicaOutcome& m)
{
    to.u64(m.node.value);
    to.u8(m.role);
    to.u8(m.missing ? 1 : 0);
    if (m.missing)
        to.u8(*m.missing);
    to.varint(m.afterUs);
    writeText(to, m.detail, maxErrorBytes);
}

ReplicaOutcome readOutcome(ByteReader& from)
{
    const auto missing = [&from]() -> std::optional<quint8> {
        if (!readFlag(from))
            return std::nullopt;
        return from.u8();
    };
    return {NodeId{from.u64()}, from.u8(), missing(), from.varint(), from.text(maxErrorBytes)};
}

} // namespace

void write(ByteWriter& to, const ForwardReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    to.u8(m.mayExist ? 1 : 0);
    to.u64(m.dot.actor.value);
    to.varint(m.dot.counter);
    to.bytes(m.set);
    to.u8(m.n);
    to.u8(m.needed);
    to.u64(m.coordinator.value);
    writeList(to, m.replicas, [&to](const ReplicaOutcome& outcome) { write(to, outcome); });
    writeList(to, m.steps, [&to](const TraceStep& step) { writeTraceStep(to, step); });
    writeTrailingTime(to, m.shownAt);
}

ForwardReply read(ByteReader& from, std::in_place_type_t<ForwardReply>)
{
    constexpr qsizetype leastOutcomeBytes = 12;
    constexpr qsizetype leastStepBytes = 20;
    return {readReplyTo(from),
            readError(from),
            readFlag(from),
            Dot{ActorId{from.u64()}, from.varint()},
            from.bytes(maxSetBytes),
            from.u8(),
            from.u8(),
            NodeId{from.u64()},
            readList<ReplicaOutcome>(from, leastOutcomeBytes, maxMembers, readOutcome),
            readList<TraceStep>(from, leastStepBytes, maxTraceSteps, readTraceStep),
            readTrailingTime(from)};
}

void write(ByteWriter& to, const KeysRequest& m)
{
    writeRequestId(to, m.id);
    write(to, m.budget);
    to.u8(m.ofHints ? 1 : 0);
    to.u16(m.slot.value);
    writeOptionalKey(to, m.after);
    to.u16(m.last.value);
    to.bytes(m.prefix);
    to.u16(m.limit);
}

KeysRequest read(ByteReader& from, std::in_place_type_t<KeysRequest>)
{
    return {readRequestId(from),
            readBudget(from),
            readFlag(from),
            Slot{from.u16()},
            readOptionalKey(from),
            Slot{from.u16()},
            from.bytes(maxPrefixBytes),
            from.u16()};
}

void write(ByteWriter& to, const KeysReply& m)
{
    writeReplyTo(to, m.to);
    writeError(to, m.error);
    writeList(to, m.items, [&to](const KeysReply::Item& item) {
        to.u16(item.slot.value);
        writeKey(to, item.key);
    });
    to.u8(m.more ? 1 : 0);
    to.u16(m.nextSlot.value);
    writeOptionalKey(to, m.nextAfter);
}

KeysReply read(ByteReader& from, std::in_place_type_t<KeysReply>)
{
    constexpr qsizetype leastItemBytes = 4;
    const auto item = [](ByteReader& reader) { return KeysReply::Item{Slot{reader.u16()}, readKey(reader)}; };
    return {readReplyTo(from),
            readError(from),
            readList<KeysReply::Item>(from, leastItemBytes, maxKeysInPage, item),
            readFlag(from),
            Slot{from.u16()},
            readOptionalKey(from)};
}

void write(ByteWriter& to, const ReadBatchRequest& m)
{
    writeRequestId(to, m.id);
    writeList(to, m.items, [&to](const ReadBatchRequest::Item& item) {
        writeKey(to, item.key);
        to.u64(item.digest);
    });
    writeTrailingFlag(to, m.comparesClocks);
}

ReadBatchRequest read(ByteReader& from, std::in_place_type_t<ReadBatchRequest>)
{
    const auto item = [](ByteReader& reader) {
        return ReadBatchRequest::Item{readKey(reader), reader.u64()};
    };
    return {readRequestId(from), readList<ReadBatchRequest::Item>(from, 10, maxBatchItems, item),
            readTrailingFlag(from)};
}

void write(ByteWriter& to, const ReadBatchReply& m)
{
    writeReplyTo(to, m.to);
    writeList(to, m.same, [&to](quint8 same) { to.u8(same); });
}

ReadBatchReply read(ByteReader& from, std::in_place_type_t<ReadBatchReply>)
{
    return {readReplyTo(from), readList<quint8>(from, 1, maxBatchItems, readFlag)};
}

void write(ByteWriter& to, const WriteBatchRequest& m)
{
    writeRequestId(to, m.id);
    write(to, m.budget);
    writeList(to, m.items, [&to](const SyncRequest::Item& item) {
        writeKey(to, item.key);
        to.bytes(item.set);
    });
}

WriteBatchRequest read(ByteReader& from, std::in_place_type_t<WriteBatchRequest>)
{
    const auto item = [](ByteReader& reader) {
        return SyncRequest::Item{readKey(reader), reader.bytes(maxSetBytes)};
    };
    return {readRequestId(from), readBudget(from), readList<SyncRequest::Item>(from, 3, maxBatchItems, item)};
}

void write(ByteWriter& to, const WriteBatchReply& m)
{
    writeReplyTo(to, m.to);
    writeList(to, m.errors, [&to](const std::optional<Error>& error) { writeError(to, error); });
}

WriteBatchReply read(ByteReader& from, std::in_place_type_t<WriteBatchReply>)
{
    return {readReplyTo(from), readList<std::optional<Error>>(from, 1, maxBatchItems, readError)};
}

void write(ByteWriter& to, const ForwardCheck& m)
{
    writeRequestId(to, m.id);
    to.u8(static_cast<quint8>(m.step));
    to.u32(m.leftMs);
}

ForwardCheck read(ByteReader& from, std::in_place_type_t<ForwardCheck>)
{
    return {
        .id = readRequestId(from), .step = readUpTo(from, ForwardCheck::Step::GivenUp), .leftMs = from.u32()};
}

} // namespace ringmaster::wire
