// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/key_requests.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/index/range_operation.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/node/request_bounds.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/sole_value.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <tuple>
#include <type_traits>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The failure of a request that has reached no replica.
RequestFailure unanswered(Error refusal)
{
    return {.error = std::move(refusal), .quorum = {}};
}

// Calls begin when the request's key is in memory, and takes the wait off its timeout.
template <class Request, class Callback, class Begin>
void passGate(KeyGate& gate, Request&& request, Callback&& done, Begin begin)
{
    constexpr bool isWrite = std::is_same_v<Request, PutRequest>;
    constexpr auto access = isWrite ? KeyGate::Access::Write : KeyGate::Access::Read;
    if (gate.isOpen(request.key, access))
        return begin(std::forward<Request>(request), std::forward<Callback>(done));
    const Key key = request.key;
    const Duration timeout = std::min<Duration>(request.options.timeout, maxRequestTimeout);
    gate.wait(
        key, access, timeout,
        [request = std::forward<Request>(request), done = std::forward<Callback>(done),
         begin](Duration left) mutable {
            request.options.timeout = left;
            if (left > Duration::zero())
                return begin(std::move(request), std::move(done));
            RequestFailure late = unanswered(
                {ErrorCode::DeadlinePassed,
                 QStringLiteral("The deadline passed while this node waited for its disk. This request has "
                                "written nothing. Try again, or ask another node.")});
            if constexpr (isWrite)
                late.mayExist = !request.idempotencyId.isEmpty(); // by an earlier attempt
            done(std::unexpected(std::move(late)));
        });
}

// Checks the lease again, because it may have expired during the request.
template <class Response>
void checkLease(const PeerDirectory& peers, RequestResult<Response>& result, RequestTrace::Kind kind)
{
    if (const std::optional<Error> why = result ? peers.whyNotToAcknowledge() : std::nullopt)
        result = std::unexpected(RequestFailure{
            .error = *why, .quorum = result->quorum, .mayExist = kind != RequestTrace::Kind::Get});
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

bool isOwnCopyEnough(const PeerDirectory& peers, const RequestOptions& options)
{
    const int primaries = options.primaryQuorum.value_or(0);
    return !peers.rings().isChanging() && (primaries == 0 || primaries == 1) &&
           options.quorum.value_or(peers.rings().replication().readQuorum) == 1;
}

// The trace begins only now, but has the read's true duration.
QuorumReport traceLocalRead(const OperationPorts& ports, TraceBudget& budget, const Key& key,
                            const LocalValue& value, const RequestOptions& options, Duration took)
{
    const TraceBudget::Request request = budget.begin(RequestTrace::Kind::Get, key, options);
    const UsualCase usual =
        usualCaseOf(ports, key, {.quorum = 1}, &Replication::readQuorum).value_or(UsualCase());
    QuorumReport report = reportOfOwnAnswer(usual, ports.peers.self(), took);
    report.trace = request.trace;
    traceConfirmedRead(ports.traces,
                       {request.trace, request.began, SiblingSet::dotsIn(value.set, TraceStep::maxDots)},
                       report);
    budget.end(request, report, {}, request.began + took);
    return report;
}

} // namespace

KeyRequests::KeyRequests(NodeParts& parts)
    : m_parts(parts)
    , m_turns({parts.ports.clock, parts.timers, parts.ports.transport, parts.peers})
    , m_early({parts.ports.clock, parts.timers, parts.peers, parts.replica})
{}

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

void KeyRequests::rehearse(StoreReader& reader, const Key& key, KeyGate::Access access) const
{
    const bool isWrite = access == KeyGate::Access::Write;
    if (isWrite)
        m_parts.replica.rehearseWrite(reader, key);
    else
        m_parts.replica.rehearseRead(reader, key);
    if (m_parts.peers.isOrdinary(key.bytes()))
        return;
    if (isWrite)
        std::ignore = reader.side(SideTable::Votes, key.bytes());
    else
        ExpiryIndex::rehearseKey(reader, key); // a voter says whether the TTL is over
}

// ---- reads -----------------------------------------------------------------------------------------------

void KeyRequests::get(GetRequest request, GetCallback done)
{
    GetCallback measured = metered(RequestTrace::Kind::Get, request, std::move(done));
    passGate(m_parts.gate, std::move(request), std::move(measured),
             [this](GetRequest&& read, GetCallback&& answer) {
                 if (std::optional<Error> refusal = m_parts.readiness.refusalOfRequests())
                     return answer(std::unexpected(unanswered(std::move(*refusal))));
                 route(std::move(read), std::move(answer));
             });
}

