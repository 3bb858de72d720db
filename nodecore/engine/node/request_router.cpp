// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_router.h"

#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/hello.h"

#include <chrono>
#include <functional>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool hasKindsOfWrite(const Transport& transport)
{
    return transport.versionInUse().value_or(protocolVersion) >= firstVersionWithKindsOfWrite;
}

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

void RequestRouter::get(GetRequest&& request, GetCallback&& done)
{
    if (request.options.allowsStale)
        request.options.quorum = request.options.quorum.value_or(1);
    const bool isOrdinary = m_ports.peers.isOrdinary(request.key.bytes());
    request.needsMajority = request.needsMajority && isOrdinary && hasKindsOfWrite(m_ports.transport);
    if (request.mayGuess && isOrdinary && hasKindsOfWrite(m_ports.transport) &&
        m_ports.strictKeys.hasSettledCopy(request.key)) {
        request.options.quorum = 1;
        request.decidesWrite = false;
    }
    if (request.options.allowsStale || (isOrdinary && !request.needsMajority))
        m_ports.coordinator.get(std::move(request), std::move(done));
    else
        m_ports.strictKeys.get(std::move(request), std::move(done));
}

void RequestRouter::put(PutRequest&& request, PutCallback&& done)
{
    const bool isOrdinary = m_ports.peers.isOrdinary(request.key.bytes());
    if (!isOrdinary || !hasKindsOfWrite(m_ports.transport)) {
        request.renews.reset();
        request.seenRenewal.reset();
        request.needsMajority = false;
    }
    // The majority that hands a lock on must know of its lease, so fallbacks cannot renew that.
    if (request.renews && isMajorityActor(request.renews->actor) && !request.options.demandsSloppy)
        request.options.sloppy = false;
    if (!isOrdinary || (request.needsMajority && !request.increment))
        return m_ports.strictKeys.put(std::move(request), std::move(done));
    if (!request.increment)
        return m_ports.coordinator.put(std::move(request), std::move(done));
    const QString why =
        u"Only a strict key counts exactly, and this key is not strict. Nothing was written. Declare a prefix for counters with \"ringctl strict add PREFIX\", or use a counter that merges itself: \"ringctl counter add KEY N\"."_s;
    done(std::unexpected(RequestFailure{.error = {ErrorCode::Conflict, why}, .quorum = {}}));
}

// An overwrite replaces what this node holds, so it must read the others first if it has overtaken a write.
void RequestRouter::beforeOverwrite(const Key& key)
{
    if (m_ports.inbox.holdsSetOf(key))
        m_ports.coordinator.missedWrites().suspectOwnCopies(m_ports.clock.now());
}

void RequestRouter::putInTurn(PutRequest&& request, PutCallback&& done)
{
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(m_ports.peers.self(), request.key, request.precondition))
        return put(std::move(request), std::move(done));
    m_turns.holdBack(request.key, request.content.value_or(QByteArray()).size(), request.options.timeout,
                     [this, request, done = std::move(done)](Duration waited) mutable {
                         request.options.timeout -= waited;
                         if (request.options.timeout > Duration::zero())
                             return put(std::move(request), std::move(done));
                         done(std::unexpected(RequestFailure{
                             .error = {ErrorCode::DeadlinePassed,
                                       u"The key was busy. This request has written nothing."_s},
                             .quorum = {},
                             .mayExist = !request.idempotencyId.isEmpty()}));
                     });
}

void RequestRouter::handleInTurn(NodeId from, wire::ForwardRequest&& request)
{
    if (m_early.shouldHold(request))
        return m_early.hold(std::move(request), [this, from](wire::ForwardRequest write) {
            handleInTurn(from, std::move(write));
        });
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(from, request.key, request.precondition))
        return m_ports.coordinator.handle(from, std::move(request));
    holdBackForwarded(m_turns, request, [this, from](wire::ForwardRequest write) {
        m_ports.coordinator.handle(from, std::move(write));
    });
}

void RequestRouter::handleInTurn(NodeId from, wire::LeadRequest&& request)
{
    if (m_early.shouldHold(request.write))
        return m_early.hold(request.write, [this, from, request](wire::ForwardRequest write) mutable {
            request.write = std::move(write);
            handleInTurn(from, std::move(request));
        });
    if (request.isRead || !m_turns.isInTheWay(from, request.write.key, request.write.precondition))
        return m_ports.strictKeys.handle(from, std::move(request));
    holdBackForwarded(m_turns, request.write, [this, from, request](wire::ForwardRequest write) mutable {
        request.write = std::move(write);
        m_ports.strictKeys.handle(from, std::move(request));
    });
}

std::vector<bool> RequestRouter::areInFlight(const std::vector<Key>& keys)
{
    std::vector<bool> busy = m_ports.coordinator.areInFlight(keys);
    for (size_t i = 0; i < keys.size(); ++i)
        busy[i] = busy[i] || m_ports.strictKeys.objectsToReaping(keys[i]);
    return busy;
}

} // namespace ringmaster
