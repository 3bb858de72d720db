// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: writes that one node receives and another node coordinates.
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>

namespace ringmaster {

namespace {

QString copyIsDamaged()
{
    return QStringLiteral("its copy is damaged and is being repaired");
}

// No permit covers a request that waits for another node's answer.
std::optional<PutRequest> keptIfSmall(PutRequest&& request)
{
    if (request.content && request.content->size() >= LargeRequests::Limits().smallBelow)
        return std::nullopt;
    return std::move(request);
}

bool hasPrimaryWithRoom(const std::vector<NodeId>& primaries, const PeerDirectory& peers)
{
    return std::ranges::any_of(
        primaries, [&peers](NodeId node) { return peers.isReachable(node) && peers.takesValues(node); });
}

// Only the coordinator of the first attempt remembers an idempotency id, and its disk may have filled since.
bool mustAskFullPrimary(const PutRequest& request)
{
    return !request.idempotencyId.isEmpty() && !request.isNewToFullPrimary;
}

// True if the write will go to a full primary although another primary could store it.
bool goesToFullPrimary(const PutRequest& request, const std::vector<NodeId>& primaries,
                       const PeerDirectory& peers)
{
    const auto first =
        std::ranges::find_if(primaries, [&peers](NodeId node) { return peers.isReachable(node); });
    return first != primaries.end() && request.content && !peers.takesValues(*first) &&
           hasPrimaryWithRoom(primaries, peers);
}

} // namespace

// True if `node` has a full disk and another reachable primary has room, which then coordinates the write.
bool Coordinator::isSkippedAsFull(NodeId node, const PutRequest& request) const
{
    const PeerDirectory& peers = m_ports.peers;
    return request.content && !mustAskFullPrimary(request) && !peers.takesValues(node) &&
           hasPrimaryWithRoom(primariesOf(request.key), peers);
}

std::optional<QString> Coordinator::whyPassedOver(NodeId primary, const PutRequest& request) const
{
    if (primary == m_ports.peers.self() && !m_ports.replica.canMint(request.key))
        return copyIsDamaged();
    if (isSkippedAsFull(primary, request))
        return QStringLiteral("its disk is full");
    return std::nullopt;
}

namespace {

quint64 capabilitiesFor(const wire::ForwardRequest& request)
{
    return (request.isEdit() ? ProtocolOffer::understandsEdits : 0) |
           (request.replacesAll ? ProtocolOffer::understandsOverwrites : 0);
}

bool isUnderstood(const wire::ForwardRequest& request, LinkTerms terms)
{
    return (~terms.capabilities & capabilitiesFor(request)) == 0 &&
           (request.ttl == noTtl || terms.version >= firstVersionWithTtl) &&
           (!request.contextExpiry || terms.version >= firstVersionWithExactContexts);
}

// Leaves out of the message what an older peer can do without. Returns false if that is not enough.
bool adaptTo(LinkTerms terms, const PutRequest& request, wire::ForwardRequest& message)
{
    message.wantsOwnContext = request.wantsOwnContext && terms.version >= firstVersionWithExactContexts;
    message.wantsSet = request.wantsSiblings || (terms.capabilities & ProtocolOffer::omitsUnwantedSets) == 0;
    if (terms.version < firstVersionWithContentTypes) {
        message.contentType.clear();
        message.endsAt.reset();
    }
    return isUnderstood(message, terms);
}

// Returns the nodes of the walk, those that can keep a hint first.
std::vector<NodeId> fallbacksInOrder(std::vector<NodeId> walk, const PeerDirectory& peers)
{
    std::ranges::stable_partition(
        walk, [&peers](NodeId node) { return peers.takesValues(node) && peers.takesHints(node); });
    return walk;
}

// Where any primary will do, a node prefers its own zone, and then the others in an order of its own. So its
// writes meet at few coordinators and share their commits, and no coordinator is preferred by all.
NodeId preferredAmong(const std::vector<NodeId>& primaries, const PeerDirectory& peers)
{
    const NodeId self = peers.self();
    const QStringView zone = peers.zoneOf(self);
    return std::ranges::min(primaries, {}, [&](NodeId node) {
        return std::pair(zone.isEmpty() || peers.zoneOf(node) != zone, node.value - self.value);
    });
}

} // namespace

std::optional<NodeId> Coordinator::usualCoordinatorOf(const PutRequest& request) const
{
    if (!isUntraced(request.trace) || m_ports.peers.rings().isChanging())
        return std::nullopt;
    const NodeId self = m_ports.peers.self();
    const std::vector<NodeId>& primaries = primariesOf(request.key);
    if (primaries.empty())
        return std::nullopt;
    const NodeId chosen =
        isForFirstPrimary(request) ? primaries.front() : preferredAmong(primaries, m_ports.peers);
    const bool isAble =
        chosen == self ? m_ports.replica.canMint(request.key) : m_ports.peers.isReachable(chosen);
    return isAble && m_ports.peers.takesValues(chosen) ? std::optional(chosen) : std::nullopt;
}

void Coordinator::forward(PutRequest&& request, OperationTime time, PutCallback done,
                          LargeRequests::Permit permit)
{
    if (mustAskFullPrimary(request) && goesToFullPrimary(request, primariesOf(request.key), m_ports.peers)) {
        done = [this, request, time,
                done = std::move(done)](const RequestResult<PutResponse>& first) mutable {
            if (first || first.error().error.code != ErrorCode::ReadOnly || first.error().mayExist)
                return done(first);
            request.isNewToFullPrimary = true;
            // Not at once: the operation that has failed may still be on the stack.
            m_timers.startAt(m_ports.clock.now(), [this, request, time, done] {
                admitWrite(PutRequest(request), time, done,
                           [this, time](PutRequest again, PutCallback answer, LargeRequests::Permit held) {
                               coordinateOrForward(std::move(again), time, std::move(answer),
                                                   std::move(held));
                           });
            });
        };
    }
    const std::optional<NodeId> usual = usualCoordinatorOf(request);
    if (usual == m_ports.peers.self())
        return coordinate(std::move(request), time, std::move(done), std::move(permit));
    if (!usual || !tryForwardTo(*usual, request, time, done))
        forwardToFirstAble(std::move(request), time, std::move(done), std::move(permit));
}

// The answer to an overwrite holds little more than its value, so the size of the own copy does not matter.
bool Coordinator::tryForwardOverwrite(PutRequest& request, OperationTime time, PutCallback& done)
{
    if (!request.replacesAll || request.precondition != Precondition::None ||
        bodyBytesOf(request) >= LargeRequests::Limits().smallBelow || validate(request.options, "w") ||
        primariesOf(request.key).front() == m_ports.peers.self() || mustReadBeforeForwarding(request))
        return false;
    const std::optional<NodeId> usual = usualCoordinatorOf(request);
    return usual && tryForwardTo(*usual, request, time, done);
}

bool Coordinator::tryForwardTo(NodeId node, PutRequest& request, OperationTime time, PutCallback& done)
{
    const wire::RequestId id = m_ids.next();
    wire::ForwardRequest message = forwardRequestOf(request, id, time.budget(m_ports.clock));
    const quint64 subject = wire::subjectOf(message);
    if (!adaptTo(m_ports.transport.termsWith(node), request, message) ||
        m_ports.transport.send(node, wire::encode(wire::Message(std::move(message)))) != SendResult::Queued)
        return false;
    awaitForwarded(id, {.to = node,
                        .subject = subject,
                        .key = request.key,
                        .trace = request.trace,
                        .time = time,
                        .done = std::move(done),
                        .wantsSiblings = request.wantsSiblings,
                        .request = keptIfSmall(std::move(request))});
    return true;
}

// Forwards the write to the first primary that can take it, or to the first healthy fallback. If that node is
// this one, coordinates the write here.
void Coordinator::forwardToFirstAble(PutRequest&& request, OperationTime time, PutCallback done,
                                     LargeRequests::Permit permit, std::vector<NodeId> damagedPrimaries)
{
    if (isDecidedByStoppingPrimary(request))
        return forwardAfterStop(std::move(request), time, std::move(done), std::move(permit));
    const wire::RequestId id = m_ids.next();
    const HashRing& ring = m_ports.peers.ring();
    const Slot slot = m_ports.replica.slot(request.key);
    const std::vector<NodeId>& primaries = ring.preferenceList(slot);
    wire::ForwardRequest forward = forwardRequestOf(request, id, time.budget(m_ports.clock));
    // If a message could not be queued, nothing was sent: it is safe to try the next node.
    const RingView& rings = m_ports.peers.rings();
    QuorumTally tally(answersNeeded(rings, request.options, &Replication::writeQuorum),
                      primariesNeeded(rings, request.options));
    addPrimaries(tally, primaries, slot, m_ports.peers);
    for (const NodeId primary : primaries) {
        if (const std::optional<QString> why = whyPassedOver(primary, request))
            tally.markMissing(primary, MissingReason::Refused, *why);
        else if (std::ranges::count(damagedPrimaries, primary) > 0)
            tally.markMissing(primary, MissingReason::Refused, copyIsDamaged());
    }
    const auto isReachable = [this](NodeId node) { return m_ports.peers.isReachable(node); };
    if (request.options.sloppy && !std::all_of(primaries.begin(), primaries.end(), isReachable))
        addFallbacks(tally, fallbacksInOrder(ring.walk(slot), m_ports.peers), primaries, m_ports.peers);
    while (const std::optional<NodeId> next = tally.nextToAsk()) {
        tally.markAsked(*next);
        if (request.replacesAll && *next != primaries.front())
            m_missed.passedOver(primaries.front(), m_ports.clock.now());
        if (*next == m_ports.peers.self())
            return coordinate(std::move(request), time, std::move(done), std::move(permit));
        if (!adaptTo(m_ports.transport.termsWith(*next), request, forward)) {
            tally.markMissing(*next, MissingReason::Refused,
                              QStringLiteral("its version is too old for this kind of write"));
            continue;
        }
        if (!sendOrMarkMissing(tally, m_ports.transport, *next, wire::encode(forward)))
            continue;
        m_ports.note(request.trace, {TraceEvent::Forwarded, *next});
        awaitForwarded(id,
                       {.to = *next,
                        .subject = wire::subjectOf(forward),
                        .key = request.key,
                        .trace = request.trace,
                        .time = time,
                        .done = std::move(done),
                        .wantsSiblings = request.wantsSiblings,
                        .changingRings = rings.isChanging() ? std::optional(rings.digest()) : std::nullopt,
                        .request = keptIfSmall(std::move(request)),
                        .damagedPrimaries = std::move(damagedPrimaries)});
        return;
    }
    done(tl::make_unexpected(quorumNotMet(tally, static_cast<int>(primaries.size()), m_ports.peers,
                                          RequestEffect::NothingWritten)));
}

void Coordinator::awaitForwarded(wire::RequestId id, Forwarded write)
{
    m_forwardedDeadline.watch(write.time.deadline);
    m_forwarded.emplace(id, std::move(write));
}

void Coordinator::expireForwarded()
{
    const MonoTime now = m_ports.clock.now();
    std::vector<wire::RequestId> overdue;
    for (const auto& [id, forwarded] : m_forwarded) {
        if (forwarded.time.deadline <= now)
            overdue.push_back(id);
        else
            m_forwardedDeadline.watch(forwarded.time.deadline);
    }
    std::ranges::sort(overdue); // the same order in every run
    for (const wire::RequestId id : overdue) {
        const QString name = m_ports.peers.nameOf(m_forwarded.at(id).to);
        endForwarded(id, tl::make_unexpected(forwardUnanswered(name, ErrorCode::DeadlinePassed,
                                                               QStringLiteral("did not answer in time"))));
    }
}

// The other node may have left the ring while the write was on its way. The news of that comes at about the
// same time.
void Coordinator::beginAnewInNextRing(wire::RequestId id, RequestResult<PutResponse> refusal)
{
    static constexpr Duration waitForNews = std::chrono::milliseconds(20);
    const auto write = std::make_shared<Forwarded>(std::move(m_forwarded.extract(id).mapped()));
    m_timers.startAt(std::min(m_ports.clock.now() + waitForNews, write->time.deadline),
                     [this, write, refusal] {
                         const Duration left = write->time.deadline - m_ports.clock.now();
                         if (m_ports.peers.rings().digest() == write->changingRings || left < waitForNews)
                             return write->done(refusal);
                         write->request->options.timeout = left;
                         put(std::move(*write->request), std::move(write->done));
                     });
}

bool Coordinator::tryForwardPastDamage(wire::RequestId id)
{
    const Forwarded& refused = m_forwarded.at(id);
    std::vector<NodeId> damaged = refused.damagedPrimaries;
    damaged.push_back(refused.to);
    const auto isAble = [&](NodeId primary) {
        return std::ranges::count(damaged, primary) == 0 && m_ports.peers.isReachable(primary) &&
               !whyPassedOver(primary, *refused.request);
    };
    if (std::ranges::none_of(primariesOf(refused.key), isAble))
        return false;
    Forwarded write = std::move(m_forwarded.extract(id).mapped());
    admitWrite(
        std::move(*write.request), write.time, std::move(write.done),
        [this, time = write.time, damaged](PutRequest again, PutCallback done, LargeRequests::Permit permit) {
            forwardToFirstAble(std::move(again), time, std::move(done), std::move(permit), damaged);
        });
    return true;
}

void Coordinator::endForwarded(wire::RequestId id, RequestResult<PutResponse> result)
{
    const auto found = m_forwarded.find(id);
    const PutCallback done = std::move(found->second.done);
    m_forwarded.erase(found);
    done(std::move(result));
}

bool Coordinator::hasForwardedTo(NodeId node) const
{
    return std::ranges::any_of(m_forwarded, [node](const auto& entry) { return entry.second.to == node; });
}

void Coordinator::failForwardedTo(NodeId node)
{
    std::vector<wire::RequestId> lost;
    for (const auto& [id, forwarded] : m_forwarded) {
        if (forwarded.to == node)
            lost.push_back(id);
    }
    std::sort(lost.begin(), lost.end()); // the same order in every run
    for (const wire::RequestId id : lost) {
        endForwarded(id,
                     tl::make_unexpected(forwardUnanswered(m_ports.peers.nameOf(node), ErrorCode::Unavailable,
                                                           QStringLiteral("was lost before it answered"))));
    }
}

void Coordinator::handle(NodeId from, wire::ForwardRequest request)
{
    if (!isUntraced(request.trace)) {
        m_ports.traces.beginAs(request.trace,
                               request.content ? RequestTrace::Kind::Put : RequestTrace::Kind::Delete,
                               request.key, m_ports.clock);
    }
    const auto answer = [this, from, to = wire::replyTo(request), trace = request.trace,
                         wantsSteps = request.wantsSteps,
                         wantsSet = request.wantsSet](RequestResult<PutResponse>&& result) {
        if (const std::optional<Error> why = m_ports.peers.whyNotToAcknowledge(); why && result)
            result = tl::make_unexpected(RequestFailure{*why, result->quorum, true});
        wire::ForwardReply reply =
            wantsSet || !result ? forwardReply(to, result) : replyWithoutSet(to, *result);
        if (reply.shownAt && m_ports.transport.termsWith(from).version < firstVersionWithTtl)
            reply.shownAt.reset();
        if (const RequestTrace* traced = wantsSteps ? m_ports.traces.find(trace) : nullptr)
            reply.steps = traced->steps;
        if (!isUntraced(trace))
            m_ports.traces.end(trace, m_ports.clock.now(), result ? QString() : result.error().error.message);
        // If the link is gone, the forwarding node has noticed that too and has answered its client.
        (void)m_ports.transport.send(from, wire::encode(wire::Message(std::move(reply))));
    };
    const ForwardedBy origin{from, request.id};
    PutRequest put = putRequestOf(std::move(request));
    put.origin = origin;
    const OperationTime time = timeLimitsOf(put.options);
    const auto begin = [this, time](PutRequest&& admitted, PutCallback done, LargeRequests::Permit permit) {
        if (std::optional<RequestFailure> refused = validateForwarded(admitted))
            return done(tl::make_unexpected(std::move(*refused)));
        coordinate(std::move(admitted), time, std::move(done), std::move(permit));
    };
    if (isSmall(put, time))
        begin(std::move(put), answer, {});
    else
        admitWrite(std::move(put), time, answer, begin);
}

std::optional<RequestFailure> Coordinator::validateForwarded(const PutRequest& request) const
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
    return validate(request.options, "w");
}

