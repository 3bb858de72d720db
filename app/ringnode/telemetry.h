// SPDX-License-Identifier: GPL-3.0-or-later
// Sends the log of a ringnode process to syslog and its metrics to Graphite, if its options ask for it. Logs
// when a receiver fails and when it is back. Used on the node's thread.
#pragma once

#include "app/ringnode/options/node_options.h"
#include "nodecore/server/telemetry/outbox.h"

#include <QPointer>
#include <QTimer>

namespace ringmaster {

class Telemetry {
public:
    // The longest time that flush() delays the end of the program.
    static constexpr std::chrono::seconds flushBound{2};

    // Adds a sink to the log, so call this before the log is copied. The log must outlive this object.
    Telemetry(const cli::NodeOptions& options, cli::EventLog& log);

    // Reports the metrics of this host from now on, as long as it exists.
    void observe(NodeHost& host) { m_host = &host; }
    std::vector<NamedOutboxStats> stats() const;
    // Delivers the queued lines. Call this after the last line of the log.
    void flush();

private:
    struct Receiver {
        QByteArray name;
        QString address;
        std::shared_ptr<Outbox> outbox;
        QString problemLogged = {};
        quint64 droppedLogged = 0;
    };

    std::shared_ptr<Outbox> addReceiver(const QByteArray& name, const Destination& destination);
    void reportMetrics(Outbox& graphite, const QByteArray& prefix);
    void logChanges(Receiver& receiver);

    Log& m_log;
    QPointer<NodeHost> m_host;
    std::vector<Receiver> m_receivers;
    QTimer m_graphiteTimer;
    QTimer m_checkTimer;
};

} // namespace ringmaster
