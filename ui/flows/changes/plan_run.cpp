// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/plan_run.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds replanQuestionEvery{2};

} // namespace

PlanRun::PlanRun(PlanForecast forecast, Session& session, QObject* parent)
    : QObject(parent)
    , m_forecast(std::move(forecast))
    , m_session(session)
    , m_arrivals(m_forecast, session)
    , m_expectedRing(m_forecast.plan.digestBefore)
    , m_accepted{m_forecast.plan}
{
    connect(&m_arrivals, &ArrivalWatch::counted, this, &PlanRun::changed);
    connect(&m_arrivals, &ArrivalWatch::finished, this, &PlanRun::compareRings);
    m_replan.setSingleShot(true);
    m_replan.setInterval(replanQuestionEvery);
    connect(&m_replan, &QTimer::timeout, this, [this] {
        if (m_phase == Phase::Asking)
            m_latest->plan();
    });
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
        m_accepted.append(m_latest->planned());
        if (!findsExpectedRing())
            m_expectedRing = m_latest->planned().digestBefore;
        m_phase = Phase::Running;
        m_latest->plan();
    }
}

void PlanRun::stop()
{
    if (isOver() || (m_changes.isEmpty() && m_phase == Phase::Running)) // the last count is under way
        return;
    m_isStopping = true;
    if (std::exchange(m_phase, Phase::Running) != Phase::Running)
        abandonLatest();
    for (ChangeRun* change : std::as_const(m_changes))
        change->cancel();
    settle();
}

bool PlanRun::hasStepsToBegin() const
{
    const bool hasBegun = m_latest->phase() == ChangeRun::Phase::Changing || m_step > m_latestStep;
    return !isOver() && !m_isStopping && (!hasBegun || m_latestStep + 1 < m_forecast.orders.size());
}

QStringList PlanRun::awaitedMembers() const
{
    return m_forecast.awaitedIn(m_latestStep, m_latest->planned().waitsFor);
}

QString PlanRun::problem() const
{
    if (m_phase == Phase::Failed && m_latest->phase() == ChangeRun::Phase::Ended)
        return tr("No node reports that this step has begun. Look at the logs.");
    return m_latest->problem();
}

QString PlanRun::question() const
{
    const QString risk = riskWords(m_latest->planned());
    if (!needsConsent())
        return tr("The reason to wait is gone. %1").arg(risk);
    return findsExpectedRing() ? risk
                               : tr("The ring is not the one that this step was planned for. Somebody else "
                                    "may have changed it. On the present ring: %1 %2")
                                     .arg(costWords(m_latest->planned()), risk);
}

bool PlanRun::needsConsent() const
{
    const auto covers = [this](const ClientPlan& accepted) { return isCoveredBy(accepted); };
    return !findsExpectedRing() || std::ranges::none_of(m_accepted, covers);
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
    if (m_phase == Phase::Asking && &change == m_latest)
        return updateQuestion();
    switch (change.phase()) {
    case ChangeRun::Phase::Planned:
        return decideStep();
    case ChangeRun::Phase::Changing:
        if (!m_changing.isValid())
            m_changing.start();
        // The plan of the next removal includes this one only after the node has stored it.
        if (!m_isStopping && &change == m_latest && change.wasUnderWay() && isRemoval(m_latestStep) &&
            isRemoval(m_latestStep + 1))
            return beginStep();
        break;
    case ChangeRun::Phase::Failed:
        return m_isStopping ? settle() : enter(Phase::Failed);
    case ChangeRun::Phase::Ended:
        if (change.end() == ChangeEnd::Done)
            m_complete.insert(m_step + m_changes.indexOf(&change));
        return settle();
    case ChangeRun::Phase::Planning:
    case ChangeRun::Phase::Starting:
        break;
    }
    Q_EMIT changed();
}

// A removal that runs together with earlier ones may find the ring before or after them.
bool PlanRun::findsExpectedRing() const
{
    return m_latestStep > m_step || m_latest->planned().digestBefore == m_expectedRing;
}

bool PlanRun::isCoveredBy(const ClientPlan& accepted) const
{
    const ClientPlan& step = m_latest->planned();
    return (step.consequence.isEmpty() || step.consequence == accepted.consequence) &&
           step.slotsAtRisk <= accepted.slotsAtRisk &&
           std::ranges::all_of(awaitedMembers(),
                               [&](const QString& member) { return accepted.waitsFor.contains(member); });
}

// A single step can have a risk that the whole plan has not, or the cluster may have changed since the
// commit.
void PlanRun::decideStep()
{
    if (m_isStopping) {
        abandonLatest();
        return settle();
    }
    if (!needsConsent())
        return m_latest->begin(!m_latest->planned().consequence.isEmpty());
    m_asked = m_latest->planned();
    m_replan.start();
    enter(Phase::Asking);
}

// If the step cannot be planned now, the previous question stays; proceed() then reports the problem.
void PlanRun::updateQuestion()
{
    if (m_latest->phase() == ChangeRun::Phase::Planning)
        return;
    m_replan.start();
    const ClientPlan previous = std::exchange(m_asked, m_latest->planned());
    if (m_asked.risk != previous.risk || m_asked.digestBefore != previous.digestBefore)
        Q_EMIT questionChanged();
    Q_EMIT changed();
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
    for (ChangeRun* change : std::as_const(m_changes))
        change->disconnect(this); // a late answer to a cancel must not settle the plan again
    for (; !m_changes.isEmpty() && hasEnded(ChangeEnd::Done)(m_changes.first()); ++m_step)
        m_expectedRing = m_changes.takeFirst()->planned().digestAfter;
    const bool isCancelled = std::ranges::any_of(m_changes, hasEnded(ChangeEnd::Cancelled));
    if (m_isStopping || isCancelled || m_step == m_forecast.orders.size()) {
        m_changes.clear();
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
