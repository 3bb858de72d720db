// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/node.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/data_folder.h"
#include "nodecore/engine/node/node_impl.h"
#include "nodecore/engine/node/request_bounds.h"
#include "nodecore/engine/node/start_state.h"
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/wire/hello.h"

#include <algorithm>

namespace ringmaster {

template <class Request, class Response>
std::function<void(RequestResult<Response>)>
Node::Impl::metered(RequestTrace::Kind kind, Request& request,
                    std::function<void(RequestResult<Response>)> done)
{
    // The cluster's own records are no client's request: they get no trace, no event and no statistics.
    if (isReservedKey(request.key.bytes())) {
        return [this, kind, done = std::move(done)](RequestResult<Response> result) {
            checkLease(result, kind);
            done(std::move(result));
        };
    }
    TraceBudget::Request begun = m_traceBudget.begin(kind, request.key, request.options);
    request.trace = begun.trace;
    return [this, begun = std::move(begun), slot = m_replica.slot(request.key),
            done = std::move(done)](RequestResult<Response>&& result) {
        checkLease(result, begun.kind);
        const MonoTime now = m_ports.clock.now();
        const Duration took = now - begun.began;
        m_meter.count(begun.kind, took, result ? std::nullopt : std::optional(result.error().error.code),
                      now);
        m_hotSpots.count(begun.key, slot, now);
        QuorumReport& quorum = result ? result->quorum : result.error().quorum;
        quorum.trace = begun.trace;
        m_traceBudget.end(begun, quorum, result ? QString() : result.error().error.message, now);
        // The event borrows the report, which saves two allocations for each request.
        NodeEvent event = RequestFinished{begun.kind, begun.key,         result.has_value(),
                                          took,       std::move(quorum), begun.correlation};
        publish(event);
        quorum = std::move(std::get<RequestFinished>(event).quorum);
        done(std::move(result));
    };
}

// Checks the lease again, because it may have expired during the request.
template <class Response>
void Node::Impl::checkLease(RequestResult<Response>& result, RequestTrace::Kind kind) const
{
    if (const std::optional<Error> why = result ? whyNotToAcknowledge() : std::nullopt)
        result = tl::make_unexpected(RequestFailure{*why, result->quorum, kind != RequestTrace::Kind::Get});
}

template <class Response>
bool Node::Impl::refusedAsUnleased(const std::function<void(RequestResult<Response>)>& done) const
{
    const std::optional<Error> why = whyNotToAcknowledge();
    if (why)
        done(tl::make_unexpected(RequestFailure{*why, {}, false}));
    return why.has_value();
}

Result<std::unique_ptr<Node>> Node::create(NodeConfig config, NodePorts ports)
{
    if (const std::optional<Error> why = IndexCatalog::whyNotToFound(config.indexed))
        return tl::make_unexpected(*why);
    Result<StartState> state = validateStart(config, ports.store, ports.log);
    if (!state)
        return tl::make_unexpected(state.error());
    const ActorId actor = chooseActor(state->remembered, ports.store, ports.random);
    auto impl = std::make_unique<Impl>(std::move(config), ports, std::move(state->remembered), actor,
                                       state->generation);
    impl->m_ownQuorums.emplace(state->quorums);
    const Result<void> hints = impl->m_hints.load();
    const Result<void> reaped = impl->m_replica.load();
    if (!hints || !reaped)
        return tl::make_unexpected(hints ? reaped.error() : hints.error());
    if (const Result<void> rounds = impl->m_rounds.load(); !rounds)
        return tl::make_unexpected(rounds.error());
    return std::unique_ptr<Node>(new Node(std::move(impl)));
}

Node::Node(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{}

Node::~Node() = default;

void Node::start()
{
    m_impl->m_ownQuorums->update(m_impl->m_membership.settings());
    const Store& store = m_impl->m_ports.store;
    m_impl->m_strict.start(config().trustsCopy || (store.isContinuation() && store.holdsAllAcknowledged()));
    m_impl->m_membership.start();
    if (config().doubtsIndex)
        m_impl->m_indexes.builder().doubt();
    m_impl->m_indexes.start(config().indexed);
    m_impl->m_treeCheck.start();
    m_impl->m_handoff.start();
    m_impl->m_reaper.start();
    m_impl->m_expirer.start();
    m_impl->m_scrubber.start();
    m_impl->m_history.start();
    if (m_impl->m_hints.hasDamaged())
        m_impl->m_healer.wake();
    m_impl->m_giveBack.start();
    m_impl->foundLater();
    m_impl->m_timers.startAt(m_impl->m_began + startupBound, [impl = m_impl.get()] { impl->endStartup(); });
}

namespace {

RequestFailure unanswered(Error refusal)
{
    return {std::move(refusal), {}, false};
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
            done(tl::make_unexpected(std::move(late)));
        });
}

} // namespace

