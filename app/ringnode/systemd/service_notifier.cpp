// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/systemd/service_notifier.h"

#include "nodecore/io/os/sockets.h"

#include <unistd.h>

namespace ringmaster::cli {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds intervalUntilReady{50};
constexpr milliseconds longestInterval{1000};

// A quarter of the watchdog's time, so that one late turn of the event loop does no harm.
milliseconds intervalWhenReady()
{
    // See sd_watchdog_enabled(3).
    const quint64 watchdogUs = qgetenv("WATCHDOG_USEC").toULongLong();
    const QByteArray watched = qgetenv("WATCHDOG_PID");
    if (watchdogUs == 0 || (!watched.isEmpty() && watched.toLongLong() != ::getpid()))
        return longestInterval;
    return std::clamp(milliseconds(watchdogUs / 4000), intervalUntilReady, longestInterval);
}

} // namespace

bool isRunBySystemd()
{
    return !qEnvironmentVariableIsEmpty("NOTIFY_SOCKET");
}

void notifySystemd(const QByteArray& assignments)
{
    sendLocalDatagram(qgetenv("NOTIFY_SOCKET"), assignments);
}

ServiceNotifier::ServiceNotifier(std::function<ServiceStatus()> status, milliseconds readyWithin)
    : m_status(std::move(status))
    , m_readyDeadline(readyWithin)
{
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { report(); });
    if (isRunBySystemd())
        m_timer.start(intervalUntilReady);
}

void ServiceNotifier::reportStopping()
{
    m_timer.stop();
    notifySystemd("STOPPING=1");
}

void ServiceNotifier::report()
{
    const ServiceStatus status = m_status();
    QByteArray message = "WATCHDOG=1";
    // The text may quote a peer. A line feed in it would start another assignment.
    if (std::exchange(m_reportedText, status.text) != status.text)
        message += "\nSTATUS=" + status.text.simplified().toUtf8();
    if (!m_isReady && (status.isServing || m_readyDeadline.hasExpired())) {
        m_isReady = true;
        message += "\nREADY=1";
        m_timer.setInterval(intervalWhenReady());
    }
    notifySystemd(message);
}

} // namespace ringmaster::cli