void KeyRequests::getForNode(GetRequest request, GetCallback done)
{
    passGate(m_parts.gate, std::move(request), std::move(done),
             [this](GetRequest&& read, GetCallback&& answer) { route(std::move(read), std::move(answer)); });
}

void KeyRequests::route(GetRequest&& request, GetCallback&& done)
{
    if (request.options.allowsStale)
        request.options.quorum = request.options.quorum.value_or(1);
    const bool isOrdinary = m_parts.peers.isOrdinary(request.key.bytes());
    request.needsMajority = request.needsMajority && isOrdinary && hasKindsOfWrite(m_parts.ports.transport);
    if (request.mayGuess && isOrdinary && hasKindsOfWrite(m_parts.ports.transport) &&
        m_parts.strictKeys.hasSettledCopy(request.key)) {
        request.options.quorum = 1;
        request.decidesWrite = false;
    }
    if (request.options.allowsStale || (isOrdinary && !request.needsMajority))
        m_parts.coordinator.get(std::move(request), std::move(done));
    else
        m_parts.strictKeys.get(std::move(request), std::move(done));
}

// Answers what get() would, and checks once what does not depend on the key.
std::vector<LocalValue> KeyRequests::getLocally(std::span<const Key> keys, const RequestOptions& options)
{
    const MonoTime began = m_parts.ports.clock.now();
    if (!isOwnCopyEnough(m_parts.peers, options) || !m_parts.largeReads.hasTurnTime() ||
        m_parts.readiness.refusalOfClients())
        return {};
    const std::vector<Prefetcher::Object> objects = m_parts.replica.prefetch(keys);
    const auto isReachable = [this](NodeId node) { return m_parts.peers.isReachable(node); };
    const bool reachesAll = m_parts.peers.ring().nodes().size() <= keys.size() &&
                            std::ranges::all_of(m_parts.peers.ring().nodes(), isReachable);
    std::vector<LocalValue> values;
    values.reserve(keys.size());
    for (const auto& [slot, name] : objects) {
        if (isReservedKey(name) || !m_parts.peers.isOrdinary(name) ||
            !m_parts.peers.ring().isPrimary(m_parts.peers.self(), slot))
            break;
        const Key& key = keys[values.size()];
        if (!m_parts.gate.isOpen(key, KeyGate::Access::Read))
            break;
        std::optional<QByteArray> held = m_parts.replica.unverifiedCopy(slot, key);
        if (held && held->size() >= LargeRequests::Limits().smallBelow) {
            m_parts.largeReads.addTurnTime(m_parts.ports.clock.now() - began);
            break;
        }
        const std::optional<SoleValue> sole = held ? soleValueIn(key, *held) : std::nullopt;
        if (!held || (!sole && !held->isEmpty()))
            break;
        // While a primary is away, any other node may have the only value.
        if (!sole && !reachesAll &&
            !std::ranges::all_of(m_parts.peers.ring().preferenceList(slot), isReachable))
            break;
        // Hiding a value takes the clocks of all replicas; showing it takes only one.
        if (sole && sole->expiry && *sole->expiry <= m_parts.ports.clock.wallNow())
            break;
        values.push_back({std::move(*held), sole ? sole->value : QByteArrayView()});
    }
    const MonoTime now = m_parts.ports.clock.now();
    if (values.empty() || m_parts.peers.whyNotToAcknowledge())
        return {};
    for (size_t i = 0; i < values.size(); ++i) {
        QuorumReport report;
        if (m_parts.watch.budget().wouldTrace(options, now))
            report = traceLocalRead(m_parts.coordinator.ports(), m_parts.watch.budget(), keys[i], values[i],
                                    options, now - began);
        else
            report.trace = m_parts.watch.budget().skip(now);
        m_parts.watch.count({.key = keys[i], .ok = true, .took = now - began, .quorum = std::move(report)},
                            objects[i].slot, std::nullopt, now);
    }
    return values;
}

// ---- writes ----------------------------------------------------------------------------------------------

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
                 putInTurn(std::move(write), std::move(answer));
             });
}

// An overwrite replaces what this node holds, so it must read the others first if it has overtaken a write.
void KeyRequests::beforeOverwrite(const Key& key)
{
    if (m_parts.inbox.holdsSetOf(key))
        m_parts.coordinator.missedWrites().suspectOwnCopies(m_parts.ports.clock.now());
}

