// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/health/health_watch.h"

#include "ui/session/access/cluster_access.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/session.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds betweenChecks{5000};
constexpr std::chrono::milliseconds afterChange{500}; // changes come in bursts
constexpr qint64 longestBlindSeconds = 60;

bool canBeChecked(ClusterSource& source)
{
    const ClusterSource::Phase phase = source.phase();
    const bool awaitsUser =
        source.access() != nullptr && source.access()->state() == ClusterAccess::State::Asking;
    return !awaitsUser && (phase == ClusterSource::Phase::Running || phase == ClusterSource::Phase::Failed);
}

bool isCalm(const ClusterHealth& health)
{
    return health.severity().value_or(FindingSeverity::Notice) == FindingSeverity::Notice;
}

// A check takes a while, especially with a paused node. Until it ends, the cluster must not be called well.
bool isOvertaken(const ClusterHealth& health, const ClusterFacts& facts)
{
    const Availability& now = facts.availability;
    return isCalm(health) && (now.membersUp < now.membersTotal || !now.isWhole() || facts.sides.size() > 1);
}

// A node that was started here but has never joined is unknown to the members.
void addFailedNewcomers(ClusterHealth& health, const ClusterFacts& facts, const QList<Finding>& earlier)
{
    for (const NodeRow& row : facts.nodes) {
        const auto namesIt = [&row](const Finding& finding) { return finding.subjects.contains(row.name); };
        if (row.state != NodeState::Down || row.inRing || row.problem.isEmpty() || health.verdict.isEmpty() ||
            std::ranges::any_of(health.findings, namesIt))
            continue;
        if (isCalm(health))
            health.verdict = HealthWatch::tr("The cluster serves, but needs attention");
        const auto known = std::ranges::find_if(earlier, namesIt);
        health.findings.append({.code = FindingCode::NodeDown,
                                .subjects = {row.name},
                                .since = known != earlier.end() ? known->since : health.time,
                                .title = HealthWatch::tr("%1 is not running").arg(row.name),
                                .effect = row.problem});
    }
}

} // namespace

HealthWatch::HealthWatch(Session& session)
    : m_session(session)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &HealthWatch::check);
    connect(&session, &Session::factsChanged, this, &HealthWatch::followFacts);
    connect(&session.jobs(), &JobKeeper::succeeded, this, &HealthWatch::checkSoon);
    m_next.start(0);
}

void HealthWatch::checkSoon()
{
    if (m_isChecking)
        m_isOutdated = true;
    else if (m_next.remainingTimeAsDuration() > afterChange)
        m_next.start(afterChange);
}

void HealthWatch::followFacts()
{
    const ClusterFacts& facts = m_session.facts();
    QString states = facts.availability.headline + QString::number(facts.sides.size()) +
                     QString::number(int(canBeChecked(m_session.source())));
    for (const NodeRow& row : facts.nodes)
        states += QString::number(static_cast<int>(row.state));
    if (states == m_nodeStates)
        return;
    m_nodeStates = states;
    checkSoon();
    if (isOvertaken(m_health, facts) && !std::exchange(m_health.verdict, {}).isEmpty()) {
        m_health.inOrder.clear();
        Q_EMIT changed();
    }
}

void HealthWatch::check()
{
    if (!canBeChecked(m_session.source()))
        return take({});
    if (const ServerFacts* servers = m_session.source().serverFacts();
        servers != nullptr && !servers->areAllSeen())
        return m_next.start(afterChange); // a server that has not been looked at would count as dead
    // After this computer has slept, the nodes know better since when a finding holds.
    const bool isRecent = m_health.time.secsTo(QDateTime::currentDateTimeUtc()) < longestBlindSeconds;
    m_isChecking = true;
    m_session.source().checkHealth(isRecent ? m_health.findings : QList<Finding>(), this,
                                   [this](ClusterHealth health) { take(std::move(health)); });
}

void HealthWatch::take(ClusterHealth health)
{
    m_isChecking = false;
    m_next.start(m_isOutdated ? afterChange : betweenChecks);
    if (std::exchange(m_isOutdated, false) && isOvertaken(health, m_session.facts()))
        return;
    addFailedNewcomers(health, m_session.facts(), m_health.findings);
    const bool isSame = health.verdict == m_health.verdict && health.findings == m_health.findings &&
                        health.inOrder == m_health.inOrder && health.dismissed == m_health.dismissed;
    m_health = std::move(health);
    if (!isSame)
        Q_EMIT changed();
}

Health signOf(FindingSeverity severity)
{
    switch (severity) {
    case FindingSeverity::Critical:
        return Health::Bad;
    case FindingSeverity::Warning:
        return Health::Warning;
    case FindingSeverity::Notice:
        break;
    }
    return Health::Unknown;
}

} // namespace ringmaster
