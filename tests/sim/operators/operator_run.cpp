// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/operators/operator_run.h"

#include "tests/sim/convergence.h"
#include "tests/sim/operators/ledger_clients.h"
#include "tests/sim/operators/operator.h"
#include "tests/sim/simulation.h"

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

class OperatorRun {
public:
    OperatorRun(const OperatorPlan& plan, Trace& trace);
    std::vector<Violation> run();

private:
    void watchCluster();
    void heal();
    void say(const QString& line);
    void violation(int rule, const QString& what);

    const OperatorPlan& m_plan;
    Trace& m_trace;
    std::unique_ptr<VirtualCluster> m_cluster;
    Operator m_operator;
    LedgerClients m_clients;
    bool m_wasLossReported = false; // in this act
    bool m_isAuditing = false;
    QString m_act;
    std::vector<Violation> m_violations;
};

OperatorRun::OperatorRun(const OperatorPlan& plan, Trace& trace)
    : m_plan(plan)
    , m_trace(trace)
    , m_cluster(clusterOf(plan, plan.seed))
    , m_operator(*m_cluster, plan,
                 {.did = [this](const QString& what) { say(QStringLiteral("OPERATOR ") + what); },
                  .violation = [this](const QString& what) { violation(15, what); }})
    , m_clients(*m_cluster, plan.seed,
                {.mayAsk = [this](int node) { return m_operator.isOurs(node); },
                 .missed =
                     [this](const QString& what) {
                         if (!m_wasLossReported && (m_isAuditing || !m_operator.hasHiddenRollBack()))
                             violation(1, what + QStringLiteral(", and no loss was reported"));
                     },
                 .returned =
                     [this](const QString& what) {
                         if (!m_wasLossReported) // the write that replaced it may be among the lost ones
                             violation(2, what);
                     },
                 .invented =
                     [this](const QString& value) { violation(2, QStringLiteral("a read finds ") + value); }})
{}

void OperatorRun::say(const QString& line)
{
    if (m_trace.isOn())
        m_trace.line(m_cluster->queue(), line);
}

void OperatorRun::violation(int rule, const QString& what)
{
    say(QStringLiteral("VIOLATION ") + what);
    m_violations.push_back({rule, QStringLiteral("an operator %1: %2").arg(m_act, what), {}});
}

void OperatorRun::watchCluster()
{
    m_cluster->watchLog([this](int node, const QString& line) {
        say(QStringLiteral("LOG %1 ").arg(nodeName(node)) + line);
        m_wasLossReported = m_wasLossReported || line.contains(QStringLiteral("accept-loss"));
    });
    m_cluster->watchVerdicts([this](int node, StoreVerdict verdict) {
        say(QStringLiteral("the store of %1 is rejected").arg(nodeName(node)));
        if (verdict == StoreVerdict::SetAside && !m_operator.hasHarmed(node))
            violation(15, QStringLiteral("%1 sets its latest store aside").arg(nodeName(node)));
    });
}

void OperatorRun::heal()
{
    const MonoTime began = m_cluster->queue().now();
    m_cluster->network().faults() = {};
    m_cluster->runFor(2s); // the clients go on while the last node returns
    m_clients.stop();
    std::optional<QString> apart;
    do {
        m_cluster->runFor(1s);
        acceptReportedLosses(*m_cluster);
        apart = findDivergence(*m_cluster, m_clients.keys());
    } while (apart && m_cluster->queue().now() - began < healingBound);
    if (apart)
        return violation(3, QStringLiteral("not converged in time: ") + *apart);
    if (m_wasLossReported && m_operator.disksHarmed() < 2)
        violation(15, QStringLiteral("a loss is reported although fewer than W disks were harmed"));
    m_isAuditing = true;
    if (!m_clients.audit())
        violation(3, QStringLiteral("a key cannot be read after everything has healed"));
    m_isAuditing = false;
}

std::vector<Violation> OperatorRun::run()
{
    if (m_trace.isOn())
        m_trace.plain(describe(m_plan));
    watchCluster();
    if (!m_cluster->startAll())
        return {{3, QStringLiteral("the operator's cluster did not form"), {}}};
    for (const OperatorAct act : m_plan.acts) {
        m_act = describe(act);
        m_wasLossReported = false;
        m_cluster->network().faults().loss = m_plan.loss;
        m_clients.start();
        m_operator.carryOut(act);
        m_operator.finishAct();
        heal();
        if (!m_violations.empty())
            break;
    }
    return std::move(m_violations);
}

} // namespace

std::vector<Violation> runOperatorPlan(const OperatorPlan& plan, Trace& trace)
{
    return OperatorRun(plan, trace).run();
}

void acceptReportedLosses(VirtualCluster& cluster)
{
    for (int i = 0; i < cluster.size(); ++i) {
        if (cluster.isUp(i) && !cluster.isPaused(i) && cluster.node(i).acceptLoss())
            cluster.touched(i);
    }
}

} // namespace ringmaster::sim
