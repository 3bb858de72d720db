// SPDX-License-Identifier: GPL-3.0-or-later
// A node's part in the findings: its report, the monitor, and their routes and metrics. On the node's thread.
#pragma once

#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/server/alerts/alert_service.h"
#include "nodecore/server/health/health_monitor.h"
#include "nodecore/server/health/history/history_keeper.h"
#include "nodecore/server/health/member_requests.h"
#include "nodecore/server/health/node_reporter.h"

namespace ringmaster {

class HttpServer;
class Log;
class MetricWriter;
class Node;

class HealthServices {
public:
    // All must outlive this object.
    struct Ports {
        Node& node;
        HttpServer& http; // gets the routes, so it must not listen yet
        const Clock& clock;
        Log& log;
        std::function<NodeSecurity()> security;
        std::optional<TlsFiles> tls;
        QString dataFolder; // empty if the store has none
        AlertDelays alertDelays;
    };
    explicit HealthServices(Ports ports);

    void start();
    void writeMetrics(MetricWriter& to) const;

private:
    Ports m_ports;
    SystemWorker m_diskWorker;
    SystemWorker m_certificateWorker; // apart, so that a hung data disk delays no request to a member
    NodeReporter m_reporter;
    MemberRequests m_requests;
    HealthMonitor m_monitor;
    AlertService m_alerts;
    HistoryKeeper m_history;
};

} // namespace ringmaster