std::optional<QString> Node::refusedByMembers() const
{
    return m_impl->m_membership.refusedByMembers();
}

std::optional<Error> Node::refusalOfClients() const
{
    if (const std::optional<QString> why = m_impl->m_membership.whyStoreIsWithheld())
        return Error{ErrorCode::Unavailable, *why};
    if (const std::optional<QString> why = refusedByMembers())
        return Error{
            ErrorCode::Unavailable,
            QStringLiteral("No member of the cluster accepts this node, so it serves nothing; nothing "
                           "was read or written. Ask another node. %1")
                .arg(*why)};
    if (m_impl->m_isStarting && !m_impl->m_membership.hasMetMembers())
        return Error{
            ErrorCode::Unavailable,
            QStringLiteral("This node has just started and has not met any other member yet; nothing "
                           "was read or written. Try again in a moment, or ask another node.")};
    return std::nullopt;
}

std::optional<Error> Node::whyVersionMayBeStale() const
{
    const quint16 inUse = m_impl->m_transport.versionInUse().value_or(protocolVersion);
    if (inUse >= protocolVersion)
        return std::nullopt;
    if (std::optional<Error> refusal = refusalOfClients())
        return refusal;
    // A link has the cluster's version before this node has stored it.
    const auto isAhead = [this, inUse](NodeId peer) {
        return peer != id() && m_impl->isReachable(peer) &&
               m_impl->m_transport.termsWith(peer).version > inUse;
    };
    const std::vector<NodeId>& nodes = rings().nodes();
    if (m_impl->m_membership.hasMetMembers() && !nodes.empty() && std::ranges::none_of(nodes, isAhead))
        return std::nullopt;
    return Error{ErrorCode::Unavailable,
                 QStringLiteral("This node has not learned the cluster's protocol version since its start; "
                                "nothing was written. Try again in a moment, or ask another node.")};
}

void Node::get(GetRequest request, GetCallback done)
{
    GetCallback metered = m_impl->metered(RequestTrace::Kind::Get, request, std::move(done));
    passGate(m_impl->m_gate, std::move(request), std::move(metered),
             [this](GetRequest&& read, GetCallback&& answer) {
                 if (std::optional<Error> refusal = refusalOfClients())
                     return answer(tl::make_unexpected(unanswered(std::move(*refusal))));
                 if (!m_impl->refusedAsUnleased(answer))
                     m_impl->get(std::move(read), std::move(answer));
             });
}

void Node::Impl::loadAndGet(GetRequest request, GetCallback done)
{
    passGate(m_gate, std::move(request), std::move(done), std::bind_front(&Impl::get, this));
}

void Node::put(PutRequest request, PutCallback done)
{
    if (std::optional<Error> refusal = beyondBounds(request, m_impl->m_config.maxValueBytes))
        return done(tl::make_unexpected(unanswered(std::move(*refusal))));
    if (request.ttl != noTtl) {
        if (std::optional<Error> refusal = whyNoTtl(m_impl->m_transport.versionInUse()))
            return done(tl::make_unexpected(unanswered(whyVersionMayBeStale().value_or(*refusal))));
    }
    const quint16 inUse = m_impl->m_transport.versionInUse().value_or(protocolVersion);
    if (const Result<void> admitted = admitUpdate(request, m_impl->m_config.maxValueBytes, inUse);
        !admitted) {
        const std::optional<Error> stale =
            inUse < firstVersionWithCrdts ? whyVersionMayBeStale() : std::nullopt;
        return done(tl::make_unexpected(unanswered(stale.value_or(admitted.error()))));
    }
    if (inUse < firstVersionWithContentTypes)
        request.contentType.clear();
    const RequestTrace::Kind kind = request.content ? RequestTrace::Kind::Put : RequestTrace::Kind::Delete;
    PutCallback metered = m_impl->metered(kind, request, std::move(done));
    passGate(m_impl->m_gate, std::move(request), std::move(metered),
             [this](PutRequest&& write, PutCallback&& answer) {
                 if (std::optional<Error> refusal = refusalOfClients())
                     return answer(tl::make_unexpected(unanswered(std::move(*refusal))));
                 if (!m_impl->refusedAsUnleased(answer))
                     m_impl->putInTurn(std::move(write), std::move(answer));
             });
}

