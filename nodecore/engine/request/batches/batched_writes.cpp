// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/batched_writes.h"

#include "nodecore/engine/request/large_requests.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>

namespace ringmaster {

std::optional<BatchedWrites::Ticket> BatchedWrites::tryBegin(PutRequest& request, OperationTime time,
                                                             PutCallback& done)
{
    // A full replica of the previous release would refuse a delete together with the values of its batch.
    if (!request.content && !hasKindsOfWrite(m_ports.node.transport))
        return std::nullopt;
    std::optional<UsualCase> usual =
        usualCaseOf(m_ports.node, request.key, request.options, &Replication::writeQuorum);
    if (!usual || usual->needed < 2 || usual->hasFallbacks)
        return std::nullopt;
    m_mintingDeadline.watch(time.deadline);
    const auto ticket = m_minting.insert(
        m_minting.end(),
        {.request = std::move(request), .time = time, .done = std::move(done), .usual = std::move(*usual)});
    if (ticket->isTraced())
        traceStart(*ticket);
    return ticket;
}

void BatchedWrites::traceStart(const Write& write) const
{
    m_ports.node.traces.setNeeded(write.request.trace, write.usual.needed);
    for (const NodeId node : write.usual.route.away)
        m_ports.node.note(write.request.trace, {.event = TraceEvent::Missing,
                                                .node = node,
                                                .detail = describeMissing(MissingReason::Unreachable)});
}

void BatchedWrites::traceQuestions(const Batch& batch, MonoTime now) const
{
    for (const Write& write : batch.writes) {
        for (const Share& share : batch.shares) {
            if (write.isTraced() && write.goesTo(share.peer))
                m_ports.node.traces.step(write.request.trace, now, {TraceEvent::Asked, share.peer});
        }
    }
}

void BatchedWrites::expireMinting()
{
    const MonoTime now = m_ports.node.clock.now();
    for (auto next = m_minting.begin(); next != m_minting.end();) {
        if (const auto write = next++; write->time.deadline > now)
            m_mintingDeadline.watch(write->time.deadline);
        else
            handOverMinting(write);
    }
}

void BatchedWrites::handOverMinting(Ticket ticket)
{
    m_mintingSingly.splice(m_mintingSingly.end(), m_minting, ticket);
    handOver(*ticket, {});
}

void BatchedWrites::minted(Ticket ticket, Result<MintedWrite> minted)
{
    Write& write = *ticket;
    write.request.priorRead.reset(); // it may be large
    if (!minted || write.isHandedOver() || minted->encoded.size() > 2 * LargeRequests::Limits().smallBelow) {
        if (!write.isHandedOver())
            handOverMinting(ticket);
        const wire::RequestId operation = write.operation;
        m_mintingSingly.erase(ticket);
        flush();
        return m_operations.feed(operation, [&minted](WriteOperation& running) { running.minted(minted); });
    }
    const MonoTime now = m_ports.node.clock.now();
    write.minted = std::move(*minted);
    write.report = reportOfOwnAnswer(write.usual, m_ports.node.peers.self(), now - write.time.began);
    if (write.isTraced())
        m_ports.node.note(
            write.request.trace,
            {.event = TraceEvent::Minted, .node = m_ports.node.peers.self(), .dots = {write.minted->dot}});
    if (m_unsent.empty())
        m_ports.timers.startAt(now, [this] { flush(); });
    m_unsent.splice(m_unsent.end(), m_minting, ticket);
    if (m_unsent.size() == wire::maxBatchItems)
        flush();
}

void BatchedWrites::flush()
{
    if (m_unsent.empty())
        return;
    const wire::RequestId id = m_ports.ids.next();
    Batch& batch = m_sent[id];
    batch.writes.swap(m_unsent);
    batch.ringDigest = m_ports.node.peers.rings().digest();
    MonoTime firstDeadline = batch.lastDeadline = batch.writes.front().time.deadline;
    bool isSameRing = true;
    for (const Write& write : batch.writes) {
        firstDeadline = std::min(firstDeadline, write.time.deadline);
        batch.lastDeadline = std::max(batch.lastDeadline, write.time.deadline);
        isSameRing &= write.usual.route.ringDigest == batch.ringDigest;
    }
    const MonoTime now = m_ports.node.clock.now();
    if (firstDeadline <= now || !isSameRing)
        return handOverAll(id);
    const std::vector<NodeId> unasked =
        sendShares(id, batch, OperationTime::budgetUntil(batch.lastDeadline, now));
    batch.timer = m_ports.timers.startAt(firstDeadline, [this, id] { handOverAll(id); });
    traceQuestions(batch, now);
    keepHints(batch);
    for (const NodeId peer : unasked)
        handOverShare(batch, peer);
}

// Returns the peers whose shares could not be sent.
std::vector<NodeId> BatchedWrites::sendShares(wire::RequestId id, Batch& batch, wire::Budget budget)
{
    QVarLengthArray<Share, 8> shares;
    for (const Write& write : batch.writes) {
        for (const NodeId peer : write.usual.route.peers) {
            const auto known = std::ranges::find(shares, peer, &Share::peer);
            ++(known == shares.end() ? shares.emplace_back(Share{.peer = peer}) : *known).writeCount;
        }
    }
    struct Encoded {
        QByteArray message;
        quint64 subject = 0;
        size_t writeCount = 0;
    } encoded;
    const bool hasDeltas =
        std::ranges::any_of(batch.writes, [](const Write& write) { return !write.minted->delta.isEmpty(); });
    std::vector<NodeId> unasked;
    for (Share& share : shares) {
        // Peers that get the whole batch get the same message, unless only some may understand it.
        if (share.writeCount < batch.writes.size() || encoded.writeCount < batch.writes.size() || hasDeltas) {
            wire::WriteBatchRequest request{id, budget, {}};
            request.items.reserve(share.writeCount);
            for (const Write& write : batch.writes) {
                if (write.goesTo(share.peer))
                    request.items.push_back({write.request.key, setOrDeltaOf(*write.minted)});
            }
            const quint64 subject = wire::subjectOf(request);
            encoded = {wire::encode(wire::Message(std::move(request))), subject, share.writeCount};
        }
        share.subject = encoded.subject;
        if (m_ports.node.transport.send(share.peer, encoded.message) == SendResult::Queued)
            batch.shares.append(share);
        else
            unasked.push_back(share.peer);
    }
    return unasked;
}

void BatchedWrites::keepHints(Batch& batch) const
{
    batch.areHintsKept = true;
    for (const Write& write : batch.writes) {
        for (const NodeId primary : write.usual.route.away) {
            if (write.request.options.sloppy)
                keepOwnHint(m_ports.node, primary, write.request, write.minted->encoded);
        }
    }
}

BatchedWrites::Share* BatchedWrites::Batch::awaitedFrom(NodeId peer)
{
    const auto found = std::ranges::find(shares, peer, &Share::peer);
    return found == shares.end() || found->isAnswered ? nullptr : &*found;
}

void BatchedWrites::handle(NodeId from, const wire::WriteBatchReply& reply)
{
    if (std::ranges::any_of(reply.errors, asksForWholeSet))
        flush(); // the whole set would overtake the writes that it includes
    const auto found = m_sent.find(reply.to.id);
    if (found == m_sent.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    Batch& batch = found->second;
    Share* const share = batch.awaitedFrom(from);
    if (!share || !isAbout(reply.to, share->subject) || reply.errors.size() != share->writeCount)
        return m_ports.ids.droppedAsMismatched();
    if (batch.ringDigest != m_ports.node.peers.rings().digest())
        handOverAll(reply.to.id);
    const MonoTime now = m_ports.node.clock.now();
    auto error = reply.errors.begin();
    for (auto next = batch.writes.begin(); next != batch.writes.end();) {
        const auto write = next++;
        if (!write->goesTo(from))
            continue;
        if (*error)
            handOver(*write, batch);
        if (write->isHandedOver())
            passOn(*write, from, *error);
        else
            acknowledge(*write, from, now);
        ++error;
        if (++write->replyCount == write->usual.route.peers.size())
            batch.writes.erase(write);
    }
    share->isAnswered = true; // not earlier, or handOver() would count a refusal as an acknowledgement
    if (std::ranges::all_of(batch.shares, &Share::isAnswered)) {
        m_ports.timers.cancel(batch.timer);
        m_sent.erase(found);
    }
}

void BatchedWrites::acknowledge(Write& write, NodeId from, MonoTime now)
{
    if (write.isTraced())
        m_ports.node.note(write.request.trace, {TraceEvent::Answered, from});
    if (!write.done)
        return;
    write.report.answered.push_back({from, ReplicaRole::Primary, now - write.time.began});
    if (std::ssize(write.report.answered) >= write.usual.needed)
        std::exchange(write.done, nullptr)(takeResponse(*write.minted, std::exchange(write.report, {})));
}

void BatchedWrites::passOn(const Write& write, NodeId from, const std::optional<Error>& error)
{
    const wire::WriteReply single{{write.operation, wire::subjectOf(write.request.key)}, error};
    m_operations.feed(write.operation, [&](WriteOperation& running) { (void)running.replied(from, single); });
}

void BatchedWrites::linkLost(NodeId node)
{
    for (auto& [id, batch] : m_sent) {
        if (batch.awaitedFrom(node))
            handOverShare(batch, node);
    }
}

void BatchedWrites::handOverShare(Batch& batch, NodeId peer)
{
    for (Write& write : batch.writes) {
        if (write.goesTo(peer))
            handOver(write, batch);
    }
}

// The batch remains, to pass on the replies that are still to come.
void BatchedWrites::handOverAll(wire::RequestId id)
{
    Batch& batch = m_sent.at(id);
    m_ports.timers.cancel(batch.timer);
    batch.timer = m_ports.timers.startAt(batch.lastDeadline, [this, id] { m_sent.erase(id); });
    for (Write& write : batch.writes)
        handOver(write, batch);
}

void BatchedWrites::handOver(Write& write, const Batch& batch)
{
    if (write.isHandedOver())
        return;
    WriteOperation::Progress progress{.ringDigest = write.usual.route.ringDigest,
                                      .peers = write.usual.route.peers,
                                      .away = write.usual.route.away,
                                      .areHintsKept = batch.areHintsKept,
                                      .minted = std::exchange(write.minted, std::nullopt),
                                      .asked = {},
                                      .answers = std::move(write.report.answered)};
    QVarLengthArray<NodeId, 4> asked;
    const bool isClientAnswered = !write.done; // the client has the report, and the times no longer matter
    if (isClientAnswered)
        progress.answers.push_back({m_ports.node.peers.self()});
    for (const Share& share : batch.shares) {
        if (!write.goesTo(share.peer))
            continue;
        asked.append(share.peer);
        if (isClientAnswered && share.isAnswered)
            progress.answers.push_back({share.peer});
    }
    progress.asked = asked;
    write.operation = m_ports.ids.next();
    m_operations.add(write.operation, {write.operation, m_ports.node, write.request, write.time,
                                       std::exchange(write.done, nullptr)});
    write.request.content.reset();
    m_operations.feed(write.operation, [&progress](WriteOperation& running) { running.resume(progress); });
}

void BatchedWrites::addKeysTo(QSet<Key>& keys) const
{
    const auto add = [&keys](const std::list<Write>& writes) {
        for (const Write& write : writes) {
            if (!write.isHandedOver())
                keys.insert(write.request.key);
        }
    };
    add(m_minting);
    add(m_unsent);
    for (const auto& [id, batch] : m_sent)
        add(batch.writes);
}

} // namespace ringmaster
