// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/arrival_watch.h"

#include <numeric>

namespace ringmaster {

namespace {

constexpr int arrivalParts = 4096; // the finest density that a node reports
constexpr std::chrono::milliseconds leastCountPause{500};
constexpr std::chrono::milliseconds countPauseEachReceiver{50};

} // namespace

ArrivalWatch::ArrivalWatch(const PlanForecast& forecast, Session& session)
    : m_forecast(forecast)
    , m_session(session)
{
    for (const PlannedLoad& load : forecast.loads) {
        if (load.slotsGained > 0)
            m_receivers.append(load.name);
    }
    m_next.setSingleShot(true);
    m_next.setInterval(std::max(leastCountPause, countPauseEachReceiver * int(m_receivers.size())));
    connect(&m_next, &QTimer::timeout, this, &ArrivalWatch::count);
}

void ArrivalWatch::start()
{
    count();
}

void ArrivalWatch::finish()
{
    m_isLastCount = true;
    m_next.stop();
    count();
}

qint64 ArrivalWatch::keys(const QString& giver, const QString& receiver) const
{
    return m_keys.value(receiver).value(giver);
}

qint64 ArrivalWatch::keys() const
{
    qint64 all = 0;
    for (const QMap<QString, qint64>& byGiver : m_keys)
        all = std::accumulate(byGiver.begin(), byGiver.end(), all);
    return all;
}

void ArrivalWatch::count()
{
    m_asking = std::make_unique<QObject>();
    m_silent.clear();
    m_awaited = m_receivers.size();
    if (m_awaited == 0)
        return endCount();
    for (const QString& receiver : std::as_const(m_receivers)) {
        const auto take = [this, receiver](const ClientResult<QList<qint64>>& density) {
            if (density && !m_firstDensities.contains(receiver))
                m_firstDensities.insert(receiver, *density);
            if (density)
                m_keys.insert(receiver,
                              arrivedKeys(m_forecast, receiver, m_firstDensities.value(receiver), *density));
            else
                m_silent.append(receiver);
            if (--m_awaited == 0)
                endCount();
        };
        m_session.source().clientOf(receiver).density(arrivalParts, m_asking.get(), take);
    }
}

void ArrivalWatch::endCount()
{
    if (m_isLastCount)
        return Q_EMIT finished();
    m_next.start();
    Q_EMIT counted();
}

} // namespace ringmaster
