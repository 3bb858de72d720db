// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/batched_reads.h"

#include "nodecore/engine/version/checksum.h"

#include <algorithm>

namespace ringmaster {

namespace {

// After a batch has got no answer in time, reads need all of their time, so they go singly for this long.
constexpr Duration pauseAfterSilence = std::chrono::seconds(5);

} // namespace

bool BatchedReads::tryBegin(GetRequest& request, OperationTime time, GetCallback& done)
{
    if (request.asksAll || time.deadline - time.began < 4 * m_hedgeDelay || time.began < m_pausedUntil)
        return false;
    const std::optional<UsualCase> usual =
        usualCaseOf(m_ports.node, request.key, request.options, &Replication::readQuorum);
    if (!usual || usual->needed > 2)
        return false;
    std::optional<Replica::DecodedSet> own = m_ports.node.replica.usualCopy(request.key);
    if (!own)
        return false;
    GetResponse response{std::move(own->set), reportOfOwnAnswer(*usual, m_ports.node.peers.self(),
                                                                time.since(m_ports.node.clock))};
    if (usual->needed == 1) {
        done(std::move(response));
        return true;
    }
    Batch& batch = openBatch(usual->route, time.began);
    const MonoTime halfway = time.began + (time.deadline - time.began) / 2;
    batch.givesUpAt = batch.reads.empty() ? halfway : std::min(halfway, batch.givesUpAt);
    batch.message.items.push_back({request.key, checksumOf(own->bytes)});
    batch.reads.push_back({.request = std::move(request),
                           .time = time,
                           .done = std::move(done),
                           .response = std::move(response)});
    return true;
}

// The batches that are not sent yet are the newest ones.
BatchedReads::Batch& BatchedReads::openBatch(const BatchRoute& route, MonoTime now)
{
    for (auto each = m_batches.rbegin(); each != m_batches.rend() && each->second.asked == 0; ++each) {
        if (each->second.route == route && each->second.reads.size() < wire::maxBatchItems)
            return each->second;
    }
    const wire::RequestId id = m_ports.ids.next();
    Batch& batch = m_batches[id] = {.route = route, .message = {id, {}}};
    batch.timer = m_ports.timers.startAt(now, [this, id] { send(id); });
    return batch;
}

void BatchedReads::send(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    auto& peers = batch.route.peers;
    std::rotate(peers.begin(), peers.begin() + m_rotation++ % peers.size(), peers.end()); // they take turns
    if (!ask(batch, 1))
        return beginAnew(take(id));
    batch.timer =
        m_ports.timers.startAt(batch.reads.front().time.began + m_hedgeDelay, [this, id] { hedge(id); });
}

void BatchedReads::hedge(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    if (m_ports.node.clock.now() >= batch.givesUpAt || !ask(batch, batch.route.peers.size()))
        return beginAnew(take(id));
    batch.timer = m_ports.timers.startAt(batch.givesUpAt, [this, id] {
        m_pausedUntil = m_ports.node.clock.now() + pauseAfterSilence;
        beginAnew(take(id));
    });
}

bool BatchedReads::ask(Batch& batch, qsizetype peers)
{
    const QByteArray message = wire::encode(batch.message);
    for (; batch.asked < peers; ++batch.asked) {
        if (m_ports.node.transport.send(batch.route.peers[batch.asked], message) != SendResult::Queued)
            return false;
    }
    return true;
}

void BatchedReads::handle(NodeId from, const wire::ReadBatchReply& reply)
{
    const auto found = m_batches.find(reply.to.id);
    if (found == m_batches.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    const Batch& waiting = found->second;
    const qsizetype peer = waiting.route.peers.indexOf(from);
    if (peer < 0 || peer >= waiting.asked || !isAbout(reply.to, wire::subjectOf(waiting.message)) ||
        reply.same.size() != waiting.reads.size())
        return m_ports.ids.droppedAsMismatched();
    Batch batch = take(reply.to.id);
    if (batch.route.ringDigest != m_ports.node.peers.rings().digest())
        return beginAnew(std::move(batch));
    const MonoTime now = m_ports.node.clock.now();
    for (size_t i = 0; i < batch.reads.size(); ++i) {
        Read& read = batch.reads[i];
        if (reply.same[i] == 0) {
            m_beginAnew(std::move(read.request), read.time, std::move(read.done));
        } else {
            read.response.quorum.answered.push_back({from, ReplicaRole::Primary, now - read.time.began});
            read.done(std::move(read.response));
        }
    }
}

BatchedReads::Batch BatchedReads::take(wire::RequestId id)
{
    Batch batch = std::move(m_batches.extract(id).mapped());
    m_ports.timers.cancel(batch.timer);
    return batch;
}

void BatchedReads::beginAnew(Batch batch)
{
    for (Read& read : batch.reads)
        m_beginAnew(std::move(read.request), read.time, std::move(read.done));
}

void BatchedReads::beginAllAnew()
{
    for (auto& [id, batch] : std::exchange(m_batches, {})) {
        m_ports.timers.cancel(batch.timer);
        beginAnew(std::move(batch));
    }
}

void BatchedReads::addKeysTo(QSet<Key>& keys) const
{
    for (const auto& [id, batch] : m_batches) {
        for (const Read& read : batch.reads)
            keys.insert(read.request.key);
    }
}

} // namespace ringmaster
