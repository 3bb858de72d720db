// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/forwarding_store.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

VirtualClusterConfig reapingCluster(int nodes, quint64 seed = 1)
{
    VirtualClusterConfig config;
    config.nodes = nodes;
    config.seed = seed;
    config.node.reap = {5s, 3s};
    return config;
}

quint64 objectsEverywhere(VirtualCluster& cluster)
{
    quint64 objects = 0;
    for (int i = 0; i < cluster.size(); ++i)
        objects += cluster.isUp(i) ? cluster.store(i).totals().objects : 0;
    return objects;
}

// Writes a value and deletes it with its context.
bool writeAndDelete(VirtualCluster& cluster, int through, const QByteArray& key)
{
    const auto put = cluster.put(through, key, "v");
    return put && cluster.put(through, key, std::nullopt, put->siblings.context());
}

// A key that is led by another node than this one.
QByteArray keyLedByAnother(VirtualCluster& cluster, NodeId than)
{
    for (int k = 0;; ++k) {
        const QByteArray name = "k" + QByteArray::number(k);
        const Slot slot = slotOf(Partitioner::Md5, *Key::fromBytes(name));
        if (cluster.node(0).status().ring().preferenceList(slot).front() != than)
            return name;
    }
}

struct StoreWithLostSlots final : ForwardingStore {
    using ForwardingStore::ForwardingStore;
    Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords, qsizetype maxBytes) override
    {
        ++scans;
        if (from.slot < firstReadable)
            return failure(ErrorCode::Damaged, QStringLiteral("a damaged block"));
        return ForwardingStore::scan(from, last, maxRecords, maxBytes);
    }
    Slot firstReadable;
    int scans = 0;
};

} // namespace

class TombstoneReaperTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void removesTombstoneHeldByAllMembers();
    void keepsValues();
    void passesOverUnreadableSlots();
    void readsNothingUntilATombstoneCanBeDue();
    void waitsForUnreachableMember();
    void waitsForUndeliveredHint();
    void worksWithFullDisks();
    void removesNothingIfDisabled();
    void oldContextDoesNotReplaceNewWriteOfRemovedKey();
    void counterOfRemovedKeySurvivesRestart();
    void keepsTombstoneBesideValue();
    void removesManyTombstones();
    void removesTombstonesAfterLeaderRestart();
    void valueListedBeforeRemovalDoesNotReturn();
    void doesNotWaitForMemberThatLeft();
    void oldDiskOfMemberThatLeftBringsNothingBack();
};

void TombstoneReaperTest::removesTombstoneHeldByAllMembers()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    QVERIFY(writeAndDelete(cluster, 0, "k"));
    cluster.runFor(4s);
    QCOMPARE(objectsEverywhere(cluster), 3u); // not before ReapRules::after
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));
    quint64 reaped = 0;
    for (int i = 0; i < 3; ++i)
        reaped += cluster.node(i).status().stats().reaper.reaped;
    QCOMPARE(reaped, 3u);
    cluster.runFor(30s); // and the key does not return
    QCOMPARE(objectsEverywhere(cluster), 0u);
}

void TombstoneReaperTest::keepsValues()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "value", "v"));
    QVERIFY(writeAndDelete(cluster, 1, "gone"));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 3; }, 60s));
    QCOMPARE(valuesOf(cluster.get(2, "value")->siblings), QByteArrayList{"v"});
}

void TombstoneReaperTest::passesOverUnreadableSlots()
{
    std::array<std::optional<StoreWithLostSlots>, 3> stores;
    VirtualCluster cluster(reapingCluster(3));
    cluster.setStoreLayer(
        {[&stores](int i, Store& disk) -> Store& { return stores[size_t(i)].emplace(disk); }, [](int) {}});
    QVERIFY(cluster.startAll());
    constexpr Slot half{slotCount / 2};
    for (auto& store : stores)
        store->firstReadable = half;
    quint64 unreadable = 0;
    for (int k = 0; k < 30; ++k) {
        QVERIFY(writeAndDelete(cluster, 0, QByteArray::number(k)));
        unreadable += slotOf(Partitioner::Md5, keyOf(QByteArray::number(k))) < half ? 3 : 0;
    }
    cluster.runFor(60s);
    QCOMPARE(objectsEverywhere(cluster), unreadable);
    for (auto& store : stores)
        store->firstReadable = {};
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));
}

