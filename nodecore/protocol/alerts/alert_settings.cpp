// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/alerts/alert_settings.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView alertmanagerPath("/api/v2/alerts");
constexpr QLatin1StringView webhookPauseField("webhook_paused_until");
constexpr QLatin1StringView heartbeatPauseField("heartbeat_paused_until");
constexpr QLatin1StringView pauseRevisionField("pause_revision");

std::unexpected<Error> refusedAlertChange(const QString& why)
{
    return failure(ErrorCode::Malformed, why + u" Nothing was changed."_s);
}

Result<QUrl> alertUrlFrom(const QString& typed, const QString& owner)
{
    const QString text = typed.trimmed();
    if (text.isEmpty())
        return QUrl();
    const QUrl url(text, QUrl::StrictMode);
    const bool isHttp = url.scheme() == "https"_L1 || url.scheme() == "http"_L1;
    if (!url.isValid() || !isHttp || url.host().isEmpty())
        return refusedAlertChange(
            u"The URL of the %1 must begin with https:// or http://, name a host, and have no spaces."_s.arg(
                owner));
    if (url.toEncoded().size() > maxAlertUrlLength - alertmanagerPath.size())
        return refusedAlertChange(u"The URL of the %1 is too long."_s.arg(owner));
    return url;
}

Result<AlertTargets> withChangedWebhook(AlertTargets targets, const AlertChange& change)
{
    const Result<QUrl> url = change.webhook ? alertUrlFrom(*change.webhook, u"webhook"_s) : targets.webhook;
    if (!url)
        return std::unexpected(url.error());
    const bool isNew = change.webhook || change.format.value_or(targets.format) != targets.format;
    if (*url != targets.webhook)
        targets = {.webhook = *url, .format = alertFormatOf(*url), .heartbeat = targets.heartbeat};
    targets.format = change.format.value_or(targets.format);
    targets.name = change.name.value_or(targets.name).simplified();
    if (targets.webhook.isEmpty() && (change.format || !targets.name.isEmpty()))
        return refusedAlertChange(u"A format and a name belong to a webhook. Give its URL too."_s);
    if (targets.name.size() > maxAlertNameLength)
        return refusedAlertChange(u"The name has more than %1 characters."_s.arg(maxAlertNameLength));
    if (targets.name.contains("://"_L1))
        return refusedAlertChange(u"Every reader sees the name, so it must not be a URL."_s);
    if (targets.format == AlertFormat::Alertmanager && isNew) {
        const QString path = targets.webhook.adjusted(QUrl::StripTrailingSlash).path(QUrl::FullyEncoded);
        const QString prefix = path.size() > 1 ? path : QString();
        targets.webhook.setPath(path.endsWith("/alerts"_L1) ? path : QString(prefix + alertmanagerPath),
                                QUrl::TolerantMode);
    }
    return targets;
}

} // namespace

void AlertSettings::merge(const AlertSettings& other)
{
    if (other.revision > revision) {
        targets = other.targets;
        revision = other.revision;
    }
    if (other.quietRevision > quietRevision) {
        quietUntil = other.quietUntil;
        quietRevision = other.quietRevision;
    }
    if (other.pauseRevision > pauseRevision) {
        pauses = other.pauses;
        pauseRevision = other.pauseRevision;
    }
    if (other.dismissedRevision > dismissedRevision) {
        dismissed = other.dismissed;
        dismissedRevision = other.dismissedRevision;
    }
}

AlertFormat alertFormatOf(const QUrl& webhook)
{
    constexpr int alertmanagerPort = 9093;
    const QString path = webhook.adjusted(QUrl::StripTrailingSlash).path();
    if (path.endsWith(alertmanagerPath) || path == "/alertmanager"_L1 || webhook.port() == alertmanagerPort)
        return AlertFormat::Alertmanager;
    return path.contains("/hooks/"_L1) ? AlertFormat::Mattermost : AlertFormat::Slack;
}

bool isOfSlack(const QUrl& webhook)
{
    return webhook.host() == "hooks.slack.com"_L1 || webhook.path().startsWith("/services/T"_L1);
}

QString titleOf(AlertFormat format)
{
    const QString word = textOf(format);
    return word.first(1).toUpper() + word.sliced(1);
}

