// SPDX-License-Identifier: GPL-3.0-or-later
// The alerts of one node: its copy of their settings, its sender, and its file. On the node's thread.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/server/alerts/alert_file.h"
#include "nodecore/server/alerts/alert_sender.h"
#include "nodecore/server/alerts/settings_cache.h"

namespace ringmaster {

class Node;

class AlertService {
public:
    // The references must outlive the service. dataFolder: empty for a node without files.
    AlertService(Node& node, const Clock& clock, Log& log, const QString& dataFolder, AlertDelays delays);

    // Call this after each round of the HealthMonitor. The service fills in the times.
    void takeRound(AlertRound round);

    AlertSettingsCache& settings() { return m_settings; }
    AlertSender& sender() { return m_sender; }
    QDateTime time() const; // now, in UTC

private:
    void passRound();
    void sharePause(const QUrl& url, const QDateTime& until);

    const Clock& m_clock;
    std::optional<AlertRound> m_round; // waits for the settings
    AlertFile m_file;
    AlertSender m_sender;
    AlertSettingsCache m_settings;
};

} // namespace ringmaster
