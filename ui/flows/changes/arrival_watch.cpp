// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/arrival_watch.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>
#include <cmath>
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

qint64 ArrivalWatch::keys() const
{
    return std::accumulate(m_keys.begin(), m_keys.end(), qint64{0});
}

qint64 ArrivalWatch::predictedKeys(const QString& receiver) const
{
    double keys = 0;
    for (const ClientPlan::Flow& flow : m_forecast.plan.flows) {
        if (flow.to == receiver)
            keys += double(flow.objects) * m_keyShares.value(flow.from);
    }
    return std::llround(keys);
}

qint64 ArrivalWatch::predictedKeys() const
{
    qint64 keys = 0;
    for (const QString& receiver : m_receivers)
        keys += predictedKeys(receiver);
    return keys;
}

bool ArrivalWatch::isPredictionExact() const
{
    return std::ranges::all_of(m_keyShares, [](double share) { return share >= 1; });
}

void ArrivalWatch::count()
{
    QStringList givers;
    for (const ClientPlan::Flow& flow : m_forecast.plan.flows) {
        if (flow.objects > 0 && !m_keyShares.contains(flow.from))
            givers.append(flow.from);
    }
    givers.removeDuplicates();
    m_asking = std::make_unique<QObject>();
    m_silent.clear();
    m_awaited = givers.size() + m_receivers.size();
    if (m_awaited == 0)
        return endCount();
    for (const QString& giver : std::as_const(givers))
        askGiver(giver);
    for (const QString& receiver : std::as_const(m_receivers))
        askReceiver(receiver);
}

void ArrivalWatch::askGiver(const QString& giver)
{
    const auto take = [this, giver](const ClientResult<QJsonObject>& stats) {
        if (stats) {
            const double objects = stats->value(field::objects).toDouble();
            m_keyShares.insert(giver, objects > 0 ? stats->value(field::keys).toDouble() / objects : 1);
        }
        noteAnswer(giver, stats.has_value());
    };
    m_session.source().clientOf(giver).json(route::stats, m_asking.get(), take);
}

void ArrivalWatch::askReceiver(const QString& receiver)
{
    const auto take = [this, receiver](const ClientResult<QList<qint64>>& density) {
        if (density && !m_firstDensities.contains(receiver))
            m_firstDensities.insert(receiver, *density);
        if (density)
            m_keys.insert(receiver,
                          arrivedKeys(m_forecast, receiver, m_firstDensities.value(receiver), *density));
        noteAnswer(receiver, density.has_value());
    };
    m_session.source().clientOf(receiver).density(arrivalParts, m_asking.get(), take);
}

void ArrivalWatch::noteAnswer(const QString& node, bool hasAnswered)
{
    if (!hasAnswered && !m_silent.contains(node))
        m_silent.append(node);
    if (--m_awaited == 0)
        endCount();
}

void ArrivalWatch::endCount()
{
    if (m_isLastCount)
        return Q_EMIT finished();
    m_next.start();
    Q_EMIT counted();
}

} // namespace ringmaster
