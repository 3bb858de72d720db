// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/node.h"

#include "nodecore/engine/node/data_folder.h"
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/node/services/node_status.h"
#include "nodecore/engine/node/services/own_copies.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

// Membership::found() does nothing while the node is still storing its record.
void foundAt(NodeParts& parts, MonoTime when)
{
    parts.timers.startAt(when, [&parts] {
        constexpr Duration retry = std::chrono::milliseconds(100);
        if (!parts.peers.ring().isEmpty())
            return;
        parts.membership.found();
        foundAt(parts, parts.ports.clock.now() + retry);
    });
}

void foundLater(NodeParts& parts)
{
    if (!delaysFounding(parts.config) || !parts.peers.ring().isEmpty())
        return;
    parts.ports.log.write(
        {Severity::Info,
         "founding-soon",
         QStringLiteral("the data folder is new and there is no --join: this node founds a cluster "
                        "in {ms} ms, unless members of an existing one call it first"),
         {{"ms", parts.config.foundsAfter / std::chrono::milliseconds(1)}}});
    foundAt(parts, parts.began + parts.config.foundsAfter);
}

// No member could tell whether this node's disk was restored to an older state, so the node does not mint
// with its previous actor.
void endStartup(NodeParts& parts)
{
    parts.readiness.endStartup();
    if (!parts.membership.hasMetMembers())
        parts.replica.actor().markSpent();
}

// What an operator may ask of a node.
class OperatorControls final : public RingChangeService,
                               public StrictService,
                               public IndexService,
                               public RepairService {
public:
    explicit OperatorControls(NodeParts& parts)
        : m_parts(parts)
    {}

    void plan(const std::vector<ChangeWish>& wishes, PlanCallback done) override
    {
        PlanTask task{m_parts.membership.table(), wishes, m_parts.membership.settings().now, {}};
        for (const auto& [id, member] : task.members.members()) {
            if (!m_parts.peers.isReachable(id))
                continue;
            task.reachable.insert(id);
            if (!m_parts.peers.takesValues(id))
                task.full.insert(id);
        }
        m_parts.planner.plan(std::move(task), std::move(done));
    }
    Result<void> join(std::vector<Slot> tokens, Force force) override
    {
        return m_parts.membership.ownChanges().join(std::move(tokens), force);
    }
    Result<void> leave(Force force) override { return m_parts.membership.ownChanges().leave(force); }
    Result<void> move(std::vector<Slot> tokens) override
    {
        return m_parts.membership.ownChanges().move(std::move(tokens));
    }
    Result<void> cancel() override { return m_parts.membership.cancel(); }
    Result<void> changeSettings(const ReplicationWish& wish, Force force) override
    {
        return m_parts.membership.settingsChange().begin(wish, force);
    }
    Result<void> switchRedisDatabases(bool isOn) override
    {
        return m_parts.membership.settingsChange().switchRedisDatabases(isOn);
    }
    Result<void> remove(NodeId member, Force force) override
    {
        return m_parts.membership.removals().remove(member, force);
    }
    Result<void> writeOff(NodeId member) override { return m_parts.membership.removals().writeOff(member); }
    Result<void> cancelRemoval(NodeId member) override
    {
        return m_parts.membership.removals().cancel(member);
    }

    quint64 highestStrictVersion() const override { return m_parts.strictKeys.highestVersion(); }
    void skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done) override
    {
        m_parts.strictKeys.skipVersions(upTo, std::move(done));
    }
    void finishOpenVotes(std::function<void(Result<void>)> done) const override
    {
        m_parts.strictKeys.finishOpenVotes(std::move(done));
    }
    void changeStrictPrefixes(const StrictPrefixes& wanted, std::function<void(Result<void>)> done) override
    {
        m_parts.strictKeys.changePrefixes(wanted, std::move(done));
    }

    void addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override
    {
        if (const std::optional<Error> why = m_parts.readiness.refusalOfClients())
            return done(std::unexpected(*why));
        m_parts.indexes.add(prefix, std::move(done));
    }
    void removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override
    {
        if (const std::optional<Error> why = m_parts.readiness.refusalOfClients())
            return done(std::unexpected(*why));
        m_parts.indexes.remove(prefix, std::move(done));
    }
    std::vector<IndexView> indexes() const override { return m_parts.indexes.views(); }
    quint64 mendedIndexRows() const override { return m_parts.indexes.builder().mendedRows(); }

    int repairNow(std::optional<Slot> slot) override { return m_parts.antiEntropy.requestComparison(slot); }
    void scrubNow() override { m_parts.scrubber.runNow(); }

private:
    NodeParts& m_parts;
};

} // namespace

struct Node::Services {
    NodeParts& parts;
    OwnCopies ownCopies{parts};
    NodeStatus status{parts};
    OperatorControls controls{parts};
};

Result<std::unique_ptr<Node>> Node::create(NodeConfig config, NodePorts ports)
{
    if (const std::optional<Error> why = IndexCatalog::whyNotToFound(config.indexed))
        return std::unexpected(*why);
    Result<StartState> state = validateStart(config, ports.store, ports.log);
    if (!state)
        return std::unexpected(state.error());
    const ActorId actor = chooseActor(state->remembered, ports.store, ports.random);
    auto parts = std::make_unique<NodeParts>(std::move(config), ports, *std::move(state), actor);
    return parts->hints.load()
        .and_then([&parts] { return parts->replica.load(); })
        .and_then([&parts] { return parts->rounds.load(); })
        .transform([&parts] { return std::unique_ptr<Node>(new Node(std::move(parts))); });
}

Node::Node(std::unique_ptr<NodeParts> parts)
    : m_parts(std::move(parts))
    , m_services(new Services{.parts = *m_parts})
{}

