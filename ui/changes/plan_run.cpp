// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/plan_run.h"

#include <algorithm>

namespace ringmaster {

PlanRun::PlanRun(PlanForecast forecast, Session& session, QObject* parent)
    : QObject(parent)
    , m_forecast(std::move(forecast))
    , m_session(session)
    , m_arrivals(m_forecast, session)
{
    connect(&m_arrivals, &ArrivalWatch::counted, this, &PlanRun::changed);
    connect(&m_arrivals, &ArrivalWatch::finished, this, &PlanRun::compareRings);
}

void PlanRun::begin()
{
    beginStep(); // only plans the step for now
    m_arrivals.start();
}

void PlanRun::proceed()
{
    if (m_phase == Phase::Failed) {
        abandonLatest();
        beginStep();
    } else if (m_phase == Phase::Asking) {
        enter(Phase::Running);
        m_latest->begin(true);
    }
}

void PlanRun::stop()
{
    if (isOver() || (m_changes.isEmpty() && m_phase == Phase::Running)) // the last count is under way
        return;
    m_isStopping = true;
    if (std::exchange(m_phase, Phase::Running) != Phase::Running)
        abandonLatest();
    m_cancelled.clear();
    for (ChangeRun* change : QList(m_changes)) {
        if (change->phase() == ChangeRun::Phase::Changing)
            follow(*change);
    }
    settle();
}

bool PlanRun::hasStepsToBegin() const
{
    const bool hasBegun = m_latest->phase() == ChangeRun::Phase::Changing || m_step > m_latestStep;
    return !isOver() && !m_isStopping && (!hasBegun || m_latestStep + 1 < m_forecast.orders.size());
}

QStringList PlanRun::awaitedMembers() const
{
    QStringList members = m_latest->planned().waitsFor;
    for (const RingOrder& order : m_forecast.orders) {
        if (order.kind == ChangeWish::Kind::Remove && m_latest->order().kind == order.kind)
            members.removeAll(order.node);
    }
    return members;
}

QString PlanRun::problem() const
{
    if (m_phase == Phase::Failed && m_latest->phase() == ChangeRun::Phase::Ended)
        return tr("%1 accepted the change, but no node reports it. Look at its log.")
            .arg(m_latest->order().node);
    return m_latest->problem();
}

void PlanRun::enter(Phase phase)
{
    m_phase = phase;
    Q_EMIT changed();
}

void PlanRun::beginStep()
{
    m_phase = Phase::Running;
    m_latestStep = m_step + m_changes.size();
    m_latest = new ChangeRun(m_forecast.orders.at(m_latestStep), m_session, this);
    m_changes.append(m_latest);
    connect(m_latest, &ChangeRun::changed, this, [this, change = m_latest] { follow(*change); });
    m_latest->plan();
}

void PlanRun::follow(ChangeRun& change)
{
    const auto isRemoval = [this](qsizetype step) {
        return m_forecast.orders.value(step).kind == ChangeWish::Kind::Remove;
    };
    switch (change.phase()) {
    case ChangeRun::Phase::Planned:
        return decideStep();
    case ChangeRun::Phase::Changing:
        if (!m_changing.isValid())
            m_changing.start();
        if (m_isStopping && !m_cancelled.contains(&change)) {
            m_cancelled.append(&change);
            change.cancel();
        } else if (!m_isStopping && &change == m_latest && isRemoval(m_latestStep) &&
                   isRemoval(m_latestStep + 1)) {
            return beginStep();
        }
        break;
    case ChangeRun::Phase::Failed:
        return m_isStopping ? settle() : enter(Phase::Failed);
    case ChangeRun::Phase::Ended:
        return settle();
    case ChangeRun::Phase::Planning:
    case ChangeRun::Phase::Starting:
        break;
    }
    Q_EMIT changed();
}

// A single step can have a risk that the whole plan has not, or the cluster may have changed since the
// commit.
void PlanRun::decideStep()
{
    if (m_isStopping) {
        abandonLatest();
        return settle();
    }
    const ClientPlan& shown = m_forecast.plan;
    const QString& consequence = m_latest->planned().consequence;
    const bool wasShown = (consequence.isEmpty() || consequence == shown.consequence) &&
                          std::ranges::all_of(awaitedMembers(), [&](const QString& member) {
                              return shown.waitsFor.contains(member);
                          });
    if (wasShown)
        m_latest->begin(!consequence.isEmpty());
    else
        enter(Phase::Asking);
}

void PlanRun::abandonLatest()
{
    m_latest->disconnect(this);
    m_changes.removeAll(m_latest);
}

// Continues or ends the plan once no change is under way, and no question is open.
void PlanRun::settle()
{
    const auto hasEnded = [](ChangeEnd end) {
        return [end](const ChangeRun* change) {
            return change->phase() == ChangeRun::Phase::Ended && change->end() == end;
        };
    };
    const auto isBusy = [](const ChangeRun* change) {
        return change->phase() != ChangeRun::Phase::Ended && change->phase() != ChangeRun::Phase::Failed;
    };
    if (m_phase != Phase::Running || std::ranges::any_of(m_changes, isBusy))
        return Q_EMIT changed();
    m_changingMs = changingMs();
    m_changing.invalidate();
    for (; !m_changes.isEmpty() && hasEnded(ChangeEnd::Done)(m_changes.first()); ++m_step)
        m_changes.removeFirst();
    const bool isCancelled = std::ranges::any_of(m_changes, hasEnded(ChangeEnd::Cancelled));
    if (m_isStopping || isCancelled || m_step == m_forecast.orders.size()) {
        for (ChangeRun* change : std::exchange(m_changes, {}))
            change->disconnect(this);
        m_arrivals.finish();
    } else if (m_changes.isEmpty()) {
        beginStep();
    } else {
        enter(Phase::Failed);
    }
}

void PlanRun::compareRings()
{
    if (m_step < m_forecast.orders.size())
        return enter(Phase::Stopped);
    m_session.source().client().progress(this, [this](const ClientResult<ClientProgress>& progress) {
        if (progress)
            m_hasPlannedRing = progress->digest == m_forecast.plan.digestAfter;
        enter(Phase::Done);
    });
}

} // namespace ringmaster
