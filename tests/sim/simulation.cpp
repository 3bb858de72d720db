// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/simulation.h"

#include "tests/sim/bounds.h"
#include "tests/sim/cluster_setup.h"
#include "tests/sim/convergence.h"
#include "tests/sim/fault_injector.h"
#include "tests/sim/feed/log_readers.h"
#include "tests/sim/full_disk/full_disk_run.h"
#include "tests/sim/merging/merging_workload.h"
#include "tests/sim/operators/operator_run.h"
#include "tests/sim/owners/owners_run.h"
#include "tests/sim/ranges/index_audit.h"
#include "tests/sim/recording/run_recorder.h"
#include "tests/sim/repair_answers.h"
#include "tests/sim/stock/stock_run.h"
#include "tests/sim/stock/stock_scenario.h"
#include "tests/sim/store_checker.h"
#include "tests/sim/strict/strict_run.h"
#include "tests/sim/workload.h"

#include <algorithm>
#include <functional>
#include <set>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr Duration lookEvery = 200ms;
constexpr Duration lookAtRingsEvery = 200ms;

// True if the clocks of as many nodes jump forward as a key has primaries. N may shrink to 2 in a run.
bool allClocksMayJump(const Scenario& scenario)
{
    std::set<int> nodes;
    for (const Fault& fault : scenario.faults) {
        if (fault.kind == FaultKind::ClockJump && fault.jump > 0ms)
            nodes.insert(fault.node);
    }
    return std::ssize(nodes) >=
           (scenario.changesReplicas() ? std::min(scenario.replicas, 2) : scenario.replicas);
}

class Simulation {
public:
    Simulation(const Scenario& scenario, Trace& trace);
    RunResult run();

private:
    RunResult finish();
    bool mustStayDown(int node) const;
    void comeTogether(std::optional<int> spared = {});
    void serveWithoutTheSpared();
    void letValuesExpire();
    void letTombstonesGo();
    void lookAtRings();
    void secondAct();
    void readAll();
    void auditRanges();
    void checkMessages();
    void allowForRemovals();
    void object(int rule, const QString& what);
    void storeLost(int node);
    void storeWasRejected(int node);
    void giveUpLostData(int node);
    quint64 fingerprint();

    const Scenario& m_scenario;
    Trace& m_trace;
    VirtualCluster m_cluster;
    SeededRandom m_random;
    SeededRandom m_rot;
    History m_history;
    Workload m_workload;
    FaultInjector m_injector;
    RingActor m_ringActor;
    RemovalActor m_removalActor;
    RemovalActor m_otherRemovalActor;
    StoreChecker m_storeChecker;
    LogReaders m_logReaders;
    MergingWorkload m_merging{{m_cluster, m_scenario, m_history, m_trace}};
    RangeClients m_ranges{m_cluster, m_scenario, m_trace,
                          m_merging.alsoRecording(std::bind_front(&Workload::recordPage, &m_workload))};
    const std::vector<QByteArray> m_allKeys = m_merging.keys(m_workload.keys());
    std::optional<int> m_spared; // while it is down
    bool m_isHealed = false;
    std::set<quint64> m_ringsSeen; // rings that nodes had at the previous check
    bool m_ringWasMissed =
        false; // a running node missed a change of the ring for longer than news need to spread
    Promises m_promises;
    RunResult m_result;
};

