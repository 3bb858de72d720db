// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/node_host.h"

#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/storage/changelog/change_log.h"
#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/io/peer/datagrams.h"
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
#include "nodecore/server/host/node_doors.h"
#include "nodecore/server/host/node_faults.h"
#include "nodecore/server/host/redis_service.h"
#include "nodecore/server/host/stores/store_routes.h"
#include "nodecore/server/host/system_clock.h"
#include "nodecore/server/host/system_random.h"
#include "nodecore/server/host/upgrade/upgrade_routes.h"
#include "nodecore/server/kafka/kafka_log.h"

#include <QTimer>

#include <algorithm>
#include <optional>

namespace ringmaster {

class NodeHost::Impl final : public NodeObserver, public PeerHandler {
public:
    Impl(NodeHostOptions givenOptions, std::unique_ptr<NodeDoors> givenDoors, Store& givenStore,
         Log& givenLog);
    ~Impl() override;

    Result<void> open();
    void start();

    // NodeObserver
    void happened(const NodeEvent& event) override;

    // PeerHandler
    Hello hello() const override { return node->hello(); }
    void greeted(const Hello& peer) override { node->greeted(peer); }
    std::optional<Error> judge(const Hello& peer) const override { return node->judge(peer); }
    void linkUp(const Hello& peer) override;
    void offerChanged(NodeId peer, const ProtocolOffer& offer) override { protocol->peerOffers(peer, offer); }
    void linkDown(NodeId peer) override;
    bool receive(NodeId from, QByteArrayView message) override;
    void refused(const QString& address, const Refusal& why) override;
    void linkFailed(const QString& address, const QString& why) override { node->linkFailed(address, why); }
    void logged(const LogEntry& entry) override { log.write(entry); }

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
    PeerTransport transport;
    PeerDatagrams datagrams;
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
    void startDiscovery();
    void receiveDatagram(const QString& from, QByteArrayView datagram);
    QString announced(const HostPort& listening) const
    {
        return announcedAddress(listening, options.advertisedHost);
    }
    NodePorts ports();
    std::optional<MonoTime> nextDue() const;
    void runDueTimers();
    void turnEnded();
    void watchStore();
    void armTimer();

    QTimer m_timer;
    std::optional<MonoTime> m_armedFor;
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
    , transport(options.peers)
{
    if (options.peers.datagramKeys)
        datagrams.sealWith(*options.peers.datagramKeys);
    if (options.faultInjection)
        faults = std::make_unique<NodeFaults>(clock, random, transport, datagrams, store);
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
        m_armedFor.reset();
        node->timePassed();
        if (faults)
            faults->timePassed();
    });
}

NodeHost::Impl::~Impl()
{
    datagrams.setReceiver({});
    transport.attach(nullptr);
}

// Datagrams and links use the same port number, so it must be free for both.
Result<void> NodeHost::Impl::listenToPeers()
{
    const auto wanted = HostPort::parse(options.node.peerAddress);
    if (!wanted)
        return tl::make_unexpected(wanted.error());
    const auto resolved = wanted->resolved();
    if (!resolved)
        return tl::make_unexpected(resolved.error());
    if (resolved->isLoopback())
        options.node.swim = swimForOneMachine();
    const auto listenOn = [&](quint16 port) -> Result<void> {
        if (auto taken = datagrams.listen(*resolved, port); !taken)
            return taken;
        return transport.listen(HostPort{wanted->host, port}.toString());
    };
    if (wanted->port != 0)
        return listenOn(wanted->port);
    // TCP chooses the port. A free UDP port may be a ReservedPort, which the listener would take over.
    constexpr int attempts = 16;
    Result<void> listening;
    for (int i = 0; i < attempts; ++i) {
        const Result<ReservedPort> reserved = ReservedPort::on(*resolved);
        if (!reserved)
            return tl::make_unexpected(reserved.error());
        listening = listenOn(reserved->port());
        if (listening)
            break;
    }
    return listening;
}

Result<void> NodeHost::Impl::openChangeLog()
{
    if (options.kafka && options.changeLogBytes == 0)
        return failure(ErrorCode::Malformed, QStringLiteral("A log in Kafka needs the change log."));
    Store& under = faults ? faults->store() : store;
    return ChangeLog::open(under, static_cast<quint64>(options.changeLogBytes), random)
        .map([this](std::unique_ptr<ChangeLog> opened) { changeLog = std::move(opened); });
}

