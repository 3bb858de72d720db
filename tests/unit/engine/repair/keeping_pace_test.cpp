// SPDX-License-Identifier: GPL-3.0-or-later
// Reaping and expiry under many deletes, in virtual time: nothing piles up, and nothing goes early.
#include "nodecore/engine/repair/reaping/tombstone_ages.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

class Churning : public VirtualCluster {
public:
    Churning(int nodes, ReapRules reap)
        : VirtualCluster(configWith(nodes, reap))
    {
        if (!startAll())
            qFatal("the cluster did not form");
    }

    // Writes new keys without waiting for the answers: values with a TTL, or else tombstones.
    void churn(int keysPerSecond, Duration time, Ttl ttl = noTtl)
    {
        for (; time > 0s; time -= 100ms) {
            for (int i = 0; i < keysPerSecond / 10; ++i) {
                node(0).requests().put(
                    {.key = keyOf(QByteArray::number(m_sent++)),
                     .content = ttl == noTtl ? SiblingSet::Content() : QByteArray("v"),
                     .context = {},
                     .options = {},
                     .ttl = ttl},
                    [this](const RequestResult<PutResponse>& result) { m_acknowledged += result ? 1 : 0; });
            }
            touched(0);
            runFor(100ms);
        }
    }
    bool acknowledgesAll()
    {
        return runUntil([this] { return m_acknowledged == m_sent; }, 1s);
    }

private:
    static VirtualClusterConfig configWith(int nodes, ReapRules reap)
    {
        VirtualClusterConfig config{.nodes = nodes};
        config.node.replicas = nodes;
        config.node.reap = reap;
        return config;
    }

    int m_sent = 0;
    int m_acknowledged = 0;
};

QByteArray storeTombstone(Store& store, WallTime minted)
{
    SiblingSet set;
    set.write(keyOf("k"), {}, std::nullopt, ActorId{1}, minted);
    WriteBatch batch;
    batch.putObject({}, keyOf("k"), set.encoded(), false);
    store.write(std::move(batch), [](const Result<void>&) {});
    return set.encoded();
}

} // namespace

class KeepingPaceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aTombstoneAgesFromItsArrivalWhateverItsClockSaid()
    {
        EventQueue queue;
        const VirtualClock clock(queue);
        MemoryStore store(MemoryStore::Commit::AtOnce);
        TombstoneAges ages(store, clock, 10min);
        std::vector<std::pair<QByteArray, MonoTime>> arrivals;
        for (int second = 0; second < 1200; ++second) {
            queue.runFor(1s);
            for (const Ttl skew : {-72h, 0h, 72h}) {
                const MonoTime arrived = clock.now();
                arrivals.emplace_back(storeTombstone(ages, {clock.wallNow().msSinceEpoch + skew.count()}),
                                      arrived);
            }
        }
        const MonoTime restart = clock.now();
        const TombstoneAges restarted(store, clock, 10min);
        for (const auto& [set, arrived] : arrivals) {
            const Duration wait = ages.dueTime(keyOf("k"), set) - arrived;
            QVERIFY(wait >= 10min && wait <= 10min + 3s);
            QVERIFY(restarted.dueTime(keyOf("k"), set) >= restart + 10min);
        }
    }

    // The rate is above what the scan reads unaided, and above what the open batches hold for a whole pause.
    void reapingKeepsPaceAndTakesNothingEarly()
    {
        constexpr int rate = 8000;
        Churning cluster(2, {.after = 1s, .quiet = 6s});
        cluster.churn(rate, 7s);
        QCOMPARE(cluster.node(0).status().stats().reaper.reaped, 0U);
        cluster.churn(rate, 23s);
        QVERIFY(cluster.acknowledgesAll());
        const quint64 secondsHeld = cluster.store(0).totals().objects / rate;
        QVERIFY2(secondsHeld >= 7 && secondsHeld < 16, QByteArray::number(secondsHeld).constData());
        QVERIFY(cluster.runUntil([&] { return cluster.store(1).totals().objects == 0; }, 30s));
    }

    void expiryKeepsPaceOnSlowDisks()
    {
        constexpr int rate = 4000;
        Churning cluster(2, {.after = 0s});
        for (int i = 0; i < cluster.size(); ++i)
            cluster.setCommitDelay(i, 100ms);
        cluster.churn(rate, 12s, 1s);
        QVERIFY(cluster.acknowledgesAll());
        const quint64 secondsHeld = cluster.store(0).totals().live / rate;
        QVERIFY2(secondsHeld < 5, QByteArray::number(secondsHeld).constData());
    }

    void backlogsAreReportedWhileAMemberIsDown()
    {
        Churning cluster(3, {.after = 10s, .quiet = 1s});
        cluster.churn(100, 1s);
        cluster.churn(100, 1s, 10s);
        cluster.runFor(4s);
        const auto stats = [&cluster] { return cluster.node(0).status().stats(); };
        const quint64 led = stats().reaper.waiting;
        QCOMPARE(stats().reaper.backlog.items + stats().expiry.backlog.items, 0U);
        cluster.crash(2);
        cluster.runFor(60s);
        QCOMPARE(stats().reaper.backlog.items, led);
        for (const Backlog& backlog : {stats().reaper.backlog, stats().expiry.backlog})
            QVERIFY(backlog.items > 10 && backlog.overdue > 50s && backlog.overdue < 60s);
        cluster.start(2);
        cluster.runFor(60s);
        for (const Backlog& backlog : {stats().reaper.backlog, stats().expiry.backlog})
            QVERIFY(backlog.items == 0 && backlog.overdue == 0s);
    }
};

QTEST_GUILESS_MAIN(KeepingPaceTest)
#include "keeping_pace_test.moc"
