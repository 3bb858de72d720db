// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/change_run.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds lookEvery{300};
constexpr qint64 startTimeoutMs = 60'000;

} // namespace

ChangeRun::ChangeRun(RingOrder order, Session& session, QObject* parent)
    : QObject(parent)
    , m_order(std::move(order))
    , m_session(session)
{}

void ChangeRun::enter(Phase phase)
{
    m_phase = phase;
    Q_EMIT changed();
}

void ChangeRun::fail(const QString& problem)
{
    m_problem = problem;
    enter(Phase::Failed);
}

void ChangeRun::plan()
{
    m_problem.clear();
    m_planning = std::make_unique<QObject>();
    if (const QString why = whyNoMajority(m_order, m_session.facts().snapshot); !why.isEmpty())
        return fail(why);
    enter(Phase::Planning);
    const auto take = [this](const ClientResult<ClientPlan>& plan) {
        if (!plan)
            return fail(plan.error().message);
        m_plan = *plan;
        enter(Phase::Planned);
    };
    m_session.source().client().plan({wishIn(m_session.facts().snapshot, m_order)}, m_planning.get(), take);
}

void ChangeRun::begin(bool isAccepted)
{
    m_isAccepted = isAccepted;
    m_sinceStarted.start();
    enter(Phase::Starting);
    if (!m_order.startsNode)
        return drive();
    if (!startNode())
        return fail(
            tr("%1 cannot be started, because the next node of this cluster is named %2. Make a new plan.")
                .arg(m_order.node, m_session.source().nextNodeName()));
    QTimer::singleShot(lookEvery, this, &ChangeRun::lookForNode);
}

// An earlier try may have started the node already. Returns false if a new node would get another name.
bool ChangeRun::startNode()
{
    ClusterSource& source = m_session.source();
    const QList<ProcessStatus> processes = source.processes();
    const auto earlier = std::ranges::find(processes, m_order.node, &ProcessStatus::node);
    if (earlier != processes.end()) {
        if (!earlier->isAlive())
            source.act(m_order.node, NodeAct::Restart);
        return true;
    }
    if (source.nextNodeName() != m_order.node)
        return false;
    QStringList arguments{QStringLiteral("--standby")};
    if (m_order.kind == ChangeWish::Kind::Replace)
        arguments << QStringLiteral("--replace") << m_order.replaces;
    source.startNewNode(arguments);
    return true;
}

void ChangeRun::lookForNode()
{
    if (m_isCancelled)
        return finish(ChangeEnd::Cancelled);
    const MemberSnapshot* node = m_session.facts().member(m_order.node);
    if (node != nullptr && node->reachable && node->state == MemberState::Standby)
        return drive();
    const QList<ProcessStatus> processes = m_session.source().processes();
    for (const ProcessStatus& process : processes) {
        if (process.node == m_order.node && process.state == ProcessState::Died)
            return fail(tr("%1 could not start: %2").arg(m_order.node, process.problem));
    }
    if (m_sinceStarted.elapsed() > startTimeoutMs)
        return fail(tr("%1 runs, but no member has met it yet. Look at its log.").arg(m_order.node));
    QTimer::singleShot(lookEvery, this, &ChangeRun::lookForNode);
}

void ChangeRun::drive()
{
    const ChangeRequest request = requestOf(m_order, m_session.facts().snapshot);
    if (request.node.isEmpty())
        return fail(tr("The settings cannot be changed, because no member is up and ready."));
    m_driver = std::make_unique<ChangeDriver>(request, m_session.source().client(),
                                              m_session.facts().snapshot.members);
    ChangeDriver* driver = m_driver.get();
    connect(driver, &ChangeDriver::refused, this, [this](const ClientError& error) { fail(error.message); });
    connect(driver, &ChangeDriver::begun, this, [this] { enter(Phase::Changing); });
    connect(driver, &ChangeDriver::progressed, this, &ChangeRun::changed);
    connect(driver, &ChangeDriver::ended, this, &ChangeRun::finish);
    connect(driver, &ChangeDriver::undoAnswered, this, [this](const QString& problem) {
        m_problem = problem;
        Q_EMIT changed();
    });
    if (m_isCancelled)
        driver->cancel();
    driver->begin(m_plan, m_isAccepted ? Force::Consequences : Force::No);
}

void ChangeRun::finish(ChangeEnd end)
{
    m_end = end;
    enter(Phase::Ended);
}

void ChangeRun::cancel()
{
    m_isCancelled = true;
    if (m_driver && (m_phase == Phase::Starting || m_phase == Phase::Changing))
        m_driver->cancel();
}

} // namespace ringmaster
