// SPDX-License-Identifier: GPL-3.0-or-later
// Connects a Node with its clock, peer transport, store and HTTP server, and runs it in this thread's event
// loop. A process may contain several hosts.
#pragma once

#include "nodecore/engine/node/node.h"
#include "nodecore/io/peer/transport.h"
#include "nodecore/io/tls/files.h"
#include "nodecore/server/access/access_options.h"
#include "nodecore/server/alerts/alert_delays.h"
#include "nodecore/server/api/http_server.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/discovery/discovery_options.h"
#include "nodecore/server/host/upgrade/restart_hook.h"
#include "nodecore/server/kafka/kafka_options.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>

namespace ringmaster {

class ChangeFeed;

struct NodeHostOptions {
    // httpAddress and peerAddress are the addresses to listen on. The node gets the actual ones, with the
    // assigned port and the advertised host.
    NodeConfig node;
    // The host announced to clients and peers. If it is empty, the host of the listening address is used, or
    // the machine's name for a wildcard (0.0.0.0).
    QString advertisedHost;
    // Whole addresses to announce instead, for mapped ports; each may be empty.
    QString advertisedHttp;
    QString advertisedPeer;
    QString advertisedRedis;
    PeerTransportOptions peers;
    HttpServerOptions http;
    // Turns on TLS on every port. Without TLS the node listens only on loopback addresses, unless `insecure`
    // is set.
    std::optional<TlsFiles> tls;
    bool insecure = false;
    bool servesOwnerOnly = false; // all ports take connections only from this user and root, on this machine
    AccessOptions access;
    // With a registry, a new node founds a cluster only if it finds none there.
    std::optional<DiscoveryOptions> discovery;
    RestartHook restart; // for POST /api/v1/restart; may be empty
    // The folder of the store, in which earlier stores may be set aside; empty if the store has none.
    QString dataFolder;
    // Capacity of the change log (resources/manual/clients/changes.md); 0: the log is off.
    qint64 changeLogBytes = 0;
    // The topic that gets every change (resources/manual/operating/integrations.md). Needs the change log.
    std::optional<KafkaOptions> kafka;
    // Address for Bitacora's Avro protocol; empty: disabled.
    QString avroAddress;
    // Address for clients of Redis; empty: disabled.
    QString redisAddress;
    RespSiblings redisSiblings = RespSiblings::Refuse;
    bool splitsRedisTransactions = false;
    // Allows anybody who can reach the node to inject faults over HTTP (POST /api/v1/faults). For demos and
    // tests.
    bool faultInjection = false;
    AlertDelays alertDelays = {};
};

class NodeHost : public QObject {
    Q_OBJECT
public:
    // Binds the addresses and creates the node, which stays unknown to others until start(). store and log
    // must outlive the host. Errors: Unavailable if an address is not available, Malformed if the
    // configuration is inconsistent or unsafe (see NodeDoors), and those of Node::create if the store does
    // not fit.
    [[nodiscard]] static Result<std::unique_ptr<NodeHost>> create(NodeHostOptions options, Store& store,
                                                                  Log& log);
    // Ends at once and closes all connections.
    ~NodeHost() override;

    void start();
    // Loads the TLS files again, and logs the outcome. The node also does this by itself when they change.
    void reloadTls();
    // Writes the metrics that GET /metrics shows.
    void writeMetrics(MetricWriter& to);
    // Fails /health and leaves the registry, so that clients stop using the node. Requests are still served.
    void announceStop();
    // Closes the ports for clients, and takes no further request on open connections. The node continues to
    // answer requests in progress, and its peers. Ask for the addresses before.
    void drain();
    bool isDrained() const; // no client waits for an answer, and the node has left its registry

    // Closes the links with the peers for good, so that they stop waiting for this node.
    void closeLinks();

    Node& node();
    const Node& node() const;
    const HttpServer& http() const;
    ChangeFeed* feed();          // null if the change log is off; valid as long as the host
    QString httpAddress() const; // the actual address and port
    QString peerAddress() const;
    QString avroAddress() const;  // empty if Avro is disabled
    QString redisAddress() const; // empty if the Redis protocol is disabled
    int linkCount() const;
    // The members of the ring that announce this node's host, including this node.
    int nodesOnThisMachine() const;

Q_SIGNALS:
    // The node serves for the first time.
    void serving();
    // The ring has changed. Emitted during the node's work, so connect to it with a queue.
    void ringChanged();
    // The cluster has removed this node permanently, so it will not serve again.
    void removed();
    // Node::storeVerdict() is no longer Keep. Emitted once.
    void storeRejected();
    // The content of the disk is unknown, so the program must end.
    void storeFailed(const QString& reason);
    // A part of the store cannot be read; the node serves the rest. Emitted once.
    void storeDamaged();
    // The store is damaged in a way that lets the node serve nothing.
    void storeRuined(const QString& reason);
    // See PeerHandler::refused.
    void refused(const QString& address, const ringmaster::Refusal& why);

private:
    class Impl;
    explicit NodeHost(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
