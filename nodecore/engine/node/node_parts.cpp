// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/node_parts.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/logged_key.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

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
            .growsReplicas = config.growsReplicas,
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

NodeParts::NodeParts(NodeConfig givenConfig, NodePorts givenPorts, StartState state, ActorId actor)
    : config(std::move(givenConfig))
    , ports(givenPorts)
    , transport(
          ports.transport, [this](NodeId to) { return membership.isAccepted(to); },
          [this](NodeId to) { membership.sent(to); })
    , ids(ports.random)
    , began(ports.clock.now())
    , hints(ports.store, config.hintLimits)
    , history(ports.store, ports.clock, timers, config.history)
    , replica(indexedStore, hints, ports.clock, config.partitioner)
    , predatesSettings(state.predatesSettings)
    , membership(membershipConfigOf(config, state.generation),
                 {ports.clock, timers, ports.random, ports.transport, ports.datagrams, ports.store, ports.log,
                  rounds},
                 membershipEvents(), std::move(state.remembered), actor)
    , actors(replica, membership, ports.clock, timers, ports.random)
    , largeReads(ports.clock, timers, [this](const Key& key) { return sizeOf(key); }, {})
    , largeWrites(ports.clock, timers, [this](const Key& key) { return sizeOf(key); }, {})
    , largeAnswers(ports.clock, timers, [this](const Key& key) { return sizeOf(key); },
                   {.maxInFlight = std::numeric_limits<qsizetype>::max()})
    , coordinator({ports.clock, transport, replica, hints, peers, watch.log(), shareOf(&strictKeys)}, timers,
                  ports.store, ids, largeReads, largeWrites)
    , replicaService({ports.clock, timers, largeAnswers, replica, hints, ports.store, transport, peers,
                      shareOf(&strictKeys)})
    , bandwidth(config.transferBytesPerSecond)
    , skipped([this](const Key& key, const QString& why) { warnOfSkipped(key, why); })
    , dropper({ports.clock, timers, ports.store, replica, peers, pacing()},
              [this](std::function<void()> goOn) { actors.retire(std::move(goOn)); })
    , antiEntropy({ports.clock, timers, transport, ports.store, replica, peers, ids, bandwidth, skipped,
                   dropper, pacing()},
                  [this](const AntiEntropy::CompletedRound& compared) { afterComparison(compared); })
    , handoff(
          {ports.clock, timers, transport, ports.store, hints, replica, peers, ids, bandwidth, pacing(),
           [this] { return membership.own().state == MemberState::Left; }},
          [this](const std::vector<HintStore::Hint>& leaving, std::function<void()> goOn) {
              actors.retireIfDotsWouldBeLost(leaving, std::move(goOn));
          },
          std::bind_front(&NodeParts::hintsReturned, this))
    , reaper({ports.clock, timers, transport, ports.store, hints, replica, peers, ids, rounds, tombstoneAges},
             {[this] { return peers.membersThatMayHold(); },
              [this](const std::vector<Key>& keys) { return requests.areInFlight(keys); }},
             config.reap)
    , expirer({ports.clock, timers, transport, ports.store, replica, peers, ids, ports.log}, expiryDelete())
    , treeCheck(
          {ports.clock, timers, ports.store,
           [this](const ObjectRecord& record) { replica.mender().inspect(record); }},
          [this] {
              summariesAreSound = true;
              antiEntropy.start();
          },
          [this](const QString& reason) { publisher.publish(StoreDamaged{reason}); })
    , planner({ports.clock, timers, ports.transport, ports.store, ids,
               ports.worker ? *ports.worker : immediateWorker},
              membership.self())
    , healer({ports.clock, timers, replica, hints}, std::bind_front(&CopyCollector::askOthers, &copies),
             [this](std::function<void()> goOn) { actors.retire(std::move(goOn)); })
    , scrubber(scrubberPorts(), config.scrubWithin)
    , giveBack({ports.clock, timers, ports.store, hints},
               {[this] {
                    const Member& own = membership.own();
                    return own.state == MemberState::Removed && own.mayGiveBack;
                },
                [this] { return summariesAreSound; }},
               [this] { membership.ownChanges().returnedAllData(); })
{
    connectReplica(actor);
}

