// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/owners/owners_run.h"

#include "tests/sim/cluster_setup.h"
#include "tests/sim/convergence.h"
#include "tests/sim/fault_injector.h"
#include "tests/sim/operators/operator_run.h"
#include "tests/sim/owners/owner.h"
#include "tests/sim/recording/run_recorder.h"

#include <algorithm>
#include <deque>
#include <iterator>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

VirtualClusterConfig ownersClusterFor(const Scenario& scenario)
{
    VirtualClusterConfig config = clusterFor(scenario);
    config.node.strict = *StrictPrefixes::from({ownedStrictPrefix.toByteArray()});
    config.node.indexed = {ownedIndexedPrefix.toByteArray()};
    return config;
}

class OwnersRun {
public:
    OwnersRun(const Scenario& scenario, Trace& trace)
        : m_scenario(scenario)
        , m_trace(trace)
    {}
    Q_DISABLE_COPY_MOVE(OwnersRun)
    RunResult run();

private:
    void runWithFaults();
    bool converge();
    std::optional<QString> divergence(const std::vector<QByteArray>& keys);
    void crashed(int node);
    void storeLost(int node);
    int requestsAt(int node) const { return int(std::ranges::count(m_owners, node, &Owner::awaitedNode)); }
    void object(const QString& what);

    const Scenario& m_scenario;
    Trace& m_trace;
    VirtualCluster m_cluster{ownersClusterFor(m_scenario)};
    SeededRandom m_random{m_scenario.seed};
    RingActor m_ringActor{m_cluster, m_scenario.ringActs, leastNodes(m_scenario), m_trace,
                          [this](int node) { crashed(node); }};
    FaultInjector m_injector{m_cluster,
                             m_scenario,
                             m_random,
                             m_trace,
                             {.crashed = [this](int node) { crashed(node); },
                              .storeLost = [this](int node) { storeLost(node); },
                              .mustStayDown = [this](int node) { return m_ringActor.isRetired(node); },
                              .requestsAt = [this](int node) { return requestsAt(node); }}};
    std::optional<NamedExceptions> m_exceptions; // once the cluster has all its machines
    std::deque<Owner> m_owners;
    std::optional<int> m_lost; // the node whose disk was harmed
    RunResult m_result;
};

void OwnersRun::crashed(int node)
{
    for (Owner& owner : m_owners)
        owner.nodeCrashed(node);
}

void OwnersRun::storeLost(int node)
{
    m_lost = node;
    m_exceptions->storeLost(node);
}

void OwnersRun::object(const QString& what)
{
    m_result.violations.push_back({3, what, {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

std::optional<QString> OwnersRun::divergence(const std::vector<QByteArray>& keys)
{
    if (std::ranges::any_of(m_owners, [](const Owner& owner) { return owner.awaitedNode().has_value(); }))
        return u"a request is not answered"_s;
    for (const int node : servingNodes(m_cluster)) {
        const MembersView view = m_cluster.node(node).status().members();
        if (view.isMovingVotes || !std::ranges::all_of(view.members, &MemberView::isVoter))
            return nodeName(node) + u" sees a member that does not vote"_s;
    }
    return findDivergence(m_cluster, keys, std::nullopt, m_lost);
}

bool OwnersRun::converge()
{
    std::vector<QByteArray> keys;
    for (const Owner& owner : m_owners)
        std::ranges::move(owner.keys(), std::back_inserter(keys));
    const MonoTime until = m_cluster.queue().now() + healingBound +
                           timeToTransferAll(m_cluster, keys, m_scenario.transferBytesPerSecond);
    while (const std::optional<QString> apart = divergence(keys)) {
        if (m_cluster.queue().now() > until) {
            object(u"not converged in time: "_s + *apart);
            return false;
        }
        m_cluster.runFor(1s);
        if (m_lost)
            acceptReportedLosses(m_cluster);
    }
    return true;
}

void OwnersRun::runWithFaults()
{
    m_cluster.runFor(m_random.between(0s, 10s)); // a settled cluster trusts its copies more
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->clientsBegin();
    const Duration worksFor = m_scenario.faultyFor + 1s; // also while nodes return
    const MonoTime end = m_cluster.queue().now() + worksFor;
    m_exceptions.emplace(m_cluster, m_scenario.timeout).watchUntil(end + m_scenario.timeout);
    const Owner::Ports ports{.cluster = m_cluster,
                             .scenario = m_scenario,
                             .exceptions = *m_exceptions,
                             .trace = m_trace,
                             .violations = m_result.violations,
                             .tally = m_result.owners};
    for (int number = 0; number < m_scenario.clients; ++number)
        m_owners.emplace_back(ports, number).workUntil(end);
    m_injector.begin();
    m_ringActor.begin();
    m_cluster.runFor(m_scenario.faultyFor);
    m_injector.heal();
    m_cluster.runFor(end - m_cluster.queue().now() + m_scenario.timeout + shortOwnedTtl);
}

RunResult OwnersRun::run()
{
    m_trace.plain(describe(m_scenario));
    followCluster(m_cluster, m_trace);
    m_cluster.watchVerdicts([this](int node, StoreVerdict) {
        crashed(node);
        storeLost(node);
    });
    if (!buildCluster(m_cluster, m_scenario))
        object(u"the cluster did not form"_s);
    else if (converge())
        runWithFaults();
    if (m_result.violations.empty() && converge()) {
        m_ringActor.holdStops(true);
        std::ranges::for_each(m_owners, &Owner::audit);
    }
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->object(m_result.violations, History());
    m_result.events = m_cluster.queue().eventsRun();
    m_result.messages = m_cluster.network().messagesSent();
    m_result.operations = int(m_result.owners.writes);
    m_result.virtualTime = m_cluster.queue().now().sinceStart;
    m_result.fingerprint = m_result.events * m_result.messages + m_result.owners.writes;
    return std::move(m_result);
}

} // namespace

RunResult runOwners(const Scenario& scenario, Trace& trace)
{
    return OwnersRun(scenario, trace).run();
}

} // namespace ringmaster::sim
