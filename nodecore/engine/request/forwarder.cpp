// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forwarder.h"

#include "nodecore/engine/request/catch_up.h"
#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/wire/hello.h"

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

std::expected<void, MissingReason> Forwarder::send(NodeId to, PendingWrite& write,
                                                   const std::vector<NodeId>& damagedPrimaries)
{
    write.request.forwarder = forwarderViewOf(m_ports.node, m_ports.missed, write.request, to);
    const wire::RequestId id = m_ports.ids.next();
    const MonoTime time = now();
    wire::ForwardRequest message =
        forwardRequestOf(write.request, id, OperationTime::budgetUntil(write.time.deadline, time),
                         m_ports.node.replica.stamps());
    message.forwarder = write.request.forwarder;
    if (m_ports.node.transport.termsWith(to).version < firstVersionWithKindsOfWrite) {
        message.renews.reset();
        message.seenRenewal.reset();
        message.began = 0;
        message.followsRead = false;
    }
    if (message.renews && message.idempotencyId.isEmpty())
        message.content = QByteArray(""); // the coordinator takes the value from its own copy
    const quint64 subject = wire::subjectOf(message);
    const SendResult result =
        m_ports.node.transport.send(to, wire::encode(wire::Message(std::move(message))));
    if (result != SendResult::Queued)
        return std::unexpected(result == SendResult::NoLink ? MissingReason::Unreachable
                                                            : MissingReason::Overloaded);
    m_ports.node.traces.step(write.request.trace, time, {TraceEvent::Forwarded, to});
    m_deadline.watch(write.time.deadline);
    const bool isWhole = write.hasSmallBody();
    if (!isWhole)
        write.request.content = QByteArray();
    write.permit = {};
    const RingView& rings = m_ports.node.peers.rings();
    m_sent.emplace_hint(
        m_sent.end(), id,
        Sent{.to = to,
             .subject = subject,
             .at = time,
             .write = std::move(write),
             .isWhole = isWhole,
             .changingRings = rings.isChanging() ? std::optional(rings.digest()) : std::nullopt,
             .damagedPrimaries = damagedPrimaries});
    return {};
}

void Forwarder::handle(NodeId from, const wire::ForwardReply& reply)
{
    const auto found = m_sent.find(reply.to.id);
    if (found == m_sent.end())
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (from != found->second.to || !isAbout(reply.to, found->second.subject))
        return m_ports.ids.droppedAsMismatched();
    Sent sent = std::move(m_sent.extract(found).mapped());
    const PutRequest& request = sent.write.request;
    if (!reply.steps.empty())
        m_ports.node.traces.append(request.trace, sent.at, reply.steps);
    RequestResult<PutResponse> result = putResultOf(request.key, reply);
    if (sent.isWhole && reply.error && !reply.mayExist) {
        if (reply.error->code == ErrorCode::Unavailable && sent.changingRings)
            return beginAnewInNextRing(std::move(sent), std::move(result));
        if (reply.error->code == ErrorCode::Damaged && tryForwardPastDamage(sent))
            return;
    }
    sent.write.done(std::move(result));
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
void Forwarder::beginAnewInNextRing(Sent&& sent, RequestResult<PutResponse> refusal)
{
    const auto write = std::make_shared<PendingWrite>(std::move(sent.write));
    const auto lookAgain = [this, write, rings = *sent.changingRings, refusal = std::move(refusal)] {
        if (m_ports.node.peers.rings().digest() == rings || write->time.deadline - now() < waitForNews)
            return write->done(refusal);
        admitWrite(m_ports.largeWrites, now(), std::move(*write), m_ports.beginAnew);
    };
    m_ports.timers.startAt(std::min(now() + waitForNews, write->time.deadline), lookAgain);
}

bool Forwarder::tryForwardPastDamage(Sent& sent)
{
    std::vector<NodeId> damaged = sent.damagedPrimaries;
    damaged.push_back(sent.to);
    if (!hasAblePrimary(m_ports.node, sent.write.request, damaged))
        return false;
    admitWrite(m_ports.largeWrites, now(), std::move(sent.write),
               [this, damaged](PendingWrite&& write) { forwardToFirstAble(std::move(write), damaged); });
    return true;
}

void Forwarder::answerCheck(NodeId from, wire::RequestId id) const
{
    using enum wire::ForwardCheck::Step;
    const auto found = m_sent.find(id);
    wire::ForwardCheck answer{id, GivenUp};
    if (found != m_sent.end() && found->second.to == from) {
        const PendingWrite& write = found->second.write;
        answer = answerForAwaited(id, write.request, write.time.deadline, m_ports.timers, now());
    }
    // Without an answer, the other node writes nothing.
    (void)m_ports.node.transport.send(from, wire::encode(answer));
}

bool Forwarder::awaits(NodeId node) const
{
    return std::ranges::any_of(m_sent, [node](const auto& entry) { return entry.second.to == node; });
}

void Forwarder::linkLost(NodeId node)
{
    std::vector<wire::RequestId> lost;
    for (const auto& [id, sent] : m_sent) {
        if (sent.to == node)
            lost.push_back(id);
    }
    giveUp(lost, ErrorCode::Unavailable, QStringLiteral("was lost before it answered"));
}

void Forwarder::expire()
{
    const MonoTime time = now();
    std::vector<wire::RequestId> overdue;
    for (const auto& [id, sent] : m_sent) {
        if (sent.write.time.deadline <= time)
            overdue.push_back(id);
        else
            m_deadline.watch(sent.write.time.deadline);
    }
    giveUp(overdue, ErrorCode::DeadlinePassed, QStringLiteral("did not answer in time"));
}

void Forwarder::giveUp(const std::vector<wire::RequestId>& ids, ErrorCode code, const QString& whatHappened)
{
    for (const wire::RequestId id : ids) {
        const Sent sent = std::move(m_sent.extract(id).mapped());
        sent.write.fail(forwardUnanswered(m_ports.node.peers.nameOf(sent.to), code, whatHappened));
    }
}

} // namespace ringmaster
