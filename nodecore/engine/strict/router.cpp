// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/router.h"

#include "nodecore/engine/request/coordinator_choice.h"
#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/trace_budget.h"

#include <algorithm>
#include <memory>
#include <span>
#include <vector>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

namespace {

RequestResult<PutResponse> failureAtLeader(const Ports& ports, const Call& call, NodeId leader,
                                           ErrorCode code, const QString& whatHappened)
{
    auto failed = failureOf(
        call, {code, u"%1 leads this %2, and %3."_s.arg(
                         ports.peers.nameOf(leader),
                         ports.isStrict(call.request.key) ? u"strict key"_s : u"key"_s, whatHappened)});
    const size_t primaries = ports.peers.ring().preferenceList(ports.replica.slot(call.request.key)).size();
    QuorumReport& report = failed.error().quorum;
    report.n = static_cast<int>(primaries);
    report.needed = majorityOf(primaries);
    report.coordinator = leader;
    report.missing.push_back({.node = leader, .detail = {}});
    return failed;
}

} // namespace

// Every node of the ring can run a read's single round itself.
void Router::route(const CallPtr& call)
{
    if (call->kind != Call::Kind::Read || m_ports.peers.rings().isOutside(m_ports.peers.self()))
        return tryLeaders(call, 0);
    call->passOn = [this](const CallPtr& undecided) { tryLeaders(undecided, 0); };
    m_lead(call);
}

void Router::tryLeaders(const CallPtr& call, size_t first)
{
    const PeerDirectory& peers = m_ports.peers;
    const std::vector<NodeId>& primaries =
        peers.ring().preferenceList(m_ports.replica.slot(call->request.key));
    while (first < primaries.size() && !mayLead(primaries[first], *call))
        ++first;
    if (first >= primaries.size())
        return m_lead(call);
    if (primaries[first] != peers.self())
        return forward(call, primaries[first], first);
    m_lead(std::make_shared<Call>(Call{.kind = call->kind,
                                       .request = call->request,
                                       .done = std::bind_front(&Router::endAttempt, this, call, first),
                                       .deadline = call->deadline}));
}

void Router::endAttempt(const CallPtr& call, size_t rank, RequestResult<PutResponse> result)
{
    const bool hasNoMajority = !result && result.error().error.code == ErrorCode::QuorumNotMet;
    if (hasNoMajority && !result.error().mayExist && hasReachableAfter(*call, rank))
        tryLeaders(call, rank + 1);
    else
        call->done(std::move(result));
}

// The decisions on an ordinary key meet its overwrites, which pass a full primary by.
bool Router::mayLead(NodeId primary, const Call& call) const
{
    const PeerDirectory& peers = m_ports.peers;
    const auto hasRoom = [&peers](NodeId node) { return peers.isReachable(node) && peers.takesValues(node); };
    const Key& key = call.request.key;
    const std::vector<NodeId>& primaries = peers.ring().preferenceList(m_ports.replica.slot(key));
    return peers.isReachable(primary) && !lagsBehindOthers(peers, primary, primaries) &&
           (hasRoom(primary) || m_ports.isStrict(key) || std::ranges::none_of(primaries, hasRoom));
}

bool Router::hasReachableAfter(const Call& call, size_t index) const
{
    const std::vector<NodeId>& primaries =
        m_ports.peers.ring().preferenceList(m_ports.replica.slot(call.request.key));
    return index < primaries.size() && std::ranges::any_of(std::span(primaries).subspan(index + 1),
                                                           [&](NodeId node) { return mayLead(node, call); });
}

void Router::forward(const CallPtr& call, NodeId leader, size_t rank)
{
    const auto refuse = [&](const QString& why) {
        endAttempt(call, rank, failureAtLeader(m_ports, *call, leader, ErrorCode::QuorumNotMet, why));
    };
    const MonoTime now = m_ports.clock.now();
    const PutRequest& request = call->request;
    const wire::RequestId id = m_ports.ids.next();
    // The leader's failure says more than a missing answer, so it must arrive in time.
    const wire::Budget budget = OperationTime::budgetUntil(now + (call->deadline - now) * 9 / 10, now);
    wire::LeadRequest message{.isRead = call->kind == Call::Kind::Read,
                              .increment = request.increment,
                              .isExpiry = request.isExpiry,
                              .write = forwardRequestOf(request, id, budget, m_ports.replica.stamps())};
    if (m_ports.transport.termsWith(leader).version < firstVersionWithKindsOfWrite) {
        if (request.needsMajority)
            return refuse(u"is not finalized yet"_s);
        message.write.began = 0;
    }
    const quint64 subject = wire::subjectOf(message.write);
    if (m_ports.transport.send(leader, wire::encode(std::move(message))) != SendResult::Queued)
        return refuse(u"its link takes no message"_s);
    m_ports.traces.step(request.trace, now, {TraceEvent::Forwarded, leader});
    call->timer = m_ports.timers.startAt(
        call->deadline, [this, id] { giveUp(id, ErrorCode::DeadlinePassed, u"has not answered in time"_s); });
    m_forwarded.emplace_hint(
        m_forwarded.end(), id,
        Forwarded{.call = call, .to = leader, .rank = rank, .subject = subject, .sent = now});
}

