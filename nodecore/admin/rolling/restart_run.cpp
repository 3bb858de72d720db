// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/restart_run.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <QTimer>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds surveyInterval{100};
constexpr std::chrono::seconds processCheckInterval{1};

} // namespace

RestartRun::RestartRun(const QList<MemberSnapshot>& members, RollingRestart plan, QObject* parent)
    : QObject(parent)
    , m_state(std::move(plan))
    , m_surveyor(members)
{}

void RestartRun::start()
{
    m_clock.start();
    proceed();
}

void RestartRun::cancel()
{
    m_state.cancel();
    proceed();
}

void RestartRun::survey()
{
    if (m_state.isOver())
        return;
    m_surveyor.survey([this](const ClusterSurvey& survey) {
        const bool wasReturning = m_state.stage() == RollingRestart::Stage::Returning;
        m_state.observe(survey, RollingRestart::Time(m_clock.elapsed()));
        if (wasReturning && m_state.stage() == RollingRestart::Stage::Stopped) {
            m_outcome = failure(ErrorCode::PreconditionFailed, m_state.status());
        } else if (m_process && m_state.stage() > RollingRestart::Stage::Asking && !m_state.isOver() &&
                   m_nextCheck.hasExpired()) {
            m_outcome = m_process->check();
            m_nextCheck.setRemainingTime(processCheckInterval);
        }
        proceed();
    });
}

Result<void> RestartRun::outcome() const
{
    if (!m_outcome || m_state.stage() == RollingRestart::Stage::Done)
        return m_outcome;
    return failure(ErrorCode::Unavailable, m_state.status());
}

void RestartRun::askToRestart()
{
    if (m_process) {
        Q_EMIT changed();
        m_outcome = m_process->replace();
        m_nextCheck.setRemainingTime(processCheckInterval);
        m_state.restartAccepted(RollingRestart::Time(m_clock.elapsed()));
        return proceed();
    }
    m_surveyor.clientOf(m_state.node())
        .post(route::restart, {}, this, [this](const ClientResult<QJsonObject>& answer) {
            // If only the answer is lost, the next surveys show whether the node restarts.
            if (answer || answer.error().mayExist)
                m_state.restartAccepted(RollingRestart::Time(m_clock.elapsed()));
            else
                m_state.restartRefused(answer.error().message);
            proceed();
        });
}

void RestartRun::proceed()
{
    if (!m_outcome)
        m_state.cancel();
    if (m_state.stage() == RollingRestart::Stage::Asking)
        askToRestart();
    else if (!m_state.isOver())
        QTimer::singleShot(surveyInterval, this, &RestartRun::survey);
    if (std::exchange(m_reported, m_state.status()) != m_state.status())
        Q_EMIT changed();
}

} // namespace ringmaster
