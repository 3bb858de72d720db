// SPDX-License-Identifier: GPL-3.0-or-later
// Node: where writes wait for their turn.
#include "nodecore/engine/node/node_impl.h"

#include <chrono>
#include <functional>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Takes the wait off the write's budget. If the node has stood still past that, the sender has given up.
void holdBackForwarded(KeyTurns& turns, const wire::ForwardRequest& write,
                       std::function<void(wire::ForwardRequest)> handle)
{
    const std::chrono::milliseconds budget(write.budget.ms);
    turns.holdBack(write.key, write.content.value_or(QByteArray()).size(), budget,
                   [late = write, budget, handle = std::move(handle)](Duration waited) mutable {
                       if (waited >= budget)
                           return;
                       late.budget.ms = static_cast<quint32>(
                           std::chrono::floor<std::chrono::milliseconds>(budget - waited).count());
                       handle(std::move(late));
                   });
}

} // namespace

// An overwrite replaces what this node holds, so it must read the others first if it has overtaken a write.
void Node::Impl::beforeOverwrite(const Key& key)
{
    if (m_inbox.holdsSetOf(key))
        m_coordinator.missedWrites().suspectOwnCopies(m_ports.clock.now());
}

void Node::Impl::putInTurn(PutRequest&& request, PutCallback&& done)
{
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(self(), request.key, request.precondition))
        return put(std::move(request), std::move(done));
    m_turns.holdBack(request.key, request.content.value_or(QByteArray()).size(), request.options.timeout,
                     [this, request, done = std::move(done)](Duration waited) mutable {
                         request.options.timeout -= waited;
                         if (request.options.timeout > Duration::zero())
                             return put(std::move(request), std::move(done));
                         done(tl::make_unexpected(RequestFailure{
                             .error = {ErrorCode::DeadlinePassed,
                                       u"The key was busy. This request has written nothing."_s},
                             .quorum = {},
                             .mayExist = !request.idempotencyId.isEmpty()}));
                     });
}

void Node::Impl::handleInTurn(NodeId from, wire::ForwardRequest&& request)
{
    if (m_early.shouldHold(request))
        return m_early.hold(std::move(request), [this, from](wire::ForwardRequest write) {
            handleInTurn(from, std::move(write));
        });
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(from, request.key, request.precondition))
        return m_coordinator.handle(from, std::move(request));
    holdBackForwarded(m_turns, request, [this, from](wire::ForwardRequest write) {
        m_coordinator.handle(from, std::move(write));
    });
}

void Node::Impl::handleInTurn(NodeId from, wire::LeadRequest&& request)
{
    if (m_early.shouldHold(request.write))
        return m_early.hold(request.write, [this, from, request](wire::ForwardRequest write) mutable {
            request.write = std::move(write);
            handleInTurn(from, std::move(request));
        });
    if (request.isRead || !m_turns.isInTheWay(from, request.write.key, request.write.precondition))
        return m_strict.handle(from, std::move(request));
    holdBackForwarded(m_turns, request.write, [this, from, request](wire::ForwardRequest write) mutable {
        request.write = std::move(write);
        m_strict.handle(from, std::move(request));
    });
}

void Node::askForTurn(const Key& key, const std::function<void()>& begin)
{
    m_impl->m_turns.ask(key, m_impl->m_replica.slot(key), begin);
}

void Node::endTurn(const Key& key)
{
    m_impl->m_turns.end(key);
}

} // namespace ringmaster
