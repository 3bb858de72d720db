// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of each message, in the order of their bytes; see layout.h. Only for the sources of this folder:
// all others call encode() and decode().
#pragma once

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/layout.h"
#include "nodecore/engine/wire/message.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::wire::layout {

// Parts of several messages.

inline constexpr qsizetype maxRingDigestBytes = 64;
inline constexpr qsizetype leastDotBytes = 9;

// A flag that is kept in a quint8.
inline constexpr auto zeroOrOne = [](auto& flag) { return upTo(flag, 1); };

void fields(auto& io, Is<NodeId, ActorId, TraceId, Slot> auto& m)
{
    io(m.value);
}

void fields(auto& io, Is<WallTime> auto& m)
{
    io(m.msSinceEpoch);
}

void fields(auto& io, Is<RequestId> auto& m)
{
    quint64 process = m.process();
    quint64 number = m.number();
    io(process, number);
    io.derive(m, RequestId::received(process, number));
}

void fields(auto& io, Is<ReplyTo> auto& m)
{
    io(m.id, m.subject);
}

void fields(auto& io, Is<Budget> auto& m)
{
    io(m.ms, m.sentAtMs);
}

void fields(auto& io, Is<Error> auto& m)
{
    io(upTo(m.code, ErrorCode::PreconditionFailed), text(m.message, maxErrorBytes));
}

void fields(auto& io, Is<Dot> auto& m)
{
    io(m.actor, varint(m.counter));
}

void fields(auto& io, Is<VersionVector::Entry> auto& m)
{
    io(m.actor, varint(m.counter), m.minted);
}

void fields(auto& io, Is<VersionVector> auto& m)
{
    constexpr qsizetype leastEntryBytes = 17;
    constexpr quint64 maxEntries = 100'000;
    if constexpr (io.reads) {
        for (quint64 left = io.stream.count(leastEntryBytes, maxEntries); left > 0; --left) {
            VersionVector::Entry entry;
            io(entry);
            io.require(entry.counter != 0 && (m.isEmpty() || m.entries().back().actor < entry.actor));
            if (io.stream.failed())
                return;
            m.raise(entry.actor, entry.counter, entry.minted);
        }
    } else {
        io(list(m.entries(), leastEntryBytes, maxEntries));
    }
}

void fields(auto& io, Is<SyncRequest::Item> auto& m)
{
    io(m.key, bytes(m.set, maxSetBytes));
}

// Between coordinators and replicas: reads, writes, deletes and listings.

void fields(auto& io, Is<ReadRequest> auto& m)
{
    constexpr quint8 needsNoProofFlag = 1;
    constexpr quint8 hasDigestFlag = 2;
    quint8 flags = (m.needsNoProof ? needsNoProofFlag : 0) | (m.digest ? hasDigestFlag : 0);
    io(m.id, m.budget, m.key, m.standsIn, tail(flags));
    io.require(flags <= (needsNoProofFlag | hasDigestFlag));
    io.derive(m.needsNoProof, (flags & needsNoProofFlag) != 0);
    if ((flags & hasDigestFlag) != 0)
        io(io.present(m.digest));
}

void fields(auto& io, Is<ReadReply> auto& m)
{
    constexpr QByteArrayView setWithDigest("\xff\xff\x45", 3); // no sibling set begins so
    io(m.to, m.error);
    if constexpr (io.reads) {
        io(bytes(m.set, maxSetBytes));
        m.hasDigest = QByteArrayView(m.set) == setWithDigest;
        if (m.hasDigest)
            m.set.clear();
    } else {
        io.stream.bytes(m.hasDigest ? setWithDigest : QByteArrayView(m.set));
    }
    io(tail(m.clock));
}

void fields(auto& io, Is<WriteRequest> auto& m)
{
    io(m.id, m.budget, m.key, bytes(m.set, maxSetBytes), m.hintFor, m.trace);
}

void fields(auto& io, Is<WriteReply> auto& m)
{
    io(m.to, m.error);
}

void fields(auto& io, Is<KeysRequest> auto& m)
{
    io(m.id, m.budget, m.ofHints, m.slot, m.after, m.last, bytes(m.prefix, maxPrefixBytes), m.limit);
}

void fields(auto& io, Is<KeysReply::Item> auto& m)
{
    io(m.slot, m.key);
}

void fields(auto& io, Is<KeysReply> auto& m)
{
    io(m.to, m.error, list(m.items, 4, maxKeysInPage), m.more, m.nextSlot, m.nextAfter);
}