Simulation::Simulation(const Scenario& scenario, Trace& trace)
    : m_scenario(scenario)
    , m_trace(trace)
    , m_cluster(clusterFor(scenario))
    , m_random(scenario.seed ^ 0x6661756c7473ULL)
    , m_rot(scenario.seed ^ 0x726f74ULL)
    , m_workload(m_cluster, scenario, m_history, trace, scenario.seed)
    , m_injector(m_cluster, scenario, m_random, trace,
                 {[this](int node) { m_workload.nodeCrashed(node); }, [this](int node) { storeLost(node); },
                  [this](int node) { return mustStayDown(node); },
                  [this](int node) { return m_workload.underWayAt(node); }})
    , m_ringActor(m_cluster, scenario.ringActs, leastNodes(scenario), trace,
                  [this](int node) { m_workload.nodeCrashed(node); })
    , m_removalActor(m_cluster, scenario.removal, m_history, trace,
                     [this](int node) { m_workload.nodeCrashed(node); })
    , m_otherRemovalActor(m_cluster, scenario.otherRemoval, m_history, trace,
                          [this](int node) { m_workload.nodeCrashed(node); })
    , m_storeChecker(
          m_cluster, scenario.hints,
          [this](const Key& key, Label dot) { return m_history.wasTold(key.bytes(), dot); },
          [this](int rule, const QString& what) { object(rule, what); })
    , m_logReaders(m_cluster, scenario, [this](const QString& what) { object(14, what); })
{
    m_promises.overlapCounts = !scenario.losesStore();
    m_promises.replicas = scenario.replicas;
    m_promises.reaps = scenario.reap.after > 0ns;
    m_promises.clocksDiffer = !scenario.clockErrors.empty() || scenario.has(FaultKind::ClockJump);
    m_promises.allClocksJump = allClocksMayJump(scenario);
    m_cluster.network().tamper([this](int, int, QByteArray& message) {
        if (const auto beyond = checkTransferLimit(message, m_scenario.transferBytesPerSecond))
            object(10, *beyond);
        if (!m_isHealed && m_rot.chance(m_scenario.rotInFlight))
            rotValue(message, m_rot);
    });
    m_cluster.watchVerdicts([this](int node, StoreVerdict) { storeWasRejected(node); });
    m_workload.allowInListings(m_merging.keys());
    followCluster(m_cluster, trace);
}

void Simulation::storeLost(int node)
{
    StoreLoss loss{node, m_history.steps()};
    if (m_promises.loss && m_promises.loss->node == node) {
        loss.earlierSteps = m_promises.loss->earlierSteps;
        loss.earlierSteps.push_back(m_promises.loss->step);
    }
    m_promises.loss = std::move(loss);
    m_storeChecker.ignoreDisk(node);
    m_logReaders.storeLost(node);
}

void Simulation::storeWasRejected(int node)
{
    if (!m_promises.loss || m_promises.loss->node != node)
        object(15, QStringLiteral("the latest store of %1 is set aside").arg(nodeName(node)));
    m_workload.nodeCrashed(node);
    storeLost(node);
}

// Does what the nodes leave to an operator. With N=1 nobody covers the slots of an outdated store.
void Simulation::giveUpLostData(int node)
{
    acceptReportedLosses(m_cluster);
    if (m_scenario.replicas > 1 || !m_cluster.isUp(node) ||
        !m_cluster.node(node).hello().store.value_or(StoreClaim{}).isOutdated)
        return;
    m_cluster.stop(node);
    storeWasRejected(node);
    m_cluster.setAsideAndStart(node);
}

void Simulation::object(int rule, const QString& what)
{
    const Moment now{m_cluster.queue().now(), m_cluster.queue().eventsRun(), m_history.steps()};
    m_result.violations.push_back({rule, what, now});
}

bool Simulation::mustStayDown(int node) const
{
    return node == m_spared || m_ringActor.isRetired(node) || m_removalActor.mustStayDown(node) ||
           m_otherRemovalActor.mustStayDown(node);
}

void Simulation::comeTogether(std::optional<int> spared)
{
    m_workload.stop();
    m_ranges.stop();
    m_merging.stop();
    const MonoTime healed = m_cluster.queue().now();
    const Duration bound = spared ? sparingBound : healingBound;
    const std::optional<int> putBack = m_promises.loss ? std::optional(m_promises.loss->node) : std::nullopt;
    const auto isLate = [&] {
        const Duration over = m_result.healedAfter - bound;
        return over >= Duration{0} &&
               over >= timeToTransferAll(m_cluster, m_allKeys, m_scenario.transferBytesPerSecond);
    };
    std::optional<QString> apart;
    do {
        m_cluster.runFor(lookEvery);
        if (m_promises.loss)
            giveUpLostData(m_promises.loss->node);
        apart = m_workload.isIdle() && m_merging.isIdle()
                    ? findDivergence(m_cluster, m_allKeys, spared, putBack)
                    : std::optional(QStringLiteral("a request is not answered"));
        m_result.healedAfter = m_cluster.queue().now() - healed;
    } while (apart && !isLate());
    m_trace.line(m_cluster.queue(), apart ? *apart : QStringLiteral("HEALED: the cluster has converged"));
    if (apart)
        object(spared ? 11 : 3, QStringLiteral("not converged in time: ") + *apart);
}

