// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/access/security_notice.h"

#include "ui/session/words.h"

namespace ringmaster {

SecurityNotice insecureNotice(const SecurityByNode& nodes)
{
    QStringList names;
    for (const auto& [name, security] : nodes) {
        if (security.insecure)
            names.append(visibleText(name));
    }
    if (names.isEmpty())
        return {};
    return {
        SecurityNotice::tr("insecure"),
        SecurityNotice::tr("Started with --insecure: %1. Strangers who reach these nodes over the network "
                           "can use the cluster without signing in.")
            .arg(listed(names, SecurityNotice::tr("and")))};
}

SecurityNotice expiryNotice(const SecurityByNode& nodes, const QDateTime& now)
{
    constexpr qint64 day = std::chrono::seconds(std::chrono::days(1)).count();
    QString first;
    qint64 expires = std::numeric_limits<qint64>::max();
    for (const auto& [name, security] : nodes) {
        if (security.expiresSoon(now.toSecsSinceEpoch()) && security.certificateExpires < expires) {
            first = visibleText(name);
            expires = security.certificateExpires;
        }
    }
    if (first.isEmpty())
        return {};
    const qint64 left = expires - now.toSecsSinceEpoch();
    const QString days =
        counted((left + day / 2) / day, SecurityNotice::tr("day"), SecurityNotice::tr("days"));
    const QString when = left <= 0 ? SecurityNotice::tr("The certificate of %1 expired on %2.")
                                   : SecurityNotice::tr("The certificate of %1 is valid until %2.");
    const QString time = QDateTime::fromSecsSinceEpoch(expires).toString(QStringLiteral("yyyy-MM-dd HH:mm"));
    return {
        left <= 0    ? SecurityNotice::tr("certificate has expired")
        : left < day ? SecurityNotice::tr("certificate expires within a day")
                     : SecurityNotice::tr("certificate expires in %1").arg(days),
        SecurityNotice::tr("%1 Renew it with \"ringctl pki renew\" and copy it to the node, which needs no "
                           "restart.")
            .arg(when.arg(first, time))};
}

} // namespace ringmaster
