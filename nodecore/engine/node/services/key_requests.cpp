// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/key_requests.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/index/range_operation.h"
#include "nodecore/engine/node/gate_passage.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/node/request_bounds.h"
#include "nodecore/engine/node/services/local_reads.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/update_request.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace ringmaster {

namespace {

// Checks the lease again, because it may have expired during the request.
template <class Response>
void checkLease(const PeerDirectory& peers, RequestResult<Response>& result, RequestTrace::Kind kind)
{
    if (const std::optional<Error> why = result ? peers.whyNotToAcknowledge() : std::nullopt)
        result = std::unexpected(RequestFailure{
            .error = *why, .quorum = result->quorum, .mayExist = kind != RequestTrace::Kind::Get});
}

} // namespace

template <class Request, class Response>
std::function<void(RequestResult<Response>)>
KeyRequests::metered(RequestTrace::Kind kind, Request& request,
                     std::function<void(RequestResult<Response>)> done)
{
    // The cluster's own records are no client's request: they get no trace, no event and no statistics.
    if (isReservedKey(request.key.bytes())) {
        return [this, kind, done = std::move(done)](RequestResult<Response> result) {
            checkLease(m_parts.peers, result, kind);
            done(std::move(result));
        };
    }
    TraceBudget::Request begun = m_parts.watch.budget().begin(kind, request.key, request.options);
    request.trace = begun.trace;
    return [this, begun = std::move(begun), slot = m_parts.replica.slot(request.key),
            done = std::move(done)](RequestResult<Response>&& result) {
        checkLease(m_parts.peers, result, begun.kind);
        m_parts.watch.finish(begun, slot, result ? result->quorum : result.error().quorum,
                             result ? nullptr : &result.error().error, m_parts.ports.clock.now());
        done(std::move(result));
    };
}

void KeyRequests::get(GetRequest request, GetCallback done)
{
    GetCallback measured = metered(RequestTrace::Kind::Get, request, std::move(done));
    passGate(m_parts.gate, std::move(request), std::move(measured),
             [this](GetRequest&& read, GetCallback&& answer) {
                 if (std::optional<Error> refusal = m_parts.readiness.refusalOfRequests())
                     return answer(std::unexpected(unanswered(std::move(*refusal))));
                 m_parts.router.get(std::move(read), std::move(answer));
             });
}

void KeyRequests::put(PutRequest request, PutCallback done)
{
    if (std::optional<Error> refusal = beyondBounds(request, m_parts.config.maxValueBytes))
        return done(std::unexpected(unanswered(std::move(*refusal))));
    if (const Result<void> admitted = admitUpdate(request, m_parts.config.maxValueBytes); !admitted)
        return done(std::unexpected(unanswered(admitted.error())));
    const MonoTime now = m_parts.ports.clock.now();
    request.options.beganAt = std::min(request.options.beganAt.value_or(now), now);
    const RequestTrace::Kind kind = request.content ? RequestTrace::Kind::Put : RequestTrace::Kind::Delete;
    PutCallback measured = metered(kind, request, std::move(done));
    passGate(m_parts.gate, std::move(request), std::move(measured),
             [this](PutRequest&& write, PutCallback&& answer) {
                 if (std::optional<Error> refusal = m_parts.readiness.refusalOfRequests())
                     return answer(std::unexpected(unanswered(std::move(*refusal))));
                 if (auto late = refusalIfLate(write, m_parts.timers, m_parts.ports.clock.now()))
                     return answer(std::unexpected(std::move(*late)));
                 m_parts.router.putInTurn(std::move(write), std::move(answer));
             });
}

void KeyRequests::placement(const Key& key, PlacementCallback done)
{
    const auto answer = [&clock = m_parts.ports.clock, done = std::move(done)](PlacementView view) {
        view.at = clock.wallNow();
        for (PlacementReplica& replica : view.preferenceList)
            replica.set.hideExpired(view.at);
        done(std::move(view));
    };
    const auto rehearse = [this, key](StoreReader& reader) { m_parts.replica.rehearseRead(reader, key); };
    m_parts.preloader.load(rehearse, [this, key, answer] {
        m_parts.coordinator.placement(key, positionOf(m_parts.config.partitioner, key), answer);
    });
}

void KeyRequests::keys(const ListRequest& request, KeysCallback done)
{
    if (std::optional<Error> refusal = prefixBeyondBounds(request.prefix))
        return done(std::unexpected(unanswered(std::move(*refusal))));
    if (std::optional<Error> refusal = m_parts.readiness.refusalOfRequests())
        return done(std::unexpected(unanswered(std::move(*refusal))));
    const auto answer = [this, done](RequestResult<PageOfKeys> page) {
        const std::optional<Error> why = m_parts.peers.whyNotToAcknowledge();
        if (page && why)
            return done(std::unexpected(unanswered(*why)));
        done(std::move(page));
    };
    m_parts.strictKeys.afterLearning([=, this] { m_parts.coordinator.keys(request, answer); });
}

void KeyRequests::range(RangeRequest request, RangeCallback done)
{
    const auto refusal = [this]() -> std::optional<RequestFailure> {
        const std::optional<Error> why = m_parts.readiness.refusalOfRequests();
        return why ? std::optional(unanswered(*why)) : std::nullopt;
    };
    if (const auto refused = refusal())
        return done(std::unexpected(*refused));
    auto answer = [refusal, done = std::move(done)](RequestResult<RangePage> page) {
        if (const auto refused = refusal()) // the lease may have ended meanwhile
            page = std::unexpected(*refused);
        done(std::move(page));
    };
    std::make_shared<RangeOperation>(m_parts.indexPorts, m_parts.names, std::move(request), std::move(answer))
        ->start(m_parts.indexes.prefixes());
}

const ClusterSecrets& KeyRequests::secrets() const
{
    return m_parts.membership.secrets();
}

int KeyRequests::mostReplicas() const
{
    return std::max(m_parts.peers.ring().replicas(), m_parts.peers.rings().next().replicas());
}

bool KeyRequests::isStrict(const Key& key) const
{
    return m_parts.membership.settings().strict.covers(key.bytes());
}

void KeyRequests::askForTurn(const Key& key, const std::function<void()>& begin)
{
    m_parts.router.turns().ask(key, m_parts.replica.slot(key), begin);
}

void KeyRequests::endTurn(const Key& key)
{
    m_parts.router.turns().end(key);
}

std::vector<LocalValue> KeyRequests::getLocally(std::span<const Key> keys, const RequestOptions& options)
{
    return readOwnCopies(m_parts, keys, options);
}

} // namespace ringmaster
