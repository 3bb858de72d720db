// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/replica_service.h"

#include "nodecore/engine/request/local_listing.h"
#include "nodecore/engine/storage/replica/fresh_writes.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/clock_digest.h"
#include "nodecore/engine/version/delta.h"
#include "nodecore/engine/version/quick_hash.h"

namespace ringmaster {

namespace {

constexpr Duration linkPollInterval = std::chrono::milliseconds(10); // while a link's send queue is full

} // namespace

std::optional<Error> ReplicaService::whyNotReplica(Slot ofKey) const
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.current().isEmpty() || rings.holds(m_ports.peers.self(), ofKey))
        return std::nullopt;
    return Error{ErrorCode::Unavailable,
                 QStringLiteral("it is not a replica of this key: the ring has changed")};
}

// A slot that has moved away may be empty here by now, which would look as if it had no keys.
std::optional<Error> ReplicaService::whyNotReplica(Slot first, Slot last) const
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.current().isEmpty())
        return std::nullopt;
    for (int slot = first.value; slot <= last.value;) {
        const Slot at{static_cast<quint16>(slot)};
        if (!rings.holds(m_ports.peers.self(), at))
            return Error{ErrorCode::Unavailable,
                         QStringLiteral("it is not a replica of these slots: the ring has changed")};
        const auto endIn = [at](const HashRing& ring) {
            const Slot end = ring.rangeOf(at).last;
            return end < at ? lastSlot : end; // the last range goes around the top
        };
        slot = std::min(endIn(rings.current()), endIn(rings.next())).value + 1;
    }
    return std::nullopt;
}

std::optional<Error> ReplicaService::whyNoHintsKept() const
{
    if (!m_ports.peers.rings().isOutside(m_ports.peers.self()))
        return std::nullopt;
    return Error{ErrorCode::Unavailable, QStringLiteral("it is not on the ring, so it keeps no hints")};
}

void ReplicaService::handle(NodeId from, const wire::ReadRequest& request)
{
    admitRead(m_ports.clock.now() + std::chrono::milliseconds(request.budget.ms), from, request);
}

void ReplicaService::admitRead(MonoTime deadline, NodeId from, const wire::ReadRequest& request)
{
    const auto begin = [this, deadline, from, request](const std::optional<LargeRequests::Permit>& permit) {
        if (!permit)
            return refuseOverdue(from, request);
        if (!permit->isLarge() || m_ports.transport.queuedBytes(from) <= maxQueuedBytes)
            return answer(from, request);
        waitForRoom(deadline, from, request);
    };
    m_ports.admission.admit(request.key, 0, deadline, begin);
}

// Polls the link's send queue without reading the key again.
void ReplicaService::waitForRoom(MonoTime deadline, NodeId from, const wire::ReadRequest& request)
{
    const MonoTime now = m_ports.clock.now();
    if (now >= deadline)
        return refuseOverdue(from, request);
    m_ports.timers.startAt(now + linkPollInterval, [this, deadline, from, request] {
        if (m_ports.transport.queuedBytes(from) <= maxQueuedBytes)
            admitRead(deadline, from, request);
        else
            waitForRoom(deadline, from, request);
    });
}

void ReplicaService::answer(NodeId from, const wire::ReadRequest& request, bool hasWaited)
{
    const Slot at = m_ports.replica.slot(request.key);
    if (const auto refused = request.standsIn ? std::nullopt : whyNotReplica(at))
        return reply(from, wire::ReadReply{wire::replyTo(request), refused, {}});
    Result<QByteArray> held = request.needsNoProof ? m_ports.replica.ownWithHints(at, request.key)
                                                   : m_ports.replica.readWithHints(at, request.key);
    if (held && held->size() > wire::maxSetBytes) {
        held = failure(ErrorCode::TooLarge,
                       QStringLiteral("its siblings have %1 bytes together, more than a message can carry")
                           .arg(held->size()));
    }
    if (!held)
        return reply(from, wire::ReadReply{wire::replyTo(request), held.error(), {}});
    wire::ReadReply copy{wire::replyTo(request), std::nullopt, std::move(*held)};
    if (SiblingSet::hasExpiry(copy.set))
        copy.clock = m_ports.clock.wallNow();
    copy.hasDigest = request.digest && *request.digest == readDigestOf(copy.set);
    if (request.digest && !copy.hasDigest && !hasWaited &&
        *request.digest == readDigestOf(m_ports.replica.arriving(request.key, {})))
        return m_ports.replica.afterCommits(
            [this, from, request](const Result<void>&) { answer(from, request, true); });
    if (m_ports.transport.send(from, wire::encode(copy)) != SendResult::Overloaded)
        return;
    // Answer with an error, so that the coordinator can ask another replica before its deadline.
    const Error why{ErrorCode::Unavailable, QStringLiteral("its send queue to the coordinator is full")};
    reply(from, wire::ReadReply{copy.to, why, {}});
}

