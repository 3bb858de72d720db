// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP and WebSocket server of a node, with the native API (resources/manual/clients/http-api.md) and the
// dialects.
//
// Runs on the node's thread. The number of connections, the sizes of heads and bodies, and idle times are
// limited; see http/connection.h.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/io/stream/socket_stream.h"
#include "nodecore/io/tls/files.h"
#include "nodecore/server/api/dialects/dialects.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/http/guard.h"
#include "nodecore/server/http/routing/route.h"

#include <QObject>

#include <functional>
#include <memory>

namespace ringmaster {

class AccessControl;
class ChangeFeed;
class Clock;
class FaultPort;
class MemoryBudget;
class MetricWriter;
class RecentLog;

struct HttpServerOptions {
    qsizetype maxHeadBytes = HttpLimits().headBytes;
    int maxHeaders = 64;
    qsizetype maxBodyBytes = 1024 * 1024; // larger bodies get status 413; usually the node's maxValueBytes
    int maxConnections = 4096;            // besides those of the feed's readers
    size_t maxFeedReaders = 20'000;
    Duration idleTimeout = std::chrono::seconds(75);
    Duration headTimeout = std::chrono::seconds(10); // from the first byte of a head to its end
    Duration bodyTimeout = std::chrono::seconds(60);
    StreamMaker makeStream = SocketStream::over;
    std::optional<TlsFiles>
        tls; // on a closed cluster: the node's own files, for its requests to other members
    // Host names that requests may use besides the listening address, localhost and numeric addresses.
    QStringList allowedHosts;
    // Origins of other web pages that may use the API, such as "https://app.example.org".
    QStringList allowedOrigins;
    // Must outlive the server. Null: every client may do everything, and there are no routes for users.
    AccessControl* access = nullptr;
    // Names of the dialects to serve besides the native API; unknown names are ignored.
    QStringList dialects = dialectNames();
    // Lets clients delete everything that this node holds with one request. For test clusters.
    bool mayBeCleared = false;
    // Memory limit for all slow clients together. If it is exceeded, the slowest connections are closed.
    qint64 memory = 256 * 1024 * 1024;
    std::function<PeersOutside()> peers;      // for the statistics; may be empty
    std::function<StoreCounters()> store;     // likewise
    std::function<ProcessStats()> process;    // likewise
    std::function<NodeSecurity()> security;   // likewise
    std::function<void(const QString&)> warn; // for the log; may be empty
    // Must outlive the server. Null: faults cannot be injected.
    FaultPort* faults = nullptr;
    // For the statistics; may be empty.
    std::function<std::optional<DiscoveryStats>()> discovery;
    // Must outlive the server. Null: the node keeps no change log.
    ChangeFeed* feed = nullptr;
    // For the metrics; may be empty.
    std::function<std::vector<NamedOutboxStats>()> outboxes;
    // For the statistics; may be empty.
    std::function<std::optional<KafkaStats>()> kafka;
    std::function<std::optional<RedisStats>()> redis;
    std::function<QString()> redisAddress;            // for /health; may be empty, or return an empty text
    std::function<void(MetricWriter&)> writeFindings; // for the metrics; may be empty
    // Must outlive the server. Null: the log cannot be read over HTTP.
    const RecentLog* log = nullptr;
    // The node's clock; must outlive the server. Null: listings of traces do not say what time it is.
    const Clock* clock = nullptr;
};

class HttpServer : public QObject {
    Q_OBJECT
public:
    // node: must outlive the server.
    HttpServer(Node& node, HttpServerOptions options = {}, QObject* parent = nullptr);
    ~HttpServer() override;

    // address: host:port; port 0 picks a free one. Returns Unavailable, with what to do, if it is not
    // available.
    [[nodiscard]] Result<void> listen(const QString& address);
    QString listeningAddress() const;
    // The limit for the memory of all clients, including those of other servers. REQUIRES: listen() has
    // succeeded.
    MemoryBudget& clientMemory();

    // From now on /health answers 503. All other requests are still served.
    void announceStop();
    // See HttpListener::drain. REQUIRES: listen() has succeeded.
    void drain();
    bool hasRequestsInProgress() const;

    // Adds paths to those of the native API and the dialects. Call this before listen(). Objects that the
    // handlers use must outlive the server.
    void add(RouteFamily family);

    // All routes that are served.
    std::vector<RouteFigures> routes() const;

    // Counts the event and sends it to the listeners of the event stream. Call this from the node's observer.
    void announce(const NodeEvent& event);
    // Writes the metrics that GET /metrics shows.
    void writeMetrics(MetricWriter& to, const NodeHealth& node) const;

Q_SIGNALS:
    // A request has called the node, so nextDue() may have changed.
    void nodeTouched();

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
