// SPDX-License-Identifier: GPL-3.0-or-later
// The simulator itself: a run is a function of its seed, and its log can be read.
#include "nodecore/lab/recording/recording_reader.h"
#include "nodecore/lab/recording/recording_writer.h"
#include "tests/sim/recording/saved_seed.h"
#include "tests/sim/simulation.h"

#include <QMap>
#include <QSet>
#include <QtTest>

using namespace ringmaster::sim;
namespace recording = ringmaster::recording;

class SimulationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSeedReplaysIdenticallyWithAndWithoutItsLog();
    void aRecorderDoesNotChangeTheRun();
    void mergingValuesAreJoinedReapedAndCreatedAgain();
    void aLimitOnTransfersExtendsTheTimeToConverge();
    void seedsDrawDifferentScenarios();
    void everyOptionAndFaultIsDrawn();
    void aScenarioLosesAtMostOneStore();
    void theQuorumsCanSpareTheOneThatStaysDown();
    void aRemovalTakesTheOneStoreAndLeavesEnoughNodes();
    void theLogNamesMessagesFaultsAndClients();
};

void SimulationTest::aSeedReplaysIdenticallyWithAndWithoutItsLog()
{
    for (const quint64 seed :
         {1ULL, 2ULL, 3ULL, firstRangeSeed, firstStrictRangeSeed, firstMergingSeed + 3}) {
        const Scenario scenario = drawScenario(seed);
        Trace silent;
        const RunResult first = simulate(scenario, silent);
        QString log;
        QTextStream out(&log);
        Trace trace(&out);
        const RunResult second = simulate(scenario, trace);
        QCOMPARE(second.fingerprint, first.fingerprint);
        QCOMPARE(second.events, first.events);
        QVERIFY(first.operations > 0);
    }
}

void SimulationTest::aRecorderDoesNotChangeTheRun()
{
    for (const quint64 seed : {1, 2, 3, 4}) {
        Trace silent;
        const RunResult plain = simulate(drawScenario(seed), silent);
        const RecordedSeed recorded = recordSeed(seed);
        QCOMPARE(recorded.result.fingerprint, plain.fingerprint);
        QCOMPARE(recorded.result.events, plain.events);
        QCOMPARE(recorded.result.virtualTime, plain.virtualTime);
        const auto read = recording::recordingFrom(fileOf(recorded.recording));
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        const auto isAnswer = [](const recording::Event& event) { return event.as<recording::Answer>(); };
        QCOMPARE(std::ranges::count_if(read->events, isAnswer), plain.operations);
    }
}

void SimulationTest::mergingValuesAreJoinedReapedAndCreatedAgain()
{
    MergingTally tally;
    for (quint64 seed = firstMergingSeed; tally.joins < 10 || tally.recreated < 3; ++seed) {
        QVERIFY(seed < firstMergingSeed + 30);
        Trace silent;
        tally.add(simulate(drawScenario(seed), silent).merging);
    }
}

