// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forward_service.h"

#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/version/crdt/delta.h"

#include <memory>

namespace ringmaster {

void ForwardService::handle(NodeId from, wire::ForwardRequest&& request)
{
    if (!isUntraced(request.trace)) {
        m_ports.traces.beginAs(request.trace,
                               request.content ? RequestTrace::Kind::Put : RequestTrace::Kind::Delete,
                               request.key, m_ports.clock);
    }
    const ForwardedBy origin{from, request.id};
    PutCallback done = replyingTo(from, request);
    PutRequest put = putRequestOf(std::move(request));
    put.origin = origin;
    const OperationTime time = timeLimitsOf(put.options, m_ports.clock.now());
    admitWrite(m_largeWrites, time.began, {std::move(put), time, std::move(done)},
               [this](PendingWrite&& write) {
                   if (std::optional<RequestFailure> refused = validate(write.request))
                       return write.fail(std::move(*refused));
                   m_coordinate(std::move(write));
               });
}

PutCallback ForwardService::replyingTo(NodeId from, const wire::ForwardRequest& request) const
{
    return [this, from, to = wire::replyTo(request), trace = request.trace, wantsSteps = request.wantsSteps,
            key = request.key,
            needsNoState = request.forwarder.needsNoState](RequestResult<PutResponse>&& result) {
        if (const std::optional<Error> why = m_ports.peers.whyNotToAcknowledge(); why && result)
            result = std::unexpected(RequestFailure{*why, result->quorum, true});
        if (result && needsNoState)
            result->siblings = crdt::withoutSoleState(key, result->siblings);
        wire::ForwardReply reply = forwardReply(to, result);
        if (const RequestTrace* traced = wantsSteps ? m_ports.traces.find(trace) : nullptr)
            reply.steps = traced->steps;
        if (!isUntraced(trace))
            m_ports.traces.end(trace, m_ports.clock.now(), result ? QString() : result.error().error.message);
        // If the link is gone, the forwarding node has noticed that too and has answered its client.
        (void)m_ports.transport.send(from, wire::encode(wire::Message(std::move(reply))));
    };
}

std::optional<RequestFailure> ForwardService::validate(const PutRequest& request) const
{
    if (const std::optional<Error> why = m_ports.peers.whyNotToAcknowledge())
        return RequestFailure{*why, {}, false};
    // A node that is not a primary coordinates a sloppy write, because the forwarding node could reach no
    // primary. But a node that has left the ring must not: it would keep the only copy, as a hint that nobody
    // accepts.
    const NodeId self = m_ports.peers.self();
    const bool isPrimary = m_ports.peers.ring().isPrimary(self, m_ports.replica.slot(request.key));
    if (m_ports.peers.rings().isOutside(self) || (!request.options.sloppy && !isPrimary))
        return notAReplica(m_ports.peers.nameOf(self));
    return validateQuorums(m_ports.peers, request.options, "w");
}

void ForwardService::proceedIfAwaited(PendingWrite&& write, const WriteStep& next)
{
    const std::optional<ForwardedBy> origin = write.request.origin;
    // A renewal names its version, and its stamp orders it among other renewals.
    const bool replacesUnnamed = write.request.replacesAll && !write.request.renews;
    if (!replacesUnnamed || !origin || !m_lateOverwrites.isInDoubt(*origin, write.time))
        return next(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto proceed = [this, waiting, next](const RequestResult<void>& confirmed) {
        if (std::optional<RequestFailure> refused =
                confirmed ? validate(waiting->request) : confirmed.error())
            return waiting->fail(std::move(*refused));
        next(std::move(*waiting));
    };
    m_lateOverwrites.confirm(*origin, waiting->time.deadline, proceed);
}

} // namespace ringmaster
