// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/full_disk/full_disk_run.h"

#include "tests/sim/cluster_setup.h"
#include "tests/sim/convergence.h"
#include "tests/sim/copies.h"
#include "tests/sim/fault_injector.h"
#include "tests/sim/full_disk/disk_level.h"
#include "tests/sim/recording/run_recorder.h"
#include "tests/sim/store_checker.h"
#include "tests/support/low_reserve_store.h"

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

// Keys that keep their value. Their hints are the oldest, and the full disk refuses them.
constexpr int lastingKeys = 4;

QByteArray lastingKey(int number)
{
    return "lasting" + QByteArray::number(number);
}

// Only its owner can tell that a hint is superseded, unless the delete reaches the hint too. An owner with a
// low reserve has not stored that delete.
bool deletesReachHints(const Scenario& scenario)
{
    const HintLimits usual;
    const bool keepsAllHints = scenario.hints.hints == usual.hints && scenario.hints.bytes == usual.bytes;
    const bool isCalm = scenario.faults.empty() && scenario.network.loss == 0;
    return keepsAllHints && (!scenario.mayHaveFallbacks() || (scenario.sloppy && isCalm));
}

class FullDiskRun {
public:
    FullDiskRun(const Scenario& scenario, Trace& trace)
        : m_scenario(scenario)
        , m_trace(trace)
    {
        for (int i = 0; i < scenario.keys; ++i)
            m_keys.push_back("k" + QByteArray::number(i));
    }
    Q_DISABLE_COPY_MOVE(FullDiskRun)
    RunResult run();

private:
    int anyNode() { return static_cast<int>(m_random.below(static_cast<quint64>(m_cluster.size()))); }
    PutRequest drawWrite(const QByteArray& key);
    void send(PutRequest request);
    void fillDisk();
    void writeLastingKeys();
    void workBesideFaults();
    bool await(Duration bound, const QString& when, const std::function<std::optional<QString>()>& objection);
    std::optional<QString> leftover();
    void checkAfterRecovery();
    void object(int rule, const QString& what);

    const Scenario& m_scenario;
    Trace& m_trace;
    VirtualCluster m_cluster{clusterFor(m_scenario)};
    SeededRandom m_random{m_scenario.seed};
    const int m_full = anyNode();
    // A crash ends the faults of a disk.
    FaultInjector m_injector{m_cluster,
                             m_scenario,
                             m_random,
                             m_trace,
                             {.crashed = [this](int) { m_cluster.queue().after(0s, [this] { fillDisk(); }); },
                              .storeLost = [](int) {},
                              .mustStayDown = [](int) { return false; },
                              .requestsAt = [](int) { return 0; }}};
    StoreChecker m_stores{m_cluster, m_scenario.hints, [](const Key&, Label) { return false; },
                          [this](int rule, const QString& what) { object(rule, what); }};
    std::vector<QByteArray> m_keys;
    RunResult m_result;
};

