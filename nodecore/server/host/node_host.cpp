// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/node_host.h"

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/storage/changelog/change_log.h"
#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/io/peer/dialer.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/reserved_port.h"
#include "nodecore/io/stream/turn_end.h"
#include "nodecore/server/access/access_control.h"
#include "nodecore/server/api/dialects/bitacora/avro/server.h"
#include "nodecore/server/discovery/discovery.h"
#include "nodecore/server/health/health_services.h"
#include "nodecore/server/health/process_stats.h"
#include "nodecore/server/host/announced_address.h"
#include "nodecore/server/host/due_timer.h"
#include "nodecore/server/host/node_doors.h"
#include "nodecore/server/host/node_faults.h"
#include "nodecore/server/host/peer_port.h"
#include "nodecore/server/host/redis_service.h"
#include "nodecore/server/host/stores/store_routes.h"
#include "nodecore/server/host/system_clock.h"
#include "nodecore/server/host/system_random.h"
#include "nodecore/server/host/upgrade/upgrade_routes.h"
#include "nodecore/server/kafka/kafka_log.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace ringmaster {

class NodeHost::Impl final : public NodeObserver {
public:
    Impl(NodeHostOptions givenOptions, std::unique_ptr<NodeDoors> givenDoors, Store& givenStore,
         Log& givenLog);
    ~Impl() override;

    Result<void> open();
    void start();
    void beganServing();

    // NodeObserver
    void happened(const NodeEvent& event) override;

    NodeHost* host = nullptr;
    NodeHostOptions options;
    Store& store;
    Log& log;
    SystemClock clock;
    SystemRandom random;
    // In order of their dependencies, so that they are destroyed in the opposite order.
    std::unique_ptr<NodeDoors> doors;
    // Before the transport, whose own TurnEnd then sends the batches that the timers have queued.
    TurnEnd dueTimers{[this] { runDueTimers(); }};
    PeerPort peers;
    SystemWorker worker;
    std::unique_ptr<NodeFaults> faults; // null: the node uses the real ports
    std::unique_ptr<ChangeLog> changeLog;
    std::unique_ptr<Node> node;
    std::unique_ptr<KafkaLog> kafka; // null: disabled, or not started
    std::unique_ptr<AccessControl> access;
    std::unique_ptr<ClusterProtocol> protocol;
    std::unique_ptr<SetAsideMerge> merge;
    std::unique_ptr<HttpServer> http;
    std::unique_ptr<HealthServices> findings;
    std::unique_ptr<ClientPort> avro;    // null: disabled
    std::unique_ptr<RedisService> redis; // null: disabled

    std::unique_ptr<Discovery> discovery; // null: disabled, or not started yet

private:
    Result<void> listenToPeers();
    Result<void> openChangeLog();
    Result<void> controlAccess();
    void serveHttp();
    void serveUpgrades(VersionInUse inUse);
    Result<void> serveAvro();
    Result<void> serveRedis();
    QJsonObject portsToProbe() const;
    void startDiscovery();
    QString announced(const HostPort& listening) const
    {
        return announcedAddress(listening, options.advertisedHost);
    }
    NodePorts ports();
    Store& storeWithFaults() { return faults ? faults->store() : store; }
    void runDueTimers();
    void wake();
    void turnEnded();
    void lookAtNode();
    void lookAtStore();

    DueTimer m_timer{clock, [this] { wake(); }};
    // At the end of the last turn.
    bool m_wasServing = false;
    bool m_wasRemoved = false;
    bool m_wasRejected = false;
    bool m_wasDamaged = false;
    StoreHealth::State m_lastHealth = StoreHealth::State::Ok;
    std::unique_ptr<TurnEnd> m_turnEnd;
};

NodeHost::Impl::Impl(NodeHostOptions givenOptions, std::unique_ptr<NodeDoors> givenDoors, Store& givenStore,
                     Log& givenLog)
    : options(std::move(givenOptions))
    , store(givenStore)
    , log(givenLog)
    , doors(std::move(givenDoors))
    , peers(options.peers, log)
{
    if (options.faultInjection)
        faults = std::make_unique<NodeFaults>(clock, random, peers.transport(), peers.datagrams(), store);
}

