// SPDX-License-Identifier: GPL-3.0-or-later
// Hints whose owner is not the same any more when they could be delivered: none is lost, and none is kept for
// ever. In virtual time.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

class HintOwnersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ownerReturnsWithAnEmptyDiskAndAnotherActor();
    void ownerIsReplaced();
    void ownerIsRemovedAndItsNameJoinsAnew();
    void ownerLeftTheRingBeforeTheHintWasDelivered();
    void keeperLeavesTheRing();
    void keeperHasLeftAndGetsItsOldDiskBack();
    void hintForTheKeeperItself();
};

namespace {

constexpr int keys = 40;

quint64 allHints(VirtualCluster& cluster)
{
    quint64 hints = 0;
    for (int i = 0; i < cluster.size(); ++i)
        hints += cluster.isUp(i) ? cluster.node(i).status().stats().hints : 0;
    return hints;
}

// N=3, five nodes; n5 is down, and others keep hints for it.
class Shop {
public:
    Shop()
        : cluster({.nodes = 5})
    {}
    bool open()
    {
        if (!cluster.startAll())
            return false;
        cluster.crash(owner);
        cluster.runFor(3s);
        return write(cluster, 0, keys) && cluster.runUntil([this] { return allHints(cluster) > 0; });
    }
    // Every key is with its owners only, and no hint is left.
    bool isTidy(Duration limit = 120s)
    {
        return cluster.runUntil(
            [this] {
                return ringIsQuiet(cluster) && allHints(cluster) == 0 && misplaced(cluster, keys).isEmpty();
            },
            limit);
    }
    bool isComplete()
    {
        for (int k = 0; k < keys; ++k) {
            const auto got = cluster.get(k % 3, keyName(k));
            if (!got || valuesOf(got->siblings) != QByteArrayList{"v" + QByteArray::number(k)})
                return false;
        }
        return true;
    }

    static constexpr int owner = 4;
    VirtualCluster cluster;
};

} // namespace

void HintOwnersTest::ownerReturnsWithAnEmptyDiskAndAnotherActor()
{
    Shop shop;
    QVERIFY(shop.open());
    shop.cluster.loseStore(Shop::owner);
    shop.cluster.start(Shop::owner);
    QVERIFY(shop.isTidy());
    QVERIFY(shop.isComplete());
}

void HintOwnersTest::ownerIsReplaced()
{
    Shop shop;
    QVERIFY(shop.open());
    const int heir = shop.cluster.addNode();
    shop.cluster.configOf(heir).replaces = shop.cluster.configOf(Shop::owner).name;
    shop.cluster.start(heir);
    QVERIFY(shop.cluster.runUntil([&] { return stateOf(shop.cluster, 0, heir) == MemberState::Ready; }));
    QVERIFY(shop.isTidy());
    QVERIFY(shop.isComplete());
}

void HintOwnersTest::ownerIsRemovedAndItsNameJoinsAnew()
{
    Shop shop;
    QVERIFY(shop.open());
    QVERIFY(shop.cluster.node(0).ringChanges().remove(idOf(shop.cluster, Shop::owner)));
    shop.cluster.touched(0);
    QVERIFY(
        shop.cluster.runUntil([&] { return stateOf(shop.cluster, 0, Shop::owner) == MemberState::Removed; }));
    QVERIFY(shop.isTidy());
    QVERIFY(shop.isComplete());
}

// The hint comes late to a keeper that was down meanwhile.
void HintOwnersTest::ownerLeftTheRingBeforeTheHintWasDelivered()
{
    Shop shop;
    QVERIFY(shop.open());
    int keeper = 0;
    while (shop.cluster.node(keeper).status().stats().hints == 0)
        ++keeper;
    shop.cluster.crash(keeper);
    shop.cluster.start(Shop::owner);
    QVERIFY(shop.cluster.runUntil([&] { return shop.cluster.node(Shop::owner).status().isServing(); }));
    QVERIFY(shop.cluster.node(Shop::owner).ringChanges().leave());
    shop.cluster.touched(Shop::owner);
    shop.cluster.runFor(5s);
    shop.cluster.start(keeper);
    QVERIFY(shop.cluster.runUntil(
        [&] { return stateOf(shop.cluster, keeper, Shop::owner) == MemberState::Left; }, 120s));
    QVERIFY(shop.isTidy());
    QVERIFY(shop.isComplete());
}

void HintOwnersTest::keeperLeavesTheRing()
{
    Shop shop;
    QVERIFY(shop.open());
    int keeper = 3;
    while (shop.cluster.node(keeper).status().stats().hints == 0)
        --keeper;
    // The owner is down, so the ring can spare the keeper only once it is back.
    QVERIFY(shop.cluster.node(keeper).ringChanges().leave());
    shop.cluster.touched(keeper);
    shop.cluster.runFor(10s);
    shop.cluster.start(Shop::owner);
    QVERIFY(shop.cluster.runUntil(
        [&] { return shop.cluster.node(keeper).status().state() == MemberState::Left; }, 120s));
    QVERIFY(shop.isTidy());
}

void HintOwnersTest::keeperHasLeftAndGetsItsOldDiskBack()
{
    Shop shop;
    QVERIFY(shop.open());
    VirtualCluster& cluster = shop.cluster;
    constexpr int keeper = 3;
    const auto withHints = cluster.disk(keeper).backup();
    cluster.start(Shop::owner);
    QVERIFY(shop.isTidy());
    QVERIFY(cluster.node(keeper).ringChanges().leave());
    cluster.touched(keeper);
    QVERIFY(cluster.runUntil([&] { return stateOf(cluster, Shop::owner, keeper) == MemberState::Left; }));

    cluster.restoreStore(keeper, *withHints, VirtualDisk::Restored::Copied);
    QVERIFY(!cluster.disk(keeper).durableSide(SideTable::Hints).empty());
    cluster.start(keeper);
    QVERIFY(cluster.runUntil([&] { return cluster.disk(keeper).durableSide(SideTable::Hints).empty(); }));
    QCOMPARE(cluster.node(keeper).status().state(), MemberState::Left);
    QVERIFY(shop.isComplete());
}

// Only a peer with an error sends such a hint. It would keep its node from leaving the ring.
void HintOwnersTest::hintForTheKeeperItself()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "v"));
    const Slot slot = slotOf(Partitioner::Md5, keyOf("k"));
    const QByteArray set = cluster.store(0).durableObject(slot, keyOf("k"))->value();
    const wire::WriteRequest hint{{}, {5000, 0}, keyOf("k"), set, cluster.node(1).id()};
    QVERIFY(cluster.node(1).receive(cluster.node(0).id(), wire::encode(hint)));
    cluster.touched(1);
    QVERIFY(cluster.runUntil([&] { return allHints(cluster) == 1; }, 1s));
    QVERIFY(cluster.runUntil([&] { return allHints(cluster) == 0; }));
}

QTEST_GUILESS_MAIN(HintOwnersTest)
#include "hint_owners_test.moc"
