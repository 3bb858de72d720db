// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the rounds of findings into messages and heartbeats. It has at most one request of each under way,
// and tries again in later rounds. On the node's thread.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/protocol/alerts/alert_status.h"
#include "nodecore/server/alerts/alert_message.h"
#include "nodecore/server/alerts/alert_queue.h"
#include "nodecore/server/alerts/alert_tracker.h"
#include "nodecore/server/alerts/alert_transport.h"

namespace ringmaster {

// What a sender needs after a restart.
struct AlertMemory {
    AlertSettings settings = {};
    QList<Alert> open = {};
    QList<AlertEvent> due = {};
    QDateTime lastSent = {};
};

class AlertSender {
public:
    // For heartbeats, and for the open alerts that Alertmanager would forget.
    static constexpr std::chrono::seconds repeatsEvery{55};
    static constexpr std::chrono::seconds longestRetryPause{30};
    // When messages have failed for this long, the heartbeat stops, so that its receiver tells somebody.
    static constexpr std::chrono::minutes heartbeatOutlastsWebhook{5};

    // log must outlive the sender.
    AlertSender(AlertOrigin origin, const AlertMemory& memory, std::unique_ptr<AlertTransport> transport,
                Log& log, AlertDelays delays = {});

    void setSettings(const AlertSettings& settings);
    // The sender decides round.isMuted by itself.
    void takeRound(AlertRound round);
    // Sends a test message and a heartbeat, also during a silence. Fails with Conflict if neither has a URL,
    // and with Unavailable during another test.
    void test(const std::function<void(const Result<AlertTestResult>&)>& done);

    // With the URLs. time: now, in UTC.
    AlertStatus status(const QDateTime& time) const;
    AlertMemory memory() const;

private:
    struct Channel {
        const char* name = "";
        bool isBusy = false;
        std::optional<MonoTime> lastAttempt = {};
        std::optional<MonoTime> failsSince = {};
        QString problem = {};
        QDateTime lastSent = {};

        bool mayTry(MonoTime now) const;
        bool needsRepeat(MonoTime now) const;
    };

    void sendMessage(const AlertRound& round);
    void sendHeartbeat(const AlertRound& round);
    void send(Channel& channel, const AlertRequest& request, MonoTime now, std::function<void()> delivered);
    void noteOutcome(Channel& channel, const QString& problem);

    AlertOrigin m_origin;
    Log& m_log;
    AlertSettings m_settings;
    AlertTracker m_tracker;
    AlertQueue m_queue;
    Channel m_webhook{.name = "webhook"};
    Channel m_heartbeat{.name = "heartbeat"};
    bool m_leads = false;
    int m_testRequests = 0;
    std::unique_ptr<AlertTransport> m_transport; // last, because its callbacks use the other members
};

} // namespace ringmaster