void NodeParts::connectReplica(ActorId actor)
{
    replica.integrity().onWarning([this](const QString& line) {
        ports.log.write({Severity::Warning, "integrity", line});
    });
    replica.integrity().onDamage([this] { healer.wake(); });
    replica.integrity().onDamagedKey([this](const Key& key) {
        if (!peers.isOrdinary(key.bytes()))
            strictKeys.votesMayBeLost();
    });
    if (history.isOn())
        replica.keepHistoryIn(history);
    replica.setPrefetcher(ports.prefetcher);
    replica.actor().useSpareActors(ids.process());
    replica.minter().setActor(actor);
    replica.setMayLack([this](Slot slot) { return membership.mayLack(slot); });
    replica.actor().onSpent([this] {
        const bool isForWantOfMembers =
            !readiness.isStarting() && !membership.hasMetMembers(); // see endStartup() in node.cpp
        if (!isForWantOfMembers && !membership.whyStoreIsWithheld())
            ports.log.write(
                {Severity::Warning, "store-put-back",
                 QStringLiteral(
                     "the disk or the machine was restored to an older state: other members know later "
                     "writes by this node than its data folder. The node continues with a new actor, and the "
                     "members send it the missing data. If it has run with another folder meanwhile, keep "
                     "that one until \"ringctl status\" reports no loss")});
        actors.replaceSpent();
    });
    replica.merger().setMaxSetBytes(config.maxSetBytes);
    replica.minter().setLeastDeltaSaving(config.leastDeltaSaving);
    replica.minter().chooseLayoutBy(
        [this] { return hasKindsOfWrite(ports.transport) ? crdt::Layout::Counters : crdt::Layout::Ages; });
    replica.merger().onSkipped([this](const Key& key, const Error& why) {
        const Result<Replica::HeldHashes> held = replica.heldHashes(key);
        skipped.skip(key, held ? held->durable.value_or(0) : 0, why.message, ports.clock.now());
    });
    replica.siblings().onMany = [this](const Key&, size_t siblings) {
        // The name of a key may be a secret, such as that of a login.
        ports.log.write({Severity::Warning,
                         "many-siblings",
                         QStringLiteral("a key has {siblings} siblings, probably because it is written "
                                        "without being read first. ringctl conflicts lists it"),
                         {{"siblings", siblings}}});
    };
}

Membership::Events NodeParts::membershipEvents()
{
    Membership::Events events;
    events.membersChanged = [this] {
        strictKeys.membersChanged();
        warnOfOtherPrefixes();
        publisher.publish(MembersChanged{});
    };
    events.ringChanged = [this] {
        coordinator.ringChanged();
        names.ringChanged();
        dropper.ringChanged();
        antiEntropy.ringChanged();
        publisher.publish(RingChanged{});
    };
    events.reachable = [this](NodeId node) {
        coordinator.missedWrites().becameReachable(node, ports.clock.now());
        coordinator.noticeDelay();
        indexes.becameReachable(node);
        handoff.deliverTo(node);
        antiEntropy.compareSoon(node);
        if (!replica.integrity().damaged().empty())
            healer.wake();
    };
    events.unreachable = [this](NodeId node) {
        coordinator.linkLost(node);
        antiEntropy.linkLost(node);
        dropper.linkLost(node);
        handoff.linkLost(node);
        reaper.linkLost(node);
        expirer.linkLost(node);
        strictKeys.linkLost(node);
        indexes.linkLost(node);
        names.linkLost(node);
        requests.turns().linkLost(node);
        stops.linkLost(node);
    };
    events.ownVitals = [this] {
        return PeerVitals{totalsOfClients().live, watch.perSecond(ports.clock.now()),
                          ports.store.health().state == StoreHealth::State::Ok, !hints.isFull()};
    };
    events.holdsNothing = [this] { return ports.store.totals().objects == 0 && hints.isEmptyForGood(); };
    events.knowsWhatItHolds = [this] { return summariesAreSound; };
    events.comparisonWanted = [this](NodeId node) { antiEntropy.compareSoon(node); };
    events.hasForgotten = [this] {
        strictKeys.votesMayBeLost();
        replica.actor().markSpent();
    };
    events.isMovingVotes = [this] { return strictKeys.isMovingVotes(); };
    events.removing = [this](NodeId member, Duration absent) {
        publisher.publish(AbsentMemberRemoved{member, peers.nameOf(member), absent});
    };
    return events;
}

strict::Ports NodeParts::strictPorts()
{
    return {.clock = ports.clock,
            .timers = timers,
            .random = ports.random,
            .transport = transport,
            .store = ports.store,
            .log = ports.log,
            .replica = replica,
            .hints = hints,
            .peers = peers,
            .membership = membership,
            .ids = ids,
            .traces = watch.log()};
}

IndexPorts NodeParts::makeIndexPorts()
{
    return {.clock = ports.clock,
            .timers = timers,
            .requests = transport,
            .notices = ports.transport,
            .store = indexedStore,
            .log = ports.log,
            .replica = replica,
            .hints = hints,
            .peers = peers,
            .membership = membership,
            .voter = strictKeys.voter(),
            .ids = ids,
            .pacing = pacing(),
            .get = std::bind_front(&KeyRequests::getForNode, &requests),
            .prefixesChanged = [this] { publisher.publish(MembersChanged{}); }};
}