void Coordinator::handle(NodeId from, const wire::ForwardReply& reply)
{
    const auto found = m_forwarded.find(reply.to.id);
    if (found == m_forwarded.end())
        return m_ids.droppedAsUnknown(reply.to.id);
    const Forwarded& forwarded = found->second;
    if (from != forwarded.to || !isAbout(reply.to, forwarded.subject))
        return m_ids.droppedAsMismatched();
    if (!reply.steps.empty())
        m_ports.traces.append(forwarded.trace, forwarded.time.began, reply.steps);
    if (forwarded.request && reply.error && !reply.mayExist) {
        if (reply.error->code == ErrorCode::Unavailable && forwarded.changingRings)
            return beginAnewInNextRing(reply.to.id, putResultOf(forwarded.key, reply));
        if (reply.error->code == ErrorCode::Damaged && tryForwardPastDamage(reply.to.id))
            return;
    }
    endForwarded(reply.to.id, reply.error || forwarded.wantsSiblings ? putResultOf(forwarded.key, reply)
                                                                     : responseWithoutSiblings(reply));
}

void Coordinator::writeIfAwaited(PutRequest&& request, OperationTime time, PutCallback done,
                                 LargeRequests::Permit permit)
{
    if (!request.replacesAll || !request.origin || !m_lateOverwrites.isInDoubt(*request.origin, time))
        return beginWrite(std::move(request), time, std::move(done), std::nullopt, std::move(permit));
    const ForwardedBy origin = *request.origin;
    const auto held = std::make_shared<LargeRequests::Permit>(std::move(permit));
    auto proceed = [this, request = std::move(request), time, done = std::move(done),
                    held](const RequestResult<void>& confirmed) mutable {
        if (std::optional<RequestFailure> refused =
                confirmed ? validateForwarded(request) : confirmed.error())
            return done(tl::make_unexpected(std::move(*refused)));
        beginWrite(std::move(request), time, std::move(done), std::nullopt, std::move(*held));
    };
    m_lateOverwrites.confirm(origin, time.deadline, std::move(proceed));
}

void Coordinator::handle(NodeId from, const wire::ForwardCheck& check)
{
    using enum wire::ForwardCheck::Step;
    if (check.step != Ask)
        return m_lateOverwrites.answered(from, check);
    const auto found = m_forwarded.find(check.id);
    wire::ForwardCheck answer{check.id, GivenUp};
    if (found != m_forwarded.end() && found->second.to == from) {
        const auto left =
            std::chrono::floor<std::chrono::milliseconds>(found->second.time.deadline - m_ports.clock.now());
        if (left.count() > 0)
            answer = {check.id, Awaited, static_cast<quint32>(left.count())};
    }
    // Without an answer, the other node writes nothing.
    (void)m_ports.transport.send(from, wire::encode(answer));
}

} // namespace ringmaster
