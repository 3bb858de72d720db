// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/crowding.h"

#include <cmath>
#include <utility>

namespace ringmaster {

Crowding::Crowding(const QString& path)
    : m_file(path)
{
    m_file.open(QIODevice::ReadOnly | QIODevice::Unbuffered);
}

double Crowding::at(Time now)
{
    if (m_file.isOpen() && now - m_lastRead >= readEvery)
        read(now);
    return m_recent.ran > 0 ? m_recent.queued / m_recent.ran : 0;
}

void Crowding::read(Time now)
{
    constexpr std::chrono::duration<double> halfLife{0.2};
    constexpr int longestLine = 64;
    const double fading = std::exp2((std::exchange(m_lastRead, now) - now) / halfLife);
    m_file.seek(0);
    const QByteArrayList counts = m_file.read(longestLine).split(' ');
    if (counts.size() < 2)
        return;
    const Times before = std::exchange(m_total, {counts[0].toDouble(), counts[1].toDouble()});
    m_recent = {m_recent.ran * fading + m_total.ran - before.ran,
                m_recent.queued * fading + m_total.queued - before.queued};
}

} // namespace ringmaster
