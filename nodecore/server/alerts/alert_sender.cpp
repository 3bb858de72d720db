// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_sender.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds alertTestTimeout{4}; // a client waits six seconds

} // namespace

// The pause after a failure is as long as the failures have lasted, so it doubles.
bool AlertSender::Channel::mayTry(MonoTime now) const
{
    if (isBusy)
        return false;
    if (!failsSince || !lastAttempt)
        return true;
    return now - *lastAttempt >= std::min<Duration>(*lastAttempt - *failsSince, longestRetryPause);
}

bool AlertSender::Channel::needsRepeat(MonoTime now) const
{
    return failsSince || !lastAttempt || now - *lastAttempt >= repeatsEvery;
}

AlertSender::AlertSender(AlertOrigin origin, const AlertMemory& memory,
                         std::unique_ptr<AlertTransport> transport, Log& log, AlertDelays delays)
    : m_origin(std::move(origin))
    , m_log(log)
    , m_settings(memory.settings)
    , m_tracker(delays)
    , m_transport(std::move(transport))
{
    m_tracker.restore(memory.open);
    m_queue.add(memory.due, {}, true);
    m_webhook.lastSent = memory.lastSent;
}

void AlertSender::setSettings(const AlertSettings& settings)
{
    const AlertTargets& before = m_settings.targets;
    if (settings.targets.webhook != before.webhook || settings.targets.format != before.format) {
        m_tracker.beginAgain();
        m_queue = {};
        m_webhook = {.name = m_webhook.name};
    }
    if (settings.targets.heartbeat != before.heartbeat)
        m_heartbeat = {.name = m_heartbeat.name};
    m_settings = settings;
}

void AlertSender::takeRound(AlertRound round)
{
    const bool isQuiet = m_settings.quietUntil.isValid() && round.time < m_settings.quietUntil;
    round.isMuted = isQuiet || m_settings.targets.webhook.isEmpty();
    m_leads = round.leads;
    m_queue.add(m_tracker.observe(round), round.now, round.leads);
    sendMessage(round);
    sendHeartbeat(round);
}

void AlertSender::sendMessage(const AlertRound& round)
{
    const AlertTargets& targets = m_settings.targets;
    if (targets.webhook.isEmpty() || !m_webhook.mayTry(round.now))
        return;
    const QList<AlertEvent> events = m_queue.due();
    const QList<Alert> open = m_tracker.confirmed();
    const bool repeats = targets.format == AlertFormat::Alertmanager && m_webhook.needsRepeat(round.now) &&
                         std::ranges::any_of(open, &Alert::isOwn);
    if (events.isEmpty() && !repeats)
        return;
    const AlertRequest request{.url = targets.webhook,
                               .body = alertMessage(targets.format, m_origin, events, open)};
    send(m_webhook, request, round.now, [this, events, time = round.time] {
        m_queue.remove(events);
        if (events.isEmpty())
            return;
        m_webhook.lastSent = time;
        m_log.write({.event = "alerts-sent",
                     .text = u"has sent alerts; begins and ends: {changes}"_s,
                     .fields = {{"changes", events.size()}}});
    });
}

void AlertSender::sendHeartbeat(const AlertRound& round)
{
    const QUrl& url = m_settings.targets.heartbeat;
    if (url.isEmpty() || !round.leads || !m_heartbeat.mayTry(round.now) ||
        !m_heartbeat.needsRepeat(round.now))
        return;
    if (!round.speaksForCluster) {
        noteOutcome(m_heartbeat, u"it is held back while this node is cut off from most members"_s);
        return;
    }
    if (m_webhook.failsSince && round.now - *m_webhook.failsSince >= heartbeatOutlastsWebhook) {
        noteOutcome(m_heartbeat, u"it is held back while the webhook fails"_s);
        return;
    }
    send(m_heartbeat, {.url = url}, round.now, [this, time = round.time] { m_heartbeat.lastSent = time; });
}

void AlertSender::send(Channel& channel, const AlertRequest& request, MonoTime now,
                       std::function<void()> delivered)
{
    channel.isBusy = true;
    channel.lastAttempt = now;
    m_transport->send(
        request, [this, &channel, now, delivered = std::move(delivered)](const QString& problem) {
            if (channel.lastAttempt != now) // The channel has got another URL meanwhile.
                return;
            channel.isBusy = false;
            channel.failsSince =
                problem.isEmpty() ? std::nullopt : std::optional(channel.failsSince.value_or(now));
            noteOutcome(channel, problem);
            if (problem.isEmpty())
                delivered();
        });
}

void AlertSender::noteOutcome(Channel& channel, const QString& problem)
{
    if (problem == channel.problem)
        return;
    channel.problem = problem;
    const QString name = QString::fromLatin1(channel.name);
    LogEntry entry{.event = "alerts-delivered",
                   .text = u"delivers to the {outbox} again"_s,
                   .fields = {{"outbox", name}},
                   .subject = u"the "_s + name};
    if (!problem.isEmpty()) {
        entry.severity = Severity::Warning;
        entry.event = "alerts-undelivered";
        entry.text = u"cannot deliver to the {outbox}, and keeps trying: {why}"_s;
        entry.fields.emplace_back("why", problem);
    }
    m_log.write(entry);
}

void AlertSender::test(const std::function<void(const Result<AlertTestResult>&)>& done)
{
    const AlertTargets& targets = m_settings.targets;
    if (targets.webhook.isEmpty() && targets.heartbeat.isEmpty()) {
        done(failure(ErrorCode::Conflict,
                     u"Alerts are off. An administrator turns them on with \"ringctl alerts set\"."_s));
        return;
    }
    if (m_testRequests > 0) {
        done(failure(ErrorCode::Unavailable, u"Another test of the alerts is under way. Try again."_s));
        return;
    }
    const auto result = std::make_shared<AlertTestResult>(AlertTestResult{.node = m_origin.node});
    const auto sendTest = [&](const QUrl& url, const QByteArray& body, std::optional<QString>& outcome) {
        if (url.isEmpty())
            return;
        ++m_testRequests;
        m_transport->send({.url = url, .body = body, .timeout = alertTestTimeout},
                          [this, result, &outcome, done](const QString& problem) {
                              outcome = problem;
                              if (--m_testRequests == 0)
                                  done(*result);
                          });
    };
    sendTest(targets.webhook, alertTestMessage(targets.format, m_origin), result->webhook);
    sendTest(targets.heartbeat, {}, result->heartbeat);
}

AlertStatus AlertSender::status(const QDateTime& time) const
{
    const auto channelOf = [](const QUrl& url, const Channel& channel) -> std::optional<AlertChannel> {
        if (url.isEmpty())
            return std::nullopt;
        return AlertChannel{.url = url, .lastSent = channel.lastSent, .problem = channel.problem};
    };
    return {.node = m_origin.node,
            .sends = m_leads,
            .revision = m_settings.revision + m_settings.quietRevision,
            .webhook = channelOf(m_settings.targets.webhook, m_webhook),
            .format = m_settings.targets.format,
            .name = m_settings.targets.name,
            .waiting = m_queue.due().size(),
            .heartbeat = channelOf(m_settings.targets.heartbeat, m_heartbeat),
            .quietUntil = time < m_settings.quietUntil ? m_settings.quietUntil : QDateTime()};
}

AlertMemory AlertSender::memory() const
{
    return {.settings = m_settings,
            .open = m_tracker.open(),
            .due = m_queue.due(),
            .lastSent = m_webhook.lastSent};
}

} // namespace ringmaster
