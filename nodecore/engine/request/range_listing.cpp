// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/range_listing.h"

#include <algorithm>

namespace ringmaster {

namespace {

Slot lastWithSameReplicasIn(const HashRing& ring, Slot first)
{
    const std::vector<NodeId>& wanted = ring.preferenceList(first);
    for (Slot next = first;;) {
        const Slot end = ring.rangeOf(next).last;
        if (end < next || end == lastSlot) // the last range goes around the top
            return lastSlot;
        next = Slot{static_cast<quint16>(end.value + 1)};
        if (!std::ranges::is_permutation(ring.preferenceList(next), wanted))
            return end;
    }
}

} // namespace

Slot lastWithSameReplicas(const RingView& rings, Slot first)
{
    return std::min(lastWithSameReplicasIn(rings.current(), first),
                    lastWithSameReplicasIn(rings.next(), first));
}

RangeListing::RangeListing(const OperationPorts& ports, OwnListings& own, wire::KeysRequest request,
                           OperationTime time, WithoutQuorum withoutQuorum)
    : m_ports(ports)
    , m_own(own)
    , m_request(std::move(request))
    , m_time(time)
    , m_withoutQuorum(withoutQuorum)
    , m_tally(answersNeeded(ports.peers.rings(), {}, &Replication::readQuorum))
    , m_keys(m_request.last)
{}

void RangeListing::start()
{
    std::vector<NodeId> order = replicasOf(m_ports.peers.rings(), m_request.slot);
    if (const auto self = std::ranges::find(order, m_ports.peers.self()); self != order.end())
        std::iter_swap(order.begin(), self);
    addPrimaries(m_tally, order, m_request.slot, m_ports.peers);
    askForShortfall();
}

bool RangeListing::isPending() const
{
    if (m_tally.verdict() == QuorumTally::Verdict::Impossible)
        return m_withoutQuorum == WithoutQuorum::AskRemaining && m_tally.waitingCount() > 0;
    return !hasQuorum();
}

bool RangeListing::needsAnotherPrimary() const
{
    if (m_tally.verdict() == QuorumTally::Verdict::Impossible)
        return m_withoutQuorum == WithoutQuorum::AskRemaining;
    return !hasQuorum() && m_tally.shortfall() > 0;
}

void RangeListing::askForShortfall()
{
    while (needsAnotherPrimary()) {
        const std::optional<NodeId> next = m_tally.nextToAsk();
        if (!next)
            return;
        m_tally.markAsked(*next);
        m_request.budget = m_time.budget(m_ports.clock);
        if (*next != m_ports.peers.self())
            sendOrMarkMissing(m_tally, m_ports.transport, *next, wire::encode(m_request));
        else if (const std::optional<wire::KeysReply> reply = m_own.list(m_request))
            addReply(*next, *reply);
    }
}

void RangeListing::addReply(NodeId from, const wire::KeysReply& reply)
{
    if (reply.error)
        m_tally.markMissing(from, MissingReason::Refused, reply.error->message);
    else if (goesBack(reply, m_request))
        m_tally.markMissing(from, MissingReason::Refused,
                            QStringLiteral("its list does not follow the cursor"));
    else if (m_tally.markAnswered(from, m_time.since(m_ports.clock)))
        m_keys.merge({reply, last()});
}

bool RangeListing::replied(NodeId from, const wire::KeysReply& reply)
{
    if (!m_tally.isWaiting(from) || reply.to != wire::replyTo(m_request))
        return false;
    addReply(from, reply);
    askForShortfall();
    return true;
}

void RangeListing::linkLost(NodeId node)
{
    if (!m_tally.isWaiting(node))
        return;
    m_tally.markMissing(node, MissingReason::Unreachable);
    askForShortfall();
}

ListingGap RangeListing::giveUp()
{
    m_tally.markUnansweredMissing();
    ListingGap gap{.first = m_request.slot, .last = last(), .missing = {}};
    for (const QuorumReport::Missing& missing : m_tally.report().missing)
        gap.missing.push_back(missing.node);
    return gap;
}

RequestFailure RangeListing::failureOfQuorum() const
{
    return quorumNotMet(m_tally, n(), m_ports.peers, RequestEffect::OnlyRead);
}

RequestFailure RangeListing::failureAtDeadline()
{
    return deadlinePassed(m_tally, n(), m_ports.peers, RequestEffect::OnlyRead);
}

int RangeListing::n() const
{
    return static_cast<int>(m_ports.peers.ring().preferenceList(m_request.slot).size());
}

} // namespace ringmaster
