// SPDX-License-Identifier: GPL-3.0-or-later
// Five real nodes with N=3 under load, while nodes are killed, paused and cut off, disks are full, and
// members join, leave and are removed. Values expire, tombstones are reaped within seconds, and the change
// log is on. No read may miss an acknowledged write, and afterwards exactly the written data must be there.
//
// RINGMASTER_CHAOS_SECONDS: duration of each variant (default 20; 600 for the full run). ctest allows
// 15 minutes in all, so start the program itself for more than 150.
// RINGMASTER_SEED: changes the random choices of a run.
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/chaos_faults.h"
#include "tests/cluster/chaos_history.h"
#include "tests/cluster/chaos_ring.h"
#include "tests/cluster/chaos_writers.h"
#include "tests/cluster/cluster_at_rest.h"
#include "tests/support/patience.h"
#include "tests/support/test_seed.h"

using namespace ringmaster;
using Disaster = ChaosFaults::Disaster;

namespace {

constexpr int nodes = 5;
constexpr int writers = 24;

int numberFromEnvironment(const char* name, int otherwise)
{
    bool isGiven = false;
    const int given = qEnvironmentVariableIntValue(name, &isGiven);
    return isGiven ? given : otherwise;
}

int secondsOfVariant()
{
    return numberFromEnvironment("RINGMASTER_CHAOS_SECONDS", 20);
}

// Returns the keys whose primaries differ. Sends many requests in parallel.
QList<QByteArray> unequalKeys(const ChaosCluster& cluster, const QList<QByteArray>& keys)
{
    NodeClient client({cluster.url(0)});
    QObject context;
    QList<QByteArray> unequal;
    qsizetype next = 0;
    qsizetype left = keys.size();
    std::function<void()> askNext = [&] {
        if (next >= keys.size())
            return;
        const QByteArray key = keys.at(next++);
        client.placement(
            *Key::fromBytes(key), &context, [&, key](const ClientResult<ClientPlacement>& placed) {
                QSet<QStringList> held;
                bool isWhole = placed.has_value();
                for (const auto& replica : placed ? placed->replicas : QList<ClientPlacement::Replica>()) {
                    isWhole = isWhole && replica.siblings.has_value();
                    QStringList dots;
                    for (const ClientSibling& sibling : replica.siblings.value_or(QList<ClientSibling>()))
                        dots.append(sibling.dot);
                    dots.sort();
                    held.insert(dots);
                }
                if (!isWhole || held.size() != 1)
                    unequal.append(key);
                --left;
                askNext();
            });
    };
    constexpr int atOnce = 32;
    for (int i = 0; i < atOnce; ++i)
        askNext();
    const bool all = QTest::qWaitFor([&] { return left == 0; }, patienceMs);
    return all ? unequal : keys;
}

void verifyAtRest(ChaosCluster& cluster, const ChaosHistory& history)
{
    QVERIFY(sumOfStats(cluster, QStringLiteral("expiry"), QStringLiteral("deleted")) > 0);
    QVERIFY(sumOfStats(cluster, QStringLiteral("change_log"), QStringLiteral("logged")) > 0);
    QCOMPARE(cluster.ctl({QStringLiteral("status")}).exitCode, 0);
    const QList<int> present = cluster.present();
    const ChaosHistory::Found found = exported(cluster, present.first());
    QCOMPARE(exported(cluster, present.last()), found);
    QVERIFY(found.keys().join(' ').count("brief/") == 0);
    const QString trouble = violations(history, found);
    QVERIFY2(trouble.isEmpty(), qPrintable(trouble));
}

} // namespace

class ChaosTest : public QObject {
    Q_OBJECT
public:
    // By default, Qt Test aborts after five minutes for all variants together.
    static void initMain()
    {
        constexpr int variants = 4;
        const int msOfVariant = 1000 * secondsOfVariant() + 2 * patienceMs;
        qputenv("QTEST_FUNCTION_TIMEOUT", QByteArray::number(variants * msOfVariant));
    }

private Q_SLOTS:
    void nothingAcknowledgedIsLost_data()
    {
        QTest::addColumn<Disaster>("disaster");
        QTest::addColumn<bool>("ringChanges");
        QTest::newRow("killed, paused, cut off and full") << Disaster::None << false;
        QTest::newRow("and a store lost") << Disaster::LostStore << false;
        QTest::newRow("and an old store put back") << Disaster::OldStore << false;
        QTest::newRow("and members join, leave and are removed") << Disaster::None << true;
    }
    void nothingAcknowledgedIsLost();
};

