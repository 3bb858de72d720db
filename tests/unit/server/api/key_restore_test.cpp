// SPDX-License-Identifier: GPL-3.0-or-later
// A restored value expires when its original would have. In virtual time.
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/api/backup/key_restore.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

QMultiMap<QByteArray, qint64> expiriesOf(const SiblingSet& set)
{
    QMultiMap<QByteArray, qint64> expiries;
    for (const Sibling& version : set.siblings())
        expiries.insert(version.value, version.written.msSinceEpoch + ttlIn(version.metadata).count());
    return expiries;
}

bool restores(VirtualCluster& cluster, int entry, const SiblingSet& saved)
{
    std::optional<Result<RestoreOutcome>> outcome;
    restoreKey({cluster.node(entry).requests(), cluster.node(entry).status()}, keyOf("k"), saved,
               {.mode = RestoreMode::Replace},
               [&](Result<RestoreOutcome> result) { outcome = std::move(result); });
    cluster.touched(entry);
    return cluster.runUntil([&] { return outcome.has_value(); }) && *outcome == RestoreOutcome::Written;
}

} // namespace

class KeyRestoreTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void siblingsKeepTheirExpiries_data()
    {
        QTest::addColumn<int>("aheadMs");
        QTest::newRow("equal clocks") << 0;
        QTest::newRow("the coordinator's clock is ahead") << 3000;
    }

    void siblingsKeepTheirExpiries()
    {
        QFETCH(const int, aheadMs);
        VirtualCluster cluster({.nodes = 4});
        QVERIFY(cluster.startAll());
        const std::vector<int> walk = walkOf(cluster, "k");
        const int entry = walk[3];
        for (const char* value : {"a", "b"})
            QVERIFY(
                putThrough(cluster, entry,
                           {.key = keyOf("k"), .content = value, .context = {}, .options = {}, .ttl = 1h}));
        const SiblingSet saved = cluster.get(entry, "k", {.quorum = 3}).value().siblings;
        QCOMPARE(saved.siblingCount(), size_t{2});
        QVERIFY(
            putThrough(cluster, entry,
                       {.key = keyOf("k"), .content = "later", .context = saved.context(), .options = {}}));
        cluster.runFor(10s);
        cluster.clock(walk[0]).jump(std::chrono::milliseconds(aheadMs));

        QVERIFY(restores(cluster, entry, saved));
        QCOMPARE(expiriesOf(cluster.get(entry, "k", {.quorum = 3}).value().siblings), expiriesOf(saved));
    }

    void aStrictKeyKeepsItsExpiry()
    {
        VirtualCluster cluster({.nodes = 4});
        QVERIFY(cluster.startAll());
        cluster.runFor(10s);
        const int entry = walkOf(cluster, "k")[3];
        bool isStrict = false;
        cluster.node(entry).strictKeys().changeStrictPrefixes(
            *StrictPrefixes::from({"k"}),
            [&](const Result<void>& changed) { isStrict = changed.has_value(); });
        cluster.touched(entry);
        QVERIFY(cluster.runUntil([&] { return isStrict; }));
        cluster.runFor(10s);
        QVERIFY(putThrough(cluster, entry,
                           {.key = keyOf("k"), .content = "a", .context = {}, .options = {}, .ttl = 1h}));
        const SiblingSet saved = cluster.get(entry, "k").value().siblings;
        QVERIFY(putThrough(
            cluster, entry,
            {.key = keyOf("k"), .content = "later", .context = saved.context(), .options = {}, .ttl = 2h}));
        cluster.runFor(10s);

        QVERIFY(restores(cluster, entry, saved));
        QCOMPARE(expiriesOf(cluster.get(entry, "k").value().siblings), expiriesOf(saved));
    }
};

QTEST_GUILESS_MAIN(KeyRestoreTest)
#include "key_restore_test.moc"
