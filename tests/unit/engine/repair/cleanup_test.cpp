// SPDX-License-Identifier: GPL-3.0-or-later
// Clean-up needs no room: what goes away while a disk is full, and what stays.
#include "nodecore/engine/ring/partitioner.h"
#include "tests/support/low_reserve_store.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

enum class Reserve : quint8 { Left, Low };

class Filling : public VirtualCluster {
public:
    explicit Filling(int nodes = 3, HintLimits hints = {}, Reserve reserve = Reserve::Left)
        : VirtualCluster(configWith(nodes, hints))
    {
        if (reserve == Reserve::Low)
            LowReserveStore::useIn(*this);
        if (!startAll())
            qFatal("the cluster did not form");
    }

    int primaryOf(const QByteArray& key, size_t rank)
    {
        const NodeId id = node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, keyOf(key)))[rank];
        int i = 0;
        while (node(i).id() != id)
            ++i;
        return i;
    }
    void fill(int i)
    {
        disk(i).becomeReadOnly(QStringLiteral("The disk is full."));
        runFor(5s); // the members hear of it
    }
    bool overwrite(int through, const QByteArray& key, SiblingSet::Content content, Ttl ttl = noTtl)
    {
        PutRequest request{.key = keyOf(key), .content = std::move(content), .context = {}, .options = {}};
        request.replacesAll = true;
        request.ttl = ttl;
        std::optional<bool> isWritten;
        node(through).requests().put(
            std::move(request), [&](const RequestResult<PutResponse>& got) { isWritten = got.has_value(); });
        touched(through);
        return runUntil([&] { return isWritten.has_value(); }) && isWritten == true;
    }
    bool overwriteMany(const QByteArray& prefix, int count, const SiblingSet::Content& content)
    {
        bool areWritten = true;
        for (int i = 0; i < count; ++i)
            areWritten &= overwrite(0, prefix + QByteArray::number(i), content);
        return areWritten;
    }
    // On all disks.
    quint64 objects()
    {
        quint64 count = 0;
        for (int i = 0; i < size(); ++i)
            count += store(i).totals().objects;
        return count;
    }
    quint64 hints()
    {
        quint64 count = 0;
        for (int i = 0; i < size(); ++i)
            count += store(i).durableSide(SideTable::Hints).size();
        return count;
    }
    // Returns false if the condition is not met within a minute.
    bool reaches(const std::function<bool()>& condition)
    {
        for (int second = 0; second < 60 && !condition(); ++second)
            runFor(1s);
        return condition();
    }

private:
    static VirtualClusterConfig configWith(int nodes, HintLimits hints)
    {
        VirtualClusterConfig config;
        config.nodes = nodes;
        config.node.reap = {2s, 1s};
        config.node.hintLimits = hints;
        config.node.history.versions = 4;
        return config;
    }
};

} // namespace

class CleanupTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueThatAFullPrimaryLacksExpiresAndIsReaped_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("rank");
        QTest::addColumn<bool>("hasOlderValue");
        QTest::newRow("the first primary") << 3 << 0 << false;
        QTest::newRow("the first primary, with an older value") << 3 << 0 << true;
        QTest::newRow("the last primary") << 3 << 2 << false;
        QTest::newRow("a fallback has the hint") << 5 << 1 << true;
    }
    void aValueThatAFullPrimaryLacksExpiresAndIsReaped()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, rank);
        QFETCH(const bool, hasOlderValue);
        Filling cluster(nodes);
        QVERIFY(!hasOlderValue || cluster.overwrite(0, "k", "older"));
        cluster.runFor(1s);
        cluster.fill(cluster.primaryOf("k", static_cast<size_t>(rank)));
        QVERIFY(cluster.overwrite(0, "k", "v", 10s));
        cluster.runFor(9s);
        QCOMPARE(valuesOf(cluster.get(0, "k").value().siblings), QByteArrayList{"v"});
        QVERIFY(cluster.reaches([&] { return cluster.objects() + cluster.hints() == 0; }));
    }

    void valuesExpireWhenAllDisksHaveFilledInTurn()
    {
        Filling cluster;
        cluster.fill(cluster.primaryOf("k", 0));
        QVERIFY(cluster.overwrite(0, "k", "v", 20s));
        cluster.fill(cluster.primaryOf("k", 1));
        cluster.fill(cluster.primaryOf("k", 2));
        QVERIFY(cluster.reaches([&] { return cluster.objects() + cluster.hints() == 0; }));
    }

    void oneWrongClockDeletesNothingBesideAFullDisk_data()
    {
        QTest::addColumn<bool>("isHeldByAll");
        QTest::newRow("the disk with room objects") << false;
        QTest::newRow("full disks that hold the value object") << true;
    }
    void oneWrongClockDeletesNothingBesideAFullDisk()
    {
        QFETCH(const bool, isHeldByAll);
        Filling cluster;
        if (!isHeldByAll)
            cluster.fill(cluster.primaryOf("k", 2));
        QVERIFY(cluster.overwrite(0, "k", "v", 1h));
        cluster.runFor(1s);
        for (size_t rank = 1; isHeldByAll && rank < 3; ++rank)
            cluster.fill(cluster.primaryOf("k", rank));
        cluster.clock(cluster.primaryOf("k", 0)).jump(2h);
        cluster.runFor(20s);
        QCOMPARE(cluster.store(cluster.primaryOf("k", 0)).totals().live, 1U);
    }

    void supersededHintsPassThoseThatAFullDiskRefuses()
    {
        constexpr int lasting = 12;
        Filling cluster(4);
        cluster.fill(3);
        QVERIFY(cluster.overwriteMany("lasting", lasting, QByteArray(200'000, 'x'))); // several messages
        cluster.runFor(1s);
        const quint64 hints = cluster.hints();
        const quint64 objects = cluster.objects();
        QVERIFY(hints > 3);
        QVERIFY(cluster.overwriteMany("job", 20, "v"));
        QVERIFY(cluster.overwriteMany("job", 20, std::nullopt));
        QVERIFY(cluster.reaches([&] { return cluster.objects() == objects; }));
        QCOMPARE(cluster.hints(), hints);

        cluster.disk(3).recover();
        cluster.runFor(10s);
        QCOMPARE(cluster.hints(), 0U);
        QCOMPARE(cluster.objects(), 3U * lasting);
    }

    void refusedHintsAreOfferedAtALimitedRate()
    {
        Filling cluster;
        cluster.fill(2);
        QVERIFY(cluster.overwriteMany("lasting", 100, QByteArray(100'000, 'x')));
        qsizetype sent = 0;
        cluster.network().watch([&sent](int from, int, auto, QByteArrayView bytes, MonoTime) {
            const bool isHandoff = std::holds_alternative<wire::HandoffRequest>(wire::decode(bytes).value());
            sent += from == 0 && isHandoff ? bytes.size() : 0;
        });
        cluster.runFor(10s);
        cluster.network().watch({});
        QVERIFY2(sent > 0 && sent < 12'000'000, QByteArray::number(sent));
    }

    void antiEntropyBringsTombstonesToAFullDisk_data()
    {
        QTest::addColumn<bool>("areAllFull");
        QTest::newRow("from disks with room") << false;
        QTest::newRow("from full disks") << true;
    }
    void antiEntropyBringsTombstonesToAFullDisk()
    {
        QFETCH(const bool, areAllFull);
        constexpr int lasting = 30;
        Filling cluster(3, {.hints = 0});
        QVERIFY(cluster.overwriteMany("job", 20, "v"));
        cluster.runFor(1s);
        cluster.fill(2);
        QVERIFY(cluster.overwriteMany("lasting", lasting, QByteArray(100'000, 'x')));
        for (int i = 0; areAllFull && i < 2; ++i)
            cluster.fill(i);
        cluster.crash(2);
        cluster.runFor(5s);
        QVERIFY(cluster.overwriteMany("job", 20, std::nullopt));
        cluster.disk(2).becomeReadOnly(QStringLiteral("The disk is full."));
        cluster.start(2);
        QVERIFY(cluster.reaches([&] { return cluster.objects() == quint64{2} * lasting; }));
    }

    void aDiskWithALowReserveTakesOnlyTombstonesThatFreeSpace_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::newRow("primaries have the hints") << 3;
        QTest::newRow("fallbacks have the hints") << 5;
    }
    void aDiskWithALowReserveTakesOnlyTombstonesThatFreeSpace()
    {
        QFETCH(const int, nodes);
        Filling cluster(nodes, {}, Reserve::Low);
        QVERIFY(cluster.overwriteMany("held", 10, "v"));
        cluster.runFor(1s);
        cluster.fill(2);
        const quint64 held = cluster.store(2).totals().objects;
        for (int i = 0; i < 20; ++i)
            QVERIFY(cluster.overwrite(1, "page" + QByteArray::number(i), "v", 1s));
        QVERIFY(cluster.overwriteMany("job", 20, "v"));
        QVERIFY(cluster.overwriteMany("job", 20, std::nullopt));
        QVERIFY(cluster.overwriteMany("held", 10, std::nullopt));
        for (int i = 0; i < 5; ++i)
            QVERIFY(cluster.put(2, "absent" + QByteArray::number(i), std::nullopt));
        cluster.runFor(100ms);
        QCOMPARE(cluster.store(2).totals().objects, held);
        QCOMPARE(cluster.store(2).totals().live, 0U);
        QVERIFY(cluster.reaches([&] { return cluster.objects() + cluster.hints() == 0; }));
    }

    void aFullDiskDropsItsHistory()
    {
        Filling cluster;
        QVERIFY(cluster.overwriteMany("job", 600, "v"));
        QVERIFY(cluster.overwriteMany("job", 600, std::nullopt));
        cluster.fill(2);
        QCOMPARE(cluster.store(2).durableSide(SideTable::History).size(), 0U);
        QVERIFY(cluster.store(0).durableSide(SideTable::History).size() >= 600);

        cluster.disk(2).recover();
        QVERIFY(cluster.overwrite(2, "k", "first") && cluster.overwrite(2, "k", "second"));
        cluster.runFor(5s);
        QVERIFY(!cluster.store(2).durableSide(SideTable::History).empty());
    }
};

QTEST_GUILESS_MAIN(CleanupTest)
#include "cleanup_test.moc"