Scrubber::Ports NodeParts::scrubberPorts()
{
    return {.clock = ports.clock,
            .timers = timers,
            .store = ports.store,
            .replica = replica,
            .hints = hints,
            .pacing = pacing(),
            .inspectIndex = std::bind_front(&IndexBuilder::inspect, &indexes.builder()),
            .rehearseIndex = std::bind_front(&IndexBuilder::rehearseInspection, &indexes.builder())};
}

// Repair slows down while any reachable member reports client requests.
Pacing NodeParts::pacing() const
{
    constexpr double fewRequests = 20; // per second
    return {[this] {
        if (watch.perSecond(ports.clock.now()) > fewRequests)
            return true;
        const auto& members = membership.table().members();
        return std::any_of(members.begin(), members.end(), [&](const auto& entry) {
            return entry.first != peers.self() && peers.isReachable(entry.first) &&
                   membership.vitalsOf(entry.first).requestsPerSecond > fewRequests;
        });
    }};
}

// No client's request: it gets no trace, no event and no statistics.
Expirer::Delete NodeParts::expiryDelete()
{
    return [this](const Key& key, const VersionVector& context, std::function<void(bool)> done) {
        requests.route(
            {.key = key, .content = std::nullopt, .context = context, .options = {}, .isExpiry = true},
            [done = std::move(done)](const RequestResult<PutResponse>& result) { done(result.has_value()); });
    };
}

qsizetype NodeParts::sizeOf(const Key& key) const
{
    const Slot slot = replica.slot(key);
    if (!peers.rings().holds(peers.self(), slot))
        return hints.bytesFor(key);
    const Result<std::optional<QByteArray>> object = ports.store.latestObject(slot, key);
    return std::max(object && *object ? (*object)->size() : 0, hints.bytesFor(key));
}

std::vector<Slot> NodeParts::slotsOfReservedKeys() const
{
    std::vector<Slot> found;
    for (const QByteArrayView bytes : allReservedKeys) {
        const Key key = *Key::fromBytes(bytes.toByteArray());
        const Slot slot = replica.slot(key);
        if (ports.store.slotSummary(slot).live == 0)
            continue;
        if (const Result<std::optional<QByteArray>> held = ports.store.durableObject(slot, key);
            held && *held)
            found.push_back(slot);
    }
    return found;
}

SlotSummary NodeParts::totalsOfClients() const
{
    SlotSummary totals = ports.store.totals();
    const size_t reserved = slotsOfReservedKeys().size();
    totals.objects -= reserved;
    totals.live -= reserved;
    return totals;
}

void NodeParts::warnOfOtherPrefixes()
{
    const ClusterSettings& settings = membership.settings();
    if (!settings.isKnown() || std::exchange(m_hasComparedPrefixes, true))
        return;
    if (!std::ranges::all_of(config.strict.all(), [&settings](const QByteArray& prefix) {
            return settings.strict.covers(prefix);
        }))
        ports.log.write(
            {Severity::Warning,
             "strict-option-ignored",
             u"--strict {wanted} only founds a cluster. This cluster's strict prefixes are: {now}. Change them with \"ringctl strict add\""_s,
             {{"wanted", config.strict.describe()}, {"now", settings.strict.describe()}}});
}

void NodeParts::warnOfSkipped(const Key& key, const QString& why)
{
    ports.log.write(
        {Severity::Warning,
         "key-not-repaired",
         QStringLiteral("repair skips the key \"{key}\": {why}. Both copies are kept. Resolve the key with "
                        "ringctl resolve, or write or delete it with the context of a read"),
         {{"key", loggedKey(key.bytes())}, {"why", why}}});
}

void NodeParts::afterComparison(const AntiEntropy::CompletedRound& compared)
{
    if (compared.coversAllKeys && compared.hasOnlyTaken) {
        membership.tookAllOf(compared.peer, compared.began);
    } else if (compared.coversAllKeys) {
        membership.compared(compared.peer, compared.began);
        coordinator.missedWrites().compared(compared.peer, compared.began);
    }
    dropper.confirmHeld(compared.peer, compared.ringDigest, compared.unownedSlots);
}

// Informs the coordinators of the writes that left these hints, for their traces.
void NodeParts::hintsReturned(NodeId owner, const std::vector<HintStore::Hint>& returned)
{
    std::map<NodeId, std::vector<TraceId>> byCoordinator;
    for (const HintStore::Hint& hint : returned) {
        for (const HintOrigin& origin : hint.origins)
            byCoordinator[origin.coordinator].push_back(TraceId{origin.trace});
    }
    for (auto& [origin, traces] : byCoordinator) {
        traces.resize(std::min<size_t>(traces.size(), wire::maxHintsReturned));
        const wire::HintsReturned notice{owner, std::move(traces)};
        if (origin == peers.self())
            coordinator.handle(peers.self(), notice);
        else
            (void)ports.transport.send(origin, wire::encode(notice)); // best effort, only for traces
    }
    publisher.publish(HintsReturned{owner, returned.size()});
}

} // namespace ringmaster