Node::~Node() = default;

NodeId Node::id() const
{
    return m_parts->peers.self();
}

const NodeConfig& Node::config() const
{
    return m_parts->config;
}

KeyService& Node::requests()
{
    return m_parts->requests;
}

const KeyService& Node::requests() const
{
    return m_parts->requests;
}

const OwnCopyService& Node::ownCopies() const
{
    return m_services->ownCopies;
}

TraceService& Node::tracing()
{
    return m_parts->watch;
}

NodeHealth& Node::status()
{
    return m_services->status;
}

const NodeHealth& Node::status() const
{
    return m_services->status;
}

RingChangeService& Node::ringChanges()
{
    return m_services->controls;
}

StrictService& Node::strictKeys()
{
    return m_services->controls;
}

IndexService& Node::indexing()
{
    return m_services->controls;
}

RepairService& Node::repair()
{
    return m_services->controls;
}

void Node::start()
{
    if (m_parts->predatesSettings)
        noteOwnQuorums(config(), m_parts->ports.store);
    const Store& store = m_parts->ports.store;
    m_parts->strictKeys.start(config().trustsCopy ||
                              (store.isContinuation() && store.holdsAllAcknowledged()));
    m_parts->membership.start();
    m_parts->indexes.start(config().indexed);
    m_parts->treeCheck.start();
    m_parts->handoff.start();
    m_parts->reaper.start();
    m_parts->expirer.start();
    m_parts->scrubber.start();
    m_parts->history.start();
    if (m_parts->hints.hasDamaged())
        m_parts->healer.wake();
    m_parts->giveBack.start();
    foundLater(*m_parts);
    m_parts->timers.startAt(m_parts->began + NodeHealth::startupBound, [this] { endStartup(*m_parts); });
}

void Node::found()
{
    m_parts->membership.found();
}

Hello Node::hello() const
{
    return m_parts->membership.hello();
}

void Node::greeted(const Hello& peer)
{
    m_parts->membership.greeted(peer);
}

std::optional<Error> Node::judge(const Hello& peer) const
{
    return m_parts->membership.judge(peer);
}

void Node::linkUp(const Hello& peer)
{
    m_parts->inbox.flush(peer.node);
    m_parts->messages.linkUp(peer.node);
    m_parts->membership.linkUp(peer);
}

void Node::linkDown(NodeId peer)
{
    m_parts->inbox.flush(peer);
    m_parts->membership.linkDown(peer);
}

void Node::refused(const QString& address, const Refusal& why)
{
    m_parts->membership.refused(address, why);
}

void Node::linkFailed(const QString& address, const QString& why)
{
    m_parts->membership.linkFailed(address, why);
}

bool Node::receive(NodeId from, QByteArrayView message)
{
    std::optional<wire::Message> decoded = wire::decode(message);
    return decoded && m_parts->membership.isAccepted(from) &&
           m_parts->inbox.receive(from, std::move(*decoded), message.size());
}

void Node::receiveDatagram(const QString& fromAddress, QByteArrayView datagram)
{
    m_parts->timers.runDue(m_parts->ports.clock.now());
    m_parts->membership.receiveDatagram(fromAddress, datagram);
}

void Node::timePassed()
{
    m_parts->timers.runDue(m_parts->ports.clock.now());
}

std::optional<MonoTime> Node::nextDue() const
{
    return m_parts->timers.nextDue();
}

void Node::announceStopToPeers()
{
    m_parts->stops.announce();
}

bool Node::isReleasedByPeers() const
{
    return m_parts->stops.isReleased();
}

bool Node::isDismissed() const
{
    return m_parts->membership.isDismissed();
}

StoreVerdict Node::storeVerdict() const
{
    return m_parts->membership.storeVerdict();
}

Result<void> Node::acceptLoss()
{
    return m_parts->membership.acceptLoss();
}

void Node::mergeSets(const std::vector<ReceivedSet>& sets, std::function<void(Result<MergedSets>)> done)
{
    const auto rehearse = [this, sets](StoreReader& reader) {
        for (const ReceivedSet& one : sets)
            m_parts->replica.rehearseWrite(reader, one.key);
    };
    m_parts->preloader.load(rehearse, [this, sets, done = std::move(done)] {
        if (!m_parts->readiness.isServing())
            return done(
                failure(ErrorCode::Conflict,
                        QStringLiteral("%1 does not serve, so it takes no data.").arg(config().name)));
        const auto isOrdinary = [this](const ReceivedSet& one) {
            return m_parts->peers.isOrdinary(one.key.bytes());
        };
        if (!std::all_of(sets.begin(), sets.end(), isOrdinary))
            return done(
                failure(ErrorCode::Conflict, QStringLiteral("Only a decision may write a strict key.")));
        // The reaper must learn of every set that arrives, as in MessageRouter.
        for (const ReceivedSet& one : sets)
            m_parts->reaper.received(one.key, one.set);
        m_parts->replica.merger().mergeAll(sets, done);
    });
}

void Node::repairFrom(SetCache* cache)
{
    // The reaper must learn of every set that arrives, as in MessageRouter.
    m_parts->antiEntropy.useCache(
        cache, [this](const Key& key, QByteArrayView set) { m_parts->reaper.received(key, set); });
}

Inspector Node::inspector() const
{
    return Inspector({.clock = m_parts->ports.clock,
                      .store = m_parts->ports.store,
                      .preloader = m_parts->preloader,
                      .replica = m_parts->replica,
                      .hints = m_parts->hints,
                      .peers = m_parts->peers,
                      .reaper = m_parts->reaper,
                      .hotSpots = m_parts->watch.hotSpots(),
                      .summariesAreSound = m_parts->summariesAreSound});
}

} // namespace ringmaster