void FullDiskRun::object(int rule, const QString& what)
{
    m_result.violations.push_back({rule, what, {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

PutRequest FullDiskRun::drawWrite(const QByteArray& key)
{
    PutRequest request{.key = keyOf(key), .content = std::nullopt, .context = {}, .options = {}};
    request.options.timeout = m_scenario.timeout;
    request.options.sloppy = m_scenario.sloppy;
    request.replacesAll = true;
    if (m_random.chance(0.3))
        return request;
    request.content = key + "=w" + QByteArray::number(m_result.operations);
    request.replacesAll = m_random.chance(0.85); // the others add a sibling
    if (m_random.chance(0.7))
        request.ttl = std::chrono::ceil<Ttl>(m_random.between(1ms, longestShortTtl));
    return request;
}

void FullDiskRun::send(PutRequest request)
{
    const int node = anyNode();
    if (!m_cluster.isUp(node) || m_cluster.isPaused(node))
        return;
    ++m_result.operations;
    m_cluster.node(node).requests().put(std::move(request), [](const RequestResult<PutResponse>&) {});
    m_cluster.touched(node);
}

void FullDiskRun::fillDisk()
{
    m_cluster.disk(m_full).becomeReadOnly(u"The disk is full."_s);
    if (m_cluster.isUp(m_full))
        m_cluster.touched(m_full);
}

void FullDiskRun::writeLastingKeys()
{
    for (int i = 0; i < lastingKeys; ++i) {
        m_keys.push_back(lastingKey(i));
        PutRequest request{.key = keyOf(lastingKey(i)), .content = "stays", .context = {}, .options = {}};
        request.ttl = i % 2 == 0 ? noTtl : Ttl(24h);
        send(std::move(request));
    }
    m_cluster.runFor(m_scenario.timeout);
}

void FullDiskRun::workBesideFaults()
{
    const MonoTime end = m_cluster.queue().now() + m_scenario.faultyFor;
    m_injector.begin();
    while (m_cluster.queue().now() < end) {
        send(drawWrite(m_keys[m_random.below(static_cast<quint64>(m_scenario.keys))]));
        m_cluster.runFor(m_random.between(0s, m_scenario.thinkTime));
    }
    m_injector.heal();
    fillDisk();
    m_cluster.runFor(m_scenario.timeout + longestShortTtl);
}

bool FullDiskRun::await(Duration bound, const QString& when,
                        const std::function<std::optional<QString>()>& objection)
{
    const MonoTime until = m_cluster.queue().now() + bound;
    while (const std::optional<QString> what = objection()) {
        if (m_cluster.queue().now() > until) {
            object(3, when + u": "_s + *what);
            return false;
        }
        m_cluster.runFor(2s);
    }
    return true;
}

std::optional<QString> FullDiskRun::leftover()
{
    for (const QByteArray& key : m_keys) {
        if (std::optional<QString> what = anyLeftover(m_cluster, keyOf(key), m_full))
            return what;
    }
    return std::nullopt;
}

void FullDiskRun::checkAfterRecovery()
{
    m_cluster.disk(m_full).recover();
    m_cluster.touched(m_full);
    if (!await(healingBound, u"not converged in time"_s,
               [this] { return findDivergence(m_cluster, m_keys); }))
        return;
    for (int i = 0; i < lastingKeys; ++i) {
        const auto hasValue = [](const Copy& copy) { return copy.set.hasValue(); };
        if (std::ranges::none_of(durableCopies(m_cluster, keyOf(lastingKey(i))), hasValue))
            object(13, u"%1 is gone before its time"_s.arg(QString::fromUtf8(lastingKey(i))));
    }
}

RunResult FullDiskRun::run()
{
    m_trace.plain(describe(m_scenario));
    m_trace.plain(u"The disk of %1 stays full."_s.arg(nodeName(m_full)));
    followCluster(m_cluster, m_trace);
    if (m_scenario.seed % 2 == 1 && deletesReachHints(m_scenario))
        LowReserveStore::useIn(m_cluster);
    if (buildCluster(m_cluster, m_scenario)) {
        if (RunRecorder* recorder = m_trace.recorder())
            recorder->clientsBegin();
        for (size_t i = 0; i < m_keys.size(); i += 2) // the full disk gets older values of these
            send(drawWrite(m_keys[i]));
        m_cluster.runFor(m_random.between(100ms, 1s));
        fillDisk();
        m_cluster.runFor(5s); // the members hear of it, so the full node coordinates no lasting key
        writeLastingKeys();
        workBesideFaults();
        if (await(reapingBound, u"no level beside the full disk"_s, [this] { return leftover(); }))
            checkAfterRecovery();
    } else {
        object(3, u"the cluster did not form"_s);
    }
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->object(m_result.violations, History());
    m_result.events = m_cluster.queue().eventsRun();
    m_result.messages = m_cluster.network().messagesSent();
    m_result.virtualTime = m_cluster.queue().now().sinceStart;
    m_result.fingerprint = m_result.events * m_result.messages;
    return std::move(m_result);
}

} // namespace

Scenario fullDiskScenarioFrom(const Scenario& ordinary)
{
    SeededRandom random(ordinary.seed ^ 0x66756c6cULL);
    Scenario scenario;
    scenario.seed = ordinary.seed;
    scenario.nodes = ordinary.nodes;
    scenario.sloppy = ordinary.sloppy;
    scenario.commitDelays = ordinary.commitDelays;
    scenario.tokenSlots = ordinary.tokenSlots;
    scenario.slowReads = ordinary.slowReads;
    scenario.hints = ordinary.hints;
    scenario.reap = {random.between(1s, 5s), 1s};
    scenario.keys = 40;
    scenario.faultyFor = ordinary.faultyFor;
    scenario.thinkTime = scenario.faultyFor / 60;
    scenario.timeout = 2s;
    if (random.chance(0.5)) {
        scenario.network = ordinary.network;
        scenario.faults = ordinary.faults;
        std::erase_if(scenario.faults, [](const Fault& fault) {
            return fault.losesStore() || fault.kind == FaultKind::ClockJump ||
                   fault.kind == FaultKind::FullDisk;
        });
    }
    return scenario;
}

RunResult runBesideFullDisk(const Scenario& scenario, Trace& trace)
{
    return FullDiskRun(scenario, trace).run();
}

} // namespace ringmaster::sim