NodeHost::Impl::~Impl()
{
    peers.close();
}

Result<void> NodeHost::Impl::listenToPeers()
{
    const auto wanted = HostPort::parse(options.node.peerAddress);
    if (!wanted)
        return std::unexpected(wanted.error());
    const auto resolved = wanted->resolved();
    if (!resolved)
        return std::unexpected(resolved.error());
    if (resolved->isLoopback())
        options.node.swim = swimForOneMachine();
    return peers.listen(*wanted, *resolved);
}

Result<void> NodeHost::Impl::openChangeLog()
{
    if (options.kafka && options.changeLogBytes == 0)
        return failure(ErrorCode::Malformed, QStringLiteral("A log in Kafka needs the change log."));
    return ChangeLog::open(storeWithFaults(), static_cast<quint64>(options.changeLogBytes), random)
        .transform([this](std::unique_ptr<ChangeLog> opened) { changeLog = std::move(opened); });
}

Result<void> NodeHost::Impl::open()
{
    if (const auto listening = listenToPeers(); !listening)
        return listening;
    std::optional<ReservedPort> reserved;
    const auto httpAddress = takePort(options.node.httpAddress, reserved);
    const auto peerAddress = HostPort::parse(peers.transport().listeningAddress());
    if (!httpAddress || !peerAddress)
        return std::unexpected(httpAddress ? peerAddress.error() : httpAddress.error());

    if (const auto opened = openChangeLog(); !opened)
        return opened;
    const Result<VersionInUse> inUse = recallVersionInUse(store, options.peers.speaks);
    if (!inUse)
        return std::unexpected(inUse.error());
    NodeConfig config = options.node;
    config.httpAddress = options.advertisedHttp.isEmpty() ? announced(*httpAddress) : options.advertisedHttp;
    config.peerAddress = options.advertisedPeer.isEmpty() ? announced(*peerAddress) : options.advertisedPeer;
    config.awaitsFounding = options.discovery.has_value();
    // Members can only know a port that was given. They dial it again at least this often.
    if (HostPort::parse(options.node.peerAddress).value_or(HostPort{}).port != 0)
        config.foundsAfter = PeerDialer::lastDelay + std::chrono::milliseconds(500);
    auto made = Node::create(std::move(config), ports());
    if (!made)
        return std::unexpected(made.error());
    node = std::move(*made);
    if (const auto controlled = controlAccess(); !controlled)
        return controlled;
    serveHttp();
    serveUpgrades(*inUse);
    merge = std::make_unique<SetAsideMerge>(*node, *protocol, log);
    http->add(storeRoutes({.node = *node, .merge = *merge, .dataFolder = options.dataFolder}));
    auto listening = http->listen(httpAddress->toString());
    if (listening && !options.avroAddress.isEmpty())
        listening = serveAvro();
    if (listening && !options.redisAddress.isEmpty())
        listening = serveRedis();
    return listening;
}

void NodeHost::Impl::serveHttp()
{
    doors->reportRefusalsTo(access->logins());
    HttpServerOptions httpOptions = options.http;
    httpOptions.makeStream = doors->forHttp();
    httpOptions.tls = options.tls;
    httpOptions.security = [this] { return doors->security(); };
    httpOptions.allowedHosts += doors->certifiedHosts();
    httpOptions.access = access.get();
    httpOptions.faults = faults.get();
    httpOptions.clock = &clock;
    httpOptions.discovery = [this] { return discovery ? std::optional(discovery->stats()) : std::nullopt; };
    httpOptions.feed = changeLog->isOn() ? changeLog.get() : nullptr;
    httpOptions.kafka = [this] { return kafka ? std::optional(kafka->stats()) : std::nullopt; };
    httpOptions.redis = [this] {
        return redis ? std::optional(redis->server().shared().notices.stats()) : std::nullopt;
    };
    httpOptions.redisAddress = [this] { return redis ? redis->sentinel().address().toString() : QString(); };
    httpOptions.peers = [this] {
        return PeersOutside{peers.transport().queuedBytes(), peers.transport().held()};
    };
    httpOptions.warn = [this](const QString& line) { log.write({Severity::Warning, "http", line}); };
    httpOptions.allowedHosts.append(HostPort::parse(node->config().httpAddress).value_or(HostPort{}).host);
    httpOptions.writeFindings = [this](MetricWriter& to) { findings->writeMetrics(to); };
    http = std::make_unique<HttpServer>(*node, httpOptions);
    findings = std::make_unique<HealthServices>(
        HealthServices::Ports{.node = *node,
                              .store = storeWithFaults(),
                              .access = *access,
                              .http = *http,
                              .clock = ports().clock,
                              .log = log,
                              .security = httpOptions.security,
                              .otherPorts = [this] { return portsToProbe(); },
                              .isUpgrading = [this] { return protocol->isUpgrading(); },
                              .tls = options.tls,
                              .dataFolder = options.dataFolder,
                              .alertDelays = options.alertDelays});
}