Result<void> NodeHost::Impl::open()
{
    if (const auto listening = listenToPeers(); !listening)
        return listening;
    std::optional<ReservedPort> reserved;
    const auto httpAddress = takePort(options.node.httpAddress, reserved);
    const auto peerAddress = HostPort::parse(transport.listeningAddress());
    if (!httpAddress || !peerAddress)
        return tl::make_unexpected(httpAddress ? peerAddress.error() : httpAddress.error());

    if (const auto opened = openChangeLog(); !opened)
        return opened;
    const Result<VersionInUse> inUse = recallVersionInUse(store, options.peers.speaks);
    if (!inUse)
        return tl::make_unexpected(inUse.error());
    NodeConfig config = options.node;
    config.doubtsIndex = !inUse->locksOutBefore(firstVersionWithIndexes);
    config.httpAddress = options.advertisedHttp.isEmpty() ? announced(*httpAddress) : options.advertisedHttp;
    config.peerAddress = options.advertisedPeer.isEmpty() ? announced(*peerAddress) : options.advertisedPeer;
    config.awaitsFounding = options.discovery.has_value();
    // Members can only know a port that was given. They dial it again at least this often.
    if (HostPort::parse(options.node.peerAddress).value_or(HostPort{}).port != 0)
        config.foundsAfter = PeerDialer::lastDelay + std::chrono::milliseconds(500);
    auto made = Node::create(std::move(config), ports());
    if (!made)
        return tl::make_unexpected(made.error());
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
    httpOptions.peers = [this] { return PeersOutside{transport.queuedBytes(), transport.held()}; };
    httpOptions.warn = [this](const QString& line) { log.write({Severity::Warning, "http", line}); };
    httpOptions.allowedHosts.append(HostPort::parse(node->config().httpAddress).value_or(HostPort{}).host);
    httpOptions.writeFindings = [this](MetricWriter& to) { findings->writeMetrics(to); };
    http = std::make_unique<HttpServer>(*node, httpOptions);
    findings = std::make_unique<HealthServices>(HealthServices::Ports{.node = *node,
                                                                      .access = *access,
                                                                      .http = *http,
                                                                      .clock = ports().clock,
                                                                      .log = log,
                                                                      .security = httpOptions.security,
                                                                      .tls = options.tls,
                                                                      .dataFolder = options.dataFolder});
}

Result<void> NodeHost::Impl::controlAccess()
{
    const auto replicas = [this] {
        return std::min(node->mostReplicas(), static_cast<int>(node->ring().nodes().size()));
    };
    options.access.isClosed = options.access.isClosed || options.tls;
    return AccessControl::create(options.access, options.node.name, {*node, replicas, clock, log},
                                 std::make_unique<SystemWorker>())
        .map([this](std::unique_ptr<AccessControl> made) { access = std::move(made); });
}

