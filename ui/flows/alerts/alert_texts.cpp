// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/alerts/alert_texts.h"

#include "ui/session/words.h"

#include <QLocale>

namespace ringmaster {

QString AlertTexts::lineOf(const AlertStatus& status, const QDateTime& now)
{
    if (QString failure = failureOf(status); !failure.isEmpty())
        return failure;
    if (!status.webhook)
        return status.heartbeat ? tr("Only a heartbeat is sent, and no alerts.") : tr("No alerts are sent.");
    const QString receiver = visibleText(status.receiver());
    if (status.quietUntil.isValid())
        return tr("Alerts to %1 are silenced until %2.").arg(receiver, timeOf(status.quietUntil, now));
    if (!status.webhook->lastSent.isValid())
        return tr("Alerts go to %1.").arg(receiver);
    return tr("Alerts go to %1; the last one at %2.").arg(receiver, timeOf(status.webhook->lastSent, now));
}

QString AlertTexts::failureOf(const AlertStatus& status)
{
    if (status.webhook && !status.webhook->problem.isEmpty())
        return tr("Alerts do not reach %1: %2.")
            .arg(visibleText(status.receiver()), visibleText(status.webhook->problem));
    if (status.heartbeat && !status.heartbeat->problem.isEmpty())
        return tr("The heartbeat fails: %1.").arg(visibleText(status.heartbeat->problem));
    return {};
}

QString AlertTexts::timeOf(const QDateTime& time, const QDateTime& now)
{
    const QDateTime local = time.toLocalTime();
    const bool isToday = local.date() == now.toLocalTime().date();
    return QLocale().toString(local, isToday ? tr("HH:mm") : tr("HH:mm 'on' d MMM"));
}

} // namespace ringmaster