void ReplicaService::handle(NodeId from, const wire::WriteRequest& request)
{
    const auto answer = [this, from, to = wire::replyTo(request)](const Result<void>& merged) {
        if (to.id.isNone())
            return;
        reply(from, wire::WriteReply{to, merged ? std::nullopt : std::optional(merged.error())});
    };
    if (!request.hintFor)
        return mergeAsPrimary(from, request, answer);
    if (const auto refused = whyNoHintsKept())
        return answer(std::unexpected(*refused));
    const Result<SiblingSet> sound = SiblingSet::decode(request.key, request.set);
    if (sound && hasLaterWritesOf(from, request, *sound))
        return refuseAsOvertaken(from, request, answer);
    if (sound) {
        m_ports.hints.keep(*request.hintFor, m_ports.replica.slot(request.key), request.key, request.set,
                           {from, request.trace.value}, answer);
        return;
    }
    m_ports.replica.integrity().foundDamagedMessage(request.key, QStringLiteral("as a hint"));
    answer(std::unexpected(sound.error()));
}

Result<DecodedSet> ReplicaService::receive(const wire::WriteRequest& request)
{
    const bool isRebuilt = isDelta(request.set);
    if (isRebuilt && m_rebuiltBytes >= maxRebuiltBytesInTurn)
        return std::unexpected(needsWholeSet());
    Result<DecodedSet> fresh = m_ports.replica.merger().receive(request.key, request.set);
    if (isRebuilt && fresh && std::exchange(m_rebuiltBytes, m_rebuiltBytes + fresh->bytes.size()) == 0)
        m_ports.timers.startAt(m_ports.clock.now(), [this] { m_rebuiltBytes = 0; });
    return fresh;
}

void ReplicaService::mergeAsPrimary(NodeId from, const wire::WriteRequest& request, Store::WriteDone answer)
{
    if (const auto refused = whyNotReplica(m_ports.replica.slot(request.key)))
        return answer(std::unexpected(*refused));
    const Result<DecodedSet> fresh = receive(request);
    if (!fresh)
        return answer(std::unexpected(fresh.error()));
    if (hasLaterWritesOf(from, request, fresh->set))
        refuseAsOvertaken(from, request, answer);
    else
        m_ports.replica.merger().merge(request.key, *fresh, std::move(answer));
}

void ReplicaService::handle(NodeId from, const wire::ReadBatchRequest& request)
{
    wire::ReadBatchReply compared{wire::replyTo(request), std::vector<quint8>(request.items.size())};
    const auto objects = m_ports.replica.prefetch(request.items, &wire::ReadBatchRequest::Item::key);
    const auto digestOf = [&request, coordinator = m_ports.peers.actorOf(from)](const QByteArray& set) {
        return request.comparesClocks ? clockDigestOf(set, coordinator) : checksumOf(set);
    };
    qsizetype bytes = 0; // the sender's copies are small, but this node's need not be
    for (size_t i = 0; i < request.items.size() && bytes < SetMerger::mostBytesMerged; ++i) {
        const auto& [key, digest] = request.items[i];
        if (whyNotReplica(objects[i].slot) ||
            (request.comparesClocks && m_ports.replica.whyAbsenceIsUnproven(objects[i].slot)))
            continue;
        const Result<QByteArray> held = m_ports.replica.readWithHints(objects[i].slot, key);
        bytes += held ? held->size() : 0;
        compared.same[i] = held && digestOf(*held) == digest ? 1 : 0;
    }
    reply(from, std::move(compared));
}