void Node::placement(const Key& key, PlacementCallback done)
{
    const auto answer = [&clock = m_impl->m_ports.clock, done = std::move(done)](PlacementView view) {
        view.at = clock.wallNow();
        for (PlacementReplica& replica : view.preferenceList)
            replica.set.hideExpired(view.at);
        done(std::move(view));
    };
    loadOwnCopy(key, [this, key, answer] {
        m_impl->m_coordinator.placement(key, positionOf(m_impl->m_config.partitioner, key), answer);
    });
}

void Node::keys(const ListRequest& request, KeysCallback done)
{
    if (std::optional<Error> refusal = prefixBeyondBounds(request.prefix))
        return done(tl::make_unexpected(unanswered(std::move(*refusal))));
    if (std::optional<Error> refusal = refusalOfClients())
        return done(tl::make_unexpected(unanswered(std::move(*refusal))));
    if (m_impl->refusedAsUnleased(done))
        return;
    const auto answer = [impl = m_impl.get(), done](RequestResult<PageOfKeys> page) {
        const std::optional<Error> why = impl->whyNotToAcknowledge();
        if (page && why)
            return done(tl::make_unexpected(RequestFailure{*why, {}, false}));
        done(std::move(page));
    };
    m_impl->m_strict.afterLearning([=, this] { m_impl->m_coordinator.keys(request, answer); });
}

Hello Node::hello() const
{
    return m_impl->m_membership.hello();
}
void Node::greeted(const Hello& peer)
{
    m_impl->m_membership.greeted(peer);
}

std::optional<Error> Node::judge(const Hello& peer) const
{
    return m_impl->m_membership.judge(peer);
}
void Node::linkUp(const Hello& peer)
{
    m_impl->m_inbox.flush(peer.node);
    m_impl->m_lateness.forget(peer.node);
    m_impl->m_membership.linkUp(peer);
}
void Node::linkDown(NodeId peer)
{
    m_impl->m_inbox.flush(peer);
    m_impl->m_membership.linkDown(peer);
}
void Node::refused(const QString& address, const Refusal& why)
{
    m_impl->m_membership.refused(address, why);
}
void Node::linkFailed(const QString& address, const QString& why)
{
    m_impl->m_membership.linkFailed(address, why);
}
void Node::measureLinks()
{
    m_impl->m_membership.measureLinks();
}

bool Node::receive(NodeId from, QByteArrayView message)
{
    std::optional<wire::Message> decoded = wire::decode(message);
    return decoded && m_impl->m_membership.isAccepted(from) &&
           m_impl->m_inbox.receive(from, std::move(*decoded), message.size());
}

void Node::receiveDatagram(const QString& fromAddress, QByteArrayView datagram)
{
    m_impl->m_timers.runDue(m_impl->m_ports.clock.now());
    m_impl->m_membership.receiveDatagram(fromAddress, datagram);
}

void Node::announceStopToPeers()
{
    m_impl->m_stops.announce();
}
bool Node::isReleasedByPeers() const
{
    return m_impl->m_stops.isReleased();
}

void Node::timePassed()
{
    m_impl->m_timers.runDue(m_impl->m_ports.clock.now());
}
std::optional<MonoTime> Node::nextDue() const
{
    return m_impl->m_timers.nextDue();
}

const NodeConfig& Node::config() const
{
    return m_impl->m_config;
}
NodeId Node::id() const
{
    return m_impl->self();
}
const ClusterSecrets& Node::secrets() const
{
    return m_impl->m_membership.secrets();
}
const HashRing& Node::ring() const
{
    return m_impl->ring();
}
const RingView& Node::rings() const
{
    return m_impl->rings();
}
TokenIssuer Node::tokens() const
{
    const quint16 inUse = m_impl->m_transport.versionInUse().value_or(protocolVersion);
    return {.secrets = secrets(), .namesExpiry = inUse >= firstVersionWithExactContexts};
}

int Node::mostReplicas() const
{
    return std::max(ring().replicas(), rings().next().replicas());
}

