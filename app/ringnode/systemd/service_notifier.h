// SPDX-License-Identifier: GPL-3.0-or-later
// Tells systemd how a service is doing (sd_notify(3)): READY, STATUS, WATCHDOG and STOPPING. Does nothing
// unless systemd has set NOTIFY_SOCKET. Leaves the environment as it is, so a process that executes itself
// again remains the same service.
#pragma once

#include <QDeadlineTimer>
#include <QTimer>

#include <chrono>
#include <functional>

namespace ringmaster::cli {

bool isRunBySystemd();
// Sends assignments such as "READY=1", one on each line. The protocol is one datagram, so this needs no
// libsystemd. Any thread may call it. Ignores errors.
void notifySystemd(const QByteArray& assignments);

struct ServiceStatus {
    bool isServing = false;
    QString text; // for "systemctl status"
};

// Belongs to the thread whose event loop the watchdog supervises.
class ServiceNotifier {
public:
    // Calls `status` from the event loop, at least once a second until the notifier is destroyed, and feeds
    // the watchdog each time. Reports READY as soon as the service serves, or else after `readyWithin`: a
    // node may wait for other nodes, which systemd or an operator starts only after this one is ready.
    ServiceNotifier(std::function<ServiceStatus()> status, std::chrono::milliseconds readyWithin);

    // Reports STOPPING. systemd then expects the process to end, so do not call this before an exec().
    void reportStopping();

private:
    void report();

    std::function<ServiceStatus()> m_status;
    QDeadlineTimer m_readyDeadline;
    QTimer m_timer;
    QString m_reportedText;
    bool m_isReady = false;
};

} // namespace ringmaster::cli
