// SPDX-License-Identifier: GPL-3.0-or-later
// A node's part in the findings: its report, the monitor, and their routes and metrics. On the node's thread.
#pragma once

#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/server/alerts/alert_service.h"
#include "nodecore/server/health/health_monitor.h"
#include "nodecore/server/health/history/history_keeper.h"
#include "nodecore/server/health/member_requests.h"
#include "nodecore/server/health/node_reporter.h"
#include "nodecore/server/health/port_prober.h"
#include "nodecore/server/health/probe_answers.h"

namespace ringmaster {

class AccessControl;
class HttpServer;
class Log;
class MetricWriter;
class Node;

class HealthServices {
public:
    // All must outlive this object.
    struct Ports {
        Node& node;
        Store& store;
        AccessControl& access;
        HttpServer& http; // gets the routes, so it must not listen yet
        const Clock& clock;
        Log& log;
        std::function<NodeSecurity()> security;
        std::function<QJsonObject()> otherPorts; // see ProbeAnswers
        std::function<bool()> isUpgrading;
        std::optional<TlsFiles> tls;
        QString dataFolder; // empty if the store has none
        AlertDelays alertDelays;
    };
    explicit HealthServices(Ports ports);

    void start();
    void writeMetrics(MetricWriter& to) const;

private:
    void complete(NodeReport& report);

    Ports m_ports;
    SystemWorker m_diskWorker;
    SystemWorker m_certificateWorker; // apart, so that a hung data disk delays no request to a member
    PortProber m_prober;
    ProbeAnswers m_probeAnswers;
    NodeReporter m_reporter;
    MemberRequests m_requests;
    HealthMonitor m_monitor;
    AlertService m_alerts;
    HistoryKeeper m_history;
};

} // namespace ringmaster
