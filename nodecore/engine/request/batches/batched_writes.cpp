// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/batched_writes.h"

#include "nodecore/engine/request/large_requests.h"

#include <algorithm>

namespace ringmaster {

std::optional<BatchedWrites::Ticket> BatchedWrites::tryBegin(PutRequest& request, OperationTime time,
                                                             PutCallback& done)
{
    // A full disk refuses a whole batch with a value, and must still take deletes.
    if (!request.content)
        return std::nullopt;
    std::optional<UsualCase> usual =
        usualCaseOf(m_ports.node, request.key, request.options, &Replication::writeQuorum);
    if (!usual || usual->needed < 2 || usual->hasFallbacks)
        return std::nullopt;
    m_mintingDeadline.watch(time.deadline);
    return m_minting.insert(
        m_minting.end(),
        {.request = std::move(request), .time = time, .done = std::move(done), .usual = std::move(*usual)});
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

void BatchedWrites::minted(Ticket ticket, Result<Replica::Minted> minted)
{
    Write& write = *ticket;
    if (!minted || !write.operation.isNone() ||
        minted->encoded.size() > 2 * LargeRequests::Limits().smallBelow) {
        if (write.operation.isNone())
            handOverMinting(ticket);
        const wire::RequestId operation = write.operation;
        m_mintingSingly.erase(ticket);
        flush();
        return m_operations.feed(operation, [&minted](WriteOperation& running) { running.minted(minted); });
    }
    const MonoTime now = m_ports.node.clock.now();
    write.minted = std::move(*minted);
    write.report = reportOfOwnAnswer(write.usual, m_ports.node.peers.self(), now - write.time.began);
    // A key must not wait on two routes, or its writes could overtake each other.
    if (std::ranges::any_of(m_unsent,
                            [&](const Batch& each) { return each.route().contradicts(write.usual.route); }))
        flush();
    if (m_unsent.empty())
        m_ports.timers.startAt(now, [this] { flush(); });
    const auto open = std::ranges::find(m_unsent, write.usual.route, &Batch::route);
    std::list<Write>& writes = open == m_unsent.end() ? m_unsent.emplace_back().writes : open->writes;
    writes.splice(writes.end(), m_minting, ticket);
    if (writes.size() == wire::maxBatchItems)
        flush();
}

void BatchedWrites::flush()
{
    for (Batch& batch : std::exchange(m_unsent, {}))
        send(std::move(batch));
}

void BatchedWrites::send(Batch unsent)
{
    const wire::RequestId id = m_ports.ids.next();
    Batch& batch = m_sent[id] = std::move(unsent);
    wire::WriteBatchRequest request{id, {}, {}};
    request.items.reserve(batch.writes.size());
    MonoTime firstDeadline = batch.lastDeadline = batch.writes.front().time.deadline;
    for (const Write& write : batch.writes) {
        request.items.push_back({write.request.key, write.minted->encoded});
        firstDeadline = std::min(firstDeadline, write.time.deadline);
        batch.lastDeadline = std::max(batch.lastDeadline, write.time.deadline);
    }
    const MonoTime now = m_ports.node.clock.now();
    if (firstDeadline <= now || batch.route().ringDigest != m_ports.node.peers.rings().digest())
        return handOver(id);
    request.budget = OperationTime::budgetUntil(batch.lastDeadline, now);
    batch.subject = wire::subjectOf(request);
    const QByteArray message = wire::encode(wire::Message(std::move(request)));
    for (const NodeId peer : batch.route().peers) {
        if (m_ports.node.transport.send(peer, message) != SendResult::Queued)
            return handOver(id);
        batch.asked.append(peer);
    }
    batch.timer = m_ports.timers.startAt(firstDeadline, [this, id] { handOver(id); });
    keepHints(batch);
}

void BatchedWrites::keepHints(Batch& batch) const
{
    batch.areHintsKept = true;
    for (const NodeId primary : batch.route().away) {
        for (const Write& write : batch.writes) {
            if (write.request.options.sloppy)
                keepOwnHint(m_ports.node, primary, write.request, write.minted->encoded);
        }
    }
}

void BatchedWrites::handle(NodeId from, const wire::WriteBatchReply& reply)
{
    const auto found = m_sent.find(reply.to.id);
    if (found == m_sent.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    Batch& batch = found->second;
    if (!batch.asked.contains(from) || batch.answered.contains(from) || !isAbout(reply.to, batch.subject) ||
        reply.errors.size() != batch.writes.size())
        return m_ports.ids.droppedAsMismatched();
    const bool isRefused =
        std::ranges::any_of(reply.errors, [](const auto& error) { return error.has_value(); });
    if (isRefused || batch.route().ringDigest != m_ports.node.peers.rings().digest())
        handOver(reply.to.id);
    batch.answered.append(from);
    if (batch.isHandedOver()) {
        for (auto error = reply.errors.begin(); const Write& write : batch.writes) {
            const wire::WriteReply single{{write.operation, wire::subjectOf(write.request.key)}, *error++};
            m_operations.feed(write.operation,
                              [&](WriteOperation& running) { (void)running.replied(from, single); });
        }
    } else {
        acknowledge(batch, from);
    }
    if (batch.answered.size() == batch.asked.size()) {
        m_ports.timers.cancel(batch.timer);
        m_sent.erase(found);
    }
}

void BatchedWrites::acknowledge(Batch& batch, NodeId from)
{
    const MonoTime now = m_ports.node.clock.now();
    for (Write& write : batch.writes) {
        if (!write.done)
            continue;
        write.report.answered.push_back({from, ReplicaRole::Primary, now - write.time.began});
        if (std::ssize(write.report.answered) >= write.usual.needed)
            std::exchange(write.done, nullptr)(takeResponse(*write.minted, std::exchange(write.report, {})));
    }
}

void BatchedWrites::linkLost(NodeId node)
{
    for (const auto& [id, batch] : m_sent) {
        if (batch.asked.contains(node) && !batch.answered.contains(node))
            handOver(id);
    }
}

// The batch remains, to pass on the replies that are still to come.
void BatchedWrites::handOver(wire::RequestId id)
{
    Batch& batch = m_sent.at(id);
    if (batch.isHandedOver())
        return;
    m_ports.timers.cancel(batch.timer);
    batch.timer = m_ports.timers.startAt(batch.lastDeadline, [this, id] { m_sent.erase(id); });
    for (Write& write : batch.writes)
        handOver(write, batch);
}

void BatchedWrites::handOver(Write& write, const Batch& batch)
{
    WriteOperation::Progress progress{.ringDigest = write.usual.route.ringDigest,
                                      .peers = write.usual.route.peers,
                                      .away = write.usual.route.away,
                                      .areHintsKept = batch.areHintsKept,
                                      .minted = std::exchange(write.minted, std::nullopt),
                                      .asked = batch.asked,
                                      .answers = std::move(write.report.answered)};
    if (!write.done) { // the client has the report, and the times no longer matter
        progress.answers.push_back({m_ports.node.peers.self()});
        for (const NodeId peer : batch.answered)
            progress.answers.push_back({peer});
    }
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
            if (write.operation.isNone())
                keys.insert(write.request.key);
        }
    };
    add(m_minting);
    for (const Batch& batch : m_unsent)
        add(batch.writes);
    for (const auto& [id, batch] : m_sent)
        add(batch.writes);
}

} // namespace ringmaster
