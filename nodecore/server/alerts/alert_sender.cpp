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

AlertSender::AlertSender(AlertOrigin origin, const AlertMemory& memory, Ports ports, AlertDelays delays)
    : m_origin(std::move(origin))
    , m_settings(memory.settings)
    , m_tracker(delays)
    , m_ports(std::move(ports))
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
        const bool isSame = settings.targets.webhook == before.webhook;
        m_webhook = {.name = m_webhook.name, .pausedUntil = isSame ? m_webhook.pausedUntil : QDateTime()};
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
    const bool isPaused = endOfPause(m_webhook).isValid();
    if (isPaused)
        m_queue.keep(round.now);
    m_queue.add(m_tracker.observe(round), round.now, round.leads);
    if (!isPaused)
        sendMessage(round);
    if (!endOfPause(m_heartbeat).isValid())
        sendHeartbeat(round);
}

// A pause that is too long comes from a wrong clock.
QDateTime AlertSender::endOfPause(const Channel& channel) const
{
    const AlertPauses& shared = m_settings.pauses;
    const QDateTime time = m_ports.time();
    for (const QDateTime& end :
         {channel.pausedUntil, &channel == &m_webhook ? shared.webhook : shared.heartbeat}) {
        if (time < end && end <= time.addSecs(longestAlertPause.count() + 60))
            return end;
    }
    return {};
}

// Alertmanager compares this time with its own clock.
QDateTime AlertSender::expiryOfOpenAlerts() const
{
    return m_ports.time().addSecs(alertmanagerKeeps.count() + std::max<qint64>(m_webhook.secondsAhead, 0));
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
                               .body = alertMessage(targets, m_origin, events, open, expiryOfOpenAlerts())};
    send(m_webhook, request, round.now, [this, events, time = round.time] {
        m_queue.remove(events);
        if (events.isEmpty())
            return;
        m_webhook.lastSent = time;
        m_ports.log.write({.event = "alerts-sent",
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

void AlertSender::transmit(Channel& channel, const AlertRequest& request,
                           std::function<void(const QString& problem)> done)
{
    m_ports.transport->send(
        request, [this, &channel, url = request.url, done = std::move(done)](const AlertOutcome& outcome) {
            const AlertTargets& targets = m_settings.targets;
            if (url == (&channel == &m_webhook ? targets.webhook : targets.heartbeat)) {
                const QDateTime time = m_ports.time();
                if (outcome.receiversTime.isValid())
                    channel.secondsAhead = time.secsTo(outcome.receiversTime);
                if (outcome.pause.count() > 0) {
                    channel.pausedUntil = time.addSecs(outcome.pause.count() + 1); // the time is rounded down
                    m_ports.sharePause(url, channel.pausedUntil);
                }
            }
            done(outcome.problem);
        });
}

void AlertSender::send(Channel& channel, const AlertRequest& request, MonoTime now,
                       std::function<void()> delivered)
{
    channel.isBusy = true;
    channel.lastAttempt = now;
    transmit(channel, request,
             [this, &channel, now, delivered = std::move(delivered)](const QString& problem) {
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
    m_ports.log.write(entry);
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
    const auto countDown = [this, result, done] {
        if (--m_testRequests == 0)
            done(*result);
    };
    const auto sendTest = [&](Channel& channel, const QUrl& url, const QByteArray& body,
                              std::optional<QString>& outcome) {
        if (url.isEmpty())
            return;
        if (const QDateTime end = endOfPause(channel); end.isValid()) {
            outcome =
                u"the receiver has asked for a pause until "_s + end.toUTC().toString(u"HH:mm:ss 'UTC'");
            return;
        }
        ++m_testRequests;
        transmit(channel, {.url = url, .body = body, .timeout = alertTestTimeout},
                 [&outcome, countDown](const QString& problem) {
                     outcome = problem;
                     countDown();
                 });
    };
    ++m_testRequests;
    sendTest(m_webhook, targets.webhook, alertTestMessage(targets, m_origin, expiryOfOpenAlerts()),
             result->webhook);
    sendTest(m_heartbeat, targets.heartbeat, {}, result->heartbeat);
    countDown();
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
