// SPDX-License-Identifier: GPL-3.0-or-later
// Two clusters of one name stay apart, and a founder that has lost its disk returns to its own.
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using Restored = VirtualDisk::Restored;

namespace {

constexpr int allKeys = FolderCluster::keys;

// n1 and n2 have acknowledged all keys. Then all nodes are down, and n1 has founded a cluster on an empty
// disk.
bool foundAgain(FolderCluster& cluster)
{
    if (!cluster.startAll())
        return false;
    cluster.stop(2);
    if (!cluster.writeAll("v"))
        return false;
    cluster.stop(1);
    cluster.loseStore(0);
    cluster.start(0);
    return cluster.runUntil([&] { return cluster.node(0).status().isServing(); });
}

RequestOptions alone()
{
    RequestOptions options;
    options.quorum = 1;
    return options;
}

} // namespace

class ClusterIdTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void clustersOfOneNameOnTheSameAddressesExchangeNothing()
    {
        FolderCluster shop(5, 3, 1);
        FolderCluster demo(3, 3, 2);
        QVERIFY(shop.begin("shop") && demo.begin("demo"));
        QVERIFY(shop.node(0).status().members().clusterId != demo.node(0).status().members().clusterId);
        const quint64 heldByN4 = shop.store(3).totals().hash;
        const quint64 heldByDemo = demo.store(0).totals().hash;
        for (const int i : {0, 1, 2})
            shop.restoreStore(i, *demo.takeFolder(i), Restored::Unseen);
        for (const int i : {0, 1, 2})
            shop.start(i);
        shop.runFor(30s);
        QCOMPARE(shop.node(0).status().members().members.size(), size_t{3});
        QCOMPARE(shop.store(0).totals().hash, heldByDemo);
        QCOMPARE(shop.store(3).totals().hash, heldByN4);
        QVERIFY(shop.verdicts.empty());
        for (const auto& [one, other] : {std::pair(0, 3), std::pair(3, 0)})
            QVERIFY(shop.node(one).judge(shop.node(other).hello()).value_or(Error{}).code ==
                    ErrorCode::Foreign);
    }

    void aFounderThatLostItsDiskFoundsNothingWhileMembersAreUp()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        const QString id = cluster.node(0).status().members().clusterId;
        cluster.loseStore(0);
        cluster.start(0);
        QVERIFY(cluster.runUntil([&] { return cluster.node(0).status().isServing(); }));
        QCOMPARE(cluster.node(0).status().members().clusterId, id);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().found, allKeys);
        QVERIFY(cluster.verdicts.empty());
    }

    void aFounderThatHasFoundedAgainReturnsAsAnEmptyMember()
    {
        FolderCluster cluster(3);
        QVERIFY(foundAgain(cluster));
        cluster.start(2);
        cluster.runFor(10s);
        QCOMPARE(cluster.verdicts, (decltype(cluster.verdicts){{0, StoreVerdict::Discard}}));
        QCOMPARE(cluster.node(0).status().stats().refill.condition, StoreCondition::Emptied);
        QCOMPARE(cluster.readAll(2).failed, allKeys);
        cluster.start(1);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().found, allKeys);
    }

    void aFounderThatHasTakenWritesStopsAndKeepsThem()
    {
        FolderCluster cluster(3);
        QVERIFY(foundAgain(cluster));
        QVERIFY(cluster.put(0, "new", "v", {}, alone()));
        cluster.start(1);
        cluster.start(2);
        QVERIFY(cluster.runUntil([&] { return !cluster.isUp(0); }));
        QCOMPARE(cluster.verdicts, (decltype(cluster.verdicts){{0, StoreVerdict::Stop}}));
        QCOMPARE(cluster.store(0).totals().live, quint64{1});
        cluster.setAsideAndStart(0);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().found, allKeys);
    }

    void aClusterThatWasFoundedOnPurposeIsNotClaimed()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.loseStore(0);
        cluster.configOf(0).isFirstStart = true;
        cluster.start(0);
        cluster.runFor(10s);
        cluster.stop(0);
        cluster.configOf(0).isFirstStart = false;
        cluster.start(0);
        cluster.runFor(10s);
        QVERIFY(cluster.node(0).status().isServing() && cluster.verdicts.empty());
        QCOMPARE(cluster.node(0).status().members().members.size(), size_t{1});
    }

    void aNewNodeDoesNotTakeThePlaceOfAMemberOfItsName()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.loseStore(2);
        cluster.configOf(2).isFirstStart = true;
        cluster.start(2);
        cluster.runFor(10s);
        QVERIFY(cluster.node(2).status().ring().isEmpty());
        QCOMPARE(cluster.store(2).totals().objects, quint64{0});
    }

    void membersWithoutSecretsAgreeOnAnIdAlsoIfTheyMeetInTwoGroups()
    {
        FolderCluster cluster(4);
        QVERIFY(cluster.begin());
        for (int i = 0; i < 4; ++i) {
            cluster.stop(i);
            WriteBatch batch;
            batch.remove(SideTable::Meta, "cluster secrets");
            cluster.store(i).write(std::move(batch), [](const Result<void>&) {});
            cluster.store(i).commitPending();
        }
        for (const int first : {0, 2}) {
            cluster.start(first);
            cluster.start(first + 1);
            cluster.runFor(10s);
            cluster.stop(first);
            cluster.stop(first + 1);
        }
        for (int i = 0; i < 4; ++i)
            cluster.start(i);
        QVERIFY(cluster.settle());
        cluster.runFor(5s);
        for (int i = 0; i < 4; ++i) {
            QCOMPARE(cluster.node(i).status().members().clusterId,
                     cluster.node(0).status().members().clusterId);
            QVERIFY(!cluster.node(i).hello().store.value_or(StoreClaim{}).isClusterIdOpen);
        }
    }
};

QTEST_GUILESS_MAIN(ClusterIdTest)
#include "cluster_id_test.moc"