void TombstoneReaperTest::readsNothingUntilATombstoneCanBeDue()
{
    std::optional<StoreWithLostSlots> store;
    VirtualClusterConfig config = reapingCluster(1);
    config.node.replicas = 1;
    config.node.reap = {100s, 1s};
    VirtualCluster cluster(config);
    cluster.setStoreLayer({[&store](int, Store& disk) -> Store& { return store.emplace(disk); }, [](int) {}});
    QVERIFY(cluster.startAll());
    cluster.runFor(10s);
    for (const auto pause : {20s, 60s}) {
        QVERIFY(writeAndDelete(cluster, 0, QByteArray::number(pause.count())));
        store->scans = 0;
        cluster.runFor(pause);
        QCOMPARE(store->scans, 0);
    }
    QCOMPARE(cluster.node(0).status().stats().reaper.waiting, 2U);
    for (const quint64 left : {1U, 0U})
        QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == left; }, 25s));
}

void TombstoneReaperTest::waitsForUnreachableMember()
{
    VirtualCluster cluster(reapingCluster(4));
    QVERIFY(cluster.startAll());
    const NodeId away = cluster.node(3).id();
    const QByteArray k = keyLedByAnother(cluster, away);
    const auto put = cluster.put(0, k, "v");
    QVERIFY(put);
    cluster.runFor(1s);
    cluster.crash(3);
    cluster.runFor(3s);
    QVERIFY(cluster.put(0, k, std::nullopt, put->siblings.context()));
    cluster.runFor(60s);
    QVERIFY(objectsEverywhere(cluster) > 0);
    bool saysSo = false;
    for (int i = 0; i < 3; ++i)
        saysSo |=
            cluster.node(i).status().stats().reaper.waitsFor.contains(cluster.node(0).status().nameOf(away));
    QVERIFY(saysSo);
    cluster.start(3);
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 90s));
}

// The owner is reachable but its disk hangs: the hint for it stays, and so does the tombstone.
void TombstoneReaperTest::waitsForUndeliveredHint()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    cluster.crash(2);
    cluster.runFor(3s);
    const auto put = cluster.put(0, "k", "old");
    QVERIFY(put);
    QVERIFY(cluster.put(0, "k", std::nullopt, put->siblings.context()));
    cluster.start(2);
    cluster.setCommitDelay(2, 45s);
    cluster.runFor(40s);
    QVERIFY(objectsEverywhere(cluster) > 0);
    cluster.setCommitDelay(2, 1ms);
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 90s));
}

// No step of a delete needs free disk space: the tombstone, its hint for an unreachable member, the member's
// return, and the removal.
void TombstoneReaperTest::worksWithFullDisks()
{
    VirtualCluster cluster(reapingCluster(4));
    QVERIFY(cluster.startAll());
    QHash<QByteArray, VersionVector> contexts;
    for (int k = 0; k < 20; ++k) {
        const QByteArray key = "k" + QByteArray::number(k);
        const auto put = cluster.put(k % 4, key, "value");
        QVERIFY(put);
        contexts[key] = put->siblings.context();
    }
    cluster.runFor(1s);
    for (int i = 0; i < 4; ++i)
        cluster.store(i).becomeReadOnly(QStringLiteral("The disk is full."));
    QVERIFY(!cluster.put(0, "k0", "more", contexts["k0"]));
    cluster.crash(3);
    cluster.runFor(3s);
    for (auto context = contexts.begin(); context != contexts.end(); ++context)
        QVERIFY(cluster.put(0, context.key(), std::nullopt, *context));
    cluster.store(3).becomeReadOnly(QStringLiteral("The disk is full."));
    cluster.start(3);
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 90s));
}

