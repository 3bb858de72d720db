// SPDX-License-Identifier: GPL-3.0-or-later
// A key that cannot be merged because its siblings would be too large. Other keys are repaired, the key is
// logged, and clients can resolve or delete it.
#include "nodecore/engine/repair/skipped_keys.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr qsizetype bound = 100'000;

VirtualClusterConfig boundedCluster(int nodes)
{
    VirtualClusterConfig config;
    config.nodes = nodes;
    config.node.replicas = 2;
    config.node.readQuorum = 1;
    config.node.writeQuorum = 1;
    config.node.maxSetBytes = bound;
    config.node.reap = {5s, 1s};
    return config;
}

void setLink(VirtualCluster& cluster, int a, int b, bool isCut)
{
    for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) {
        if (isCut)
            cluster.network().cut(cluster.address(from), cluster.address(to));
        else
            cluster.network().heal(cluster.address(from), cluster.address(to));
    }
}

// Two replicas hold different siblings of one key that together exceed the limit, and some small keys.
bool writeApart(VirtualCluster& cluster)
{
    if (!cluster.startAll())
        return false;
    setLink(cluster, 0, 1, true);
    cluster.runFor(5s);
    const RequestOptions strict{.quorum = 1, .sloppy = false};
    for (int i = 0; i < 2; ++i) {
        if (!cluster.put(i, "big", QByteArray(60'000, char('a' + i)), {}, strict))
            return false;
    }
    for (int k = 0; k < 200; ++k) {
        if (!cluster.put(k % 2, "small" + QByteArray::number(k), "v", {}, strict))
            return false;
    }
    setLink(cluster, 0, 1, false);
    return true;
}

bool holdTheSame(VirtualCluster& cluster)
{
    return cluster.store(0).totals() == cluster.store(1).totals();
}

quint64 skippedBy(VirtualCluster& cluster)
{
    return std::max(cluster.node(0).status().stats().repair.skippedCount,
                    cluster.node(1).status().stats().repair.skippedCount);
}

} // namespace

class SkippedKeysTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keyThatCannotBeMergedDoesNotBlockOthers();
    void logsSkippedKeyOnce();
    void writeWithContextResolvesKey();
    void deleteWithContextResolvesKeyAndIsReaped();
    void hintThatCannotBeMergedDoesNotBlockOthers();
    void keepsSlotWithSkippedKey();
    void retriesChangedKeyAtOnce();
    void doublesPauseBetweenRetries();
    void remembersLimitedNumberOfKeys();
};

void SkippedKeysTest::keyThatCannotBeMergedDoesNotBlockOthers()
{
    VirtualCluster cluster(boundedCluster(2));
    QVERIFY(writeApart(cluster));
    QVERIFY(cluster.runUntil(
        [&] { return cluster.store(0).totals().objects == 201 && cluster.store(1).totals().objects == 201; },
        60s));
    QVERIFY(cluster.runUntil([&] { return skippedBy(cluster) == 1; }, 60s));
    QCOMPARE(cluster.get(0, "big", {.quorum = 2})->siblings.siblingCount(), size_t(2)); // nothing is lost
}

void SkippedKeysTest::logsSkippedKeyOnce()
{
    VirtualCluster cluster(boundedCluster(2));
    QVERIFY(writeApart(cluster));
    cluster.runFor(20min);
    const QStringList lines = cluster.log().filter(QStringLiteral("repair skips the key"));
    QVERIFY(!lines.isEmpty() && lines.size() <= 2); // once per node
    QVERIFY(lines.first().contains(QStringLiteral("\"big\"")));
    QCOMPARE(skippedBy(cluster), quint64(1));
}

void SkippedKeysTest::writeWithContextResolvesKey()
{
    VirtualCluster cluster(boundedCluster(2));
    QVERIFY(writeApart(cluster));
    QVERIFY(cluster.runUntil([&] { return skippedBy(cluster) == 1; }, 60s));
    const auto read = cluster.get(1, "big", {.quorum = 2});
    QVERIFY(cluster.put(1, "big", "resolved", read->siblings.context()));
    QVERIFY(cluster.runUntil([&] { return holdTheSame(cluster); }, 60s));
    QCOMPARE(valuesOf(cluster.get(0, "big", {.quorum = 2})->siblings), QByteArrayList{"resolved"});
    QVERIFY(cluster.runUntil([&] { return skippedBy(cluster) == 0; }, 60min));
}

void SkippedKeysTest::deleteWithContextResolvesKeyAndIsReaped()
{
    VirtualCluster cluster(boundedCluster(2));
    QVERIFY(writeApart(cluster));
    QVERIFY(cluster.runUntil([&] { return skippedBy(cluster) == 1; }, 60s));
    const auto read = cluster.get(0, "big", {.quorum = 2});
    QVERIFY(cluster.put(0, "big", std::nullopt, read->siblings.context()));
    QVERIFY(cluster.runUntil(
        [&] { return cluster.store(0).totals().objects == 200 && cluster.store(1).totals().objects == 200; },
        5min));
}

// Node 0 was unreachable while the other nodes stored siblings of the key and a hint for node 0.
void SkippedKeysTest::hintThatCannotBeMergedDoesNotBlockOthers()
{
    VirtualCluster cluster(boundedCluster(3));
    QVERIFY(cluster.startAll());
    // Keys whose replicas are nodes 0 and 1.
    QByteArrayList keys;
    for (int k = 0; keys.size() < 30; ++k) {
        const QByteArray key = "k" + QByteArray::number(k);
        const Slot slot = slotOf(Partitioner::Md5, keyOf(key));
        const HashRing& ring = cluster.node(0).status().ring();
        if (ring.isPrimary(cluster.node(0).id(), slot) && ring.isPrimary(cluster.node(1).id(), slot))
            keys << key;
    }
    setLink(cluster, 0, 1, true);
    setLink(cluster, 0, 2, true);
    cluster.runFor(5s);
    QVERIFY(cluster.put(0, keys[0], QByteArray(60'000, 'a'), {}, {.quorum = 1, .sloppy = false}));
    QVERIFY(cluster.put(1, keys[0], QByteArray(60'000, 'b')));
    for (int k = 1; k < keys.size(); ++k)
        QVERIFY(cluster.put(1, keys[k], "v"));
    cluster.runFor(1s);
    QVERIFY(cluster.node(2).status().stats().hints >= 30);
    setLink(cluster, 0, 2, false);
    QVERIFY(cluster.runUntil([&] { return cluster.node(2).status().stats().hints == 1; }, 60s));
    QCOMPARE(cluster.store(0).totals().objects, quint64(30));

    setLink(cluster, 0, 1, false);
    cluster.runFor(10s);
    const auto read = cluster.get(1, keys[0], {.quorum = 2});
    QCOMPARE(read->siblings.siblingCount(), size_t(2));
    QVERIFY(cluster.put(1, keys[0], "resolved", read->siblings.context(), {.quorum = 2}));
    QVERIFY(cluster.runUntil([&] { return cluster.node(2).status().stats().hints == 0; }, 5min));
    QCOMPARE(valuesOf(cluster.get(0, keys[0], {.quorum = 2})->siblings), QByteArrayList{"resolved"});
}

void SkippedKeysTest::keepsSlotWithSkippedKey()
{
    VirtualCluster cluster(boundedCluster(2));
    QVERIFY(writeApart(cluster));
    QVERIFY(cluster.runUntil([&] { return skippedBy(cluster) == 1; }, 60s));
    const int joiner = cluster.addNode();
    cluster.start(joiner);
    cluster.runFor(10min);
    // Whether or not the change ends, both versions still exist.
    QByteArrayList values;
    for (int i = 0; i < cluster.size(); ++i) {
        const Slot slot = slotOf(Partitioner::Md5, keyOf("big"));
        const auto held = *cluster.store(i).durableObject(slot, keyOf("big"));
        for (const Sibling& sibling :
             held ? SiblingSet::decode(keyOf("big"), *held)->siblings() : std::vector<Sibling>())
            values << sibling.value.left(1);
    }
    QVERIFY(values.contains("a") && values.contains("b"));
}

void SkippedKeysTest::retriesChangedKeyAtOnce()
{
    int told = 0;
    SkippedKeys skipped([&told](const Key&, const QString&) { ++told; });
    const MonoTime now{1h};
    skipped.skip(keyOf("k"), 7, QStringLiteral("test"), now);
    skipped.skip(keyOf("k"), 7, QStringLiteral("test"), now);
    QCOMPARE(told, 1);
    QVERIFY(skipped.isPaused(keyOf("k"), 7, now + 5s));
    QVERIFY(!skipped.isPaused(keyOf("k"), 8, now + 5s));
    QVERIFY(!skipped.isPaused(keyOf("other"), 7, now + 5s));
    QVERIFY(!skipped.isPaused(keyOf("k"), 7, now + SkippedKeys::firstPause));
    skipped.removeExpired(now + SkippedKeys::maxPause);
    QCOMPARE(skipped.count(), size_t(1));
    skipped.removeExpired(now + 10 * SkippedKeys::maxPause);
    QCOMPARE(skipped.count(), size_t(0));
}

// The first pause is short: the message may just have been damaged on its way.
void SkippedKeysTest::doublesPauseBetweenRetries()
{
    SkippedKeys skipped([](const Key&, const QString&) {});
    MonoTime now{1h};
    Duration rest = SkippedKeys::firstPause;
    for (int i = 0; i < 10; ++i) {
        skipped.skip(keyOf("k"), 7, QStringLiteral("test"), now);
        QVERIFY(skipped.isPaused(keyOf("k"), 7, now + (rest - 1ns)));
        QVERIFY(!skipped.isPaused(keyOf("k"), 7, now + rest));
        now = now + rest;
        rest = std::min(2 * rest, SkippedKeys::maxPause);
    }
    QCOMPARE(rest, SkippedKeys::maxPause);
}

void SkippedKeysTest::remembersLimitedNumberOfKeys()
{
    SkippedKeys skipped([](const Key&, const QString&) {});
    for (size_t k = 0; k < 2 * SkippedKeys::maxRemembered; ++k)
        skipped.skip(keyOf(QByteArray::number(k)), 1, {}, MonoTime{});
    QCOMPARE(skipped.count(), SkippedKeys::maxRemembered);
    QCOMPARE(skipped.first(10).size(), size_t(10));
}

QTEST_GUILESS_MAIN(SkippedKeysTest)
#include "skipped_keys_test.moc"