void fields(auto& io, Is<ReadBatchRequest::Item> auto& m)
{
    io(m.key, m.digest);
}

void fields(auto& io, Is<ReadBatchRequest> auto& m)
{
    io(m.id, list(m.items, 10, maxBatchItems), tail(m.comparesClocks));
}

void fields(auto& io, Is<ReadBatchReply> auto& m)
{
    io(m.to, list(m.same, 1, maxBatchItems, zeroOrOne));
}

void fields(auto& io, Is<WriteBatchRequest> auto& m)
{
    io(m.id, m.budget, list(m.items, 3, maxBatchItems));
}

void fields(auto& io, Is<WriteBatchReply> auto& m)
{
    io(m.to, list(m.errors, 1, maxBatchItems));
}

// Forwarded writes.

enum class ForwardedBody : quint8 { None, Value, Update };

inline ForwardedBody bodyOf(const ForwardRequest& m)
{
    if (!m.content)
        return ForwardedBody::None;
    return m.isUpdate ? ForwardedBody::Update : ForwardedBody::Value;
}

// A checksum for the parts of a write that have none yet: future versions and their context.
inline quint64 checkOf(const ForwardRequest& m)
{
    ByteWriter rest;
    Writer{rest}(m.key, m.context, std::to_underlying(bodyOf(m)), m.sloppy, m.quorum, m.primaryQuorum,
                 bytes(m.idempotencyId, maxIdempotencyIdBytes));
    return checksumOf(m.content.value_or(QByteArray()), checksumOf(rest.result()));
}

// A part of the message, then the checksum of that part as a writer encodes it.
void withChecksum(auto& io, auto& m, auto part)
{
    if constexpr (io.reads)
        part(io, m);
    ByteWriter encoded;
    Writer writer{encoded};
    part(writer, std::as_const(m));
    if constexpr (!io.reads)
        io.stream.raw(encoded.result());
    io.expect(checksumOf(encoded.result()));
}

inline constexpr auto editFields = [](auto& io, Is<ForwardRequest> auto& m) {
    constexpr quint8 replacesAllFlag = 0x80;
    constexpr quint8 hasTtlFlag = 0x40;
    constexpr quint8 hasContextExpiryFlag = 0x20;
    constexpr quint8 wantsOwnContextFlag = 0x10;
    constexpr quint8 hasContentTypeFlag = 0x08;
    constexpr quint8 hasEndFlag = 0x04;
    constexpr quint8 preconditionBits = 0x03;
    quint8 flags = std::to_underlying(m.precondition) | (m.replacesAll ? replacesAllFlag : 0) |
                   (m.ttl != noTtl ? hasTtlFlag : 0) | (m.contextExpiry ? hasContextExpiryFlag : 0) |
                   (m.wantsOwnContext ? wantsOwnContextFlag : 0) |
                   (m.contentType.isEmpty() ? 0 : hasContentTypeFlag) | (m.endsAt ? hasEndFlag : 0);
    io(flags, list(m.replaces, leastDotBytes, maxReplacedDots));
    io.derive(m.precondition, static_cast<Precondition>(flags & preconditionBits));
    io.derive(m.replacesAll, (flags & replacesAllFlag) != 0);
    io.derive(m.wantsOwnContext, (flags & wantsOwnContextFlag) != 0);
    if ((flags & hasTtlFlag) != 0) {
        qint64 ms = m.ttl.count();
        io(varint(ms));
        io.derive(m.ttl, Ttl(ms));
        io.require(m.ttl > noTtl && m.ttl <= maxTtl && m.content);
    }
    if ((flags & hasContextExpiryFlag) != 0)
        io(io.present(m.contextExpiry));
    if ((flags & hasContentTypeFlag) != 0)
        io(bytes(m.contentType, maxContentTypeBytes));
    if ((flags & hasEndFlag) != 0)
        io(io.present(m.endsAt));
};

inline constexpr auto kindOfWriteFields = [](auto& io, Is<ForwardRequest> auto& m) {
    io(m.needsMajority, m.keepsExpiry, m.followsRead, m.began, m.renews, maybe(m.seenRenewal, varint));
    io.require(m.namesKindOfWrite());
};

