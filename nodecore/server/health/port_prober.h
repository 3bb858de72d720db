// SPDX-License-Identifier: GPL-3.0-or-later
// Tries the members' ports as a client would. Each try has a new connection, because a firewall lets
// established ones go on. On the node's thread.
#pragma once

#include "nodecore/engine/node/node_view.h"
#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/protocol/health/node_report.h"

#include <QElapsedTimer>
#include <QTimer>

#include <map>

namespace ringmaster {

class ClusterSight;
class Worker;

// Returns the members that view.self must try. Each one that serves has one prober: the next by name on
// another host, whose connections pass the firewall; else the next; else the member itself.
std::vector<Member> membersToProbe(const MembersView& view);

class PortProber : public QObject {
public:
    // cluster must outlive the prober. ownAddress: where this node listens for HTTP, because its advertised
    // address may work only from outside. worker: reads the certificates; its calls must end with the prober.
    PortProber(const ClusterSight& cluster, std::function<QString()> ownAddress, std::optional<TlsFiles> tls,
               Worker& worker);

    // Begins a round, unless the last one has begun less than `age` ago.
    void probeAfter(std::chrono::milliseconds age);
    // Calls `then` when probes() is fresh, perhaps at once, and after a second at the latest.
    void refresh(std::function<void()> then);
    QList<PortProbe> probes() const;

private:
    struct Port {
        PortProbe latest;
        QElapsedTimer sinceFirstFailure = {};
        bool isOutstanding = false;
        bool hasClients = false; // by its node's word
    };
    using PortName = std::pair<QString, QString>; // the node, and a name of client_port

    bool begin(const PortName& name, const QString& address);
    void probeHttp(const QString& node, const Result<SharedCredentials>& credentials);
    void takeHttp(const QString& node, const NodeResult& result, const SharedCredentials& credentials);
    void probeOther(const PortName& name, const SharedCredentials& credentials);
    void take(const PortName& name, const std::optional<NodeFailure>& failure);
    void forget(const std::function<bool(const PortName&)>& condition);
    QUrl urlOf(const PortName& name) const;
    bool isIdle() const;
    void endWaits();

    const ClusterSight& m_cluster;
    std::function<QString()> m_ownAddress;
    std::optional<TlsFiles> m_tls;
    Worker& m_worker;
    std::map<PortName, Port> m_ports;
    QElapsedTimer m_sinceRound;
    std::vector<std::function<void()>> m_waiting;
    QTimer m_patience;
};

} // namespace ringmaster