// Neighbouring items share a batch of the store. An item that cannot join one is merged like a WriteRequest.
void ReplicaService::handle(NodeId from, const wire::WriteBatchRequest& request)
{
    struct Outcome {
        wire::WriteBatchReply message;
        size_t awaited = 0;
    };
    const size_t count = request.items.size();
    const auto outcome = std::make_shared<Outcome>(
        Outcome{{wire::replyTo(request), std::vector<std::optional<Error>>(count)}, count});
    const auto answerFor = [this, from, outcome](size_t first, size_t items) {
        return [this, from, outcome, first, items](const Result<void>& merged) {
            if (!merged)
                std::fill_n(&outcome->message.errors[first], items, merged.error());
            if ((outcome->awaited -= items) == 0)
                reply(from, std::move(outcome->message));
        };
    };
    const ActorId minter = m_ports.peers.actorOf(from);
    const auto objects = m_ports.replica.prefetch(request.items, &wire::SyncRequest::Item::key);
    for (size_t next = 0; next < count;) {
        const size_t first = next;
        FreshWrites writes(m_ports.replica.merger(), minter, count - first);
        while (next < count && m_ports.peers.rings().holds(m_ports.peers.self(), objects[next].slot) &&
               writes.add(objects[next].slot, request.items[next].key, request.items[next].set))
            ++next;
        if (next > first) {
            writes.commit(answerFor(first, next - first));
        } else {
            const auto& [key, set] = request.items[next++];
            mergeAsPrimary(
                from, {.id = request.id, .budget = request.budget, .key = key, .set = set, .hintFor = {}},
                answerFor(first, 1));
        }
    }
}

// True if this node knows writes minted by the coordinator that the coordinator's own new set does not
// contain.
bool ReplicaService::hasLaterWritesOf(NodeId from, const wire::WriteRequest& request,
                                      const SiblingSet& fresh) const
{
    if (request.id.isNone())
        return false; // read repair: nobody counts an acknowledgement
    return m_ports.replica.dots().holdsLostDotsOf(m_ports.peers.actorOf(from), request.key, fresh);
}

// Usually a later write has overtaken this one. But if the coordinator's store was restored from an old copy,
// it may have minted a dot twice, and merging would lose this write. The reply tells the coordinator what
// this node knows.
void ReplicaService::refuseAsOvertaken(NodeId from, const wire::WriteRequest& request,
                                       const std::function<void(const Result<void>&)>& answer)
{
    answer(failure(ErrorCode::Conflict, QStringLiteral("it knows later writes by this coordinator")));
    if (const Result<QByteArray> held = m_ports.replica.readWithHints(request.key); held && !held->isEmpty())
        reply(from, wire::WriteRequest{{}, request.budget, request.key, *held, std::nullopt});
}

void ReplicaService::handle(NodeId from, const wire::KeysRequest& request)
{
    if (request.last < request.slot) {
        const Error error{ErrorCode::Malformed,
                          QStringLiteral("The listing's last slot comes before its first slot.")};
        return reply(from, wire::KeysReply{wire::replyTo(request), error, {}, false, {}, {}});
    }
    if (const auto refused = request.ofHints ? std::nullopt : whyNotReplica(request.slot, request.last))
        return reply(from, wire::KeysReply{wire::replyTo(request), refused, {}, false, {}, {}});
    wire::KeysReply listed = listKeys(m_ports.store, m_ports.replica, m_ports.hints, request);
    m_ports.strict.addTo(request, listed);
    reply(from, std::move(listed));
}

namespace {

Error overdue()
{
    return {ErrorCode::DeadlinePassed, QStringLiteral("the request arrived after its deadline")};
}

} // namespace

void ReplicaService::refuseOverdue(NodeId from, const wire::ReadRequest& request)
{
    reply(from, wire::ReadReply{wire::replyTo(request), overdue(), {}});
}

void ReplicaService::refuseOverdue(NodeId from, const wire::WriteRequest& request)
{
    if (!request.id.isNone())
        reply(from, wire::WriteReply{wire::replyTo(request), overdue()});
}

void ReplicaService::refuseOverdue(NodeId from, const wire::WriteBatchRequest& request)
{
    reply(from, wire::WriteBatchReply{wire::replyTo(request),
                                      std::vector<std::optional<Error>>(request.items.size(), overdue())});
}

void ReplicaService::refuseOverdue(NodeId from, const wire::KeysRequest& request)
{
    reply(from, wire::KeysReply{wire::replyTo(request), overdue(), {}, false, {}, {}});
}

void ReplicaService::refuseOverdue(NodeId from, const wire::ForwardRequest& request)
{
    wire::ForwardReply refused;
    refused.to = wire::replyTo(request);
    refused.error = overdue();
    refused.coordinator = m_ports.peers.self();
    reply(from, refused);
}

void ReplicaService::reply(NodeId to, const wire::Message& message)
{
    // A reply that cannot be sent counts as lost: the other node has a deadline.
    (void)m_ports.transport.send(to, wire::encode(message));
}

} // namespace ringmaster
