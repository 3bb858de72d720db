// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/batched_reads.h"

#include "nodecore/engine/version/checksum.h"

#include <algorithm>

namespace ringmaster {

namespace {

// After a batch has got no answer in time, reads need all of their time, so they go singly for this long.
constexpr Duration pauseAfterSilence = std::chrono::seconds(5);
// Peers take turns by time. One that gets several batches in a row needs less time for each, and one that
// holds up the clients loses its turn meanwhile.
constexpr Duration turnOfPeer = std::chrono::milliseconds(20);

// Hides what has expired. Returns false if a value has: to hide one takes the clocks of all replicas.
bool showNow(SiblingSet& set, const Clock& clock)
{
    if (set.hasExpiry())
        set.hideExpired(clock.wallNow());
    return !set.hidesValue();
}

} // namespace

bool BatchedReads::tryBegin(GetRequest& request, OperationTime time, GetCallback& done)
{
    return time.deadline - time.began >= 4 * m_hedgeDelay && join(request, time, done, Purpose::Read);
}

bool BatchedReads::tryCompareAll(const Key& key, GetCallback& done)
{
    const auto primaries = m_ports.node.peers.ring().preferenceList(m_ports.node.replica.slot(key)).size();
    GetRequest request{key, {.quorum = static_cast<int>(primaries)}};
    const MonoTime now = m_ports.node.clock.now();
    return join(request, {now, now + m_hedgeDelay}, done, Purpose::Compare);
}

bool BatchedReads::join(GetRequest& request, OperationTime time, GetCallback& done, Purpose purpose)
{
    if (time.began < m_pausedUntil)
        return false;
    const std::optional<UsualCase> usual =
        usualCaseOf(m_ports.node, request.key, request.options, &Replication::readQuorum);
    if (!usual || (request.asksAll && !usual->hearsEveryone()))
        return false;
    std::optional<Replica::DecodedSet> own = m_ports.node.replica.usualCopy(request.key);
    if (!own || !showNow(own->set, m_ports.node.clock))
        return false;
    if (purpose == Purpose::Compare && (own->set.hasExpiry() || m_ports.node.hints.holds(request.key)))
        return false; // a placement shows the own copy as it is stored
    // While a primary is away, any other node may have the only value.
    if (!usual->route.away.empty() && !own->set.hasValue() && !usual->hearsEveryone())
        return false;
    GetResponse response{std::move(own->set), reportOfOwnAnswer(*usual, m_ports.node.peers.self(),
                                                                time.since(m_ports.node.clock))};
    if (usual->needed == 1) {
        done(std::move(response));
        return true;
    }
    Batch& batch = openBatch(*usual, purpose, time.began);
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
BatchedReads::Batch& BatchedReads::openBatch(const UsualCase& usual, Purpose purpose, MonoTime now)
{
    for (auto each = m_batches.rbegin(); each != m_batches.rend() && each->second.asked == 0; ++each) {
        Batch& open = each->second;
        if (open.route == usual.route && open.purpose == purpose && open.peersNeeded == usual.needed - 1 &&
            open.reads.size() < wire::maxBatchItems)
            return open;
    }
    const wire::RequestId id = m_ports.ids.next();
    Batch& batch = m_batches[id] = {
        .route = usual.route, .purpose = purpose, .peersNeeded = usual.needed - 1, .message = {id, {}}};
    batch.timer = m_ports.timers.startAt(now, [this, id] { send(id); });
    return batch;
}

void BatchedReads::send(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    auto& peers = batch.route.peers;
    if (const MonoTime now = m_ports.node.clock.now(); now >= m_rotatesAt) {
        ++m_rotation;
        m_rotatesAt = now + turnOfPeer;
    }
    std::rotate(peers.begin(), peers.begin() + m_rotation % peers.size(), peers.end());
    if (!ask(batch, batch.peersNeeded))
        return beginAnew(take(id));
    batch.timer =
        m_ports.timers.startAt(batch.reads.front().time.began + m_hedgeDelay, [this, id] { hedge(id); });
}

void BatchedReads::hedge(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    const bool hasAskedAll = batch.asked == batch.route.peers.size();
    if (hasAskedAll && !batch.route.away.empty()) // or each later read would ask the same slow peers twice
        m_pausedUntil = m_ports.node.clock.now() + pauseAfterSilence;
    if (hasAskedAll || m_ports.node.clock.now() >= batch.givesUpAt || !ask(batch, batch.route.peers.size()))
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
    Batch& waiting = found->second;
    const qsizetype peer = waiting.route.peers.indexOf(from);
    if (peer < 0 || peer >= waiting.asked || waiting.answered.contains(from) ||
        !isAbout(reply.to, wire::subjectOf(waiting.message)) || reply.same.size() != waiting.reads.size())
        return m_ports.ids.droppedAsMismatched();
    if (waiting.route.ringDigest != m_ports.node.peers.rings().digest())
        return beginAnew(take(reply.to.id));
    const MonoTime now = m_ports.node.clock.now();
    for (auto isSame = reply.same.begin(); Read & read : waiting.reads) {
        if (*isSame++ != 0)
            read.response.quorum.answered.push_back({from, ReplicaRole::Primary, now - read.time.began});
    }
    waiting.answered.append(from);
    if (waiting.answered.size() < waiting.peersNeeded)
        return;
    for (Batch batch = take(reply.to.id); Read & read : batch.reads) {
        if (std::ssize(read.response.quorum.answered) > batch.peersNeeded &&
            showNow(read.response.siblings, m_ports.node.clock))
            read.done(std::move(read.response));
        else
            beginAnew(read, batch.purpose);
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
        beginAnew(read, batch.purpose);
}

void BatchedReads::beginAnew(Read& read, Purpose purpose)
{
    if (purpose == Purpose::Compare)
        read.done(tl::make_unexpected(RequestFailure()));
    else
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
