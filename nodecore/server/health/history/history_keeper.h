// SPDX-License-Identifier: GPL-3.0-or-later
// Records the findings that this node learns and its figures for a week, and serves them. On the node's
// thread. It needs no other member, and works from memory while its disk takes no writes.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/server/health/history/cached_answer.h"
#include "nodecore/server/health/history/history_file.h"
#include "nodecore/server/health/history/minute_meter.h"
#include "nodecore/server/http/routing/route.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace ringmaster {

class HealthMonitor;
class NodeReporter;

class HistoryKeeper {
public:
    // The references must outlive the keeper.
    struct Ports {
        const NodeHealth& node;
        HealthMonitor& monitor;
        NodeReporter& reporter;
        Log& log;
        QString dataFolder; // empty: the history ends with the process
    };

    // Reads the file, and tells the monitor which findings held before this start.
    explicit HistoryKeeper(const Ports& ports);
    ~HistoryKeeper();
    Q_DISABLE_COPY_MOVE(HistoryKeeper)

    // The keeper must outlive the requests to this route.
    RouteFamily routes();

private:
    NodeFigures totals() const;
    void takeFindings();
    void endMinute();
    void awaitMinute();
    void show(const ApiRequest& request, const HttpReply& reply);

    Ports m_ports;
    Week m_week;
    MinuteMeter m_meter;
    std::unique_ptr<HistoryFile> m_file; // null without a data folder
    // A node that has just started misses members that it has not met yet.
    QDeadlineTimer m_settling{std::chrono::seconds(8)};
    QTimer m_minute;
    CachedAnswer m_withFigures;
    CachedAnswer m_withoutFigures;
};

} // namespace ringmaster
