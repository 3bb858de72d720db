// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON bodies for Slack's and Mattermost's incoming webhooks, and for Alertmanager's API v2. Pure.
#pragma once

#include "nodecore/protocol/words/alert_words.h"
#include "nodecore/server/alerts/alert.h"

namespace ringmaster {

struct AlertOrigin {
    QString cluster;
    QString node;
};

// open: the alerts that hold after the events. A chat gets all events as one message of bounded size.
QByteArray alertMessage(AlertFormat format, const AlertOrigin& origin, const QList<AlertEvent>& events,
                        const QList<Alert>& open);
QByteArray alertTestMessage(AlertFormat format, const AlertOrigin& origin);

} // namespace ringmaster
