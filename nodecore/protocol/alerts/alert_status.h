// SPDX-License-Identifier: GPL-3.0-or-later
// What a node says about the alerts: where they go, and how its own sending fares.
#pragma once

#include "nodecore/protocol/alerts/alert_settings.h"

namespace ringmaster {

// The webhook or the heartbeat.
struct AlertChannel {
    QUrl url = {};           // empty unless an administrator has asked
    QDateTime lastSent = {}; // UTC; invalid: never
    QString problem = {};    // why the last attempt has failed, as part of a sentence; empty if it has not
    friend bool operator==(const AlertChannel&, const AlertChannel&) = default;
};

struct AlertStatus {
    QString node = {};
    bool sends = false;  // the node leads its side of the network
    qint64 revision = 0; // grows with each change of the settings
    std::optional<AlertChannel> webhook = {};
    AlertFormat format = AlertFormat::Slack;
    QString name = {};
    qint64 waiting = 0; // begins and ends that the webhook has not taken yet
    std::optional<AlertChannel> heartbeat = {};
    QDateTime quietUntil = {}; // invalid: no silence now

    // "the team's chat" or "Slack".
    QString receiver() const { return name.isEmpty() ? titleOf(format) : name; }
    friend bool operator==(const AlertStatus&, const AlertStatus&) = default;
};

struct AlertTestResult {
    QString node = {};
    // Nothing: no such URL is set. Otherwise the problem, or an empty text if the receiver has accepted.
    std::optional<QString> webhook = {};
    std::optional<QString> heartbeat = {};

    bool hasPassed() const
    {
        return webhook.value_or(QString()).isEmpty() && heartbeat.value_or(QString()).isEmpty();
    }
};

QJsonObject toJson(const AlertStatus& status);
QJsonObject toJson(const AlertTestResult& result);
// The error says what is wrong with the answer.
std::expected<AlertStatus, QString> alertStatusFrom(const QJsonObject& object);
std::expected<AlertTestResult, QString> alertTestResultFrom(const QJsonObject& object);

} // namespace ringmaster
