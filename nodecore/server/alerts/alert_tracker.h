// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when an alert begins and ends. Pure. Every node runs one, so that any of them can take the lead.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/server/alerts/alert.h"
#include "nodecore/server/alerts/alert_delays.h"

#include <chrono>
#include <map>
#include <optional>

namespace ringmaster {

struct AlertRound {
    QList<Finding> findings;
    MonoTime now = {};
    QDateTime time = {}; // UTC
    bool leads = false;
    bool speaksForCluster = true; // see the function of this name
    bool isMuted = false;         // no alert begins or worsens
};

class AlertTracker {
public:
    // An alert that has ended twice, and begins again within flapMemory, ends only after flapEndsAfter.
    static constexpr std::chrono::minutes flapMemory{30};
    static constexpr std::chrono::minutes flapEndsAfter{10};

    explicit AlertTracker(AlertDelays delays = {})
        : m_delays(delays)
    {}

    QList<AlertEvent> observe(const AlertRound& round);

    // The alerts that have begun and not ended.
    QList<Alert> open() const;
    // The same without those from restore() that no round has shown yet.
    QList<Alert> confirmed() const;
    // Takes the alerts that were open before the node's start.
    void restore(const QList<Alert>& alerts);
    // For another receiver: what still holds begins again in the next round.
    void beginAgain();

private:
    struct Entry {
        Alert alert;
        bool isOpen = false;
        bool isConfirmed = true;
        Duration held{0};
        Duration absent{0};
        Duration worse{0}; // than it was announced; better times take a little off
        int recentEnds = 0;
    };
    using Entries = std::map<std::pair<QString, QString>, Entry>; // by code and subject

    void ripenTogether(const Finding& finding, Duration elapsed);
    std::optional<AlertTurn> takePresence(Entry& entry, const Finding& finding, Duration elapsed,
                                          const AlertRound& round) const;
    std::optional<AlertTurn> takeAbsence(Entry& entry, Duration elapsed) const;

    AlertDelays m_delays;
    Entries m_entries;
    std::optional<MonoTime> m_lastRound;
};

} // namespace ringmaster
