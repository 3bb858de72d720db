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
    static constexpr std::chrono::seconds alertmanagerKeeps{300};
    static constexpr std::chrono::seconds longestRetryPause{30};
    // When messages have failed for this long, the heartbeat stops, so that its receiver tells somebody.
    static constexpr std::chrono::minutes heartbeatOutlastsWebhook{5};

    struct Ports {
        std::unique_ptr<AlertTransport> transport;
        Log& log;                        // must outlive the sender
        std::function<QDateTime()> time; // now, in UTC
        // A receiver has asked for a pause, which the other nodes must get with their settings.
        std::function<void(const QUrl& url, const QDateTime& until)> sharePause;
    };

    AlertSender(AlertOrigin origin, const AlertMemory& memory, Ports ports, AlertDelays delays = {});

    void setSettings(const AlertSettings& settings);
    // The sender decides round.isMuted by itself.
    void takeRound(AlertRound round);
    // Sends a test message and a heartbeat, also during a silence, but not during a receiver's pause. Fails
    // with Conflict if neither has a URL, and with Unavailable during another test.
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
        QDateTime pausedUntil = {}; // as this node was told
        qint64 secondsAhead = 0;    // of the receiver's clock

        bool mayTry(MonoTime now) const;
        bool needsRepeat(MonoTime now) const;
    };

    // Returns an invalid time if the receiver may get a request now.
    QDateTime endOfPause(const Channel& channel) const;
    QDateTime expiryOfOpenAlerts() const;
    void transmit(Channel& channel, const AlertRequest& request,
                  std::function<void(const QString& problem)> done);
    void sendMessage(const AlertRound& round);
    void sendHeartbeat(const AlertRound& round);
    void send(Channel& channel, const AlertRequest& request, MonoTime now, std::function<void()> delivered);
    void noteOutcome(Channel& channel, const QString& problem);

    AlertOrigin m_origin;
    AlertSettings m_settings;
    AlertTracker m_tracker;
    AlertQueue m_queue;
    Channel m_webhook{.name = "webhook"};
    Channel m_heartbeat{.name = "heartbeat"};
    bool m_leads = false;
    int m_testRequests = 0;
    Ports m_ports; // last, because the transport's callbacks use the other members
};

} // namespace ringmaster
