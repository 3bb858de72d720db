// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/strict/strict_run.h"

#include "tests/sim/cluster_setup.h"
#include "tests/sim/convergence.h"
#include "tests/sim/fault_injector.h"
#include "tests/sim/merging/merging_workload.h"
#include "tests/sim/operators/operator_run.h"
#include "tests/sim/ranges/index_audit.h"
#include "tests/sim/recording/run_recorder.h"
#include "tests/sim/strict/bad_disks.h"
#include "tests/sim/strict/strict_clients.h"
#include "tests/sim/strict/strict_ledger.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

VirtualClusterConfig strictClusterFor(const Scenario& scenario)
{
    VirtualClusterConfig config = clusterFor(scenario);
    if (scenario.seed % 2 == 0) // the other runs add the prefix later
        config.node.strict = *StrictPrefixes::from({strictPrefix.toByteArray()});
    return config;
}

class StrictRun {
public:
    StrictRun(const Scenario& scenario, Trace& trace)
        : m_scenario(scenario)
        , m_trace(trace)
    {}
    Q_DISABLE_COPY_MOVE(StrictRun)
    RunResult run();

private:
    void watch();
    bool form();
    void runWithFaults();
    bool await(const std::function<std::optional<QString>()>& obstacle);
    std::optional<QString> divergence();
    std::vector<QByteArray> allKeys() const;
    RangeCallback judgePage(const PageCall& call);
    void auditRanges();
    void probe();
    void restartAll();
    void tryBadDisks();
    bool mustStayDown(int node) const;
    void object(int rule, const QString& what);

    const Scenario& m_scenario;
    Trace& m_trace;
    VirtualCluster m_cluster{strictClusterFor(m_scenario)};
    SeededRandom m_random{m_scenario.seed};
    StrictClients m_clients{m_cluster, m_scenario, m_trace};
    StrictLedger m_ledger{m_cluster, m_scenario, m_trace};
    const History m_noHistory{};
    MergingWorkload m_merging{{m_cluster, m_scenario, m_noHistory, m_trace}};
    RangeClients m_ranges{m_cluster, m_scenario, m_trace,
                          m_merging.alsoRecording(std::bind_front(&StrictRun::judgePage, this))};
    const std::function<void(int)> m_crashed = [this](int node) { m_clients.nodeCrashed(node); };
    FaultInjector m_injector{m_cluster,
                             m_scenario,
                             m_random,
                             m_trace,
                             {m_crashed, [this](int node) { m_lost = node; },
                              [this](int node) { return mustStayDown(node); },
                              [this](int node) { return m_clients.underWayAt(node); }}};
    RingActor m_ringActor{m_cluster, m_scenario.ringActs, leastNodes(m_scenario), m_trace, m_crashed};
    RemovalActor m_removal{m_cluster, m_scenario.removal, m_noHistory, m_trace, m_crashed};
    RemovalActor m_otherRemoval{m_cluster, m_scenario.otherRemoval, m_noHistory, m_trace, m_crashed};
    std::optional<int> m_lost; // the node whose disk was harmed
    std::optional<int> m_spared;
    bool m_isHealed = false;
    std::vector<Violation> m_violations;
};

bool StrictRun::mustStayDown(int node) const
{
    return node == m_spared || m_ringActor.isRetired(node) || m_removal.mustStayDown(node) ||
           m_otherRemoval.mustStayDown(node);
}