// Returns true if the kind of write follows. Its mark takes the place of the first flag of a ForwarderView.
bool hasKindOfWrite(auto& io, const ForwardRequest& m)
{
    quint8 mark = 2;
    bool isMarked = m.namesKindOfWrite();
    if constexpr (io.reads)
        isMarked = ByteReader(io.stream).u8() == mark;
    if (isMarked)
        io(mark);
    return isMarked;
}

void fields(auto& io, Is<ForwarderView> auto& m)
{
    io(m.distrustsCoordinator, m.asksOnlyForRepeat, m.clockDigest, m.needsNoValue);
}

void fields(auto& io, Is<ForwardRequest> auto& m)
{
    ForwardedBody body = bodyOf(m);
    io(m.id, m.budget, m.key, upTo(body, ForwardedBody::Update));
    io.derive(m.isUpdate, body == ForwardedBody::Update);
    if (body != ForwardedBody::None)
        io(bytes(io.present(m.content), maxSetBytes));
    io(m.context, m.quorum, m.primaryQuorum, m.sloppy, m.trace, m.wantsSteps,
       bytes(m.idempotencyId, maxIdempotencyIdBytes));
    io.expect(checkOf(m));
    if (!io.hasTail(m.isEdit()))
        return;
    withChecksum(io, m, editFields);
    if (hasKindOfWrite(io, m))
        withChecksum(io, m, kindOfWriteFields);
    io.require(m.isEdit());
    io(tail(m.forwarder));
}

void fields(auto& io, Is<ReplicaOutcome> auto& m)
{
    io(m.node, m.role, m.missing, varint(m.afterUs), text(m.detail, maxErrorBytes));
}

void fields(auto& io, Is<TraceStep> auto& m)
{
    using std::chrono::microseconds;
    constexpr quint64 mostUs = 3'600'000'000;
    auto us = static_cast<quint64>(std::max<qint64>(0, duration_cast<microseconds>(m.at).count()));
    NodeId owner = m.owner.value_or(NodeId{});
    io(varint(us), upTo(m.event, TraceEvent::Repaired), m.node, m.fallback, owner,
       list(m.dots, leastDotBytes, TraceStep::maxDots), text(m.detail, TraceStep::maxDetailBytes));
    io.derive(m.at, microseconds(std::min(us, mostUs)));
    if (owner != NodeId{})
        io.derive(m.owner, owner);
}

void fields(auto& io, Is<ForwardReply> auto& m)
{
    io(m.to, m.error, m.mayExist, m.dot, bytes(m.set, maxSetBytes), m.n, m.needed, m.coordinator,
       list(m.replicas, 12, maxMembers), list(m.steps, 20, maxTraceSteps), tail(m.shownAt));
}

void fields(auto& io, Is<ForwardCheck> auto& m)
{
    io(m.id, upTo(m.step, ForwardCheck::Step::GivenUp), m.leftMs);
}

// Anti-entropy, hinted handoff, reaping and expiry.

void fields(auto& io, Is<TreeRequest> auto& m)
{
    io(m.id, bytes(m.ringDigest, maxRingDigestBytes), m.level, list(m.indices, 2, maxTreeNodes));
}

void fields(auto& io, Is<TreeReply> auto& m)
{
    io(m.to, m.sameRing, list(m.hashes, 8, maxTreeNodes * 16));
}

void fields(auto& io, Is<SlotsRequest::Item> auto& m)
{
    io(m.slot, m.wantsObjects, m.after);
}

void fields(auto& io, Is<SlotsRequest> auto& m)
{
    io(m.id, varint(m.held), m.slotsLeft, m.enoughItems, list(m.slots, 4, maxSlotsAsked));
}

void fields(auto& io, Is<SlotsReply::Item> auto& m)
{
    io(m.slot, m.key, m.hash, bytes(m.set, maxSetBytes));
}

void fields(auto& io, Is<SlotsReply> auto& m)
{
    io(m.to, m.error, m.complete, m.upTo, list(m.items, 13, maxSlotItems));
}

void fields(auto& io, Is<SyncRequest, HandoffRequest> auto& m)
{
    io(m.id, list(m.items, 3, maxSyncItems));
}

void fields(auto& io, Is<SyncReply> auto& m)
{
    io(m.to, m.error, m.complete, list(m.skipped, 2, maxSyncItems), list(m.items, 3, maxSyncItems));
}

void fields(auto& io, Is<HandoffReply> auto& m)
{
    io(m.to, m.error, m.complete, list(m.skipped, 2, maxSyncItems));
}

