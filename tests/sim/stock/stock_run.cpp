// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/stock_run.h"

#include "tests/sim/cluster_setup.h"
#include "tests/sim/convergence.h"
#include "tests/sim/fault_injector.h"
#include "tests/sim/recording/run_recorder.h"
#include "tests/sim/stock/contenders.h"
#include "tests/sim/stock/logins.h"
#include "tests/sim/stock/stock_scenario.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

std::unique_ptr<StockClients> stockClientsFor(Sockets& sockets)
{
    if (sockets.scenario().seed < firstConditionSeed)
        return std::make_unique<Logins>(sockets);
    return std::make_unique<Contenders>(sockets);
}

class StockRun {
public:
    StockRun(const Scenario& scenario, Trace& trace)
        : m_scenario(scenario)
        , m_trace(trace)
    {}
    Q_DISABLE_COPY_MOVE(StockRun)
    ~StockRun() = default;
    RunResult run();

private:
    void runWithFaults();
    bool converge();
    std::optional<QString> divergence();

    const Scenario& m_scenario;
    Trace& m_trace;
    RunResult m_result;
    VirtualCluster m_cluster{clusterFor(m_scenario)};
    SeededRandom m_random{m_scenario.seed};
    Sockets m_sockets{m_cluster, m_scenario, m_trace, m_result};
    std::unique_ptr<StockClients> m_clients = stockClientsFor(m_sockets);
    std::function<void(int)> m_crashed = [this](int node) { m_sockets.nodeCrashed(node); };
    RingActor m_ringActor{m_cluster, m_scenario.ringActs, leastNodes(m_scenario), m_trace, m_crashed};
    FaultInjector m_injector{m_cluster,
                             m_scenario,
                             m_random,
                             m_trace,
                             {.crashed = m_crashed,
                              .storeLost = {},
                              .mustStayDown = [this](int node) { return m_ringActor.isRetired(node); },
                              .requestsAt = [this](int node) { return m_sockets.commandsAt(node); }}};
};

std::optional<QString> StockRun::divergence()
{
    if (!m_sockets.isIdle())
        return u"a client still waits"_s;
    for (const int node : servingNodes(m_cluster)) {
        const MembersView view = m_cluster.node(node).status().members();
        if (view.isMovingVotes || !std::ranges::all_of(view.members, &MemberView::isVoter))
            return nodeName(node) + u" sees a member that does not vote"_s;
    }
    return findDivergence(m_cluster, m_clients->keys());
}

bool StockRun::converge()
{
    const MonoTime until = m_sockets.now() + healingBound;
    while (const std::optional<QString> apart = divergence()) {
        if (m_sockets.now() > until) {
            m_sockets.object(3, u"not converged in time: "_s + *apart);
            return false;
        }
        m_cluster.runFor(1s);
    }
    return true;
}

void StockRun::runWithFaults()
{
    m_cluster.runFor(m_random.between(0s, 10s)); // a settled cluster trusts its copies more
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->clientsBegin();
    m_injector.begin();
    m_ringActor.begin();
    m_sockets.begin();
    m_clients->begin();
    m_cluster.runFor(m_scenario.faultyFor);
    m_injector.heal();
    m_sockets.readWaiting();
    m_cluster.runFor(2s + defaultRequestTimeout); // the nodes end what their clients have given up
}

RunResult StockRun::run()
{
    m_trace.plain(describe(m_scenario));
    followCluster(m_cluster, m_trace);
    if (!buildCluster(m_cluster, m_scenario)) {
        m_sockets.object(3, u"the cluster did not form"_s);
    } else if (converge()) {
        runWithFaults();
        if (converge()) {
            m_ringActor.holdStops(true);
            m_clients->audit();
        }
    }
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->object(m_result.violations, History());
    m_result.events = m_cluster.queue().eventsRun();
    m_result.messages = m_cluster.network().messagesSent();
    m_result.virtualTime = m_sockets.now().sinceStart;
    return std::move(m_result);
}

} // namespace

RunResult runStockClients(const Scenario& scenario, Trace& trace)
{
    return StockRun(scenario, trace).run();
}

} // namespace ringmaster::sim
