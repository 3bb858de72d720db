// SPDX-License-Identifier: GPL-3.0-or-later
// The window's sentences about the alerts.
#pragma once

#include "nodecore/protocol/alerts/alert_status.h"

#include <QCoreApplication>

namespace ringmaster {

class AlertTexts {
    Q_DECLARE_TR_FUNCTIONS(AlertTexts)
public:
    // "Alerts go to the team's chat; the last one at 03:12." A failure or a silence takes its place.
    static QString lineOf(const AlertStatus& status, const QDateTime& now);
    // Says why the webhook or the heartbeat is not reached; empty if both are.
    static QString failureOf(const AlertStatus& status);
    // "03:12" on the day of `now`, and otherwise with the date. In local time.
    static QString timeOf(const QDateTime& time, const QDateTime& now);
};

} // namespace ringmaster