void fields(auto& io, Is<HintsReturned> auto& m)
{
    io(m.owner, list(m.traces, 8, maxHintsReturned));
}

void fields(auto& io, Is<ReapCheckRequest::Item> auto& m)
{
    io(m.key, m.hash);
}

void fields(auto& io, Is<ReapCheckRequest> auto& m)
{
    io(m.id, bytes(m.ringDigest, maxRingDigestBytes), m.firstId, list(m.items, 10, maxReapItems),
       tail(m.round, varint));
}

void fields(auto& io, Is<ReapCheckReply> auto& m)
{
    io(m.to, m.error, list(m.clear, 1, maxReapItems, zeroOrOne), tail(m.highestRound, varint));
}

void fields(auto& io, Is<ReapRequest> auto& m)
{
    io(list(m.items, 10, maxReapItems), tail(m.round, varint));
}

void fields(auto& io, Is<ExpiryCheckRequest::Item> auto& m)
{
    io(m.key, m.dot);
}

void fields(auto& io, Is<ExpiryCheckRequest> auto& m)
{
    io(m.id, list(m.items, 11, maxExpiryItems));
}

void fields(auto& io, Is<ExpiryCheckReply> auto& m)
{
    io(m.to, list(m.due, 1, maxExpiryItems, zeroOrOne));
}

// Members, the ring, and the amount of data that nodes hold.

void fields(auto& io, Is<Probe> auto& m)
{
    io(bytes(m.datagram, maxProbeBytes));
}

void fields(auto& io, Is<Members> auto& m)
{
    io(list(m.records, 1, maxMembers, bytesUpTo(maxMemberBytes)),
       list(m.secrets, 1, ClusterSecrets::maxSecrets, bytesUpTo(ClusterSecrets::secretBytes)),
       bytes(m.settings, maxSettingsBytes));
    const auto hasChoices = [&m] { return m.redisDatabases != 0 || m.replicaChoice != 0; };
    if (!io.hasTail(hasChoices()))
        return;
    io(m.redisDatabases, tail(m.replicaChoice));
    io.require(hasChoices());
}

void fields(auto& io, Is<Echo> auto& m)
{
    io(m.id, m.isReply);
}

void fields(auto& io, Is<CountsRequest::Range> auto& m)
{
    io(m.first, m.last);
    io.require(m.first <= m.last);
}

void fields(auto& io, Is<CountsRequest> auto& m)
{
    io(m.id, list(m.ranges, 4, maxCountedRanges));
}

void fields(auto& io, Is<CountsReply> auto& m)
{
    io(m.to, list(m.objects, 1, maxCountedRanges, varint), m.bytesEach);
}

void fields(auto& io, Is<RingState::Absence> auto& m)
{
    io(m.member, m.seconds, m.agrees);
}

void fields(auto& io, Is<RingState::OwnStore> auto& m)
{
    io(upTo(m.condition, StoreCondition::Emptied), varint(m.votedRound), varint(m.reapedRound));
}

void fields(auto& io, Is<RingState> auto& m)
{
    io(m.membersDigest, m.change, m.caughtUp, m.wantsReply, m.asked, m.answers, m.grantsLease,
       m.removeAfterMs, list(m.absent, 13, RingState::maxAbsent), tail(m.store));
}

void fields(auto& io, Is<StopNotice> auto& m)
{
    io(upTo(m.step, StopNotice::Step::Release));
}

// Decisions of a majority.

// A ballot, or the version that it has made.
auto ballot(auto& field)
{
    const auto code = [](auto& io, auto& number) {
        io(varint(number));
        io.require(number <= maxStrictVersion);
    };
    return Form{field, code};
}

// Receipts are also stored. Their `terms` are in the tail of a VoteReply.
void fields(auto& io, Is<Receipt> auto& m)
{
    io(m.name, m.fingerprint, ballot(m.version), varint(m.sum));
}

auto receiptList(auto& receipts, quint64 most)
{
    return list(receipts, 14, most);
}

void fields(auto& io, Is<VoteRequest::Item> auto& m)
{
    io(m.round, m.key, upTo(m.phase, Phase::Complete), m.view, ballot(m.range.first), ballot(m.range.last),
       ballot(m.ballot), bytes(m.set, maxSetBytes), list(m.names, 8, maxRecalledWrites));
}

