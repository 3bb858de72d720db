// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forwarded_writes.h"

#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>

namespace ringmaster {

std::expected<void, MissingReason> ForwardedWrites::send(NodeId to, PendingWrite& write,
                                                         const std::vector<NodeId>& damagedPrimaries)
{
    const wire::RequestId id = m_ids.next();
    const MonoTime now = m_ports.clock.now();
    wire::ForwardRequest message = forwardRequestOf(
        write.request, id, OperationTime::budgetUntil(write.time.deadline, now), m_ports.replica.stamps());
    message.forwarder = write.request.forwarder;
    if (m_ports.transport.termsWith(to).version < firstVersionWithKindsOfWrite) {
        message.renews.reset();
        message.seenRenewal.reset();
        message.began = 0;
    }
    const quint64 subject = wire::subjectOf(message);
    const SendResult result = m_ports.transport.send(to, wire::encode(wire::Message(std::move(message))));
    if (result != SendResult::Queued)
        return std::unexpected(result == SendResult::NoLink ? MissingReason::Unreachable
                                                            : MissingReason::Overloaded);
    m_ports.traces.step(write.request.trace, now, {TraceEvent::Forwarded, to});
    m_deadline.watch(write.time.deadline);
    const bool isWhole = write.hasSmallBody();
    if (!isWhole)
        write.request.content = QByteArray();
    write.permit = {};
    const RingView& rings = m_ports.peers.rings();
    m_sent.emplace_hint(
        m_sent.end(), id,
        Sent{.to = to,
             .subject = subject,
             .at = now,
             .write = std::move(write),
             .isWhole = isWhole,
             .changingRings = rings.isChanging() ? std::optional(rings.digest()) : std::nullopt,
             .damagedPrimaries = damagedPrimaries});
    return {};
}

std::optional<ForwardedWrites::Sent> ForwardedWrites::take(NodeId from, const wire::ReplyTo& reply)
{
    const auto found = m_sent.find(reply.id);
    if (found == m_sent.end())
        m_ids.droppedAsUnknown(reply.id);
    else if (from != found->second.to || !isAbout(reply, found->second.subject))
        m_ids.droppedAsMismatched();
    else
        return std::move(m_sent.extract(found).mapped());
    return std::nullopt;
}

void ForwardedWrites::answerCheck(NodeId from, wire::RequestId id) const
{
    using enum wire::ForwardCheck::Step;
    const auto found = m_sent.find(id);
    wire::ForwardCheck answer{id, GivenUp};
    if (found != m_sent.end() && found->second.to == from) {
        const PendingWrite& write = found->second.write;
        answer = answerForAwaited(id, write.request, write.time.deadline, m_timers, m_ports.clock.now());
    }
    // Without an answer, the other node writes nothing.
    (void)m_ports.transport.send(from, wire::encode(answer));
}

bool ForwardedWrites::awaits(NodeId node) const
{
    return std::ranges::any_of(m_sent, [node](const auto& entry) { return entry.second.to == node; });
}

void ForwardedWrites::linkLost(NodeId node)
{
    std::vector<wire::RequestId> lost;
    for (const auto& [id, sent] : m_sent) {
        if (sent.to == node)
            lost.push_back(id);
    }
    giveUp(lost, ErrorCode::Unavailable, QStringLiteral("was lost before it answered"));
}

void ForwardedWrites::expire()
{
    const MonoTime now = m_ports.clock.now();
    std::vector<wire::RequestId> overdue;
    for (const auto& [id, sent] : m_sent) {
        if (sent.write.time.deadline <= now)
            overdue.push_back(id);
        else
            m_deadline.watch(sent.write.time.deadline);
    }
    giveUp(overdue, ErrorCode::DeadlinePassed, QStringLiteral("did not answer in time"));
}

void ForwardedWrites::giveUp(const std::vector<wire::RequestId>& ids, ErrorCode code,
                             const QString& whatHappened)
{
    for (const wire::RequestId id : ids) {
        const Sent sent = std::move(m_sent.extract(id).mapped());
        sent.write.fail(forwardUnanswered(m_ports.peers.nameOf(sent.to), code, whatHappened));
    }
}

} // namespace ringmaster
