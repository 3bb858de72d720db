// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/write_operation.h"

#include <algorithm>

namespace ringmaster {

PutResponse takeResponse(MintedWrite& minted, QuorumReport report)
{
    PutResponse response{minted.dot, std::move(minted.set), std::move(report)};
    // At the time of the write, so that the answer shows the write itself, however short its TTL.
    response.siblings.hideExpired(minted.written);
    return response;
}

const QByteArray& setOrDeltaOf(const MintedWrite& minted)
{
    return minted.delta.isEmpty() ? minted.encoded : minted.delta;
}

void keepOwnHint(const OperationPorts& ports, NodeId primary, const PutRequest& request,
                 const QByteArray& set)
{
    const NodeId self = ports.peers.self();
    if (ports.peers.rings().isOutside(self))
        return; // nobody accepts hints from a node that has left the ring
    ports.hints.keep(primary, ports.replica.slot(request.key), request.key, set, {self, request.trace.value},
                     [ports, trace = request.trace, self, primary](const Result<void>& kept) {
                         if (kept)
                             ports.note(trace, {TraceEvent::HintKept, self, false, primary});
                     });
}

WriteOperation::WriteOperation(wire::RequestId id, const OperationPorts& ports, PutRequest request,
                               OperationTime time, PutCallback done)
    : m_id(id)
    , m_ports(ports)
    , m_request(std::move(request))
    , m_time(time)
    , m_tally(answersNeeded(ports.peers.rings(), m_request.options, &Replication::writeQuorum),
              primariesNeeded(ports.peers.rings(), m_request.options))
    , m_done(std::move(done))
{}

bool WriteOperation::start(RequestEffect soFar)
{
    const RingView& rings = m_ports.peers.rings();
    const Slot slot = m_ports.replica.slot(m_request.key);
    m_ringDigest = rings.digest();
    m_replicas = replicasOf(rings, slot);
    const std::vector<NodeId>& primaries = m_replicas;
    m_n = static_cast<int>(rings.current().preferenceList(slot).size());
    addPrimaries(m_tally, primaries, slot, m_ports.peers);
    m_ports.traces.setNeeded(m_request.trace, m_tally.needed().most());
    // The node that mints always holds the set. If it is no primary, it does so as a fallback.
    const NodeId self = m_ports.peers.self();
    const bool isPrimary = std::find(primaries.begin(), primaries.end(), self) != primaries.end();
    // Nobody accepts hints from a node that has left the ring.
    const bool mayBeFallback = m_request.options.sloppy && !rings.isOutside(self);
    if (!isPrimary && !mayBeFallback) { // the ring has changed since this node was chosen
        m_isStopped = true;
        const bool mayExist = soFar == RequestEffect::MayBeWritten;
        fail({{ErrorCode::Unavailable,
               QStringLiteral("The ring has just changed, and the node that was to take the write holds no "
                              "replica of the key any more. %1; try again.")
                   .arg(mayExist ? u"The first attempt may still become visible" : u"Nothing was written")},
              {},
              mayExist});
        return false;
    }
    if (!isPrimary) {
        const auto away = std::find_if(primaries.begin(), primaries.end(),
                                       [this](NodeId node) { return !m_ports.peers.isReachable(node); });
        // If this node can reach all primaries, the forwarding node could not. Keep the hint for the first
        // primary; it is sent the write as well.
        addFallbackFor(self, away == primaries.end() ? primaries.front() : *away);
    }
    assignFallbacksForUnreachable(primaries);
    if (m_tally.verdict() == QuorumTally::Verdict::Impossible) {
        m_isStopped = true;
        fail(quorumNotMet(m_tally, n(), m_ports.peers, soFar));
        return false;
    }
    m_tally.markAsked(self);
    return true;
}

void WriteOperation::resume(const Progress& progress)
{
    m_ringDigest = progress.ringDigest;
    m_replicas.assign(progress.peers.begin(), progress.peers.end());
    m_replicas.insert(m_replicas.end(), progress.away.begin(), progress.away.end());
    m_replicas.push_back(m_ports.peers.self());
    m_n = static_cast<int>(m_replicas.size());
    m_minted = progress.minted;
    for (const NodeId node : m_replicas)
        m_tally.addCandidate(node, ReplicaRole::Primary);
    for (const NodeId node : progress.away) {
        m_tally.markMissing(node, MissingReason::Unreachable);
        if (!progress.areHintsKept)
            assignFallback(node);
    }
    m_tally.markAsked(m_ports.peers.self());
    for (const NodeId node : progress.asked)
        m_tally.markAsked(node);
    for (const QuorumReport::Answer& answer : progress.answers)
        m_tally.markAnswered(answer.node, answer.after);
    if (m_minted) {
        sendToReplicas();
        keepOwnHints();
    }
    if (m_ports.clock.now() >= m_time.deadline)
        deadlineReached();
    else if (m_minted)
        conclude();
}

std::optional<NodeId> WriteOperation::hintOwner() const
{
    const auto found = m_primaryOfFallback.find(m_ports.peers.self());
    return found == m_primaryOfFallback.end() ? std::nullopt : std::optional(found->second);
}

void WriteOperation::assignFallbacksForUnreachable(const std::vector<NodeId>& primaries)
{
    for (const NodeId primary : primaries) {
        if (m_ports.peers.isReachable(primary))
            continue;
        note(TraceEvent::Missing, primary, describeMissing(MissingReason::Unreachable));
        assignFallback(primary);
    }
}

void WriteOperation::adoptRingChange()
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.digest() == m_ringDigest)
        return;
    const Slot slot = m_ports.replica.slot(m_request.key);
    const std::vector<NodeId> before = std::exchange(m_replicas, replicasOf(rings, slot));
    m_ringDigest = rings.digest();
    m_tally.setNeeded(answersNeeded(rings, m_request.options, &Replication::writeQuorum),
                      primariesNeeded(rings, m_request.options));
    for (const NodeId node : before)
        m_tally.setRings(node, QuorumTally::Rings::Neither);
    std::vector<NodeId> added;
    std::copy_if(m_replicas.begin(), m_replicas.end(), std::back_inserter(added),
                 [this](NodeId node) { return !m_tally.isCandidate(node); });
    addPrimaries(m_tally, m_replicas, slot, m_ports.peers);
    assignFallbacksForUnreachable(added);
    if (m_minted) {
        sendToReplicas();
        keepOwnHints();
    }
}