// The seed changes the ring several times at 7 KB a second, while its keys have many long siblings.
void SimulationTest::aLimitOnTransfersExtendsTheTimeToConverge()
{
    Trace silent;
    QVERIFY(simulate(drawScenario(4'000'050'327), silent).violations.empty());
}

void SimulationTest::seedsDrawDifferentScenarios()
{
    QSet<int> nodes;
    QSet<int> replicas;
    int strict = 0;
    for (quint64 seed = 1; seed <= 200; ++seed) {
        const Scenario scenario = drawScenario(seed);
        nodes << scenario.nodes;
        replicas << scenario.replicas;
        strict += scenario.isStrict() ? 1 : 0;
        QVERIFY(scenario.replicas <= scenario.nodes);
    }
    QCOMPARE(nodes, (QSet<int>{3, 4, 5, 6, 7}));
    QVERIFY(replicas.size() >= 4);
    QVERIFY(strict >= 20);
}

void SimulationTest::everyOptionAndFaultIsDrawn()
{
    QSet<int> kinds;
    QSet<int> victims;
    QMap<QString, int> drawn;
    constexpr int leastDrawn = 12;
    for (quint64 seed = 1; seed <= 1000; ++seed) {
        const Scenario scenario = drawScenario(seed);
        drawn[QStringLiteral("own quorums")] += scenario.own.quorum > 0 ? 1 : 0;
        drawn[QStringLiteral("own PR or PW")] += scenario.own.primaryQuorum > 0 ? 1 : 0;
        drawn[QStringLiteral("other sloppiness")] += scenario.own.otherSloppiness > 0 ? 1 : 0;
        drawn[QStringLiteral("conditions")] += scenario.own.condition > 0 ? 1 : 0;
        drawn[QStringLiteral("listings")] += scenario.operations.list > 0 ? 1 : 0;
        drawn[QStringLiteral("placements")] += scenario.operations.placement > 0 ? 1 : 0;
        drawn[QStringLiteral("long values")] += scenario.values.longOnes > 0 ? 1 : 0;
        drawn[QStringLiteral("many keys")] += scenario.keys >= 100 ? 1 : 0;
        drawn[QStringLiteral("few hints")] += scenario.hints.hints < 100 ? 1 : 0;
        drawn[QStringLiteral("short queues")] += scenario.network.queue < 100 ? 1 : 0;
        drawn[QStringLiteral("small contexts")] +=
            scenario.contextEntries < ringmaster::maxContextEntries ? 1 : 0;
        drawn[QStringLiteral("slow transfers")] += scenario.transferBytesPerSecond > 0 ? 1 : 0;
        drawn[QStringLiteral("rot in flight")] += scenario.rotInFlight > 0 ? 1 : 0;
        drawn[QStringLiteral("zones")] += scenario.zones > 0 ? 1 : 0;
        drawn[QStringLiteral("spared")] += scenario.spared ? 1 : 0;
        drawn[QStringLiteral("removed by itself")] += scenario.autoRemoveAfter.count() > 0 ? 1 : 0;
        drawn[QStringLiteral("two removals")] += scenario.otherRemoval ? 1 : 0;
        drawn[QStringLiteral("change logs")] += scenario.changeLogBytes > 0 ? 1 : 0;
        drawn[QStringLiteral("replacements")] += scenario.replaces() ? 1 : 0;
        for (const Fault& fault : scenario.faults) {
            kinds << static_cast<int>(fault.kind);
            victims << static_cast<int>(fault.victim);
            const bool stalls =
                fault.kind == FaultKind::SlowDisk && fault.commitDelay > std::chrono::seconds(5);
            drawn[QStringLiteral("stalled commits")] += stalls ? 1 : 0;
            drawn[QStringLiteral("days")] += std::abs(fault.jump.count()) > 86'400'000 ? 1 : 0;
        }
        for (const RingAct& act : scenario.ringActs)
            drawn[QStringLiteral("retirements")] += act.kind == RingActKind::Retire ? 1 : 0;
    }
    for (auto each = drawn.constBegin(); each != drawn.constEnd(); ++each)
        QVERIFY2(each.value() >= leastDrawn, qPrintable(each.key()));
    QCOMPARE(kinds.size(), faultKinds);
    QCOMPARE(victims.size(), 3);
}

void SimulationTest::theQuorumsCanSpareTheOneThatStaysDown()
{
    for (quint64 seed = 1; seed <= 500; ++seed) {
        const Scenario scenario = drawScenario(seed);
        if (!scenario.spared)
            continue;
        QVERIFY(scenario.readQuorum < scenario.replicas);
        QVERIFY(scenario.writeQuorum < scenario.replicas);
        QVERIFY(scenario.ringActs.empty() && !scenario.removal);
    }
}

void SimulationTest::aScenarioLosesAtMostOneStore()
{
    int taken = 0;
    for (quint64 seed = 1; seed <= 500; ++seed) {
        const Scenario scenario = drawScenario(seed);
        const auto takers = std::count_if(scenario.faults.begin(), scenario.faults.end(),
                                          [](const Fault& fault) { return fault.losesStore(); });
        QVERIFY(takers <= 1);
        taken += static_cast<int>(takers);
    }
    QVERIFY(taken > 50);
}

void SimulationTest::aRemovalTakesTheOneStoreAndLeavesEnoughNodes()
{
    constexpr int seeds = 1000;
    int changing = 0;
    int removing = 0;
    for (quint64 seed = 1; seed <= seeds; ++seed) {
        const Scenario scenario = drawScenario(seed);
        changing += scenario.ringActs.empty() ? 0 : 1;
        if (!scenario.removal)
            continue;
        ++removing;
        QVERIFY(!scenario.losesStore());
        QVERIFY(scenario.writeQuorum >= 2);
        QVERIFY(scenario.nodes > scenario.replicas);
        if (!scenario.otherRemoval)
            continue;
        // What only the two of them hold comes back with them.
        QVERIFY(!scenario.removal->isForGood && !scenario.otherRemoval->isForGood);
        QVERIFY(scenario.removal->member != scenario.otherRemoval->member);
        QVERIFY(scenario.nodes >= 5);
    }
    QVERIFY(changing > seeds / 3);
    QVERIFY(removing > seeds / 10);
}

void SimulationTest::theLogNamesMessagesFaultsAndClients()
{
    QString log;
    QTextStream out(&log);
    Trace trace(&out);
    quint64 seed = 1;
    while (drawScenario(seed).faults.empty())
        ++seed;
    (void)simulate(drawScenario(seed), trace);
    for (const char* word : {" → ", "ReadRequest", "WriteRequest", "CLIENT", "FAULT", "HEALED"})
        QVERIFY2(log.contains(QString::fromUtf8(word)), word);
}

QTEST_GUILESS_MAIN(SimulationTest)
#include "simulation_test.moc"
