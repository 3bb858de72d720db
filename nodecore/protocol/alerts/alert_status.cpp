// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/alerts/alert_status.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

constexpr qsizetype maxAlertProblemLength = 1000;

QJsonObject alertChannelJson(const AlertChannel& channel)
{
    QJsonObject object;
    if (!channel.url.isEmpty())
        object.insert(alert_word::url, channel.url.toString(QUrl::FullyEncoded));
    setAlertTime(object, alert_word::lastSent, channel.lastSent);
    if (!channel.problem.isEmpty())
        object.insert(alert_word::problem, channel.problem);
    return object;
}

AlertChannel alertChannelFrom(JsonReader& from)
{
    return {.url = QUrl(from.textOr(alert_word::url, maxAlertUrlLength, {})),
            .lastSent = alertTimeFrom(from, alert_word::lastSent),
            .problem = from.textOr(alert_word::problem, maxAlertProblemLength, {})};
}

void setTestOutcome(QJsonObject& object, QLatin1StringView name, const std::optional<QString>& problem)
{
    if (!problem)
        return;
    QJsonObject outcome{{alert_word::delivered, problem->isEmpty()}};
    if (!problem->isEmpty())
        outcome.insert(alert_word::problem, *problem);
    object.insert(name, outcome);
}

std::optional<QString> testOutcomeFrom(JsonReader& from, QLatin1StringView name)
{
    const std::optional<QJsonObject> outcome = from.object(name);
    if (!outcome)
        return std::nullopt;
    return outcome->value(alert_word::problem).toString().left(maxAlertProblemLength);
}

} // namespace

QJsonObject toJson(const AlertStatus& status)
{
    QJsonObject object{{field::node, status.node},
                       {alert_word::sends, status.sends},
                       {alert_word::revision, status.revision}};
    if (status.webhook) {
        QJsonObject webhook = alertChannelJson(*status.webhook);
        webhook.insert(alert_word::format, textOf(status.format));
        webhook.insert(field::name, status.name);
        webhook.insert(alert_word::waiting, status.waiting);
        object.insert(alert_word::webhook, webhook);
    }
    if (status.heartbeat)
        object.insert(alert_word::heartbeat, alertChannelJson(*status.heartbeat));
    setAlertTime(object, alert_word::quietUntil, status.quietUntil);
    return object;
}

std::expected<AlertStatus, QString> alertStatusFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    JsonReader webhook(from.child(alert_word::webhook), JsonSource::Answer, alert_word::webhook);
    JsonReader heartbeat(from.child(alert_word::heartbeat), JsonSource::Answer, alert_word::heartbeat);
    AlertStatus status{.node = from.requiredText(field::node, maxNameLength),
                       .sends = from.flagOr(alert_word::sends, false),
                       .revision = from.integerOr(alert_word::revision, 0),
                       .format =
                           webhook.word<AlertFormat>(alert_word::format).value().value_or(AlertFormat::Slack),
                       .name = webhook.textOr(field::name, maxAlertNameLength, {}),
                       .waiting = webhook.integerOr(alert_word::waiting, 0),
                       .quietUntil = alertTimeFrom(from, alert_word::quietUntil)};
    if (from.has(alert_word::webhook))
        status.webhook = alertChannelFrom(webhook);
    if (from.has(alert_word::heartbeat))
        status.heartbeat = alertChannelFrom(heartbeat);
    for (const JsonReader* part : {&webhook, &heartbeat}) {
        if (const std::optional<QString> problem = part->problem())
            from.fail(*problem);
    }
    return finished(from, status);
}

QJsonObject toJson(const AlertTestResult& result)
{
    QJsonObject object{{field::node, result.node}};
    setTestOutcome(object, alert_word::webhook, result.webhook);
    setTestOutcome(object, alert_word::heartbeat, result.heartbeat);
    return object;
}

std::expected<AlertTestResult, QString> alertTestResultFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    const AlertTestResult result{.node = from.requiredText(field::node, maxNameLength),
                                 .webhook = testOutcomeFrom(from, alert_word::webhook),
                                 .heartbeat = testOutcomeFrom(from, alert_word::heartbeat)};
    return finished(from, result);
}

} // namespace ringmaster