void StrictRun::object(int rule, const QString& what)
{
    m_violations.push_back({rule, what, {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

void StrictRun::watch()
{
    m_cluster.watchVerdicts([this](int node, StoreVerdict) { m_crashed(node); });
    m_cluster.network().tamper([this](int, int, QByteArray& message) {
        if (!m_isHealed && m_random.chance(m_scenario.rotInFlight))
            rotValue(message, m_random);
    });
    followCluster(m_cluster, m_trace);
}

bool StrictRun::await(const std::function<std::optional<QString>()>& obstacle)
{
    const MonoTime until = m_cluster.queue().now() + healingBound;
    while (const std::optional<QString> left = obstacle()) {
        if (m_cluster.queue().now() > until) {
            m_violations.push_back(
                {3, u"not in time: "_s + *left, {until, m_cluster.queue().eventsRun(), 0}});
            return false;
        }
        m_cluster.runFor(200ms);
    }
    return true;
}

std::optional<QString> StrictRun::divergence()
{
    if (m_lost)
        acceptReportedLosses(m_cluster);
    if (!m_clients.isIdle() || !m_ranges.isIdle() || !m_merging.isIdle())
        return u"a request is not answered"_s;
    if (std::optional<QString> apart =
            findDivergence(m_cluster, m_merging.keys(m_clients.keys()), m_spared, m_lost))
        return apart;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (!m_cluster.isUp(node) || !m_cluster.node(node).status().isServing())
            continue;
        const MembersView view = m_cluster.node(node).status().members();
        if (view.isMovingVotes || !std::ranges::all_of(view.members, &MemberView::isVoter))
            return nodeName(node) +
                   (view.isMovingVotes ? u" still moves votes"_s : u" sees a member that does not vote"_s);
    }
    return std::nullopt;
}

bool StrictRun::form()
{
    std::optional<QString> obstacle = u"the cluster did not form"_s;
    if (buildCluster(m_cluster, m_scenario) && await([this] { return divergence(); })) {
        m_cluster.node(0).strictKeys().changeStrictPrefixes(
            *StrictPrefixes::from({strictPrefix.toByteArray()}), [&obstacle](const Result<void>& added) {
                obstacle = added ? std::nullopt : std::optional(added.error().message);
            });
        m_cluster.touched(0);
    }
    return await([&obstacle] { return obstacle; });
}

void StrictRun::runWithFaults()
{
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->clientsBegin();
    m_clients.begin();
    m_ledger.writeDuring(m_scenario.faultyFor, 20);
    m_ranges.begin();
    m_merging.begin();
    m_injector.begin();
    m_ringActor.begin();
    m_removal.begin();
    m_otherRemoval.begin();
    m_cluster.runFor(m_scenario.faultyFor);
    m_removal.heal();
    m_otherRemoval.heal();
    m_spared = m_scenario.spared;
    if (m_spared) {
        m_cluster.crash(*m_spared);
        m_crashed(*m_spared);
    }
    m_injector.heal();
    m_isHealed = true;
    m_cluster.runFor(1s); // the clients go on while the nodes return
    m_clients.stop();
    m_ranges.stop();
    m_merging.stop();
}

std::vector<QByteArray> StrictRun::allKeys() const
{
    std::vector<QByteArray> keys = m_merging.keys(m_ledger.keys());
    keys.insert(keys.end(), m_clients.keys().begin(), m_clients.keys().end());
    return keys;
}

RangeCallback StrictRun::judgePage(const PageCall& call)
{
    return [this, call, called = m_cluster.queue().eventsRun(),
            owed = m_ledger.acknowledged()](const RequestResult<RangePage>& page) {
        if (!page)
            return;
        const KeyInterval covered = coveredBy(call.request, *page);
        m_clients.recordPage(covered, *page, called);
        const auto isLeftOut = [&](const QByteArray& key) {
            return covered.contains(key) && !itemOf(*page, key);
        };
        const qsizetype unnamed = page->count - std::ssize(page->items);
        if (std::ranges::count_if(owed, isLeftOut) > unnamed)
            object(8, u"a key of the ledger is missing in the range "_s + describe(call, page));
        if (std::ranges::count_if(allKeys(), isLeftOut) < unnamed)
            object(8, u"more keys than were written are in the range "_s + describe(call, page));
    };
}

void StrictRun::auditRanges()
{
    if (!m_scenario.indexes || !m_violations.empty() || !await([this] { return divergence(); }))
        return;
    std::optional<QString> fault = auditIndexes(m_cluster, m_ranges, m_scenario.indexes->stem);
    if (!fault)
        fault = compareRangesWithReads(m_cluster, m_ranges, allKeys());
    if (fault)
        object(m_spared ? 11 : 3, *fault);
}

void StrictRun::probe()
{
    if (m_violations.empty() && await([this] { return divergence(); }))
        m_clients.probe();
}

void StrictRun::restartAll()
{
    std::vector<int> stopped;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (m_cluster.isUp(node) && m_cluster.node(node).status().isServing()) {
            m_cluster.crash(node);
            m_crashed(node);
            stopped.push_back(node);
        }
    }
    for (const int node : stopped)
        m_cluster.start(node);
    m_cluster.runFor(1s);
}

void StrictRun::tryBadDisks()
{
    if (!m_random.chance(0.45) || !m_violations.empty() || !await([this] { return divergence(); }))
        return;
    const std::optional<QString> failure = m_random.chance(0.3)
                                               ? writeOnSlowDisks(m_cluster, m_scenario, m_random)
                                               : emptyFullDisks(m_cluster, m_scenario, m_ledger, m_random);
    if (failure)
        object(11, *failure);
}

RunResult StrictRun::run()
{
    m_trace.plain(describe(m_scenario));
    watch();
    if (form())
        runWithFaults();
    auditRanges();
    probe();
    if (const std::optional<int> spared = std::exchange(m_spared, std::nullopt))
        m_cluster.start(*spared);
    const auto converge = [this] { return m_violations.empty() && await([this] { return divergence(); }); };
    if (hasMergingValues(m_scenario.seed) && converge())
        m_merging.finish(converge);
    // The probe has deleted every key.
    if (m_scenario.reap.after > 0ns && m_scenario.calmFor > 0ns && m_violations.empty()) {
        await([this] { return anyTombstone(m_cluster, m_clients.keys()); });
        if (m_random.chance(0.5))
            restartAll(); // then only the stored promises keep the numbers rising
        probe();
    }
    auditRanges();
    tryBadDisks();
    std::vector<Violation> found = m_clients.violations();
    found.insert(found.end(), m_ledger.violations().begin(), m_ledger.violations().end());
    found.insert(found.end(), m_violations.begin(), m_violations.end());
    found.insert(found.end(), m_ranges.violations().begin(), m_ranges.violations().end());
    std::ranges::move(m_merging.violations({}), std::back_inserter(found));
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->object(found, m_noHistory);
    return {.violations = std::move(found),
            .events = m_cluster.queue().eventsRun(),
            .messages = m_cluster.network().messagesSent(),
            .operations = m_clients.callCount(),
            .virtualTime = m_cluster.queue().now().sinceStart,
            .fingerprint = m_clients.fingerprint(),
            .merging = m_merging.tally()};
}

// The disks of most nodes at about the same time, since a single one is outvoted.
void drawBadDisks(Scenario& scenario, FaultKind kind, SeededRandom& random)
{
    const Duration begins = random.between(0ns, scenario.faultyFor);
    const Duration lasts = random.between(500ms, 6s);
    const Duration spread = random.chance(0.5) ? Duration(2ms) : Duration(300ms);
    for (int node = 0; node < scenario.nodes; ++node) {
        if (random.chance(0.85))
            scenario.faults.push_back({.kind = kind,
                                       .begins = begins + random.between(0ns, spread),
                                       .lasts = lasts,
                                       .node = node,
                                       .commitDelay = random.between(300ms, 2500ms)});
    }
}

// Only one clock is wrong, ahead or behind, so no long TTL may end.
void drawOneWrongClock(Scenario& scenario, SeededRandom& random)
{
    const int node = int(random.below(quint64(scenario.nodes)));
    scenario.clockErrors.clear();
    scenario.faults.push_back({.kind = FaultKind::ClockJump,
                               .begins = random.between(0ns, scenario.faultyFor),
                               .lasts = 20ms,
                               .jump = random.chance(0.6) ? 2h : -2h});
    for (Fault& fault : scenario.faults)
        fault.node = fault.kind == FaultKind::ClockJump ? node : fault.node;
}

} // namespace

void fitToStrictKeys(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x737472696374ULL);
    scenario.operatorPlan = {};
    scenario.changeLogBytes = 0;
    scenario.keys = std::min(scenario.keys, 40);
    scenario.thinkTime = std::max<Duration>(scenario.thinkTime, 20ms);
    if (random.chance(0.6))
        scenario.own.ttl = 0;
    // Ordinary runs change the ring mostly with fewer replicas, where a majority is all of them.
    if (scenario.replicas < 3 && !scenario.changesReplicas() && random.chance(0.6)) {
        scenario.replicas = 3;
        scenario.readQuorum = scenario.writeQuorum = 2;
    }
    if (scenario.replicas == 1)
        std::erase_if(scenario.faults, std::mem_fn(&Fault::losesStore));
    if (scenario.replicas < 4)
        scenario.otherRemoval.reset();
    if (scenario.replicas < 3)
        scenario.spared.reset();
    for (const FaultKind kind : {FaultKind::FullDisk, FaultKind::SlowDisk}) {
        if (random.chance(0.25))
            drawBadDisks(scenario, kind, random);
    }
    if (random.chance(0.5))
        drawOneWrongClock(scenario, random);
    std::ranges::stable_sort(scenario.faults, {}, &Fault::begins);
}

RunResult runStrictKeys(const Scenario& scenario, Trace& trace)
{
    return StrictRun(scenario, trace).run();
}

} // namespace ringmaster::sim