Result<AlertTargets> changedTargets(AlertTargets targets, const AlertChange& change)
{
    if (change.heartbeat) {
        const Result<QUrl> url = alertUrlFrom(*change.heartbeat, u"heartbeat"_s);
        if (!url)
            return std::unexpected(url.error());
        targets.heartbeat = *url;
    }
    return withChangedWebhook(std::move(targets), change);
}

QJsonObject toJson(const AlertChange& change)
{
    QJsonObject object;
    if (change.webhook)
        object.insert(alert_word::webhookUrl, *change.webhook);
    if (change.format)
        object.insert(alert_word::format, textOf(*change.format));
    if (change.name)
        object.insert(field::name, *change.name);
    if (change.heartbeat)
        object.insert(alert_word::heartbeatUrl, *change.heartbeat);
    return object;
}

Result<AlertChange> alertChangeFrom(const QByteArray& body)
{
    const auto object = bodyObject(body);
    if (!object)
        return refusedAlertChange(u"The body cannot be used: %1."_s.arg(object.error()));
    JsonReader from(*object, JsonSource::Request);
    QStringList formats;
    for (const auto& each : wordsOf<AlertFormat>)
        formats.append(each.word);
    const AlertChange change{
        .webhook = from.text(alert_word::webhookUrl),
        .format = valueOf<AlertFormat>(from.oneOf(alert_word::format, formats).value_or(QString())),
        .name = from.text(field::name),
        .heartbeat = from.text(alert_word::heartbeatUrl)};
    if (const std::optional<QString> problem = from.problem())
        return refusedAlertChange(u"The body cannot be used: %1."_s.arg(*problem));
    return change;
}

QJsonObject toJson(const AlertSettings& settings)
{
    QJsonObject object{{alert_word::webhookUrl, settings.targets.webhook.toString(QUrl::FullyEncoded)},
                       {alert_word::format, textOf(settings.targets.format)},
                       {field::name, settings.targets.name},
                       {alert_word::heartbeatUrl, settings.targets.heartbeat.toString(QUrl::FullyEncoded)},
                       {alert_word::revision, settings.revision},
                       {alert_word::quietRevision, settings.quietRevision},
                       {alert_word::dismissed, settings.dismissed.join(u',')},
                       {alert_word::dismissedRevision, settings.dismissedRevision},
                       {pauseRevisionField, settings.pauseRevision}};
    setAlertTime(object, webhookPauseField, settings.pauses.webhook);
    setAlertTime(object, heartbeatPauseField, settings.pauses.heartbeat);
    setAlertTime(object, alert_word::quietUntil, settings.quietUntil);
    return object;
}

std::optional<AlertSettings> alertSettingsFrom(const QJsonObject& object)
{
    JsonReader from(object, JsonSource::Answer);
    from.require(alert_word::revision);
    const AlertSettings settings{
        .targets = {.webhook = QUrl(from.textOr(alert_word::webhookUrl, maxAlertUrlLength, {})),
                    .format = from.word<AlertFormat>(alert_word::format).value().value_or(AlertFormat::Slack),
                    .name = from.textOr(field::name, maxAlertNameLength, {}),
                    .heartbeat = QUrl(from.textOr(alert_word::heartbeatUrl, maxAlertUrlLength, {}))},
        .revision = from.integerOr(alert_word::revision, 0),
        .quietUntil = alertTimeFrom(from, alert_word::quietUntil),
        .quietRevision = from.integerOr(alert_word::quietRevision, 0),
        .pauses = {.webhook = alertTimeFrom(from, webhookPauseField),
                   .heartbeat = alertTimeFrom(from, heartbeatPauseField)},
        .pauseRevision = from.integerOr(pauseRevisionField, 0),
        .dismissed =
            from.textOr(alert_word::dismissed, maxAlertUrlLength, {}).split(u',', Qt::SkipEmptyParts),
        .dismissedRevision = from.integerOr(alert_word::dismissedRevision, 0)};
    return from.problem() ? std::nullopt : std::optional(settings);
}

void setAlertTime(QJsonObject& object, QLatin1StringView name, const QDateTime& time)
{
    if (time.isValid())
        object.insert(name, time.toUTC().toString(Qt::ISODate));
}

QDateTime alertTimeFrom(JsonReader& from, QLatin1StringView name)
{
    return QDateTime::fromString(from.textOr(name, maxWordLength, {}), Qt::ISODate);
}

} // namespace ringmaster
