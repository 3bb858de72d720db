// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/batched_reads.h"

#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>

namespace ringmaster {

namespace {

// After a batch has got no answer in time, reads need all of their time, so they go singly for this long.
constexpr Duration pauseAfterSilence = std::chrono::seconds(5);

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
    std::optional<DecodedSet> own = m_ports.node.replica.usualCopy(request.key);
    if (!own || !showNow(own->set, m_ports.node.clock))
        return false;
    if (purpose == Purpose::Compare && (own->set.hasExpiry() || m_ports.node.hints.holds(request.key)))
        return false; // a placement shows the own copy as it is stored
    // While a primary is away, any other node may have the only value.
    if (!usual->route.away.empty() && !own->set.hasValue() && !usual->hearsEveryone())
        return false;
    GetResponse response{std::move(own->set), reportOfOwnAnswer(*usual, m_ports.node.peers.self(),
                                                                time.since(m_ports.node.clock))};
    std::optional<TracedRead> traced;
    if (request.trace != TraceId() && !isUntraced(request.trace))
        traced = TracedRead{request.trace, time.began, SiblingSet::dotsIn(own->bytes, TraceStep::maxDots)};
    if (usual->needed == 1) {
        if (traced)
            traceConfirmedRead(m_ports.node.traces, *traced, response.quorum);
        done(std::move(response));
        return true;
    }
    enqueue(*usual, purpose, checksumOf(own->bytes),
            {.request = std::move(request),
             .time = time,
             .done = std::move(done),
             .response = std::move(response),
             .traced = std::move(traced)});
    return true;
}

void BatchedReads::compareClocks(GetRequest request, quint64 digest, OperationTime time, GetCallback done)
{
    const std::optional<UsualCase> usual =
        usualCaseOf(m_ports.node, request.key, request.options, &Replication::readQuorum);
    if (!usual || time.began < m_pausedUntil)
        return done(std::unexpected(RequestFailure()));
    enqueue(*usual, Purpose::CompareClocks, digest,
            {.request = std::move(request),
             .time = time,
             .done = std::move(done),
             .response = {{}, reportOfOwnAnswer(*usual, m_ports.node.peers.self(), {})},
             .traced = {}});
}

void BatchedReads::enqueue(const UsualCase& usual, Purpose purpose, quint64 digest, Read&& read)
{
    Batch& batch = openBatch(usual, purpose, read.time.began);
    const MonoTime halfway = read.time.began + (read.time.deadline - read.time.began) / 2;
    batch.givesUpAt = batch.reads.empty() ? halfway : std::min(halfway, batch.givesUpAt);
    batch.message.items.push_back({read.request.key, digest});
    batch.reads.push_back(std::move(read));
}

// The batches that are not sent yet are the newest ones.
BatchedReads::Batch& BatchedReads::openBatch(const UsualCase& usual, Purpose purpose, MonoTime now)
{
    for (auto each = m_batches.rbegin(); each != m_batches.rend() && each->second.asked.isEmpty(); ++each) {
        Batch& open = each->second;
        if (open.route == usual.route && open.purpose == purpose && open.peersNeeded == usual.needed - 1 &&
            open.reads.size() < wire::maxBatchItems)
            return open;
    }
    const wire::RequestId id = m_ports.ids.next();
    Batch& batch = m_batches[id] = {
        .route = usual.route,
        .purpose = purpose,
        .peersNeeded = usual.needed - 1,
        .message = {.id = id, .items = {}, .comparesClocks = purpose == Purpose::CompareClocks}};
    batch.timer = m_ports.timers.startAt(now, [this, id] { send(id); });
    return batch;
}

void BatchedReads::send(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    auto& peers = batch.route.peers;
    const MonoTime now = m_ports.node.clock.now();
    m_ranking.sort(peers, now);
    MonoTime hedgesAt = batch.reads.front().time.began + m_hedgeDelay;
    if (batch.purpose != Purpose::Compare) {
        const Duration usual = m_ranking.usualTime(peers[batch.peersNeeded - 1]).value_or(Duration::zero());
        if (now + usual >= batch.givesUpAt) // no time for a second round trip
            return beginAnew(take(id));
        // To begin anew would only ask the same peers again, so they get a tenth of the reads' time on top.
        if (batch.peersNeeded == peers.size() && batch.route.away.empty())
            hedgesAt = std::min(hedgesAt + usual + (batch.givesUpAt - now) / 5, batch.givesUpAt);
    }
    if (!ask(batch, batch.peersNeeded))
        return beginAnew(take(id));
    m_probes.probeOthers(batch.reads.front().request.key);
    batch.timer = m_ports.timers.startAt(hedgesAt, [this, id] { hedge(id); });
}

void BatchedReads::hedge(wire::RequestId id)
{
    Batch& batch = m_batches.at(id);
    const bool hasAskedAll = batch.asked.size() == batch.route.peers.size();
    if (hasAskedAll && !batch.route.away.empty()) // or each later read would ask the same slow peers twice
        m_pausedUntil = m_ports.node.clock.now() + pauseAfterSilence;
    if (hasAskedAll || m_ports.node.clock.now() >= batch.givesUpAt || !ask(batch, batch.route.peers.size()))
        return beginAnew(take(id));
    // If all links have just become slow, the second request needs nearly all of the reads' time.
    const MonoTime now = m_ports.node.clock.now();
    const Duration usual = m_ranking.usualTime(batch.route.peers.back()).value_or(Duration::zero());
    batch.timer = m_ports.timers.startAt(std::min(now + usual + (batch.givesUpAt - now) / 5, batch.givesUpAt),
                                         [this, id] {
                                             m_pausedUntil = m_ports.node.clock.now() + pauseAfterSilence;
                                             beginAnew(take(id));
                                         });
}

bool BatchedReads::ask(Batch& batch, qsizetype peers)
{
    const QByteArray message = wire::encode(batch.message);
    const MonoTime now = m_ports.node.clock.now();
    while (batch.asked.size() < peers) {
        const NodeId peer = batch.route.peers[batch.asked.size()];
        if (m_ports.node.transport.send(peer, message) != SendResult::Queued)
            return false;
        batch.asked.append({peer, now});
        m_ranking.asked(peer, batch.message.id, now);
    }
    return true;
}

void BatchedReads::handle(NodeId from, const wire::ReadBatchReply& reply)
{
    const auto found = m_batches.find(reply.to.id);
    if (found == m_batches.end()) {
        m_lateDigests.handle(from, reply);
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    }
    Batch& waiting = found->second;
    const qsizetype peer = waiting.route.peers.indexOf(from);
    if (peer < 0 || peer >= waiting.asked.size() || waiting.answered.contains(from) ||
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
    if (waiting.answered.size() == waiting.peersNeeded)
        conclude(take(reply.to.id));
}

void BatchedReads::conclude(Batch batch)
{
    for (size_t index = 0; index < batch.reads.size(); ++index) {
        Read& read = batch.reads[index];
        if (std::ssize(read.response.quorum.answered) <= batch.peersNeeded ||
            !showNow(read.response.siblings, m_ports.node.clock)) {
            beginAnew(read, batch);
            continue;
        }
        if (read.traced)
            traceConfirmed(batch, index);
        read.done(std::move(read.response));
    }
}

void BatchedReads::traceConfirmed(const Batch& batch, size_t index)
{
    const Read& read = batch.reads[index];
    traceConfirmedRead(m_ports.node.traces, *read.traced, read.response.quorum, batch.asked);
    for (const DigestQuestion& question : batch.asked) {
        if (!batch.answered.contains(question.peer))
            m_lateDigests.await(
                {.batch = batch.message.id, .peer = question.peer, .index = index, .read = *read.traced});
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
        beginAnew(read, batch);
}

void BatchedReads::beginAnew(Read& read, const Batch& batch)
{
    if (batch.purpose != Purpose::Read)
        return read.done(std::unexpected(RequestFailure()));
    if (read.traced)
        traceUnconfirmedRead(m_ports.node.traces, *read.traced, batch.asked);
    const auto first = batch.route.peers.begin();
    m_beginAnew(std::move(read.request), read.time, std::move(read.done),
                std::vector(first, first + batch.asked.size()));
}

void BatchedReads::linkLost(NodeId node)
{
    m_lateDigests.linkLost(node);
    beginAllAnew();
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