void fields(auto& io, Is<VoteRequest> auto& m)
{
    const auto knowsCopy = [](const VoteRequest::Item& item) { return item.knownCopy.has_value(); };
    io(list(m.items, 16, maxVoteItems));
    if (!io.hasTail(std::ranges::any_of(m.items, knowsCopy)))
        return;
    for (auto& item : m.items)
        io(item.knownCopy);
    io.require(std::ranges::any_of(m.items, knowsCopy));
}

void fields(auto& io, Is<VoteReply::Item> auto& m)
{
    io(m.round, m.key, upTo(m.verdict, Verdict::Busy), ballot(m.ballot), m.isChosen,
       bytes(m.set, maxSetBytes), receiptList(m.receipts, maxRecalledWrites));
}

void fields(auto& io, Is<VoteReply> auto& m)
{
    io(ballot(m.highest), list(m.items, 8, maxVoteItems), tail(m.clock));
    if (!m.clock)
        return;
    for (auto& item : m.items) {
        io(ballot(item.dueVersion));
        for (auto& receipt : item.receipts)
            io(receipt.terms);
    }
    const auto hasCopy = [](const VoteReply::Item& item) { return !item.copy.isEmpty(); };
    if (!io.hasTail(std::ranges::any_of(m.items, hasCopy)))
        return;
    for (auto& item : m.items)
        io(bytes(item.copy, maxSetBytes));
    io.require(std::ranges::any_of(m.items, hasCopy));
}

void fields(auto& io, Is<PullRequest::Cursor> auto& m)
{
    io(m.hasVotes, m.slot, m.after);
}

void fields(auto& io, Is<PullRequest::HeldSlot> auto& m)
{
    io(m.slot, m.hash);
}

void fields(auto& io, Is<PullRequest> auto& m)
{
    io(m.id, m.view, m.from, m.last, list(m.held, 10, maxPulledSlots));
}

void fields(auto& io, Is<PullReply::Item> auto& m)
{
    io(m.key, ballot(m.ballot), m.isChosen, bytes(m.set, maxSetBytes));
}

void fields(auto& io, Is<PullReply> auto& m)
{
    io(m.id, m.isVoter, ballot(m.highest), list(m.items, 5, maxVoteItems), m.next);
}

void fields(auto& io, Is<VoterState> auto& m)
{
    io(m.ring, m.view, m.hasHistory, m.hasPulled, m.isVoter, m.settings, upTo(m.stage, PrefixStage::HasKeys),
       bytes(m.history, maxRingHistoryBytes), tail(m.stamp, varint));
}

void fields(auto& io, Is<LeadRequest> auto& m)
{
    io(m.isRead, m.increment, m.isExpiry, m.write);
}

void fields(auto& io, Is<LeadReply> auto& m)
{
    io(m.result);
}

void fields(auto& io, Is<Turn> auto& m)
{
    io(upTo(m.step, Turn::Step::End), m.key);
}

// Indexes.

void fields(auto& io, Is<NamesRequest> auto& m)
{
    io(m.id, m.rings, bytes(m.keys.start, Key::maxBytes + 1), maybe(m.keys.end, bytesUpTo(Key::maxBytes + 1)),
       upTo(m.order, KeyOrder::Descending), m.limit, m.budget);
    io.require(!m.keys.isEmpty() && m.limit != 0 && m.limit <= maxNames);
}

void fields(auto& io, Is<SlotRange> auto& m)
{
    io(m.first, m.last);
}

void fields(auto& io, Is<NamesReply> auto& m)
{
    const auto rangeList = [](auto& ranges) { return list(ranges, 4, slotCount); };
    io(m.to, list(m.names, 2, maxNames), m.upTo, m.error, maybe(m.provenSlots, rangeList), m.view);
    io(list(m.copies, 1, m.names.size(), bytesUpTo(maxCopyBytes)));
}

// Declarations and prefixes are also stored.
void fields(auto& io, Is<IndexDeclaration> auto& m)
{
    io(bytes(m.prefix, maxIndexPrefixBytes), varint(m.stamp), m.isIndexed);
}

auto declarationList(auto& declarations)
{
    return list(declarations, 3, maxIndexDeclarations);
}

auto prefixList(auto& prefixes)
{
    return list(prefixes, 1, maxIndexDeclarations, bytesUpTo(maxIndexPrefixBytes));
}

void fields(auto& io, Is<IndexState> auto& m)
{
    io(declarationList(m.catalog), prefixList(m.complete), upTo(m.percent, 100));
}

} // namespace ringmaster::wire::layout
