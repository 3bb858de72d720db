// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/http_server.h"

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/server/api/accounts/account_routes.h"
#include "nodecore/server/api/backup/backup_routes.h"
#include "nodecore/server/api/event_broadcaster.h"
#include "nodecore/server/api/event_meter.h"
#include "nodecore/server/api/feed/feed_server.h"
#include "nodecore/server/api/metrics.h"
#include "nodecore/server/api/native/open_api.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/http/listener.h"
#include "nodecore/server/http/routing/router.h"
#include "nodecore/server/web/web_gui.h"

#include <QRandomGenerator>

namespace ringmaster {

namespace {

void append(Routes& to, Routes group)
{
    std::move(group.begin(), group.end(), std::back_inserter(to));
}

HostPolicy::Scheme schemeOf(const HttpServerOptions& options)
{
    return options.security && options.security().tls ? HostPolicy::Scheme::Https : HostPolicy::Scheme::Http;
}

// Sorted by frequency of use.
RouteFamily nativeApi(Node& node, const OutsideSource& outside, const HttpServerOptions& options,
                      const bool& isStopping, FeedServer& feed, WebGui& gui)
{
    KeyService& keys = node.requests();
    TraceService& traces = node.tracing();
    NodeHealth& status = node.status();
    Routes routes = keyRoutes(keys, traces, status);
    append(routes, writeRoutes(keys, traces, status));
    append(routes, updateRoutes(keys, traces, status));
    append(routes, batchRoutes(keys, traces, status));
    append(routes, rangeRoutes(keys, traces, status));
    append(routes, bulkRoutes(keys));
    append(routes, feed.routes());
    append(routes, clusterRoutes(status));
    append(routes, healthRoutes(status, outside, schemeOf(options), isStopping, options.redisAddress));
    append(routes, traceRoutes(traces, status, options.clock));
    append(routes, repairRoutes(node.repair(), status));
    append(routes, ownDataRoutes(node.ownCopies(), status));
    append(routes, inspectionRoutes(node.inspector(), status));
    append(routes, backupRoutes(node.inspector(), keys, status, node.strictKeys(), options.maxBodyBytes));
    append(routes, restoreRoutes(keys, status));
    append(routes, changeRoutes(node.ringChanges(), status));
    append(routes, redisRoutes(node.ringChanges()));
    append(routes, strictRoutes(node.strictKeys(), status, keys));
    append(routes, indexRoutes(node.indexing(), status));
    append(routes, faultRoutes(options.faults, status));
    append(routes, logRoutes(options.log, status));
    if (options.access) {
        append(routes, userRoutes(*options.access, options.maxBodyBytes));
        append(routes, tokenRoutes(*options.access));
    }
    append(routes, frontRoutes(gui, status, schemeOf(options)));
    return {.routes = std::move(routes)};
}

} // namespace

class HttpServer::Impl {
public:
    Impl(Node& node, HttpServerOptions given, HttpServer& owner);

    [[nodiscard]] Result<void> listen(const QString& address);
    QString listeningAddress() const;
    MemoryBudget& clientMemory() { return m_listener->budget(); }

    HttpListener& listener() { return *m_listener; }
    EventBroadcaster& events() { return m_events; }
    EventMeter& eventMeter() { return m_eventMeter; }
    FeedServer& feed() { return m_feed; }
    Router& router() { return m_router; }
    OutsideStats outside() const;
    void announceStop() { m_isStopping = true; }

private:
    void takeWebSocket(WebSocketHandshake handshake);
    HttpListenerOptions listenerOptions();
    std::optional<HttpRefusal> judgeWebSocket(const HttpRequest& request);