void TombstoneReaperTest::removesNothingIfDisabled()
{
    VirtualClusterConfig config = reapingCluster(3);
    config.node.reap.after = 0s;
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    QVERIFY(writeAndDelete(cluster, 0, "k"));
    cluster.runFor(10min);
    QCOMPARE(objectsEverywhere(cluster), 3u);
    QVERIFY(!cluster.node(0).status().stats().reaper.enabled);
}

// A client read the key before the delete, and writes with that context after another client has written the
// key again. The write must not replace the version that the client has not seen.
void TombstoneReaperTest::oldContextDoesNotReplaceNewWriteOfRemovedKey()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    const auto put = cluster.put(0, "k", "old");
    QVERIFY(put);
    const VersionVector old = put->siblings.context();
    QVERIFY(cluster.put(0, "k", std::nullopt, old));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));

    QVERIFY(cluster.put(0, "k", "new"));
    QVERIFY(cluster.put(1, "k", "of one that knows the old", old));
    QCOMPARE(valuesOf(cluster.get(2, "k")->siblings), (QByteArrayList{"new", "of one that knows the old"}));
}

void TombstoneReaperTest::counterOfRemovedKeySurvivesRestart()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    VersionVector seen;
    for (int i = 0; i < 5; ++i) {
        const auto put = cluster.put(0, "k", QByteArray::number(i), seen);
        QVERIFY(put);
        seen = put->siblings.context();
    }
    QVERIFY(cluster.put(0, "k", std::nullopt, seen));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));
    cluster.runFor(1s);
    for (int i = 0; i < 3; ++i) {
        cluster.crash(i);
        cluster.start(i);
    }
    QVERIFY(cluster.runUntil(
        [&] { return cluster.node(0).status().isServing() && cluster.node(1).status().isServing(); }));
    const auto put = cluster.put(0, "k", "new");
    QVERIFY(put);
    QVERIFY(!seen.covers(put->dot));
}

void TombstoneReaperTest::keepsTombstoneBesideValue()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    const auto first = cluster.put(0, "k", "v");
    QVERIFY(first && cluster.put(0, "k", std::nullopt, first->siblings.context()));
    QVERIFY(cluster.put(1, "k", "beside it", first->siblings.context()));
    cluster.runFor(40s);
    QCOMPARE(objectsEverywhere(cluster), 3u);
    QCOMPARE(valuesOf(cluster.get(2, "k")->siblings).size(), 2);
}

void TombstoneReaperTest::removesManyTombstones()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    for (int i = 0; i < 700; ++i)
        QVERIFY(writeAndDelete(cluster, i % 3, QByteArray::number(i)));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 180s));
}

void TombstoneReaperTest::removesTombstonesAfterLeaderRestart()
{
    VirtualCluster cluster(reapingCluster(3));
    QVERIFY(cluster.startAll());
    for (int i = 0; i < 3; ++i) {
        QVERIFY(writeAndDelete(cluster, i, "before" + QByteArray::number(i)));
        QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));
        cluster.crash(i);
        cluster.start(i);
        QVERIFY(cluster.runUntil([&] { return cluster.node(i).status().isServing(); }));
    }
    for (int k = 0; k < 30; ++k)
        QVERIFY(writeAndDelete(cluster, k % 3, "after" + QByteArray::number(k)));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 60s));
}

namespace {

constexpr auto alone = [] { return RequestOptions{.quorum = 1, .sloppy = false}; };

// A key in the last slots, which anti-entropy reaches last.
QByteArray keyOfALateSlot()
{
    for (int i = 0;; ++i) {
        const QByteArray key = "victim" + QByteArray::number(i);
        if (slotOf(Partitioner::Md5, keyOf(key)).value > 64'000)
            return key;
    }
}

} // namespace

// Node 2 missed the delete. Its round with node 1, whose disk is slow, reaches the key long after listing it.
// Meanwhile node 0 sends node 2 the tombstone, and all members agree to remove it.
void TombstoneReaperTest::valueListedBeforeRemovalDoesNotReturn()
{
    VirtualClusterConfig config = reapingCluster(3);
    config.node.reap = {1s, 1s};
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    const QByteArray victim = keyOfALateSlot();
    const auto put = cluster.put(0, victim, "old", {}, {.quorum = 3});
    QVERIFY(put);
    const auto setLink = [&cluster](int a, int b, bool isCut) {
        VirtualNetwork& network = cluster.network();
        for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) {
            isCut ? network.cut(cluster.address(from), cluster.address(to))
                  : network.heal(cluster.address(from), cluster.address(to));
        }
    };
    setLink(0, 2, true);
    setLink(1, 2, true);
    cluster.runFor(10s);
    QVERIFY(cluster.put(0, victim, std::nullopt, put->siblings.context(), {.quorum = 2, .sloppy = false}));
    for (int k = 0; k < 6000; ++k) // more than one anti-entropy message carries
        QVERIFY(cluster.put(2, "filler" + QByteArray::number(k), "x", {}, alone()));