// All faults have healed, except that one spared node is still down.
void Simulation::serveWithoutTheSpared()
{
    comeTogether(m_spared);
    m_ringActor.holdStops(true);
    m_workload.probe();
    if (!m_cluster.runUntil([this] { return m_workload.isIdle(); }))
        object(11, QStringLiteral("a request was never answered"));
    auditRanges();
    m_ringActor.holdStops(false);
    for (const Violation& violation : checkProbes(m_history))
        object(violation.rule, QStringLiteral("%1 is down. ").arg(nodeName(*m_spared)) + violation.what);
    const int back = *std::exchange(m_spared, std::nullopt);
    m_trace.line(m_cluster.queue(), nodeName(back) + QStringLiteral(" restarts"));
    m_cluster.start(back);
}

void Simulation::letValuesExpire()
{
    const MonoTime began = m_cluster.queue().now();
    std::optional<QString> left;
    do {
        m_cluster.runFor(lookEvery);
        left = anyShortLivedValue(m_cluster, m_workload.keys(), m_history);
    } while (left && m_cluster.queue().now() - began < reapingBound);
    if (left)
        object(3, QStringLiteral("not expired in time: ") + *left);
    else
        comeTogether();
}

void Simulation::letTombstonesGo()
{
    const MonoTime began = m_cluster.queue().now();
    std::optional<QString> left = anyTombstone(m_cluster, m_workload.keys());
    while (left && m_cluster.queue().now() - began < reapingBound) {
        m_cluster.runFor(lookEvery);
        left = anyTombstone(m_cluster, m_workload.keys());
    }
    if (left)
        object(3, QStringLiteral("not reaped in time: ") + *left);
}

// A change of the ring may complete while a member is cut off.
void Simulation::lookAtRings()
{
    std::set<quint64> seen;
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (m_cluster.isUp(i) && !m_cluster.node(i).status().rings().isChanging())
            seen.insert(m_cluster.node(i).status().rings().digest());
    }
    m_ringWasMissed = m_ringWasMissed || (seen.size() > 1 && seen == m_ringsSeen);
    m_ringsSeen = std::move(seen);
    m_cluster.queue().after(lookAtRingsEvery, [this] { lookAtRings(); });
}

// Restarts all nodes: the disks must hold the complete state.
void Simulation::secondAct()
{
    m_workload.begin();
    m_cluster.runFor(m_scenario.calmFor);
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (!m_cluster.isUp(i))
            continue; // stopped for good
        m_trace.line(m_cluster.queue(), nodeName(i) + QStringLiteral(" restarts"));
        m_cluster.crash(i);
        m_workload.nodeCrashed(i);
        m_cluster.start(i);
    }
    comeTogether();
}

// The others may change the ring without a member that is cut off. With R=1 such a member can answer alone
// from its old view; from R=2 on, at least one member with the new view answers too. With automatic removal,
// a member that may have been removed does not answer.
void Simulation::allowForRemovals()
{
    const bool anyWasRemoved = m_removalActor.anyWasRemoved() || m_otherRemovalActor.anyWasRemoved();
    const bool isRemovalUnheard = anyWasRemoved && m_scenario.autoRemoveAfter == 0ns;
    m_promises.leastPrimaries = isRemovalUnheard || m_ringWasMissed ? 2 : 1;
    // Either actor may be the first to see that a member has ended.
    std::map<int, int> over = m_removalActor.over();
    over.insert(m_otherRemovalActor.over().begin(), m_otherRemovalActor.over().end());
    const auto allowForHandover = [&](const RemovalActor& actor, const std::optional<Removal>& removal) {
        if (isRemovalUnheard && actor.began() && over.contains(removal->member))
            m_promises.removed[removal->member] = {*actor.began(), over.at(removal->member)};
    };
    allowForHandover(m_removalActor, m_scenario.removal);
    allowForHandover(m_otherRemovalActor, m_scenario.otherRemoval);
}