Result<void> NodeHost::Impl::controlAccess()
{
    const auto replicas = [this] {
        return std::min(node->requests().mostReplicas(),
                        static_cast<int>(node->status().ring().nodes().size()));
    };
    options.access.isClosed = options.access.isClosed || options.tls;
    return AccessControl::create(options.access, options.node.name, {node->requests(), replicas, clock, log},
                                 std::make_unique<SystemWorker>())
        .transform([this](std::unique_ptr<AccessControl> made) { access = std::move(made); });
}

void NodeHost::Impl::serveUpgrades(VersionInUse inUse)
{
    const ClusterProtocolPorts used{
        .cluster = node->status(), .transport = peers.transport(), .store = store, .log = log};
    protocol = std::make_unique<ClusterProtocol>(used, options.peers.speaks, inUse);
    http->add(upgradeRoutes({.protocol = *protocol,
                             .names = node->status(),
                             .process = node->hello().process,
                             .restart = options.restart}));
}

Result<void> NodeHost::Impl::serveAvro()
{
    AvroServerOptions avroOptions;
    avroOptions.makeStream = doors->forAvro();
    avroOptions.maxValueBytes = options.node.maxValueBytes;
    avroOptions.access = access.get();
    avroOptions.warn = [this](const QString& line) { log.write({Severity::Warning, "avro", line}); };
    auto made = makeAvroServer(node->requests(), http->clientMemory(), avroOptions);
    if (!made)
        return std::unexpected(made.error());
    avro = std::move(*made);
    return avro->serve(options.avroAddress);
}

Result<void> NodeHost::Impl::serveRedis()
{
    const RedisService::Ports used{
        .node = *node, .access = *access, .memory = http->clientMemory(), .log = log, .options = options};
    redis = std::make_unique<RedisService>(used, doors->forRedis());
    return redis->serve();
}

// Leaves out a port that only this machine reaches, and one that clients reach through a translation.
QJsonObject NodeHost::Impl::portsToProbe() const
{
    const auto hostPortOf = [](const QString& address) {
        return HostPort::parse(address).value_or(HostPort{});
    };
    const AnnouncedHttp beside{.listeningHost = hostPortOf(options.node.httpAddress).host,
                               .announcedHost = hostPortOf(node->config().httpAddress).host};
    QJsonObject ports;
    const auto add = [&](const QString& name, const ClientPort& port) {
        const HostPort listening = hostPortOf(port.listeningAddress());
        if (!isLoopbackHost(listening.host) || isLoopbackHost(beside.announcedHost))
            ports.insert(name, QJsonObject{{QStringLiteral("address"),
                                            announcedBesideHttp(listening, beside, options.advertisedHost)},
                                           {QStringLiteral("in_use"), port.isInUse()}});
    };
    if (redis && options.advertisedRedis.isEmpty())
        add(QStringLiteral("redis"), redis->server());
    if (avro)
        add(QStringLiteral("avro"), *avro);
    return ports;
}

void NodeHost::Impl::startDiscovery()
{
    const auto avroAddress = HostPort::parse(avro ? avro->listeningAddress() : QString());
    discovery = std::make_unique<Discovery>(
        *options.discovery, avroAddress ? announced(*avroAddress) : QString(),
        DiscoveryPorts{
            .node = *node, .transport = peers.transport(), .clock = clock, .random = random, .log = log});
}

