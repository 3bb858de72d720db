// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/prior_read_operation.h"

#include "nodecore/engine/request/catch_up.h"

#include <algorithm>
#include <span>

namespace ringmaster {

namespace {

QuorumTally::Needed overlapInEachRing(const RingView& rings, Slot slot)
{
    return {overlappingPrimaries(rings.current().preferenceList(slot).size(), rings.replication()),
            overlappingPrimaries(rings.next().preferenceList(slot).size(), rings.nextReplication())};
}

int primariesMissing(const QuorumReport& report, MissingReason reason)
{
    return static_cast<int>(
        std::ranges::count_if(report.missing, [reason](const QuorumReport::Missing& each) {
            return each.role == ReplicaRole::Primary && each.reason == reason;
        }));
}

} // namespace

PriorReadOperation::PriorReadOperation(wire::RequestId id, const OperationPorts& ports, Request request,
                                       OperationTime time)
    : m_id(id)
    , m_ports(ports)
    , m_request(std::move(request))
    , m_time(time)
    , m_slot(ports.replica.slot(m_request.key))
    , m_ringDigest(ports.peers.rings().digest())
    , m_replicas(replicasOf(ports.peers.rings(), m_slot))
    , m_tally(overlapInEachRing(ports.peers.rings(), m_slot))
{}

void PriorReadOperation::start()
{
    addPrimaries(m_tally, m_replicas, m_slot, m_ports.peers);
    addNearestFallbacks();
    if (isReplica(m_ports.peers.self()))
        m_own = OwnCopy(m_ports.replica, key(), m_ports.replica.ownWithHints(m_slot, key()));
    while (const std::optional<NodeId> next = m_tally.nextToAsk())
        ask(*next);
    conclude();
}

// Also while all primaries are reachable: one may have returned before its hints.
void PriorReadOperation::addNearestFallbacks()
{
    const PeerDirectory& peers = m_ports.peers;
    if (std::ssize(peers.ring().nodes()) == n())
        return;
    int wanted = n();
    for (const NodeId node : peers.ring().walk(m_slot)) {
        if (isReplica(node) || !peers.isReachable(node) || (wanted <= 0 && node != peers.self()))
            continue;
        m_tally.addCandidate(node, ReplicaRole::Fallback, QuorumTally::Rings::Neither);
        m_fallbacks.push_back(node);
        --wanted;
    }
}

bool PriorReadOperation::isReplica(NodeId node) const
{
    return std::ranges::count(m_replicas, node) > 0;
}

void PriorReadOperation::ask(NodeId node)
{
    m_tally.markAsked(node);
    if (m_ports.peers.isUnfilled(node))
        m_tally.setRings(node, QuorumTally::Rings::Neither);
    if (node == m_ports.peers.self())
        return addReply(node, m_ports.replica.ownWithHints(m_slot, key()));
    // A replica that this node takes for complete must still refuse if it knows better.
    const wire::ReadRequest message{.id = m_id,
                                    .budget = m_time.budget(m_ports.clock),
                                    .key = key(),
                                    .standsIn = !isReplica(node),
                                    .needsNoProof = m_ports.peers.isUnfilled(node),
                                    .digest = m_own.digest()};
    sendOrMarkMissing(m_tally, m_ports.transport, node, wire::encode(message));
}

void PriorReadOperation::addReply(NodeId from, const Result<QByteArray>& held)
{
    const bool isCompletePrimary = isReplica(from) && !m_ports.peers.isUnfilled(from);
    const Result<SiblingSet> set = held.and_then([this](const QByteArray& bytes) {
        return bytes.isEmpty() ? SiblingSet() : m_ports.replica.decode(key(), bytes);
    });
    if (set) {
        m_tally.markAnswered(from, m_time.since(m_ports.clock));
        m_hasHeardPrimary |= isCompletePrimary || (isReplica(from) && set->hasValue());
        std::vector<Dot> contradictions;
        m_merged.merge(*set, &contradictions);
        m_ports.replica.integrity().foundContradictions(key(), contradictions);
        m_ports.replica.dots().noteSeen(key(), *set);
        return;
    }
    m_tally.markMissing(from, MissingReason::Refused, set.error().message);
    if (held)
        m_ports.replica.integrity().foundDamagedMessage(key(), QStringLiteral("as the answer to a read"));
    if (!isCompletePrimary || from == m_ports.peers.self())
        return;
    const ErrorCode code = set.error().code;
    if (held || code == ErrorCode::Unavailable || code == ErrorCode::DeadlinePassed)
        m_isPrimaryBusy = true;
    else
        m_isPrimaryUnreadable = true;
}

bool PriorReadOperation::replied(NodeId from, const wire::ReadReply& reply)
{
    if (!m_tally.isWaiting(from) || !isAbout(reply.to, wire::subjectOf(key())))
        return false;
    if (isAnswered())
        return m_tally.markMissing(from, MissingReason::NoAnswer);
    if (reply.clock)
        m_earliestClock = std::min(*reply.clock, m_earliestClock.value_or(*reply.clock));
    addReply(from, m_own.setIn(reply));
    conclude();
    return true;
}

void PriorReadOperation::linkLost(NodeId node)
{
    if (m_tally.markMissing(node, MissingReason::Unreachable))
        conclude();
}

void PriorReadOperation::hedge()
{
    m_isHedged = !m_request.awaitsAll;
    conclude();
}

void PriorReadOperation::deadlineReached()
{
    m_tally.markUnansweredMissing();
    conclude();
}

void PriorReadOperation::giveUp(const Error& why)
{
    m_tally.markUnansweredMissing();
    if (!isAnswered())
        std::exchange(m_request.done, nullptr)(std::unexpected(RequestFailure{.error = why, .quorum = {}}));
}

bool PriorReadOperation::needsMoreAnswers(const SiblingSet& shown) const
{
    // A value has expired only by the clocks of all reachable replicas.
    const auto isAwaited = [this](NodeId node) { return m_tally.isWaiting(node); };
    if (std::ranges::any_of(m_replicas, isAwaited) && (!isComplete() || shown.hidesValue()))
        return true;
    if (!m_hasHeardPrimary)
        return true;
    if (shown.hasValue())
        return false;
    // The fallback of an absent primary may have the only value. If too few primaries answer, any node may.
    const auto isAway = [this](NodeId node) { return !m_ports.peers.isReachable(node); };
    const auto away = std::ranges::count_if(m_replicas, isAway);
    const auto standIns = std::span(m_fallbacks).first(std::min(size_t(away), m_fallbacks.size()));
    return isComplete() ? std::ranges::any_of(standIns, isAwaited) : away > 0;
}

void PriorReadOperation::conclude()
{
    const bool isWaiting = m_tally.waitingCount() > 0;
    if (isAnswered() || (isWaiting && !m_isHedged))
        return;
    SiblingSet siblings = shownByEarliestClock(m_merged, m_ports.clock, m_earliestClock);
    if (isWaiting && needsMoreAnswers(siblings))
        return;
    m_merged = {};
    m_own = {};
    const auto done = std::exchange(m_request.done, nullptr);
    if (std::optional<RequestFailure> why = isComplete() ? std::nullopt : whyNotToWriteUninformed())
        return done(std::unexpected(std::move(*why)));
    const QuorumTally::Needed readQuorum = answersNeeded(m_ports.peers.rings(), {}, &Replication::readQuorum);
    done(PriorRead{.found = {.siblings = std::move(siblings),
                             .quorum = completedReport(m_tally, n(), m_ports.peers),
                             .mayLackWrites = !isComplete()},
                   .hasReadQuorum = m_tally.verdict(readQuorum) == QuorumTally::Verdict::Met});
}

std::optional<RequestFailure> PriorReadOperation::whyNotToWriteUninformed()
{
    const QuorumReport report = m_tally.report();
    if (primariesMissing(report, MissingReason::NoAnswer) > 0 &&
        (m_request.isRequired || needsSilentNodes(report)))
        return deadlinePassed(m_tally, n(), m_ports.peers, RequestEffect::OnlyRead);
    const bool isPrimaryBusy = m_isPrimaryBusy || primariesMissing(report, MissingReason::Overloaded) > 0;
    const bool hasHeardAllReachable = m_hasHeardPrimary && !isPrimaryBusy && !m_isPrimaryUnreadable;
    if (m_request.isRequired ? !hasHeardAllReachable : isPrimaryBusy && writeQuorum() > 1)
        return quorumNotMet(m_tally, n(), m_ports.peers, RequestEffect::OnlyRead);
    return std::nullopt;
}

int PriorReadOperation::writeQuorum() const
{
    return answersNeeded(m_ports.peers.rings(), m_request.ofWrite, &Replication::writeQuorum).most();
}

// True if the write's quorum needs a silent node, or a replica that is being refilled.
bool PriorReadOperation::needsSilentNodes(const QuorumReport& report) const
{
    const auto complete = std::ranges::count_if(report.answered, [this](const QuorumReport::Answer& answer) {
        return answer.role == ReplicaRole::Primary && !m_ports.peers.isUnfilled(answer.node);
    });
    const auto fallbacks =
        std::ranges::count(report.answered, ReplicaRole::Fallback, &QuorumReport::Answer::role);
    const int away = primariesMissing(report, MissingReason::Unreachable);
    const auto standIns = m_request.ofWrite.sloppy ? std::min<ptrdiff_t>(away, fallbacks) : 0;
    return complete + standIns < writeQuorum();
}

} // namespace ringmaster