RunResult Simulation::run()
{
    m_trace.plain(describe(m_scenario));
    if (!buildCluster(m_cluster, m_scenario)) {
        object(3, QStringLiteral("the cluster did not form"));
        return finish();
    }
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->clientsBegin();
    m_workload.begin();
    m_ranges.begin();
    m_merging.begin();
    m_injector.begin();
    m_ringActor.begin();
    m_removalActor.begin();
    m_otherRemovalActor.begin();
    if (!m_scenario.ringActs.empty())
        lookAtRings();
    m_cluster.runFor(m_scenario.faultyFor);
    m_removalActor.heal();
    m_otherRemovalActor.heal();
    m_spared = m_scenario.spared;
    if (m_spared) {
        m_cluster.crash(*m_spared);
        m_workload.nodeCrashed(*m_spared);
    }
    m_injector.heal();
    m_isHealed = true;
    if (m_spared)
        serveWithoutTheSpared();
    comeTogether();
    if (m_scenario.calmFor > 0ns && m_result.violations.empty())
        secondAct();
    if (m_result.violations.empty())
        m_merging.finish([this] {
            comeTogether();
            return m_result.violations.empty();
        });
    if (m_scenario.own.ttl > 0 && m_result.violations.empty())
        letValuesExpire();
    if (m_promises.reaps && m_result.violations.empty())
        letTombstonesGo();
    if (const auto missing = anyMissingReplicas(m_cluster))
        object(3, *missing);
    readAll();
    auditRanges();
    m_logReaders.readToEnd();
    checkMessages();
    allowForRemovals();
    if (m_workload.refusedToken())
        object(5, QStringLiteral("a context token issued by the cluster is refused by ") +
                      *m_workload.refusedToken());
    std::vector<Violation> found = checkHistory(m_history, m_promises);
    found.insert(found.end(), m_ranges.violations().begin(), m_ranges.violations().end());
    found.insert(found.end(), m_result.violations.begin(), m_result.violations.end());
    std::ranges::move(m_merging.violations(m_promises), std::back_inserter(found));
    m_result.violations = std::move(found);
    return finish();
}

RunResult Simulation::finish()
{
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->object(m_result.violations, m_history);
    m_result.events = m_cluster.queue().eventsRun();
    m_result.messages = m_cluster.network().messagesSent();
    m_result.operations = static_cast<int>(m_history.operations().size());
    m_result.virtualTime = m_cluster.queue().now().sinceStart;
    m_result.fingerprint = fingerprint();
    m_result.merging = m_merging.tally();
    return std::move(m_result);
}

void Simulation::readAll()
{
    m_ringActor.holdStops(true);
    m_workload.readEverything();
    if (!m_cluster.runUntil([this] { return m_workload.isIdle(); }))
        object(3, QStringLiteral("a read was never answered"));
    for (const Operation& read : m_history.operations()) {
        if (read.isFinal && !read.answered())
            object(3, QStringLiteral("not readable after everything healed: ") + describe(read));
    }
}

void Simulation::auditRanges()
{
    if (!m_scenario.indexes || !m_result.violations.empty())
        return;
    std::optional<QString> fault = auditIndexes(m_cluster, m_ranges, m_scenario.indexes->stem);
    if (!fault && !m_spared) // with hints about, two sloppy reads may differ
        fault = compareRangesWithReads(m_cluster, m_ranges, m_allKeys);
    if (fault)
        object(m_spared ? 11 : 3, *fault);
}

// Rule 10.
void Simulation::checkMessages()
{
    const auto beyond =
        checkMessageSize(m_cluster.network().largestMessage(), m_storeChecker.largestObject());
    if (beyond)
        object(10, *beyond);
}

quint64 Simulation::fingerprint()
{
    quint64 print = m_cluster.network().messagesSent();
    const auto mix = [&print](quint64 value) { print = (print ^ value) * 0x9e3779b97f4a7c15ULL + 1; };
    for (const Operation& operation : m_history.operations()) {
        mix(operation.began.event);
        mix(operation.ended.event);
        mix(static_cast<quint64>(operation.outcome));
        for (const Seen& seen : operation.answer) {
            mix(seen.dot.first);
            mix(seen.dot.second);
        }
    }
    return print;
}

} // namespace

RunResult simulate(const Scenario& scenario, Trace& trace)
{
    if (scenario.seed >= firstFullDiskSeed)
        return runBesideFullDisk(scenario, trace);
    if (hasStockClients(scenario.seed))
        return runStockClients(scenario, trace);
    if (scenario.seed >= firstOwnersSeed)
        return runOwners(scenario, trace);
    if (hasStrictKeys(scenario.seed))
        return runStrictKeys(scenario, trace);
    RunResult result = Simulation(scenario, trace).run();
    if (result.violations.empty() && !scenario.operatorPlan.acts.empty())
        result.violations = runOperatorPlan(scenario.operatorPlan, trace);
    return result;
}

} // namespace ringmaster::sim