    cluster.setCommitDelay(1, 8s);
    setLink(1, 2, false);
    cluster.runFor(2s);
    setLink(0, 2, false);
    const Slot slot = slotOf(Partitioner::Md5, keyOf(victim));
    const auto holders = [&] {
        int count = 0;
        for (int i = 0; i < 3; ++i)
            count += cluster.store(i).latestObject(slot, keyOf(victim))->has_value() ? 1 : 0;
        return count;
    };
    QVERIFY(cluster.runUntil([&] { return holders() == 0; }, 120s));
    cluster.setCommitDelay(1, 1ms);
    cluster.runFor(60s);
    QCOMPARE(holders(), 0);
    QCOMPARE(cluster.get(0, victim, {.quorum = 3})->siblings.siblingCount(), size_t(0));
}

void TombstoneReaperTest::doesNotWaitForMemberThatLeft()
{
    VirtualCluster cluster(reapingCluster(4));
    QVERIFY(cluster.startAll());
    for (int k = 0; k < 200; ++k)
        QVERIFY(cluster.put(k % 4, "k" + QByteArray::number(k), "v"));
    QVERIFY(cluster.node(3).ringChanges().leave());
    QVERIFY(cluster.runUntil([&] { return cluster.node(3).status().state() == MemberState::Left; }));
    QCOMPARE(cluster.store(3).totals().objects, quint64(0));
    cluster.runFor(1s);
    cluster.crash(3);
    cluster.runFor(5s);
    QVERIFY(writeAndDelete(cluster, 0, "gone"));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 600; }, 60s));
}

// The disk of a member that has left is restored from before it left, and the node is started.
void TombstoneReaperTest::oldDiskOfMemberThatLeftBringsNothingBack()
{
    VirtualCluster cluster(reapingCluster(4));
    QVERIFY(cluster.startAll());
    std::vector<VersionVector> contexts;
    for (int k = 0; k < 40; ++k) {
        const auto put = cluster.put(k % 3, "k" + QByteArray::number(k), "v", {}, {.quorum = 3});
        QVERIFY(put);
        contexts.push_back(put->siblings.context());
    }
    const auto earlier = cluster.disk(3).backup();
    QVERIFY(cluster.node(3).ringChanges().leave());
    QVERIFY(cluster.runUntil([&] { return cluster.node(3).status().state() == MemberState::Left; }, 60s));
    cluster.runFor(1s);
    cluster.crash(3);
    for (int k = 0; k < 40; ++k)
        QVERIFY(cluster.put(k % 3, "k" + QByteArray::number(k), std::nullopt, contexts[size_t(k)]));
    QVERIFY(cluster.runUntil([&] { return objectsEverywhere(cluster) == 0; }, 120s));

    cluster.restoreStore(3, *earlier, VirtualDisk::Restored::RolledBack);
    cluster.start(3);
    cluster.runFor(60s);
    QCOMPARE(cluster.node(3).status().state(), MemberState::Left);
    QVERIFY(cluster.store(3).totals().objects > 0);
    for (int i = 0; i < 3; ++i)
        QCOMPARE(cluster.store(i).totals().objects, quint64(0));
    const Result<void> joined = cluster.node(3).ringChanges().join({});
    QVERIFY(!joined && joined.error().message.contains(QStringLiteral("empty folder")));
}

QTEST_GUILESS_MAIN(TombstoneReaperTest)
#include "tombstone_reaper_test.moc"