void KeyRequests::putInTurn(PutRequest&& request, PutCallback&& done)
{
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(m_parts.peers.self(), request.key, request.precondition))
        return route(std::move(request), std::move(done));
    m_turns.holdBack(request.key, request.content.value_or(QByteArray()).size(), request.options.timeout,
                     [this, request, done = std::move(done)](Duration waited) mutable {
                         request.options.timeout -= waited;
                         if (request.options.timeout > Duration::zero())
                             return route(std::move(request), std::move(done));
                         done(std::unexpected(RequestFailure{
                             .error = {ErrorCode::DeadlinePassed,
                                       u"The key was busy. This request has written nothing."_s},
                             .quorum = {},
                             .mayExist = !request.idempotencyId.isEmpty()}));
                     });
}

void KeyRequests::route(PutRequest&& request, PutCallback&& done)
{
    const bool isOrdinary = m_parts.peers.isOrdinary(request.key.bytes());
    if (!isOrdinary || !hasKindsOfWrite(m_parts.ports.transport)) {
        request.renews.reset();
        request.seenRenewal.reset();
        request.needsMajority = request.followsRead = false;
    }
    // The majority that hands a lock on must know of its lease, so fallbacks cannot renew that.
    if (request.renews && isMajorityActor(request.renews->actor) && !request.options.demandsSloppy)
        request.options.sloppy = false;
    if (!isOrdinary || (request.needsMajority && !request.increment))
        return m_parts.strictKeys.put(std::move(request), std::move(done));
    if (!request.increment)
        return m_parts.coordinator.put(std::move(request), std::move(done));
    const QString why =
        u"Only a strict key counts exactly, and this key is not strict. Nothing was written. Declare a prefix for counters with \"ringctl strict add PREFIX\", or use a counter that merges itself: \"ringctl counter add KEY N\"."_s;
    done(std::unexpected(RequestFailure{.error = {ErrorCode::Conflict, why}, .quorum = {}}));
}

void KeyRequests::handleInTurn(NodeId from, wire::ForwardRequest&& request)
{
    if (m_early.shouldHold(request))
        return m_early.hold(std::move(request), [this, from](wire::ForwardRequest write) {
            handleInTurn(from, std::move(write));
        });
    if (request.replacesAll)
        beforeOverwrite(request.key);
    if (!m_turns.isInTheWay(from, request.key, request.precondition))
        return m_parts.coordinator.handle(from, std::move(request));
    holdBackForwarded(m_turns, request, [this, from](wire::ForwardRequest write) {
        m_parts.coordinator.handle(from, std::move(write));
    });
}

void KeyRequests::handleInTurn(NodeId from, wire::LeadRequest&& request)
{
    if (m_early.shouldHold(request.write))
        return m_early.hold(request.write, [this, from, request](wire::ForwardRequest write) mutable {
            request.write = std::move(write);
            handleInTurn(from, std::move(request));
        });
    if (request.isRead || !m_turns.isInTheWay(from, request.write.key, request.write.precondition))
        return m_parts.strictKeys.handle(from, std::move(request));
    holdBackForwarded(m_turns, request.write, [this, from, request](wire::ForwardRequest write) mutable {
        request.write = std::move(write);
        m_parts.strictKeys.handle(from, std::move(request));
    });
}

// ---- other requests --------------------------------------------------------------------------------------

void KeyRequests::placement(const Key& key, PlacementCallback done)
{
    const auto answer = [&clock = m_parts.ports.clock, done = std::move(done)](PlacementView view) {
        view.at = clock.wallNow();
        for (PlacementReplica& replica : view.preferenceList)
            replica.set.hideExpired(view.at);
        done(std::move(view));
    };
    const auto reads = [this, key](StoreReader& reader) { m_parts.replica.rehearseRead(reader, key); };
    m_parts.preloader.load(reads, [this, key, answer] {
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
    m_turns.ask(key, m_parts.replica.slot(key), begin);
}

std::vector<bool> KeyRequests::areInFlight(const std::vector<Key>& keys)
{
    std::vector<bool> busy = m_parts.coordinator.areInFlight(keys);
    for (size_t i = 0; i < keys.size(); ++i)
        busy[i] = busy[i] || m_parts.strictKeys.objectsToReaping(keys[i]);
    return busy;
}

} // namespace ringmaster