// Adds to the step for which primary the node keeps a hint.
void WriteOperation::note(TraceEvent event, NodeId node, const QString& detail) const
{
    const auto standsIn = m_primaryOfFallback.find(node);
    const bool isFallback = standsIn != m_primaryOfFallback.end();
    m_ports.note(
        m_request.trace,
        {event, node, isFallback, isFallback ? std::optional(standsIn->second) : std::nullopt, {}, detail});
}

void WriteOperation::assignFallback(NodeId primary)
{
    if (!m_request.options.sloppy || hintOwner() == primary)
        return;
    if (m_walk.empty()) {
        m_walk = m_ports.peers.ring().walk(m_ports.replica.slot(m_request.key));
        m_nextFallback = 0;
    }
    while (m_nextFallback < m_walk.size()) {
        const NodeId fallback = m_walk[m_nextFallback++];
        // Skip replicas, also those of the ring before a change: they are asked as replicas.
        if (m_tally.isCandidate(fallback) || fallback == m_ports.peers.self() ||
            !m_ports.peers.isReachable(fallback))
            continue;
        return addFallbackFor(fallback, primary);
    }
    m_ownHints.push_back(primary);
}

void WriteOperation::addFallbackFor(NodeId fallback, NodeId primary)
{
    m_tally.addFallbackFor(fallback, primary);
    m_primaryOfFallback[fallback] = primary;
}

void WriteOperation::minted(const Result<MintedWrite>& minted)
{
    const NodeId self = m_ports.peers.self();
    m_request.priorRead.reset(); // it may be large
    if (!minted) {
        m_tally.markMissing(self, MissingReason::Refused, minted.error().message);
        m_isStopped = true;
        fail(mintFailed(minted.error(), m_tally, n(), m_ports.peers));
        return;
    }
    m_minted = *minted;
    m_tally.markAnswered(self, m_time.since(m_ports.clock));
    m_ports.note(m_request.trace,
                 {TraceEvent::Minted, self, hintOwner().has_value(), hintOwner(), {minted->dot}});
    if (hintOwner())
        note(TraceEvent::HintKept, self);
    sendToReplicas();
    keepOwnHints();
    conclude();
}

void WriteOperation::sendToReplicas()
{
    wire::WriteRequest message{m_id,           m_time.budget(m_ports.clock), m_request.key, {}, std::nullopt,
                               m_request.trace};
    QByteArray encoded; // of the message; most primaries get the same
    while (const std::optional<NodeId> next = m_tally.nextToAsk()) {
        m_tally.markAsked(*next);
        const auto standsIn = m_primaryOfFallback.find(*next);
        const bool isFallback = standsIn != m_primaryOfFallback.end();
        const std::optional<NodeId> hintFor = isFallback ? std::optional(standsIn->second) : std::nullopt;
        const QByteArray& set = isFallback ? m_minted->encoded : setOrDeltaOf(*m_minted);
        if (!message.set.isSharedWith(set) || message.hintFor != hintFor) {
            message.set = set;
            message.hintFor = hintFor;
            encoded = wire::encode(message);
        }
        note(TraceEvent::Asked, *next);
        if (sendOrMarkMissing(m_tally, m_ports.transport, *next, encoded))
            continue;
        note(TraceEvent::Missing, *next, QStringLiteral("could not be asked"));
        assignFallback(isFallback ? standsIn->second : *next);
    }
}