void Router::giveUp(wire::RequestId id, ErrorCode code, const QString& whatHappened)
{
    const Forwarded forwarded = std::move(m_forwarded.extract(id).mapped());
    Call& call = *forwarded.call;
    m_ports.timers.cancel(call.timer);
    call.mayExist = call.kind == Call::Kind::Write;
    endAttempt(forwarded.call, forwarded.rank,
               failureAtLeader(m_ports, call, forwarded.to, code, whatHappened));
}

bool Router::answerCheck(NodeId from, wire::RequestId id) const
{
    const auto found = m_forwarded.find(id);
    if (found == m_forwarded.end() || found->second.to != from)
        return false;
    const Call& call = *found->second.call;
    m_ports.send(from,
                 answerForAwaited(id, call.request, call.deadline, m_ports.timers, m_ports.clock.now()));
    return true;
}

bool Router::hasForwardedTo(NodeId node) const
{
    return std::ranges::any_of(m_forwarded, [node](const auto& entry) { return entry.second.to == node; });
}

void Router::linkLost(NodeId node)
{
    std::vector<wire::RequestId> lost;
    for (const auto& [id, forwarded] : m_forwarded) {
        if (forwarded.to == node)
            lost.push_back(id);
    }
    for (const wire::RequestId id : lost)
        giveUp(id, ErrorCode::QuorumNotMet, u"has become unreachable"_s);
}

void Router::handle(NodeId from, const wire::LeadReply& reply)
{
    const auto found = m_forwarded.find(reply.result.to.id);
    if (found == m_forwarded.end())
        return m_ports.ids.droppedAsUnknown(reply.result.to.id);
    if (found->second.to != from || !isAbout(reply.result.to, found->second.subject))
        return m_ports.ids.droppedAsMismatched();
    const Forwarded forwarded = std::move(m_forwarded.extract(found).mapped());
    const Call& call = *forwarded.call;
    m_ports.timers.cancel(call.timer);
    m_ports.traces.setNeeded(call.request.trace, reply.result.needed);
    m_ports.traces.append(call.request.trace, forwarded.sent, reply.result.steps);
    endAttempt(forwarded.call, forwarded.rank, putResultOf(call.request.key, reply.result));
}

void Router::handle(NodeId from, wire::LeadRequest request)
{
    using Kind = RequestTrace::Kind;
    wire::ForwardRequest& write = request.write;
    if (!isUntraced(write.trace))
        m_ports.traces.beginAs(write.trace,
                               request.isRead  ? Kind::Get
                               : write.content ? Kind::Put
                                               : Kind::Delete,
                               write.key, m_ports.clock);
    const auto answer = [this, from, to = wire::replyTo(write), trace = write.trace,
                         wantsSteps = write.wantsSteps](const RequestResult<PutResponse>& result) {
        wire::LeadReply reply{forwardReply(to, result)};
        if (const RequestTrace* traced = wantsSteps ? m_ports.traces.find(trace) : nullptr)
            reply.result.steps = traced->steps;
        m_ports.traces.end(trace, m_ports.clock.now(), result ? QString() : result.error().error.message);
        m_ports.send(from, std::move(reply));
    };
    const ForwardedBy origin{from, write.id};
    PutRequest put = putRequestOf(std::move(write));
    put.origin = origin;
    put.increment = request.increment;
    put.isExpiry = request.isExpiry;
    const MonoTime deadline = m_ports.clock.now() + std::min(put.options.timeout, maxRequestTimeout);
    m_lead(std::make_shared<Call>(Call{.kind = request.isRead ? Call::Kind::Read : Call::Kind::Write,
                                       .request = std::move(put),
                                       .done = answer,
                                       .deadline = deadline}));
}

} // namespace ringmaster::strict
