// SPDX-License-Identifier: GPL-3.0-or-later
// Three real nodes under load; repeatedly one, two or all of them are killed at once. Every acknowledged
// write must survive, and no read may miss one.
//
// RINGMASTER_KILL_CYCLES: number of kills (default 10; 100 for the full run).
// RINGMASTER_SEED: changes the random choices of a run.
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/chaos_history.h"
#include "tests/cluster/chaos_writers.h"
#include "tests/cluster/cluster_at_rest.h"
#include "tests/support/test_seed.h"

#include <random>

using namespace ringmaster;

namespace {

constexpr int nodes = 3;
constexpr int writers = 16;
constexpr int leastWritesBetween = 20; // acknowledged writes before the next kill

int given(const char* variable, int otherwise)
{
    bool isGiven = false;
    const int value = qEnvironmentVariableIntValue(variable, &isGiven);
    return isGiven ? value : otherwise;
}

} // namespace

class KillCyclesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyAcknowledgedWriteOutlivesKillsOfAnyNumber()
    {
        const int cycles = given("RINGMASTER_KILL_CYCLES", 10);
        const quint64 seed = testSeed();
        qInfo("seed %llu, %d cycles", static_cast<unsigned long long>(seed), cycles);
        std::mt19937_64 random(seed);
        ChaosCluster cluster(nodes);
        QVERIFY(cluster.start());
        ChaosHistory history;
        ChaosWriters clients(cluster.local().urls(), history, seed);
        clients.start(writers);
        int killed[nodes + 1] = {};
        for (int cycle = 0; cycle < cycles; ++cycle) {
            const int enough = history.acknowledged() + leastWritesBetween + static_cast<int>(random() % 200);
            QTRY_VERIFY(history.acknowledged() >= enough);
            QList<int> victims{0, 1, 2};
            std::shuffle(victims.begin(), victims.end(), random);
            victims.resize(1 + static_cast<qsizetype>(random() % nodes));
            ++killed[victims.size()];
            for (const int victim : std::as_const(victims))
                ::kill(static_cast<pid_t>(cluster.node(victim)->pid()), SIGKILL);
            for (const int victim : std::as_const(victims)) {
                QTRY_COMPARE(cluster.node(victim)->pid(), 0);
                cluster.node(victim)->start();
            }
            for (const int victim : std::as_const(victims))
                QTRY_COMPARE(cluster.node(victim)->state(), ProcessState::Serving);
        }
        clients.stop();
        QTRY_VERIFY(clients.isIdle());
        QString underWay;
        QTRY_VERIFY2((underWay = unfinishedWork(cluster)).isEmpty(), qPrintable(underWay));
        const ChaosWriters::Counts& counts = clients.counts();
        qInfo("one, two, all three killed: %d, %d, %d times; %d attempts, %d acknowledged, %d failed; %d "
              "reads, %d failed, %d answered by primaries",
              killed[1], killed[2], killed[3], history.attempts(), history.acknowledged(),
              counts.failedWrites, counts.reads, counts.failedReads, counts.firmReads);
        QVERIFY2(clients.wrongReads().isEmpty(), qPrintable(clients.wrongReads().join(QLatin1Char('\n'))));
        const ChaosHistory::Found found = exported(cluster, 0);
        QCOMPARE(exported(cluster, nodes - 1), found);
        const QString trouble = violations(history, found);
        QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
    }
};

QTEST_GUILESS_MAIN(KillCyclesTest)
#include "kill_cycles_test.moc"