void NodeHost::Impl::start()
{
    // After a turn of the event loop nextDue() cannot change any more: requests, messages of peers, timers
    // and callbacks of the store all run before its end.
    m_turnEnd = std::make_unique<TurnEnd>([this] { turnEnded(); });
    doors->startWarnings();
    changeLog->start([inspector = node->inspector()](const Key& key) { return inspector.isHeldBack(key); });
    if (options.kafka)
        kafka = std::make_unique<KafkaLog>(*options.kafka,
                                           KafkaLog::Ports{*node, *changeLog, *changeLog, clock, log});
    protocol->start();
    node->start();
    peers.start({.node = node.get(),
                 .protocol = protocol.get(),
                 .faults = faults.get(),
                 .refused = std::bind_front(&NodeHost::refused, host)});
    findings->start();
    if (options.discovery)
        startDiscovery();
}

NodePorts NodeHost::Impl::ports()
{
    return {.clock = faults ? faults->clock() : static_cast<Clock&>(clock),
            .random = random,
            .transport = faults ? faults->transport() : static_cast<Transport&>(peers.transport()),
            .store = *changeLog,
            .observer = *this,
            .datagrams = faults ? faults->datagrams() : static_cast<Datagrams&>(peers.datagrams()),
            .log = log,
            .worker = &worker,
            .prefetcher = dynamic_cast<const Prefetcher*>(&store)};
}

void NodeHost::Impl::runDueTimers()
{
    if (m_turnEnd) // the node has started
        node->timePassed();
}

void NodeHost::Impl::wake()
{
    node->timePassed();
    if (faults)
        faults->timePassed();
}

void NodeHost::Impl::turnEnded()
{
    m_timer.armFor(node->nextDue());
    if (faults)
        m_timer.armFor(faults->nextDue());
    lookAtStore();
    lookAtNode();
}

// Emits the signal for each change of the node that the program must act on. Cheap if nothing has changed.
void NodeHost::Impl::lookAtNode()
{
    if (!m_wasServing && node->status().isServing()) {
        m_wasServing = true;
        Q_EMIT host->serving();
    }
    if (!m_wasRemoved && node->isDismissed()) {
        m_wasRemoved = true;
        Q_EMIT host->removed();
    }
    if (!m_wasRejected && node->storeVerdict() != StoreVerdict::Keep) {
        m_wasRejected = true;
        Q_EMIT host->storeRejected();
    }
}

// The same for the health of the store, whose changes are also logged.
void NodeHost::Impl::lookAtStore()
{
    const StoreHealth health = storeWithFaults().health();
    if (!health.damage.isEmpty() && !m_wasDamaged) {
        m_wasDamaged = true;
        logEvent(StoreDamaged{health.damage}, log);
        Q_EMIT host->storeDamaged();
    }
    if (health.state == m_lastHealth)
        return;
    m_lastHealth = health.state;
    const QString subject = QStringLiteral("the store");
    switch (health.state) {
    case StoreHealth::State::Ok:
        return log.write(
            {Severity::Info, "store-writable", QStringLiteral("the store takes writes again"), {}, subject});
    case StoreHealth::State::ReadOnly:
        return log.write({Severity::Warning,
                          "store-read-only",
                          QStringLiteral("the store takes no writes: {why}"),
                          {{"why", health.reason}},
                          subject});
    case StoreHealth::State::Failed:
        log.write({Severity::Error,
                   "store-failed",
                   QStringLiteral("the store failed: {why}"),
                   {{"why", health.reason}},
                   subject});
        if (m_wasDamaged)
            Q_EMIT host->storeRuined(health.reason);
        else
            Q_EMIT host->storeFailed(health.reason);
    }
}

void NodeHost::Impl::beganServing()
{
    protocol->followPeers();
    if (discovery)
        discovery->nodeChanged();
}

