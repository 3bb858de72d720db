// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forwarder.h"

#include "nodecore/engine/request/catch_up.h"
#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/request/forwarding.h"

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster {

namespace {

constexpr Duration lookAgainAfter = std::chrono::milliseconds(5);
constexpr Duration waitForNews = std::chrono::milliseconds(20);

RequestFailure primaryStillStops(const PutRequest& request)
{
    return {
        .error = {ErrorCode::DeadlinePassed,
                  QStringLiteral("The deadline passed while the node that decides this write was stopping. "
                                 "This request has written nothing.")},
        .quorum = {},
        .mayExist = !request.idempotencyId.isEmpty()};
}

} // namespace

void Forwarder::forward(PendingWrite&& write)
{
    if (goesToFullPrimary(m_ports.node, write.request))
        beginAnewIfRefusedAsFull(write);
    const std::optional<NodeId> usual = usualCoordinatorOf(m_ports.node, m_ports.ranking, write.request);
    if (usual == m_ports.node.peers.self())
        return m_ports.coordinate(std::move(write));
    const Key key = write.request.key;
    const bool hadChoice = !isForFirstPrimary(write.request);
    if (!usual || !send(*usual, write))
        forwardToFirstAble(std::move(write));
    if (hadChoice)
        m_ports.probes.probeOthers(key);
}

bool Forwarder::tryForwardAtOnce(PendingWrite& write)
{
    if (primariesOf(m_ports.node, write.request.key).front() == m_ports.node.peers.self())
        return false;
    const std::optional<NodeId> usual = usualCoordinatorOf(m_ports.node, m_ports.ranking, write.request);
    return usual && send(*usual, write);
}

std::expected<void, MissingReason> Forwarder::send(NodeId to, PendingWrite& write,
                                                   const std::vector<NodeId>& damagedPrimaries)
{
    write.request.forwarder = forwarderViewOf(m_ports.node, m_ports.missed, write.request, to);
    return m_sent.send(to, write, damagedPrimaries);
}

void Forwarder::forwardToFirstAble(PendingWrite&& write, const std::vector<NodeId>& damagedPrimaries)
{
    if (isDecidedByStoppingPrimary(m_ports.node, write.request))
        return beginAnewAfterStop(std::move(write));
    const std::vector<NodeId>& primaries = primariesOf(m_ports.node, write.request.key);
    QuorumTally tally = possibleCoordinators(m_ports.node, write.request, damagedPrimaries);
    while (const std::optional<NodeId> next = tally.nextToAsk()) {
        if (write.request.replacesAll && *next != primaries.front())
            m_ports.missed.passedOver(primaries.front(), now());
        if (*next == m_ports.node.peers.self())
            return m_ports.coordinate(std::move(write));
        const auto sent = send(*next, write, damagedPrimaries);
        if (sent)
            return;
        // Nothing was sent, so it is safe to try the next node.
        tally.markMissing(*next, sent.error());
    }
    write.fail(quorumNotMet(tally, static_cast<int>(primaries.size()), m_ports.node.peers,
                            RequestEffect::NothingWritten));
}

void Forwarder::handle(NodeId from, const wire::ForwardReply& reply)
{
    std::optional<ForwardedWrites::Sent> sent = m_sent.take(from, reply.to);
    if (!sent)
        return;
    const PutRequest& request = sent->write.request;
    if (!reply.steps.empty())
        m_ports.node.traces.append(request.trace, sent->at, reply.steps);
    RequestResult<PutResponse> result = putResultOf(request.key, reply);
    if (sent->isWhole && reply.error && !reply.mayExist) {
        if (reply.error->code == ErrorCode::Unavailable && sent->changingRings)
            return beginAnewInNextRing(std::move(*sent), std::move(result));
        if (reply.error->code == ErrorCode::Damaged && tryForwardPastDamage(*sent))
            return;
    }
    sent->write.done(std::move(result));
}

void Forwarder::beginAnewIfRefusedAsFull(PendingWrite& write)
{
    write.done = [this, request = write.request, time = write.time,
                  done = std::move(write.done)](const RequestResult<PutResponse>& first) mutable {
        if (first || first.error().error.code != ErrorCode::ReadOnly || first.error().mayExist)
            return done(first);
        request.isNewToFullPrimary = true;
        request.forwarder = {};
        // Not at once: the operation that has failed may still be on the stack.
        m_ports.timers.startAt(now(), [this, request, time, done] {
            admitWrite(m_ports.largeWrites, now(), {request, time, done}, m_ports.beginAnew);
        });
    };
    write.request.forwarder.asksOnlyForRepeat = true;
}

// A stopping primary still acknowledges what was forwarded before its notice. If the next primary decided
// meanwhile, two writes could meet the same condition, and two overwrites would become siblings. So all
// writes for the first primary wait until the stopping one is gone.
void Forwarder::beginAnewAfterStop(PendingWrite&& write)
{
    const MonoTime next = now() + lookAgainAfter;
    if (next >= write.time.deadline)
        return write.fail(primaryStillStops(write.request));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    m_ports.timers.startAt(next, [this, waiting] { m_ports.beginAnew(std::move(*waiting)); });
}

// The other node may have left the ring while the write was on its way. The news of that comes at about the
// same time.
void Forwarder::beginAnewInNextRing(ForwardedWrites::Sent&& sent, RequestResult<PutResponse> refusal)
{
    const auto write = std::make_shared<PendingWrite>(std::move(sent.write));
    const auto lookAgain = [this, write, rings = *sent.changingRings, refusal = std::move(refusal)] {
        if (m_ports.node.peers.rings().digest() == rings || write->time.deadline - now() < waitForNews)
            return write->done(refusal);
        admitWrite(m_ports.largeWrites, now(), std::move(*write), m_ports.beginAnew);
    };
    m_ports.timers.startAt(std::min(now() + waitForNews, write->time.deadline), lookAgain);
}

bool Forwarder::tryForwardPastDamage(ForwardedWrites::Sent& sent)
{
    std::vector<NodeId> damaged = sent.damagedPrimaries;
    damaged.push_back(sent.to);
    if (!hasAblePrimary(m_ports.node, sent.write.request, damaged))
        return false;
    admitWrite(m_ports.largeWrites, now(), std::move(sent.write),
               [this, damaged](PendingWrite&& write) { forwardToFirstAble(std::move(write), damaged); });
    return true;
}

} // namespace ringmaster
