// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/node_impl.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/node/message_rules.h"

#include <algorithm>
#include <limits>

namespace ringmaster {

namespace {

// Makes request ids repeat after a restart; used only by the mutant.
class NoRandom final : public Random {
public:
    quint64 next() override { return 0; }
};

// Returns the key as log lines show it.
QString shown(const Key& key)
{
    return QString::fromUtf8(key.bytes().left(100));
}

Random& randomForIds(const NodePorts& ports)
{
    static NoRandom none;
    return isMutant(Mutant::RepeatRequestIds) ? none : ports.random;
}

} // namespace

ReplicationWish wishOf(const NodeConfig& config)
{
    return {config.replicas, config.readQuorum, config.writeQuorum};
}

namespace {

MembershipConfig membershipConfigOf(const NodeConfig& config, quint32 generation)
{
    return {.identity = {config.cluster, config.name, config.partitioner, generation},
            .peerAddress = config.peerAddress,
            .httpAddress = config.httpAddress,
            .zone = config.zone,
            .capacity = config.capacity,
            .join = config.join,
            .awaitsFounding = config.awaitsFounding || delaysFounding(config),
            .isFirstStart = config.isFirstStart,
            .trustsCopy = config.trustsCopy,
            .replication = wishOf(config),
            .keepsSettings = config.keepsSettings,
            .tokens = config.tokens,
            .tokenSlots = config.tokenSlots,
            .standby = config.standby,
            .replaces = config.replaces,
            .autoRemoveAfter = config.autoRemoveAfter,
            .removedMayReturn = config.removedMayReturn,
            .swim = config.swim,
            .strict = config.strict};
}

// keys: need not be constructed yet.
StrictShare shareOf(const strict::StrictKeys* keys)
{
    return {.addTo = [keys](const wire::KeysRequest& request,
                            wire::KeysReply& reply) { keys->addToListing(request, reply); },
            .rehearse = std::bind_front(&strict::StrictKeys::rehearseListing, keys),
            .formerMembers = [keys] { return keys->formerMembers(); }};
}

} // namespace

Node::Impl::Impl(NodeConfig config, NodePorts ports, Remembered remembered, ActorId actor, quint32 generation)
    : m_config(std::move(config))
    , m_ports(ports)
    , m_transport(
          ports.transport, [this](NodeId to) { return m_membership.isAccepted(to); },
          [this](NodeId to) { m_membership.sent(to); })
    , m_meter(ports.clock.now())
    , m_ids(randomForIds(ports))
    , m_began(ports.clock.now())
    , m_traces(ports.random.next() / 2) // far below firstUntracedId
    , m_hints(ports.store, m_config.hintLimits)
    , m_history(ports.store, ports.clock, m_timers, m_config.history)
    , m_replica(m_indexedStore, m_hints, ports.clock, m_config.partitioner)
    , m_membership(membershipConfigOf(m_config, generation),
                   {ports.clock, m_timers, ports.random, ports.transport, ports.datagrams, ports.store,
                    ports.log, m_rounds},
                   membershipEvents(), std::move(remembered), actor)
    , m_actors(m_replica, m_membership, ports.clock, m_timers, ports.random)
    , m_largeReads(ports.clock, m_timers, [this](const Key& key) { return sizeOf(key); }, {})
    , m_largeWrites(ports.clock, m_timers, [this](const Key& key) { return sizeOf(key); }, {})
    , m_largeAnswers(ports.clock, m_timers, [this](const Key& key) { return sizeOf(key); },
                     {.maxInFlight = std::numeric_limits<qsizetype>::max()})
    , m_coordinator({ports.clock, m_transport, m_replica, m_hints, *this, m_traces, shareOf(&m_strict)},
                    m_timers, ports.store, m_ids, m_largeReads, m_largeWrites)
    , m_service({ports.clock, m_timers, m_largeAnswers, m_replica, m_hints, ports.store, m_transport, *this,
                 shareOf(&m_strict)})
    , m_bandwidth(m_config.transferBytesPerSecond)
    , m_skipped([this](const Key& key, const QString& why) { skipped(key, why); })
    , m_dropper({ports.clock, m_timers, ports.store, m_replica, *this, pacing()},
                [this](std::function<void()> goOn) { m_actors.retire(std::move(goOn)); })
    , m_antiEntropy({ports.clock, m_timers, m_transport, ports.store, m_replica, *this, m_ids, m_bandwidth,
                     m_skipped, m_dropper, pacing()},
                    [this](const AntiEntropy::CompletedRound& compared) { afterComparison(compared); })
    , m_handoff(
          {ports.clock, m_timers, m_transport, ports.store, m_hints, m_replica, *this, m_ids, m_bandwidth,
           pacing(), [this] { return m_membership.own().state == MemberState::Left; }},
          [this](const std::vector<HintStore::Hint>& hints, std::function<void()> goOn) {
              m_actors.retireIfDotsWouldBeLost(hints, std::move(goOn));
          },
          [this](NodeId owner, const std::vector<HintStore::Hint>& hints) { hintsReturned(owner, hints); })
    , m_reaper({ports.clock, m_timers, m_transport, ports.store, m_hints, m_replica, *this, m_ids, m_rounds,
                m_tombstoneAges},
               {[this] { return membersThatMayHold(); },
                [this](const std::vector<Key>& keys) { return areInFlight(keys); }},
               m_config.reap)
    , m_expirer({ports.clock, m_timers, m_transport, ports.store, m_replica, *this, m_ids, ports.log},
                expiryDelete())
    , m_treeCheck(
          {ports.clock, m_timers, ports.store,
           [this](const ObjectRecord& record) { m_replica.inspect(record); }},
          [this] {
              m_summariesAreSound = true;
              m_antiEntropy.start();
          },
          [this](const QString& reason) { publish(StoreDamaged{reason}); })
    , m_planner({ports.clock, m_timers, ports.transport, ports.store, m_ids,
                 ports.worker ? *ports.worker : m_immediateWorker},
                m_membership.self())
    , m_healer(
          {ports.clock, m_timers, m_replica, m_hints},
          [this](const Key& key, RecordHealer::Whom whom, std::function<void(RecordHealer::Answers)> heard) {
              askOthers(key, whom, std::move(heard));
          },
          [this](std::function<void()> goOn) { m_actors.retire(std::move(goOn)); })
    , m_scrubber(scrubberPorts(), m_config.scrubWithin)
    , m_giveBack({ports.clock, m_timers, ports.store, m_hints},
                 {[this] {
                      const Member& own = m_membership.own();
                      return own.state == MemberState::Removed && own.mayGiveBack;
                  },
                  [this] { return m_summariesAreSound; }},
                 [this] { m_membership.returnedAllData(); })
{
    watchIntegrity();
    if (m_history.isOn())
        m_replica.keepHistoryIn(m_history);
    m_replica.setPrefetcher(ports.prefetcher);
    m_replica.useSpareActors(m_ids.process());
    m_replica.setActor(actor);
    m_replica.setMayLack([this](Slot slot) { return m_membership.mayLack(slot); });
    m_replica.onSpentActor([this] {
        const bool isForWantOfMembers = !m_isStarting && !m_membership.hasMetMembers(); // see endStartup()
        if (!isForWantOfMembers && !m_membership.whyStoreIsWithheld())
            m_ports.log.write(
                {Severity::Warning, "store-put-back",
                 QStringLiteral(
                     "the disk or the machine was restored to an older state: other members know later "
                     "writes by this node than its data folder. The node continues with a new actor, and the "
                     "members send it the missing data. If it has run with another folder meanwhile, keep "
                     "that one until \"ringctl status\" reports no loss")});
        m_actors.replaceSpent();
    });
    m_replica.setMaxSetBytes(m_config.maxSetBytes);
    m_replica.setLeastDeltaSaving(m_config.leastDeltaSaving);
    m_replica.onSkipped([this](const Key& key, const Error& why) {
        const Result<Replica::HeldHashes> held = m_replica.heldHashes(key);
        m_skipped.skip(key, held ? held->durable.value_or(0) : 0, why.message, m_ports.clock.now());
    });
    m_replica.onManySiblings([this](const Key& key, size_t siblings) {
        m_ports.log.write(
            {Severity::Warning,
             "many-siblings",
             QStringLiteral("the key \"{key}\" has {siblings} siblings, probably because it is written "
                            "without being read first. Resolve them with ringctl resolve"),
             {{"key", shown(key)}, {"siblings", siblings}}});
    });
}

void Node::Impl::publish(const NodeEvent& event) const
{
    logEvent(event, m_ports.log);
    m_ports.observer.happened(event);
}

qsizetype Node::Impl::sizeOf(const Key& key) const
{
    const Slot slot = m_replica.slot(key);
    if (!rings().holds(self(), slot))
        return m_hints.bytesFor(key);
    const Result<std::optional<QByteArray>> object = m_ports.store.latestObject(slot, key);
    return std::max(object && *object ? (*object)->size() : 0, m_hints.bytesFor(key));
}

void Node::Impl::skipped(const Key& key, const QString& why)
{
    m_ports.log.write(
        {Severity::Warning,
         "key-not-repaired",
         QStringLiteral("repair skips the key \"{key}\": {why}. Both copies are kept. Resolve the key with "
                        "ringctl resolve, or write or delete it with the context of a read"),
         {{"key", shown(key)}, {"why", why}}});
}

Membership::Events Node::Impl::membershipEvents()
{
    Membership::Events events;
    events.membersChanged = [this] {
        m_ownQuorums->update(m_membership.settings());
        m_strict.membersChanged();
        warnOfOtherPrefixes();
        publish(MembersChanged{});
    };
    events.ringChanged = [this] {
        m_coordinator.ringChanged();
        m_names.ringChanged();
        m_dropper.ringChanged();
        m_antiEntropy.ringChanged();
        publish(RingChanged{});
    };
    events.reachable = [this](NodeId node) {
        m_coordinator.missedWrites().becameReachable(node, m_ports.clock.now());
        m_coordinator.noticeDelay();
        m_indexes.becameReachable(node);
        m_handoff.deliverTo(node);
        m_antiEntropy.compareSoon(node);
        if (!m_replica.integrity().damaged().empty())
            m_healer.wake();
    };
    events.unreachable = [this](NodeId node) {
        m_coordinator.linkLost(node);
        m_antiEntropy.linkLost(node);
        m_dropper.linkLost(node);
        m_handoff.linkLost(node);
        m_reaper.linkLost(node);
        m_expirer.linkLost(node);
        m_strict.linkLost(node);
        m_indexes.linkLost(node);
        m_names.linkLost(node);
        m_turns.linkLost(node);
        m_stops.linkLost(node);
    };
    events.ownVitals = [this] {
        return PeerVitals{totalsOfClients().live, m_meter.perSecond(m_ports.clock.now()),
                          m_ports.store.health().state == StoreHealth::State::Ok, !m_hints.isFull()};
    };
    events.holdsNothing = [this] { return m_ports.store.totals().objects == 0 && m_hints.isEmptyForGood(); };
    events.knowsWhatItHolds = [this] { return m_summariesAreSound; };
    events.comparisonWanted = [this](NodeId node) { m_antiEntropy.compareSoon(node); };
    events.hasForgotten = [this] {
        m_strict.votesMayBeLost();
        m_replica.actorIsSpent();
    };
    events.isMovingVotes = [this] { return m_strict.isMovingVotes(); };
    events.removing = [this](NodeId member, Duration absent) {
        publish(AbsentMemberRemoved{member, nameOf(member), absent});
    };
    return events;
}

bool Node::Impl::reachesQuorum() const
{
    const std::vector<NodeId>& nodes = ring().nodes();
    const auto reachable =
        std::count_if(nodes.begin(), nodes.end(), [this](NodeId node) { return isReachable(node); });
    const Replication& now = m_membership.settings().now;
    const auto needed = static_cast<size_t>(now.largerQuorum());
    return static_cast<size_t>(reachable) >= std::min(nodes.size(), needed);
}

bool Node::Impl::takesValues(NodeId node) const
{
    return node == self() ? m_ports.store.health().state == StoreHealth::State::Ok
                          : m_membership.vitalsOf(node).takesWrites;
}

bool Node::Impl::isUnfilled(NodeId node) const
{
    if (m_membership.conditionOf(node).value_or(StoreCondition::Complete) != StoreCondition::Complete)
        return true;
    const Member* member = m_membership.table().find(node);
    return member != nullptr && member->isUnfilled;
}

ActorId Node::Impl::actorOf(NodeId node) const
{
    const Member* member = m_membership.table().find(node);
    return member ? member->actor : ActorId{};
}

QStringView Node::Impl::zoneOf(NodeId node) const
{
    const Member* member = m_membership.table().find(node);
    return member ? member->zone : QStringView();
}

// No member could tell whether this node's disk was restored to an older state, so the node does not mint
// with its previous actor.
void Node::Impl::endStartup()
{
    m_isStarting = false;
    if (!m_membership.hasMetMembers())
        m_replica.actorIsSpent();
}

// Repair slows down while any reachable member reports client requests.
Pacing Node::Impl::pacing() const
{
    constexpr double fewRequests = 20; // per second
    return {[this] {
        if (m_meter.perSecond(m_ports.clock.now()) > fewRequests)
            return true;
        const auto& members = m_membership.table().members();
        return std::any_of(members.begin(), members.end(), [&](const auto& entry) {
            return entry.first != self() && isReachable(entry.first) &&
                   m_membership.vitalsOf(entry.first).requestsPerSecond > fewRequests;
        });
    }};
}

// No client's request: it gets no trace, no event and no statistics.
Expirer::Delete Node::Impl::expiryDelete()
{
    return [this](const Key& key, const VersionVector& context, std::function<void(bool)> done) {
        put({.key = key, .content = std::nullopt, .context = context, .options = {}, .isExpiry = true},
            [done = std::move(done)](const RequestResult<PutResponse>& result) { done(result.has_value()); });
    };
}

void Node::Impl::afterComparison(const AntiEntropy::CompletedRound& compared)
{
    if (compared.coversAllKeys && compared.hasOnlyTaken) {
        m_membership.tookAllOf(compared.peer, compared.began);
    } else if (compared.coversAllKeys) {
        m_membership.compared(compared.peer, compared.began);
        m_coordinator.missedWrites().compared(compared.peer, compared.began);
    }
    m_dropper.confirmHeld(compared.peer, compared.ringDigest, compared.unownedSlots);
}

std::vector<NodeId> Node::Impl::membersThatMayHold() const
{
    std::set<NodeId> nodes;
    for (const NodeId peer : m_membership.linkedPeers())
        nodes.insert(peer);
    for (const auto& [id, member] : m_membership.table().members()) {
        // A LEFT member holds nothing, and sets that it still sends are ignored (bringsOutdatedSets).
        if (isWrittenOff(member) || member.state == MemberState::Left)
            nodes.erase(id);
        else
            nodes.insert(id);
    }
    return {nodes.begin(), nodes.end()};
}

void Node::Impl::guardAgainst(const wire::Message& message)
{
    const auto look = [this](const auto& m) {
        using M = std::decay_t<decltype(m)>;
        if constexpr (isAnyOf<M, wire::WriteRequest>) {
            m_reaper.received(m.key, m.set);
        } else if constexpr (isAnyOf<M, wire::ReadReply>) {
            if (const std::optional<Key> key = m_coordinator.keyOfRead(m.to.id))
                m_reaper.received(*key, m.set);
        } else if constexpr (bringsSets<M>) {
            for (const auto& item : m.items)
                m_reaper.received(item.key, item.set);
        }
    };
    std::visit(look, message);
}

// Informs the coordinators of the writes that left these hints, for their traces.
void Node::Impl::hintsReturned(NodeId owner, const std::vector<HintStore::Hint>& hints)
{
    std::map<NodeId, std::vector<TraceId>> byCoordinator;
    for (const HintStore::Hint& hint : hints) {
        for (const HintOrigin& origin : hint.origins)
            byCoordinator[origin.coordinator].push_back(TraceId{origin.trace});
    }
    for (auto& [coordinator, traces] : byCoordinator) {
        traces.resize(std::min<size_t>(traces.size(), wire::maxHintsReturned));
        const wire::HintsReturned notice{owner, std::move(traces)};
        if (coordinator == self())
            m_coordinator.handle(self(), notice);
        else
            (void)m_ports.transport.send(coordinator, wire::encode(notice)); // best effort, only for traces
    }
    publish(HintsReturned{owner, hints.size()});
}

template <class Request>
bool Node::Impl::refusedAsOverdue(NodeId from, const Request& request)
{
    // Repair messages have no id and no deadline. Their budget may follow another node's clock.
    if (request.id.isNone())
        return false;
    const Duration overdue = m_lateness.overdue(from, request.budget, m_ports.clock.now());
    if (overdue + std::chrono::milliseconds(request.budget.ms) >= Timers::stallLimit)
        m_coordinator.noticeDelay();
    if (overdue <= Duration{0})
        return false;
    ++m_overdueRequests;
    // Any reply with names would claim that this node has no further hints.
    if constexpr (!std::is_same_v<Request, wire::NamesRequest>)
        m_service.refuseOverdue(from, request);
    return true;
}

bool Node::Impl::dispatch(NodeId from, wire::Message&& message)
{
    // Run overdue timers first: a node that was suspended must not answer as if its deadlines had not passed.
    m_timers.runDue(m_ports.clock.now());
    if (!m_membership.isAccepted(from))
        return false;
    m_membership.heard(from);
    const Member* sender = m_membership.table().find(from);
    if (sender && sender->state == MemberState::Removed && !isAcceptedFrom(*sender, message)) {
        m_membership.resendTable(from);
        return true;
    }
    if (bringsOutdatedSets(m_membership.own(), sender, message))
        return true;
    guardAgainst(message);
    if (std::holds_alternative<wire::HandoffRequest>(message))
        m_coordinator.missedWrites().suspectOwnCopies(m_ports.clock.now());
    bool sound = true;
    const auto handle = [&](auto&& m) {
        using M = std::decay_t<decltype(m)>;
        if constexpr (requires { m.budget; }) {
            if (refusedAsOverdue(from, m))
                return;
        }
        if constexpr (std::is_same_v<M, wire::Members>)
            sound = m_membership.handle(from, m);
        else if constexpr (isAnyOf<M, wire::Probe, wire::RingState>)
            m_membership.handle(from, m);
        else if constexpr (isAnyOf<M, wire::VoteRequest, wire::VoteReply, wire::PullRequest, wire::PullReply,
                                   wire::VoterState, wire::LeadReply>)
            m_strict.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::ForwardRequest, wire::LeadRequest>)
            handleInTurn(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::NamesRequest, wire::NamesReply>)
            m_names.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::IndexState>)
            m_indexes.handle(from, m);
        else if constexpr (isAnyOf<M, wire::Turn>)
            m_turns.handle(from, m);
        else if constexpr (isAnyOf<M, wire::StopNotice>)
            m_stops.handle(from, m);
        else if constexpr (isAnyOf<M, wire::KeysRequest>)
            m_strict.afterLearning([this, from, m] { m_service.handle(from, m); });
        else if constexpr (isAnyOf<M, wire::ReadRequest, wire::WriteRequest, wire::ReadBatchRequest,
                                   wire::WriteBatchRequest>)
            m_service.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ReadReply, wire::WriteReply, wire::KeysReply, wire::ForwardReply,
                                   wire::HintsReturned, wire::ReadBatchReply, wire::WriteBatchReply,
                                   wire::ForwardCheck>)
            m_coordinator.handle(from, std::forward<decltype(m)>(m));
        else if constexpr (isAnyOf<M, wire::HandoffRequest, wire::HandoffReply>)
            m_handoff.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ReapCheckRequest, wire::ReapCheckReply, wire::ReapRequest,
                                   wire::Echo>)
            m_reaper.handle(from, m);
        else if constexpr (isAnyOf<M, wire::ExpiryCheckRequest, wire::ExpiryCheckReply>)
            m_expirer.handle(from, m);
        else if constexpr (isAnyOf<M, wire::CountsRequest, wire::CountsReply>)
            m_planner.handle(from, m);
        else
            m_antiEntropy.handle(from, m);
    };
    std::visit(handle, std::move(message));
    return sound;
}

} // namespace ringmaster