const ClusterSettings& Node::settings() const
{
    return m_impl->m_membership.settings();
}
NodeId Node::settingsChanger() const
{
    return m_impl->m_membership.table().settingsChanger();
}
QString Node::nameOf(NodeId node) const
{
    return m_impl->nameOf(node);
}

std::vector<NodeId> Node::awaited() const
{
    if (!m_impl->m_isStarting || m_impl->m_hasServed)
        return {};
    if (m_impl->reachesQuorum())
        return m_impl->m_membership.unreachableButAlive();
    std::vector<NodeId> nodes = rings().nodes();
    std::erase_if(nodes, [this](NodeId node) { return m_impl->isReachable(node); });
    return nodes;
}

bool Node::isServing() const
{
    const bool serves = !refusalOfClients() && m_impl->m_membership.own().state == MemberState::Ready &&
                        !secrets().isEmpty() && awaited().empty() && !whyNotToAcknowledge() &&
                        m_impl->m_ports.store.health().state != StoreHealth::State::Failed;
    m_impl->m_hasServed |= serves;
    return serves;
}

MemberState Node::state() const
{
    return m_impl->m_membership.own().state;
}

void Node::found()
{
    m_impl->m_membership.found();
}

bool Node::isDismissed() const
{
    return m_impl->m_membership.isDismissed();
}

QString Node::waitsBecause() const
{
    return m_impl->m_membership.waitsBecause();
}

std::optional<Error> Node::whyNotToAcknowledge() const
{
    return m_impl->m_membership.whyNotToAcknowledge();
}

std::vector<TransferView> Node::transfers() const
{
    return m_impl->m_antiEntropy.transfers();
}

void Node::followTraces() const
{
    m_impl->m_traceBudget.suspend();
}

std::vector<RequestTrace> Node::traces(size_t most) const
{
    return m_impl->m_traces.latest(most);
}

std::optional<RequestTrace> Node::trace(TraceId id) const
{
    const TraceLog& traces = m_impl->m_traces;
    const RequestTrace* found = traces.find(id);
    return found ? std::optional(*found) : std::nullopt;
}

void Node::plan(const std::vector<ChangeWish>& wishes, PlanCallback done)
{
    Impl& impl = *m_impl;
    PlanTask task{impl.m_membership.table(), wishes, settings().now, {}};
    for (const auto& [id, member] : task.members.members()) {
        if (impl.isReachable(id))
            task.reachable.insert(id);
    }
    impl.m_planner.plan(std::move(task), std::move(done));
}

Result<void> Node::join(std::vector<Slot> tokens, Force force)
{
    return m_impl->m_membership.join(std::move(tokens), force);
}

Result<void> Node::leave(Force force)
{
    return m_impl->m_membership.leave(force);
}

Result<void> Node::move(std::vector<Slot> tokens)
{
    return m_impl->m_membership.move(std::move(tokens));
}

Result<void> Node::cancel()
{
    return m_impl->m_membership.cancel();
}

Result<void> Node::remove(NodeId member, Force force)
{
    return m_impl->m_membership.remove(member, force);
}

Result<void> Node::writeOff(NodeId member)
{
    return m_impl->m_membership.writeOff(member);
}

Result<void> Node::cancelRemoval(NodeId member)
{
    return m_impl->m_membership.cancelRemoval(member);
}

Result<void> Node::changeSettings(const ReplicationWish& wish, Force force)
{
    return m_impl->m_membership.changeSettings(wish, force);
}

Result<void> Node::switchRedisDatabases(bool isOn)
{
    if (isOn && m_impl->m_transport.versionInUse().value_or(protocolVersion) < firstVersionWithRedisDatabases)
        return tl::make_unexpected(whyVersionMayBeStale().value_or(Error{
            ErrorCode::Conflict, QStringLiteral("Redis databases need a finalized cluster. Upgrade all "
                                                "nodes, then run \"ringctl cluster finalize --yes\".")}));
    return m_impl->m_membership.switchRedisDatabases(isOn);
}

void Node::scrubNow()
{
    m_impl->m_scrubber.runNow();
}

void Node::repairFrom(SetCache* cache)
{
    // The reaper must learn of every set that arrives, as in Impl::guardAgainst().
    m_impl->m_antiEntropy.useCache(cache, [impl = m_impl.get()](const Key& key, QByteArrayView set) {
        impl->m_reaper.received(key, set);
    });
}

int Node::repairNow(std::optional<Slot> slot)
{
    return m_impl->m_antiEntropy.requestComparison(slot);
}

} // namespace ringmaster