void NodeHost::Impl::serveUpgrades(VersionInUse inUse)
{
    const ClusterProtocolPorts used{
        .cluster = *node,
        .transport = transport,
        .store = store,
        .log = log,
        .settled = [this](quint16 version) { Q_EMIT host->protocolSettled(version); }};
    protocol = std::make_unique<ClusterProtocol>(used, options.peers.speaks, inUse);
    http->add(upgradeRoutes({.protocol = *protocol,
                             .names = *node,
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
    auto made = makeAvroServer(*node, http->clientMemory(), avroOptions);
    if (!made)
        return tl::make_unexpected(made.error());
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

void NodeHost::Impl::startDiscovery()
{
    const auto avroAddress = HostPort::parse(avro ? avro->listeningAddress() : QString());
    discovery = std::make_unique<Discovery>(
        *options.discovery, avroAddress ? announced(*avroAddress) : QString(),
        DiscoveryPorts{.node = *node, .transport = transport, .clock = clock, .random = random, .log = log});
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
    transport.attach(this);
    findings->start();
    if (options.discovery)
        startDiscovery();
    datagrams.setReceiver(
        [this](const QString& from, QByteArrayView datagram) { receiveDatagram(from, datagram); });
}

void NodeHost::Impl::receiveDatagram(const QString& from, QByteArrayView datagram)
{
    if (!faults || faults->datagrams().admits(SwimMessage::senderOf(datagram)))
        node->receiveDatagram(from, datagram);
}

NodePorts NodeHost::Impl::ports()
{
    return {.clock = faults ? faults->clock() : static_cast<Clock&>(clock),
            .random = random,
            .transport = faults ? faults->transport() : static_cast<Transport&>(transport),
            .store = *changeLog,
            .observer = *this,
            .datagrams = faults ? faults->datagrams() : static_cast<Datagrams&>(datagrams),
            .log = log,
            .worker = &worker,
            .prefetcher = dynamic_cast<const Prefetcher*>(&store)};
}

void NodeHost::Impl::linkUp(const Hello& peer)
{
    protocol->peerOffers(peer.node, peer.offer);
    node->linkUp(peer);
}

void NodeHost::Impl::linkDown(NodeId peer)
{
    protocol->linkDown(peer);
    if (faults)
        faults->transport().linkLost(peer);
    node->linkDown(peer);
}

bool NodeHost::Impl::receive(NodeId from, QByteArrayView message)
{
    const bool isLost = faults && !faults->transport().admits(from);
    return isLost || node->receive(from, message);
}

std::optional<MonoTime> NodeHost::Impl::nextDue() const
{
    const auto due = node->nextDue();
    const auto faultsDue = faults ? faults->nextDue() : std::nullopt;
    return due && faultsDue ? std::min(*due, *faultsDue) : due ? due : faultsDue;
}

void NodeHost::Impl::runDueTimers()
{
    if (m_turnEnd) // the node has started
        node->timePassed();
}

void NodeHost::Impl::turnEnded()
{
    armTimer();
    watchStore();
    if (!m_wasServing && node->isServing()) {
        m_wasServing = true;
        protocol->followPeers();
        if (discovery)
            discovery->nodeChanged();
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

// Changes the timer only if something is due earlier. If it fires too early, it is set again correctly.
void NodeHost::Impl::armTimer()
{
    const auto due = nextDue();
    if (!due || (m_armedFor && *m_armedFor <= *due))
        return;
    const Duration left = std::max(*due - clock.now(), Duration{0});
    m_armedFor = due;
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(left));
}

void NodeHost::Impl::watchStore()
{
    const StoreHealth health = faults ? faults->store().health() : store.health();
    if (!health.damage.isEmpty() && !std::exchange(m_wasDamaged, true)) {
        logEvent(StoreDamaged{health.damage}, log);
        Q_EMIT host->storeDamaged();
    }
    if (health.state == std::exchange(m_lastHealth, health.state))
        return;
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

void NodeHost::Impl::refused(const QString& address, const Refusal& why)
{
    node->refused(address, why);
    Q_EMIT host->refused(address, why);
}

void NodeHost::Impl::happened(const NodeEvent& event)
{
    if (http)
        http->announce(event);
    if (discovery && std::holds_alternative<MembersChanged>(event))
        discovery->nodeChanged();
    if (protocol && std::holds_alternative<MembersChanged>(event))
        protocol->followPrefixes();
    if (const auto* damaged = std::get_if<StoreDamaged>(&event))
        Q_EMIT host->storeRuined(damaged->reason);
}

Result<std::unique_ptr<NodeHost>> NodeHost::create(NodeHostOptions options, Store& store, Log& log)
{
    auto doors = NodeDoors::open(options, log);
    if (!doors)
        return tl::make_unexpected(doors.error());
    options.peers = (*doors)->forPeers(options.peers);
    auto impl = std::make_unique<Impl>(std::move(options), std::move(*doors), store, log);
    if (const auto opened = impl->open(); !opened)
        return tl::make_unexpected(opened.error());
    return std::unique_ptr<NodeHost>(new NodeHost(std::move(impl)));
}

NodeHost::NodeHost(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{
    m_impl->host = this;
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
    m_impl->http->writeMetrics(to, *m_impl->node);
    m_impl->node->measureLinks(); // for the next call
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
    if (m_impl->redis)
        m_impl->redis->server().drain();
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
    m_impl->transport.stopListening();
    m_impl->transport.attach(nullptr);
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
    return m_impl->transport.listeningAddress();
}

QString NodeHost::avroAddress() const
{
    return m_impl->avro ? m_impl->avro->listeningAddress() : QString();
}

QString NodeHost::redisAddress() const
{
    return m_impl->redis ? m_impl->redis->server().listeningAddress() : QString();
}

int NodeHost::linkCount() const
{
    return m_impl->transport.linkCount();
}

} // namespace ringmaster