void ChaosTest::nothingAcknowledgedIsLost()
{
    QFETCH(Disaster, disaster);
    QFETCH(bool, ringChanges);
    const int seconds = secondsOfVariant();
    const quint64 seed = testSeed();
    qInfo("seed %llu, %d s", static_cast<unsigned long long>(seed), seconds);

    // A removed member never returns here, and would keep all tombstones from being reaped.
    ChaosCluster cluster(
        nodes,
        QStringLiteral("--reap-after 1 --reap-quiet 1 --removed-may-return 2s --change-log 16M").split(u' '));
    QVERIFY(cluster.start());
    ChaosHistory history;
    ChaosWriters clients(cluster.local().urls(), history, seed, {.deletesNewKeys = true, .hasTtls = true});
    ChaosFaults faults(cluster.local(), disaster, seed);
    ChaosRing ring(cluster.local(), faults, clients);
    if (disaster != Disaster::None)
        clients.allowOldValuesOf(cluster.name(ChaosFaults::unlucky));
    bool isOver = false;
    QTimer::singleShot(std::chrono::seconds(seconds), &clients, [&] { isOver = true; });
    clients.start(writers);
    faults.start();
    if (ringChanges)
        ring.start();
    QTRY_VERIFY_WITH_TIMEOUT(isOver, (seconds + 10) * 1000);
    faults.stop();
    QTRY_VERIFY(faults.isDone());
    ring.stop();
    QTRY_VERIFY2(ring.isDone(), qPrintable(ring.waitsFor()));
    for (int i = 0; i < cluster.size(); ++i) {
        if (ring.isAway(cluster.node(i)))
            cluster.setAway(i);
    }
    clients.stop();
    QTRY_VERIFY(clients.isIdle());

    const int reapedUnderLoad = sumOfStats(cluster, QStringLiteral("reaper"), QStringLiteral("reaped"));
    QElapsedTimer healing;
    healing.start();
    QTRY_COMPARE(cluster.ctl(QStringLiteral("keys --prefix brief/").split(u' ')).output, "");
    QTRY_COMPARE(sumOfRepair(cluster, QStringLiteral("hints")), 0);
    const qint64 hintsGoneMs = healing.elapsed();
    QList<QByteArray> unequal = history.keys();
    QTRY_VERIFY2((unequal = unequalKeys(cluster, unequal)).isEmpty(),
                 (QByteArray::number(unequal.size()) + " keys differ: " + unequal.value(0)).constData());
    QTRY_COMPARE(sumOfRepair(cluster, QStringLiteral("divergent_slots")), 0);
    const qint64 equalMs = healing.elapsed();
    QTRY_COMPARE(sumOfStats(cluster, QStringLiteral("reaper"), QStringLiteral("held")), 0);
    const int reaped = sumOfStats(cluster, QStringLiteral("reaper"), QStringLiteral("reaped"));
    const ChaosWriters::Counts& counts = clients.counts();
    qInfo("%d attempts, %d acknowledged, %d failed; %d reads, %d failed, %d answered by primaries, %d "
          "absent; hints gone after %lld ms, replicas equal after %lld ms; %d tombstones reaped, %d of them "
          "under load\n%s\n%s",
          history.attempts(), history.acknowledged(), counts.failedWrites, counts.reads, counts.failedReads,
          counts.firmReads, counts.absent, hintsGoneMs, equalMs, reaped, reapedUnderLoad,
          qPrintable(faults.done().join(QStringLiteral(", "))),
          qPrintable(ring.done().join(QStringLiteral(", "))));
    QVERIFY2(clients.wrongReads().isEmpty(), qPrintable(clients.wrongReads().join(QLatin1Char('\n'))));

    QVERIFY2(faults.trouble().isEmpty(), qPrintable(faults.trouble()));
    QVERIFY(history.acknowledged() > 10 * seconds);
    QVERIFY(reaped > 0);
    verifyAtRest(cluster, history);
}

QTEST_GUILESS_MAIN(ChaosTest)
#include "chaos_test.moc"
