// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/message_router.h"

#include "nodecore/engine/index/indexed_store.h"
#include "nodecore/engine/node/message_rules.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/request/local_listing.h"

#include <utility>
#include <variant>

namespace ringmaster {

void MessageRouter::rehearse(StoreReader& reader, const wire::Message& message) const
{
    using namespace wire;
    using Access = KeyGate::Access;
    const auto read = [&]<class M>(const M& m) {
        if constexpr (isAnyOf<M, ReadRequest>) {
            m_parts.requests.rehearse(reader, m.key, Access::Read);
        } else if constexpr (isAnyOf<M, WriteRequest, ForwardRequest>) {
            m_parts.requests.rehearse(reader, m.key, Access::Write);
        } else if constexpr (isAnyOf<M, LeadRequest>) {
            m_parts.requests.rehearse(reader, m.write.key, m.isRead ? Access::Read : Access::Write);
        } else if constexpr (isAnyOf<M, ReadBatchRequest, ReapCheckRequest, ReapRequest>) {
            for (const auto& item : m.items)
                m_parts.requests.rehearse(reader, item.key, Access::Read);
        } else if constexpr (isAnyOf<M, WriteBatchRequest, SyncRequest, SyncReply, HandoffRequest,
                                     PullReply>) {
            for (const auto& item : m.items)
                m_parts.requests.rehearse(reader, item.key, Access::Write);
        } else if constexpr (isAnyOf<M, VoteRequest>) {
            for (const auto& item : m.items)
                m_parts.requests.rehearse(reader, item.key,
                                          item.phase == Phase::Read ? Access::Read : Access::Write);
        } else if constexpr (isAnyOf<M, ExpiryCheckRequest>) {
            const bool isFull = !m_parts.peers.takesValues(m_parts.peers.self());
            for (const auto& item : m.items) {
                ExpiryIndex::rehearseKey(reader, item.key);
                if (isFull)
                    m_parts.replica.rehearseRead(reader, item.key);
            }
        } else if constexpr (isAnyOf<M, KeysRequest>) {
            rehearseListKeys(reader, m_parts.hints, m);
            m_parts.strictKeys.rehearseListing(reader, m);
        } else if constexpr (isAnyOf<M, NamesRequest>) {
            IndexedStore::rehearseNames(reader, m);
        } else if constexpr (isAnyOf<M, SlotsReply>) {
            m_parts.antiEntropy.rehearse(reader, m);
        }
    };
    std::visit(read, message);
}

void MessageRouter::guardAgainst(const wire::Message& message)
{
    const auto look = [this](const auto& m) {
        using M = std::decay_t<decltype(m)>;
        if constexpr (isAnyOf<M, wire::WriteRequest>) {
            m_parts.reaper.received(m.key, m.set);
        } else if constexpr (isAnyOf<M, wire::ReadReply>) {
            if (const std::optional<Key> key = m_parts.coordinator.keyOfRead(m.to.id))
                m_parts.reaper.received(*key, m.set);
        } else if constexpr (bringsSets<M>) {
            for (const auto& item : m.items)
                m_parts.reaper.received(item.key, item.set);
        }
    };
    std::visit(look, message);
}

template <class Request>
Duration MessageRouter::noteDelay(NodeId from, Request& request)
{
    const MonoTime now = m_parts.ports.clock.now();
    const Duration overdue = m_lateness.overdue(from, request.budget, now);
    const Duration delay = overdue + std::chrono::milliseconds(request.budget.ms);
    if (delay >= Timers::stallLimit)
        m_parts.coordinator.noticeDelay();
    if constexpr (std::is_same_v<Request, wire::ForwardRequest>) {
        request.sentAt = MonoTime{now.sinceStart - std::max(delay, Duration{0})};
        request.beganAt =
            request.began != 0 ? m_parts.replica.stamps().timeOf(request.began) : request.sentAt;
    }
    return overdue;
}

template <class Request>
bool MessageRouter::refusedAsOverdue(NodeId from, Request& request)
{
    // Repair messages have no id and no deadline. Their budget may follow another node's clock.
    if (request.id.isNone() || noteDelay(from, request) <= Duration{0})
        return false;
    ++m_overdueRequests;
    // Any reply with names would claim that this node has no further hints.
    if constexpr (!std::is_same_v<Request, wire::NamesRequest>)
        m_parts.replicaService.refuseOverdue(from, request);
    return true;
}

bool MessageRouter::dispatch(NodeId from, wire::Message&& message)
{
    // Run overdue timers first: a node that was suspended must not answer as if its deadlines had not passed.
    m_parts.timers.runDue(m_parts.ports.clock.now());
    if (!m_parts.membership.isAccepted(from))
        return false;
    m_parts.membership.heard(from);
    if (!mayComeFromDeafPeer(message))
        m_parts.membership.answered(from);
    const Member* sender = m_parts.membership.table().find(from);
    if (sender && sender->state == MemberState::Removed && !isAcceptedFrom(*sender, message)) {
        m_parts.membership.resendTable(from);
        return true;
    }
    if (bringsOutdatedSets(m_parts.membership.own(), sender, message))
        return true;
    guardAgainst(message);
    if (std::holds_alternative<wire::HandoffRequest>(message))
        m_parts.coordinator.missedWrites().suspectOwnCopies(m_parts.ports.clock.now());
    bool sound = true;
    const auto handle = [&](auto&& m) {
        using M = std::decay_t<decltype(m)>;
        if constexpr (requires { m.budget; }) {
            if (refusedAsOverdue(from, m))
                return;
        } else if constexpr (std::is_same_v<M, wire::LeadRequest>) {
            noteDelay(from, m.write);
        } else if constexpr (std::is_same_v<M, wire::ForwardCheck>) {
            if (m.step == wire::ForwardCheck::Step::Ask && m_parts.strictKeys.answerCheck(from, m.id))
                return;
        }
        if constexpr (std::is_same_v<M, wire::Members>)
            sound = m_parts.membership.handle(from, m);
        else if constexpr (isAnyOf<M, wire::Probe, wire::RingState>)
            m_parts.membership.handle(from, m);
        else if constexpr (isAnyOf<M, wire::VoteRequest, wire::VoteReply, wire::PullRequest, wire::PullReply,
                                   wire::VoterState, wire::LeadReply>)
            m_parts.strictKeys.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::ForwardRequest, wire::LeadRequest>)
            m_parts.requests.handleInTurn(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::NamesRequest, wire::NamesReply>)
            m_parts.names.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::IndexState>)
            m_parts.indexes.handle(from, m);
        else if constexpr (isAnyOf<M, wire::Turn>)
            m_parts.requests.turns().handle(from, m);
        else if constexpr (isAnyOf<M, wire::StopNotice>)
            m_parts.stops.handle(from, m);
        else if constexpr (isAnyOf<M, wire::KeysRequest>)
            m_parts.strictKeys.afterLearning([this, from, m] { m_parts.replicaService.handle(from, m); });
        else if constexpr (isAnyOf<M, wire::ReadRequest, wire::WriteRequest, wire::ReadBatchRequest,
                                   wire::WriteBatchRequest>)
            m_parts.replicaService.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ReadReply, wire::WriteReply, wire::KeysReply, wire::ForwardReply,
                                   wire::HintsReturned, wire::ReadBatchReply, wire::WriteBatchReply,
                                   wire::ForwardCheck>)
            m_parts.coordinator.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::HandoffRequest, wire::HandoffReply>)
            m_parts.handoff.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ReapCheckRequest, wire::ReapCheckReply, wire::ReapRequest,
                                   wire::Echo>)
            m_parts.reaper.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ExpiryCheckRequest, wire::ExpiryCheckReply>)
            m_parts.expirer.handle(from, m);
        else if constexpr (isAnyOf<M, wire::CountsRequest, wire::CountsReply>)
            m_parts.planner.handle(from, m);
        else
            m_parts.antiEntropy.handle(from, m);
    };
    std::visit(handle, std::move(message));
    return sound;
}

} // namespace ringmaster