void NodeHost::Impl::happened(const NodeEvent& event)
{
    if (http)
        http->announce(event);
    if (host != nullptr && std::holds_alternative<RingChanged>(event))
        Q_EMIT host->ringChanged();
    if (discovery && std::holds_alternative<MembersChanged>(event))
        discovery->nodeChanged();
    if (const auto* damaged = std::get_if<StoreDamaged>(&event))
        Q_EMIT host->storeRuined(damaged->reason);
}

Result<std::unique_ptr<NodeHost>> NodeHost::create(NodeHostOptions options, Store& store, Log& log)
{
    auto doors = NodeDoors::open(options, log);
    if (!doors)
        return std::unexpected(doors.error());
    options.peers = (*doors)->forPeers(options.peers);
    auto impl = std::make_unique<Impl>(std::move(options), std::move(*doors), store, log);
    if (const auto opened = impl->open(); !opened)
        return std::unexpected(opened.error());
    return std::unique_ptr<NodeHost>(new NodeHost(std::move(impl)));
}

NodeHost::NodeHost(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{
    m_impl->host = this;
    connect(this, &NodeHost::serving, this, [this] { m_impl->beganServing(); }); // before any other receiver
}

NodeHost::~NodeHost() = default;

void NodeHost::start()
{
    m_impl->start();
}

void NodeHost::reloadTls()
{
    m_impl->doors->reload();
}

void NodeHost::writeMetrics(MetricWriter& to)
{
    m_impl->http->writeMetrics(to, m_impl->node->status());
    m_impl->node->status().measureLinks(); // for the next call
}

void NodeHost::announceStop()
{
    if (m_impl->discovery)
        m_impl->discovery->leave();
    m_impl->http->announceStop();
    if (m_impl->redis)
        m_impl->redis->sentinel().announceStop();
}

void NodeHost::drain()
{
    if (m_impl->discovery)
        m_impl->discovery->leave();
    m_impl->http->drain();
    if (m_impl->kafka)
        m_impl->kafka->storeCursor();
    if (m_impl->avro)
        m_impl->avro->drain();
    if (m_impl->redis) {
        m_impl->redis->sentinel().announceStop();
        m_impl->redis->server().drain();
    }
}

bool NodeHost::isDrained() const
{
    if (m_impl->discovery && !m_impl->discovery->hasLeft())
        return false;
    const auto isIdle = [](const ClientPort* port) { return port == nullptr || !port->hasConnections(); };
    return !m_impl->http->hasRequestsInProgress() && isIdle(m_impl->avro.get()) &&
           isIdle(m_impl->redis ? &m_impl->redis->server() : nullptr);
}

void NodeHost::closeLinks()
{
    m_impl->peers.transport().stopListening();
    m_impl->peers.transport().attach(nullptr);
}

Node& NodeHost::node()
{
    return *m_impl->node;
}

const Node& NodeHost::node() const
{
    return *m_impl->node;
}

const HttpServer& NodeHost::http() const
{
    return *m_impl->http;
}

ChangeFeed* NodeHost::feed()
{
    return m_impl->changeLog->isOn() ? m_impl->changeLog.get() : nullptr;
}

QString NodeHost::httpAddress() const
{
    return m_impl->http->listeningAddress();
}

QString NodeHost::peerAddress() const
{
    return m_impl->peers.transport().listeningAddress();
}

QString NodeHost::avroAddress() const
{
    return m_impl->avro ? m_impl->avro->listeningAddress() : QString();
}

QString NodeHost::redisAddress() const
{
    return m_impl->redis ? m_impl->redis->server().listeningAddress() : QString();
}

int NodeHost::nodesOnThisMachine() const
{
    const auto machineOf = [](const QString& address) {
        const QString host = HostPort::parse(address).value_or(HostPort{}).host;
        return isLoopbackHost(host) ? QString() : host;
    };
    const MembersView all = node().status().members();
    const QString own = machineOf(node().config().peerAddress);
    const auto isNeighbour = [&](const MemberView& view) {
        return view.member.id != all.self && !view.member.tokens.empty() &&
               machineOf(view.member.peerAddress) == own;
    };
    return 1 + static_cast<int>(std::ranges::count_if(all.members, isNeighbour));
}

int NodeHost::linkCount() const
{
    return m_impl->peers.transport().linkCount();
}

} // namespace ringmaster