    HttpServer& m_owner;
    HttpServerOptions m_options;
    bool m_isStopping = false;
    EventMeter m_eventMeter;
    FeedServer m_feed;
    Router m_router;
    QtRouter m_qtRouter; // owns the listener, which owns the connections
    WebGui m_gui{m_qtRouter};
    HttpListener* m_listener = nullptr;
    // Last member, because its WebSockets must be destroyed before the budget that they use.
    EventBroadcaster m_events;
};

HttpServer::Impl::Impl(Node& node, HttpServerOptions given, HttpServer& owner)
    : m_owner(owner)
    , m_options(std::move(given))
    , m_feed({.feed = m_options.feed,
              .keys = node.requests(),
              .node = node.status(),
              .warn = m_options.warn,
              .maxReaders = m_options.maxFeedReaders})
    , m_router(QRandomGenerator::global()->generate64())
    , m_events(node.status(), [this] { return outside(); })
{
    RouteFamily native = nativeApi(
        node, [this] { return outside(); }, m_options, m_isStopping, m_feed, m_gui);
    native.routes.push_back(openApiRoute(m_router));
    m_router.add(std::move(native));
    const DialectPorts ports{.keys = node.requests(),
                             .copies = node.ownCopies(),
                             .changes = node.ringChanges(),
                             .node = node.status(),
                             .mayBeCleared = m_options.mayBeCleared,
                             .tls = m_options.tls};
    for (const Dialect& dialect : allDialects()) {
        if (m_options.dialects.contains(dialect.name))
            m_router.add(dialect.routes(ports), Router::Taken::KeepsFirst);
    }
}

OutsideStats HttpServer::Impl::outside() const
{
    OutsideStats stats;
    stats.routes = m_router.figures();
    stats.events = &m_eventMeter;
    stats.feed = m_feed.stats();
    stats.writeFindings = m_options.writeFindings;
    if (m_options.outboxes)
        stats.outboxes = m_options.outboxes();
    if (m_options.kafka)
        stats.kafka = m_options.kafka();
    if (m_options.redis)
        stats.redis = m_options.redis();
    if (m_options.peers)
        stats.peers = m_options.peers();
    if (m_options.discovery)
        stats.discovery = m_options.discovery();
    if (m_options.store)
        stats.store = m_options.store();
    if (m_options.process)
        stats.process = m_options.process();
    if (m_options.security)
        stats.security = m_options.security();
    if (m_listener) {
        stats.clientConnections = m_listener->connectionCount();
        stats.clients = m_listener->budget().stats();
    }
    return stats;
}

std::optional<HttpRefusal> HttpServer::Impl::judgeWebSocket(const HttpRequest& request)
{
    if (auto refusal = m_router.judgeWebSocket(request))
        return refusal;
    if (auto refusal = judgeEventHandshake(request))
        return refusal;
    if (auto refusal = m_feed.judgeEvents(request))
        return refusal;
    if (m_events.isFull()) {
        return HttpRefusal{ErrorWord::Unavailable,
                           QStringLiteral("%1 programs already receive this node's events. Use another node.")
                               .arg(EventBroadcaster::maxListeners)};
    }
    return std::nullopt;
}

void HttpServer::Impl::takeWebSocket(WebSocketHandshake handshake)
{
    const ClientWatch client = handshake.client;
    const QByteArray query = handshake.query;
    auto socket = std::make_unique<WebSocket>(m_listener->budget(), std::move(handshake));
    WebSocket& added = *socket;
    m_events.add(std::move(socket), [client] {
        const ClientIdentity now = client();
        return now && !(*now)->refusalOf(Permission::Read);
    });
    m_feed.followWithEvents(added, query, client);
}

HttpListenerOptions HttpServer::Impl::listenerOptions()
{
    HttpListenerOptions options;
    options.limits.headBytes = m_options.maxHeadBytes;
    options.limits.fields = m_options.maxHeaders;
    options.limits.bodyBytes = m_options.maxBodyBytes;
    options.maxConnections = m_options.maxConnections;
    options.uncountedConnections = [this] { return static_cast<int>(m_feed.readerCount()); };
    options.idleTimeout = m_options.idleTimeout;
    options.headTimeout = m_options.headTimeout;
    options.bodyTimeout = m_options.bodyTimeout;
    options.makeStream = m_options.makeStream;
    options.memory = m_options.memory;
    options.warn = m_options.warn;
    options.errorsOf = [this](QByteArrayView path) { return m_router.errorsOf(path); };
    options.access = m_options.access;
    for (const QString& origin : m_options.allowedOrigins)
        options.allowedOrigins += origin.toUtf8();
    options.handle = [this](HttpRequest& request, const HttpReply& reply) {
        m_router.handle(request, reply);
        Q_EMIT m_owner.nodeTouched();
    };
    options.judgeHead = [this](const HttpRequest& request) { return m_router.judgeHead(request); };
    options.judgeWebSocket = [this](const HttpRequest& request) { return judgeWebSocket(request); };
    options.takeWebSocket = [this](WebSocketHandshake handshake) { takeWebSocket(std::move(handshake)); };
    return options;
}

Result<void> HttpServer::Impl::listen(const QString& text)
{
    const Result<HostPort> where = HostPort::parse(text);
    if (!where)
        return std::unexpected(where.error());
    const Result<QHostAddress> address = where->resolved();
    if (!address)
        return std::unexpected(address.error());

    auto listener = std::make_unique<HttpListener>(
        listenerOptions(), HostPolicy(where->host, m_options.allowedHosts, schemeOf(m_options)));
    if (!listener->listen(*address, where->port)) {
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("Cannot serve HTTP on %1: %2. Stop the program that uses this address, or "
                           "choose another one.")
                .arg(text, listener->errorString()));
    }
    m_listener = &m_qtRouter.bind(std::move(listener));
    return {};
}

QString HttpServer::Impl::listeningAddress() const
{
    if (!m_listener)
        return {};
    const QHostAddress address = m_listener->serverAddress();
    // Would otherwise be shown as an IPv4 address.
    const bool isAny = address == QHostAddress(QHostAddress::Any);
    return HostPort{isAny ? QStringLiteral("::") : address.toString(), m_listener->serverPort()}.toString();
}

HttpServer::HttpServer(Node& node, HttpServerOptions options, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(node, std::move(options), *this))
{}

HttpServer::~HttpServer() = default;

Result<void> HttpServer::listen(const QString& address)
{
    return m_impl->listen(address);
}

QString HttpServer::listeningAddress() const
{
    return m_impl->listeningAddress();
}

MemoryBudget& HttpServer::clientMemory()
{
    return m_impl->clientMemory();
}

void HttpServer::announceStop()
{
    m_impl->announceStop();
}

void HttpServer::drain()
{
    m_impl->listener().drain();
    m_impl->feed().drain();
}

bool HttpServer::hasRequestsInProgress() const
{
    return m_impl->listener().hasRequestsInProgress();
}

void HttpServer::add(RouteFamily family)
{
    m_impl->router().add(std::move(family));
}

std::vector<RouteFigures> HttpServer::routes() const
{
    return m_impl->router().figures();
}

void HttpServer::announce(const NodeEvent& event)
{
    m_impl->eventMeter().count(event);
    m_impl->events().announce(event);
}

void HttpServer::writeMetrics(MetricWriter& to, const NodeHealth& node) const
{
    ringmaster::writeMetrics(to, node, m_impl->outside());
}

} // namespace ringmaster
