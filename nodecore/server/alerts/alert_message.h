// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON bodies for Slack's and Mattermost's incoming webhooks, and for Alertmanager's API v2. Pure.
#pragma once

#include "nodecore/protocol/alerts/alert_settings.h"
#include "nodecore/server/alerts/alert.h"

namespace ringmaster {

struct AlertOrigin {
    QString cluster;
    QString node;
};

// open: the alerts that hold after the events. A chat gets all events as one message of bounded size.
// expiry: when Alertmanager ends an open alert that nobody has repeated.
QByteArray alertMessage(const AlertTargets& targets, const AlertOrigin& origin,
                        const QList<AlertEvent>& events, const QList<Alert>& open, const QDateTime& expiry);
QByteArray alertTestMessage(const AlertTargets& targets, const AlertOrigin& origin, const QDateTime& expiry);

} // namespace ringmaster
