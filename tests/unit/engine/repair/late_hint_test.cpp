// SPDX-License-Identifier: GPL-3.0-or-later
// A damaged copy whose data is only in a hint, on a node that is down for long. In virtual time.
#include "nodecore/engine/ring/partitioner.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class LateHintTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void damagedCopyWaitsForHintOfNodeThatIsDown();
    void damagedCopyIsRepairedFromHintBeforeItsDelivery();
    void whatNoMemberHoldsIsBeyondRepair();
};

namespace {

const QByteArray cart = "cart";
const Slot slotOfCart = slotOf(Partitioner::Md5, *Key::fromBytes("cart"));

std::vector<int> walkOf(VirtualCluster& cluster)
{
    std::vector<int> walk;
    for (const NodeId id : cluster.node(0).status().ring().walk(slotOfCart)) {
        for (int i = 0; i < cluster.size(); ++i) {
            if (cluster.node(i).id() == id)
                walk.push_back(i);
        }
    }
    return walk;
}

QByteArray storedAt(VirtualCluster& cluster, int i)
{
    return cluster.store(i).durableObject(slotOfCart, keyOf(cart))->value_or(QByteArray());
}

bool damageValueAt(VirtualCluster& cluster, int i)
{
    const auto bit = static_cast<quint64>(storedAt(cluster, i).lastIndexOf("milk")) * 8;
    return cluster.store(i).flipBit(slotOfCart, keyOf(cart), bit);
}

} // namespace

// N=3, five nodes. "milk" is acknowledged by the first primary and two fallbacks; the other primaries are
// down.
class Shop {
public:
    Shop()
        : cluster({.nodes = 5})
    {}
    bool open()
    {
        if (!cluster.startAll())
            return false;
        walk = walkOf(cluster);
        cluster.crash(walk[1]);
        cluster.crash(walk[2]);
        cluster.runFor(3s);
        if (!cluster.put(walk[0], cart, "milk"))
            return false;
        cluster.runFor(1s); // the coordinator hears of both hints, and keeps none itself
        return cluster.node(walk[3]).status().stats().hints == 1 &&
               cluster.node(walk[4]).status().stats().hints == 1 &&
               cluster.node(walk[0]).status().stats().hints == 0;
    }
    // The nodes with the hints stop before the owners return.
    void swapFallbacksForOwners()
    {
        cluster.crash(walk[3]);
        cluster.crash(walk[4]);
        cluster.start(walk[1]);
        cluster.start(walk[2]);
    }
    QByteArrayList read()
    {
        RequestOptions all;
        all.quorum = 3;
        const auto got = cluster.get(walk[1], cart, all);
        return got ? valuesOf(got->siblings) : QByteArrayList{"an error"};
    }

    VirtualCluster cluster;
    std::vector<int> walk; // from the key on
};

void LateHintTest::damagedCopyWaitsForHintOfNodeThatIsDown()
{
    Shop shop;
    QVERIFY(shop.open());
    shop.swapFallbacksForOwners();
    QVERIFY(damageValueAt(shop.cluster, shop.walk[0])); // before repair copies the value
    shop.cluster.runFor(3s);
    (void)shop.cluster.get(shop.walk[0], cart); // finds the damage
    shop.cluster.runFor(60s);
    QVERIFY(storedAt(shop.cluster, shop.walk[1]).isEmpty());
    // If the damaged version were declared lost, this write would replace it.
    (void)shop.cluster.put(shop.walk[0], cart, "bread");
    shop.cluster.start(shop.walk[3]);
    shop.cluster.start(shop.walk[4]);
    QVERIFY(shop.cluster.runUntil([&] { return shop.read() == (QByteArrayList{"bread", "milk"}); }));
}

void LateHintTest::damagedCopyIsRepairedFromHintBeforeItsDelivery()
{
    Shop shop;
    QVERIFY(shop.open());
    QVERIFY(damageValueAt(shop.cluster, shop.walk[0]));
    shop.cluster.node(shop.walk[0]).repair().scrubNow(); // a read would repair the copy
    shop.cluster.touched(shop.walk[0]);
    QVERIFY(shop.cluster.runUntil([&] { return storedAt(shop.cluster, shop.walk[0]).contains("milk"); }));
    QCOMPARE(shop.cluster.node(shop.walk[3]).status().stats().hints, quint64(1));
}

void LateHintTest::whatNoMemberHoldsIsBeyondRepair()
{
    VirtualClusterConfig config{.nodes = 3};
    config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    const int owner = walkOf(cluster).front();
    const int other = (owner + 1) % 3;
    QVERIFY(cluster.put(owner, cart, "milk"));
    QVERIFY(damageValueAt(cluster, owner));
    cluster.crash(other); // may keep a hint
    QVERIFY(!cluster.get(owner, cart));
    cluster.runFor(60s);
    RequestOptions strict;
    strict.sloppy = false;
    QVERIFY(!cluster.put(owner, cart, "bread", {}, strict));
    cluster.start(other);
    QVERIFY(cluster.runUntil([&] { return cluster.put(owner, cart, "bread", {}, strict).has_value(); }));
    QCOMPARE(valuesOf(cluster.get(owner, cart)->siblings), QByteArrayList{"bread"});
}

QTEST_GUILESS_MAIN(LateHintTest)
#include "late_hint_test.moc"