// Later writes of the key may have been sent meanwhile, and a replica refuses a set that they have overtaken.
// The present set includes them, and also lets the next delta fit.
void WriteOperation::sendWholeSet(NodeId primary)
{
    m_refusedDelta.push_back(primary);
    const QByteArray present = m_ports.replica.read(m_request.key).value_or(QByteArray());
    const bool hasThisWrite =
        SiblingSet::decode(m_request.key, present).value_or(SiblingSet()).context().covers(m_minted->dot);
    const wire::WriteRequest message{.id = m_id,
                                     .budget = m_time.budget(m_ports.clock),
                                     .key = m_request.key,
                                     .set = hasThisWrite ? present : m_minted->encoded,
                                     .hintFor = std::nullopt,
                                     .trace = m_request.trace};
    if (sendOrMarkMissing(m_tally, m_ports.transport, primary, wire::encode(message)))
        return;
    note(TraceEvent::Missing, primary, QStringLiteral("could not be asked"));
    replaceFailed(primary);
}

void WriteOperation::keepOwnHints()
{
    for (const NodeId primary : std::exchange(m_ownHints, {}))
        keepOwnHint(m_ports, primary, m_request, m_minted->encoded);
}

bool WriteOperation::replied(NodeId from, const wire::WriteReply& reply)
{
    if (!m_tally.isWaiting(from) || !isAbout(reply.to, wire::subjectOf(m_request.key)))
        return false;
    const bool needsWholeSet = asksForWholeSet(reply.error) && m_minted;
    // A store that was rolled back may have minted the dot twice. A replica notices that only as long as the
    // actor is the sender's.
    const bool isDotDoubtful = needsWholeSet && !m_ports.replica.actor().vouchesFor(m_minted->dot.actor);
    if (needsWholeSet && !isDotDoubtful && std::ranges::count(m_refusedDelta, from) == 0) {
        sendWholeSet(from);
    } else if (reply.error) {
        m_tally.markMissing(from, MissingReason::Refused, reply.error->message);
        note(TraceEvent::Missing, from, describeMissing(MissingReason::Refused, reply.error->message));
        // In the node's own ring it is not a replica of the key, so no fallback can replace it.
        const bool isNoReplica =
            reply.error->code == ErrorCode::Unavailable && !m_primaryOfFallback.contains(from);
        // The node may hold another write with the same dot. Handing off a hint would then lose this write.
        const bool knowsMore = reply.error->code == ErrorCode::Conflict || isDotDoubtful;
        if (!isNoReplica && !knowsMore)
            replaceFailed(from);
    } else {
        m_tally.markAnswered(from, m_time.since(m_ports.clock));
        note(TraceEvent::Answered, from);
        if (m_primaryOfFallback.find(from) != m_primaryOfFallback.end())
            note(TraceEvent::HintKept, from);
    }
    conclude();
    return true;
}

void WriteOperation::linkLost(NodeId node)
{
    if (!m_tally.isWaiting(node) || node == m_ports.peers.self())
        return;
    m_tally.markMissing(node, MissingReason::Unreachable);
    note(TraceEvent::Missing, node, describeMissing(MissingReason::Unreachable));
    replaceFailed(node);
    conclude();
}

void WriteOperation::replaceFailed(NodeId node)
{
    const auto standsIn = m_primaryOfFallback.find(node);
    assignFallback(standsIn == m_primaryOfFallback.end() ? node : standsIn->second);
    if (m_minted) {
        sendToReplicas();
        keepOwnHints();
    }
}

void WriteOperation::deadlineReached()
{
    m_isStopped = true;
    if (m_minted) {
        // Replicas that have not answered may have missed the write.
        for (const NodeId node : m_tally.waiting()) {
            note(TraceEvent::Missing, node, describeMissing(MissingReason::NoAnswer));
            if (m_primaryOfFallback.find(node) == m_primaryOfFallback.end() && m_request.options.sloppy)
                m_ownHints.push_back(node);
        }
        keepOwnHints();
    }
    // MayBeWritten: a mint in progress may still succeed.
    fail(deadlinePassed(m_tally, n(), m_ports.peers, RequestEffect::MayBeWritten));
}

void WriteOperation::conclude()
{
    if (m_done == nullptr)
        return;
    adoptRingChange();
    switch (m_tally.verdict()) {
    case QuorumTally::Verdict::Pending:
        return;
    case QuorumTally::Verdict::Met:
        return std::exchange(m_done,
                             nullptr)(takeResponse(*m_minted, completedReport(m_tally, n(), m_ports.peers)));
    case QuorumTally::Verdict::Impossible:
        // MayBeWritten: since start(), the write has been minted or is being minted.
        return fail(quorumNotMet(m_tally, n(), m_ports.peers, RequestEffect::MayBeWritten));
    }
}

void WriteOperation::fail(RequestFailure failure)
{
    if (m_done)
        std::exchange(m_done, nullptr)(std::unexpected(std::move(failure)));
}

} // namespace ringmaster
