// SPDX-License-Identifier: GPL-3.0-or-later
// A new node with a SetCache, among whole nodes in virtual time.
#include "nodecore/engine/repair/set_cache.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Offers its set of a key whatever hash is asked for.
struct CarelessCache final : SetCache {
    State state() const override { return current; }
    bool hasSetsIn(Slot) const override { return true; }
    QByteArray find(const Key& key, quint64) override { return sets.value(key); }
    void countMerged(size_t count) override { merged += count; }

    State current = State::Filled;
    QHash<Key, QByteArray> sets;
    size_t merged = 0;
};

// Three nodes with N=3, of which the last loses its disk, and a cache of all that was written through
// write().
struct CachedCluster : VirtualCluster {
    CachedCluster()
        : VirtualCluster(configuration())
    {}
    static VirtualClusterConfig configuration()
    {
        VirtualClusterConfig config;
        config.node.reap = {5s, 3s};
        return config;
    }

    [[nodiscard]] bool write(int keys, const QByteArray& value)
    {
        for (int k = 0; k < keys; ++k) {
            const auto written = put(0, QByteArray::number(k), value);
            if (!written)
                return false;
            cache.sets[keyOf(QByteArray::number(k))] = written->siblings.encoded();
        }
        return true;
    }
    [[nodiscard]] bool replace(const QByteArray& key, const SiblingSet::Content& content)
    {
        return put(0, key, content, node(0).ownCopies().ownCopy(keyOf(key))->context()).has_value();
    }
    void startWithCache(int i)
    {
        start(i);
        node(i).repairFrom(&cache);
    }
    void restartLastWithoutData()
    {
        runFor(1s);
        loseStore(2);
        runFor(5s);
        startWithCache(2);
    }
    [[nodiscard]] bool refillsLast()
    {
        return runUntil([this] { return store(2).totals() == store(0).totals(); });
    }
    quint64 objectsTransferred()
    {
        quint64 objects = 0;
        for (int i = 0; i < size(); ++i)
            objects +=
                node(i).status().stats().repair.objectsGiven + node(i).status().stats().repair.objectsTaken;
        return objects;
    }

    CarelessCache cache;
};

} // namespace

class SetCacheTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aJoiningNodeTakesAllItsSetsFromTheCache_data()
    {
        QTest::addColumn<int>("keys");
        QTest::addColumn<int>("valueBytes");
        QTest::newRow("small") << 3000 << 10;
        QTest::newRow("more than one merge takes") << 40 << 500'000;
    }
    void aJoiningNodeTakesAllItsSetsFromTheCache()
    {
        QFETCH(int, keys);
        QFETCH(int, valueBytes);
        CachedCluster cluster;
        QVERIFY(cluster.startAll() && cluster.write(keys, QByteArray(valueBytes, 'v')));
        cluster.runFor(10s);
        const int added = cluster.addNode();
        cluster.startWithCache(added);
        QVERIFY(cluster.runUntil([&] { return cluster.node(added).status().isServing(); }));
        const Node& node = cluster.node(added);
        size_t owned = 0;
        for (const Key& key : cluster.cache.sets.keys())
            owned += node.status().ring().isPrimary(node.id(), slotOf(Partitioner::Md5, key));
        QVERIFY(owned > 0 && owned < size_t(keys));
        QCOMPARE(cluster.store(added).totals().objects, owned);
        QCOMPARE(cluster.cache.merged, owned);
        QCOMPARE(node.status().stats().repair.objectsTaken, 0U);
    }

    void staleForgedAndReapedSetsAreNotTaken()
    {
        CachedCluster cluster;
        QVERIFY(cluster.startAll() && cluster.write(10, "cached"));
        QVERIFY(cluster.replace("0", std::nullopt) && cluster.replace("1", "newer"));
        SiblingSet forged = cluster.node(0).ownCopies().ownCopy(keyOf("2")).value();
        forged.write(keyOf("2"), forged.context(), QByteArray("forged"), ActorId{666}, {});
        cluster.cache.sets[keyOf("2")] = forged.encoded();
        cluster.runFor(60s);
        QCOMPARE(cluster.store(0).totals().objects, 9U); // the tombstone is reaped

        cluster.restartLastWithoutData();
        QVERIFY(cluster.refillsLast());
        cluster.runFor(30s);
        QCOMPARE(cluster.cache.merged, 7U);
        for (int i = 0; i < cluster.size(); ++i) {
            QVERIFY(cluster.node(i).ownCopies().ownCopy(keyOf("0"))->isEmpty());
            QCOMPARE(valuesOf(*cluster.node(i).ownCopies().ownCopy(keyOf("1"))), QByteArrayList{"newer"});
            QCOMPARE(valuesOf(*cluster.node(i).ownCopies().ownCopy(keyOf("2"))), QByteArrayList{"cached"});
        }
    }

    void nothingIsTransferredWhileTheCacheFills()
    {
        CachedCluster cluster;
        QVERIFY(cluster.startAll() && cluster.write(100, "v"));
        cluster.cache.current = SetCache::State::Filling;
        cluster.restartLastWithoutData();
        const quint64 before = cluster.objectsTransferred();
        cluster.runFor(30s);
        QCOMPARE(cluster.store(2).totals().objects, 0U);
        cluster.cache.current = SetCache::State::Filled;
        QVERIFY(cluster.refillsLast());
        QCOMPARE(cluster.cache.merged, 100U);
        QCOMPARE(cluster.objectsTransferred(), before);
    }
};

QTEST_GUILESS_MAIN(SetCacheTest)
#include "set_cache_test.moc"
