// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/health_monitor.h"

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/route.h"
#include "nodecore/server/health/member_requests.h"
#include "nodecore/server/health/node_reporter.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds freshFor{1000};
constexpr std::chrono::milliseconds reportTimeout{2000};
constexpr std::chrono::milliseconds listTimeout = reportTimeout + std::chrono::seconds(1);
constexpr size_t mostLeadersTried = 2;

} // namespace

HealthMonitor::HealthMonitor(const ClusterSight& cluster, NodeReporter& reporter, MemberRequests& requests)
    : m_cluster(cluster)
    , m_reporter(reporter)
    , m_requests(requests)
{
    connect(&m_rounds, &QTimer::timeout, this, [this] {
        m_reporter.beginRound();
        beginRound();
    });
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, &HealthMonitor::endGathering);
}

void HealthMonitor::start()
{
    m_rounds.start(interval);
}

void HealthMonitor::refresh(std::function<void()> then)
{
    if (m_sinceRound.isValid() && !m_sinceRound.hasExpired(freshFor.count())) {
        then();
        return;
    }
    m_waiting.push_back(std::move(then));
    beginRound();
}

void HealthMonitor::beginRound()
{
    if (std::exchange(m_isRunning, true))
        return;
    const MembersView view = m_cluster.members();
    const auto self =
        std::ranges::find(view.members, view.self, [](const MemberView& each) { return each.member.id; });
    const bool mayLead = self != view.members.end() && self->member.state == MemberState::Ready;
    std::vector<Member> earlier;
    for (auto each = view.members.begin(); each != (mayLead ? self : view.members.end()); ++each) {
        if (each != self && each->reachable && each->member.state == MemberState::Ready &&
            earlier.size() < mostLeadersTried)
            earlier.push_back(each->member);
    }
    follow(std::move(earlier));
}

void HealthMonitor::follow(std::vector<Member> earlier)
{
    if (earlier.empty()) {
        gather();
        return;
    }
    const Member leader = earlier.front();
    earlier.erase(earlier.begin());
    // The leader makes a round of its own only for a client that waits.
    const QByteArray target = route::findings.data() + QByteArray(m_waiting.empty() ? "?cached=true" : "");
    m_requests.get(
        leader, target, listTimeout, [this, earlier](const std::expected<QJsonObject, QString>& answer) {
            if (const std::optional<ClusterHealth> health = healthFrom(answer.value_or(QJsonObject())))
                endRound(*health, false);
            else
                follow(earlier);
        });
}

void HealthMonitor::gather()
{
    m_snapshot = {.cluster = m_cluster.config().cluster, .observer = m_cluster.config().name};
    const QDateTime asked = QDateTime::currentDateTimeUtc();
    m_awaited = 1;
    m_deadline.start(reportTimeout);
    // A member without a link is asked too: if it answers, the network is split.
    for (const MemberView& each : m_cluster.members().members) {
        if (each.member.id == m_cluster.id()) {
            m_snapshot.isObserverRemoved = each.member.state == MemberState::Removed;
            m_snapshot.observerAddress = each.member.httpAddress;
        }
        if (each.member.id == m_cluster.id() || !isOnRing(each.member))
            continue;
        ++m_awaited;
        const QString name = each.member.name;
        if (!each.reachable) // its key may have been revoked
            m_requests.checkAnew(name);
        m_snapshot.unheard.insert(name, u"%1 does not answer in time."_s.arg(each.member.httpAddress));
        m_requests.get(
            each.member, route::report.data(), reportTimeout,
            [this, round = m_round, name, asked](const std::expected<QJsonObject, QString>& answer) {
                take(round, [&] {
                    m_snapshot.take(name, answer, asked);
                    if (m_requests.isRefusedBy(name))
                        m_snapshot.refusers.append(name);
                });
            });
    }
    m_reporter.report([this, round = m_round, asked](const NodeReport& own) {
        take(round, [&] { m_snapshot.take(own.name, toJson(own), asked); });
    });
}

void HealthMonitor::take(quint64 round, const std::function<void()>& change)
{
    if (round != m_round)
        return;
    change();
    if (--m_awaited == 0)
        endGathering();
}

void HealthMonitor::endGathering()
{
    m_deadline.stop();
    if (!std::ranges::count(m_snapshot.reports, m_snapshot.observer, &NodeReport::name))
        m_snapshot.reports.append(m_reporter.current()); // the disk has not answered
    m_snapshot.now = QDateTime::currentDateTimeUtc();
    m_snapshot.earlier = m_health.findings + std::exchange(m_remembered, {});
    m_speaksForCluster = ringmaster::speaksForCluster(m_snapshot);
    endRound(diagnose(m_snapshot), true);
}

void HealthMonitor::endRound(ClusterHealth health, bool leads)
{
    m_health = std::move(health);
    m_leads = leads;
    m_remembered.clear();
    m_isRunning = false;
    ++m_round;
    m_sinceRound.start();
    for (const std::function<void()>& then : std::exchange(m_waiting, {}))
        then();
    Q_EMIT checked();
}

} // namespace ringmaster
