// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/attempt_limiter.h"

#include <QHostAddress>

namespace ringmaster {

bool AttemptLimiter::allows(const QString& party, MonoTime now)
{
    if (now >= m_nextSweep) {
        m_recoveredAt.removeIf([now](QHash<QString, MonoTime>::iterator each) { return *each <= now; });
        m_nextSweep = now + std::chrono::seconds(1);
    }
    const auto found = m_recoveredAt.constFind(party);
    if (found == m_recoveredAt.cend())
        return m_recoveredAt.size() < maxParties;
    return *found - now <= (m_burst - 1) * m_interval;
}

void AttemptLimiter::charge(const QString& party, MonoTime now)
{
    m_recoveredAt.insert(party, std::max(m_recoveredAt.value(party, now), now) + m_interval);
}

void AttemptLimiter::refund(const QString& party)
{
    if (const auto found = m_recoveredAt.find(party); found != m_recoveredAt.end())
        *found = *found + -m_interval;
}

bool AttemptLimiter::take(const QString& party, MonoTime now)
{
    const bool isAllowed = allows(party, now);
    if (isAllowed)
        charge(party, now);
    return isAllowed;
}

QString partyOfAddress(const QString& address)
{
    const QHostAddress parsed(address);
    bool isV4 = false;
    const quint32 v4 = parsed.toIPv4Address(&isV4);
    if (isV4)
        return QHostAddress(v4).toString();
    Q_IPV6ADDR network = parsed.toIPv6Address();
    std::fill(network.c + 8, network.c + 16, 0);
    return QHostAddress(network).toString();
}

} // namespace ringmaster
