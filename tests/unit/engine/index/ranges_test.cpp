// SPDX-License-Identifier: GPL-3.0-or-later
// Ranges and indexes in a virtual cluster. The simulator adds random faults.
#include "nodecore/engine/index/range_operation.h"
#include "tests/support/virtual_cluster.h"

#include <QRandomGenerator>
#include <QTest>

#include <optional>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

struct IndexedCluster : VirtualCluster {
    explicit IndexedCluster(int nodes, const QByteArrayList& indexed = {""})
        : VirtualCluster({.nodes = nodes})
    {
        configOf(0).indexed = indexed;
        configOf(0).replicas = std::min(nodes, 3);
        QVERIFY(startAll());
        runFor(1s);
    }

    QByteArrayList fill(const QByteArray& prefix, int count, const QByteArray& value = "v")
    {
        QByteArrayList keys;
        for (int i = 0; i < count; ++i)
            put(0, keys.emplace_back(prefix + QByteArray::number(10'000 + i)), value).value();
        return keys;
    }
    bool overwrite(const QByteArray& key, const QByteArray& value, Ttl ttl)
    {
        std::optional<bool> isWritten;
        node(0).requests().put(
            {.key = keyOf(key),
             .content = value,
             .context = {},
             .options = {},
             .replacesAll = true,
             .ttl = ttl},
            [&isWritten](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
        touched(0);
        return runUntil([&isWritten] { return isWritten.has_value(); }) && *isWritten;
    }
    void erase(const QByteArray& key)
    {
        put(0, key, std::nullopt, get(0, key).value().siblings.context()).value();
    }

    RequestResult<RangePage> page(const RangeRequest& request)
    {
        std::optional<RequestResult<RangePage>> answer;
        node(0).requests().range(request,
                                 [&answer](RequestResult<RangePage> found) { answer = std::move(found); });
        touched(0);
        (void)runUntil([&answer] { return answer.has_value(); });
        return answer.value();
    }
    // Follows the cursors. The message of an error is the last entry.
    QByteArrayList keysOf(RangeRequest request = {})
    {
        for (QByteArrayList keys;;) {
            const RequestResult<RangePage> found = page(request);
            if (!found)
                return keys << found.error().error.message.toUtf8();
            for (const RangeItem& item : found->items)
                keys << item.key.bytes();
            if (!found->next)
                return keys;
            request.keys = request.keys.after(found->next->bytes(), request.order);
        }
    }

    void change(decltype(&IndexService::addIndex) how, const QByteArray& prefix)
    {
        (node(0).indexing().*how)(prefix, [](const Result<void>& stored) { QVERIFY(stored); });
        touched(0);
    }
    int percent() { return node(0).indexing().indexes().at(0).members.at(0).percent; }
    qsizetype rows(int i) { return std::ssize(store(i).durableSide(SideTable::Index)) - 1; } // less the state
};

} // namespace

class RangesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPageKnowsWhetherItIsTheLast()
    {
        IndexedCluster cluster(5);
        const QByteArrayList keys = cluster.fill("k", 40);
        QVERIFY(!cluster.page({.keys = {}, .limit = 40}).value().next);
        const RangePage last = cluster.page({.keys = {}, .order = KeyOrder::Descending, .limit = 39}).value();
        QCOMPARE(last.items.front().key.bytes(), keys.last());
        QCOMPARE(last.next.value().bytes(), keys[1]);
    }

    void aRangeShowsOnlyTheLatestDurableValue()
    {
        IndexedCluster cluster(1);
        const auto shown = [&cluster] { return valuesOf(cluster.page({}).value().items.at(0).siblings); };
        VersionVector seen;
        for (const QByteArray& value :
             QByteArrayList{"a", "b", QByteArray(600, 'c'), QByteArray(600, 'd'), "e"}) {
            seen = cluster.put(0, "k", value, seen).value().siblings.context();
            QCOMPARE(shown(), {value});
        }
        cluster.setCommitDelay(0, 10s);
        QVERIFY(!cluster.put(0, "k", "pending", seen, {.timeout = 10ms}));
        QCOMPARE(shown(), {"e"});
    }

    void deletedKeysLeaveNoRows()
    {
        IndexedCluster cluster(3);
        QByteArrayList keys = cluster.fill("k", 50);
        while (keys.size() > 2)
            cluster.erase(keys.takeFirst());
        QCOMPARE(cluster.keysOf(), keys);
        QCOMPARE(cluster.rows(0), 2);
    }

    void aSmallPagePassesManyHintsOfDeletes()
    {
        IndexedCluster cluster(3);
        QByteArrayList keys = cluster.fill("k", 400);
        cluster.crash(2);
        while (keys.size() > 1)
            cluster.erase(keys.takeFirst());
        QCOMPARE(cluster.page({.keys = {}, .limit = 1}).value().items.at(0).key.bytes(), keys.first());
    }

    void deadKeysCostNoReadWhileAPrimaryIsDown_data()
    {
        QTest::addColumn<bool>("expire");
        QTest::addColumn<int>("valueBytes");
        QTest::newRow("deleted") << false << 1;
        QTest::newRow("expired") << true << 1;
        QTest::newRow("expired, without copies") << true << 1000;
    }
    void deadKeysCostNoReadWhileAPrimaryIsDown()
    {
        QFETCH(const bool, expire);
        QFETCH(const int, valueBytes);
        IndexedCluster cluster(3);
        cluster.crash(2);
        const QByteArray value(valueBytes, 'v');
        for (int i = 0; i < 200; ++i) {
            const QByteArray key = "job" + QByteArray::number(i);
            QVERIFY(cluster.overwrite(key, value, expire ? Ttl(3s) : noTtl));
            if (!expire)
                cluster.erase(key);
        }
        QVERIFY(cluster.overwrite("last", value, 1h));
        cluster.runFor(10s);
        qsizetype bytes = 0;
        cluster.network().watch([&bytes](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            bytes += message.size();
        });
        QCOMPARE(cluster.page({.keys = {}, .limit = 1}).value().items.at(0).key.bytes(), "last");
        QCOMPARE_LT(bytes, 600);
        QCOMPARE(cluster.rows(0), 1);
        QVERIFY(cluster.overwrite("job7", value, noTtl));
        QCOMPARE(cluster.rows(1), 2);
        QCOMPARE(cluster.keysOf(), (QByteArrayList{"job7", "last"}));
    }

    void namesOfLargeValuesCostNoRead()
    {
        IndexedCluster cluster(3);
        const QByteArrayList keys = cluster.fill("k", 100, QByteArray(2000, 'v'));
        cluster.runFor(1s);
        qsizetype bytes = 0;
        cluster.network().watch([&bytes](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            bytes += message.size();
        });
        QCOMPARE(cluster.keysOf({.keys = {}, .detail = RangeRequest::Detail::Names}), keys);
        QCOMPARE_LT(bytes, 2 * keys.size() * (keys.first().size() + 5)); // two lists of names
        QCOMPARE(valuesOf(cluster.page({}).value().items.at(0).siblings), {QByteArray(2000, 'v')});
    }

    void namesFollowLargeValuesThatChangeExpireAndGo()
    {
        IndexedCluster cluster(3);
        const QByteArrayList keys = cluster.fill("k", 6, QByteArray(2000, 'v'));
        QRandomGenerator chance(7);
        for (int step = 0; step < 300; ++step) {
            const QByteArray& key = keys[chance.bounded(keys.size())];
            const QByteArray value(chance.bounded(4) == 0 ? 10 : 2000, static_cast<char>('a' + step % 26));
            if (const int act = chance.bounded(5); act == 0)
                cluster.erase(key);
            else if (act == 1)
                QVERIFY(cluster.put(chance.bounded(3), key, value));
            else
                QVERIFY(cluster.overwrite(key, value, act == 2 ? Ttl(5ms) : noTtl));
            cluster.runFor(50ms);
            QByteArrayList present = keys;
            present.removeIf(
                [&](const QByteArray& each) { return !isPresent(cluster.get(0, each).value().siblings); });
            QCOMPARE(cluster.keysOf({.keys = {}, .detail = RangeRequest::Detail::Names}), present);
        }
    }

    void aJumpOfTheClockTakesNoKeyOutOfTheIndex_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("while the node runs") << false;
        QTest::newRow("before it starts") << true;
    }
    void aJumpOfTheClockTakesNoKeyOutOfTheIndex()
    {
        QFETCH(const bool, restarts);
        IndexedCluster cluster(3);
        cluster.crash(2);
        QVERIFY(cluster.overwrite("k", "v", 1h));
        cluster.clock(0).jump(24h);
        if (restarts) {
            cluster.stop(0);
            cluster.start(0);
        }
        cluster.runFor(10s);
        QCOMPARE(cluster.rows(0), 1);
        QCOMPARE(cluster.keysOf(), {"k"});
    }

    void anExpiredKeyReturnsToTheIndexAfterTheClockIsSetBack()
    {
        IndexedCluster cluster(3);
        cluster.crash(2);
        QVERIFY(cluster.overwrite("k", "v", 3s));
        cluster.runFor(10s);
        QCOMPARE(cluster.rows(0), 0);
        cluster.clock(0).jump(-1h);
        cluster.node(0).repair().scrubNow();
        cluster.touched(0);
        cluster.runFor(30s);
        QCOMPARE(cluster.rows(0), 1);
        QCOMPARE(cluster.log().filter(u"Unless this node's clock was set back").size(), 1);
    }

    void aPageIsBoundedInBytes()
    {
        IndexedCluster cluster(3);
        const QByteArrayList keys = cluster.fill("k", 20, QByteArray(1'000'000, 'v'));
        QCOMPARE(cluster.page({}).value().count, RangeOperation::maxBytes / 1'000'000);
        QCOMPARE(cluster.keysOf(), keys);
    }

    void aRangeNeedsTheQuorumOfEverySlot()
    {
        IndexedCluster cluster(5);
        cluster.crash(4);
        const QByteArrayList keys = cluster.fill("k", 30);
        QCOMPARE(cluster.keysOf(), keys);
        cluster.crash(3);
        QVERIFY(cluster.keysOf().at(0).contains("n4 is unreachable"));
        QCOMPARE(cluster.keysOf({.keys = {}, .options = {.quorum = 1}}), keys);
    }

    void aDeleteThatIsNotDurableHidesNothing()
    {
        IndexedCluster cluster(1);
        const QByteArrayList keys = cluster.fill("k", 1);
        cluster.setCommitDelay(0, 3s);
        cluster.node(0).requests().put(
            {keyOf(keys[0]), std::nullopt, cluster.get(0, keys[0])->siblings.context(), {}},
            [](const auto&) {});
        cluster.touched(0);
        cluster.runFor(10ms);
        QVERIFY(cluster.store(0).pending() > 0);
        QCOMPARE(cluster.keysOf(), keys);
    }

    void buildingContinuesAfterAKill()
    {
        IndexedCluster cluster(1, {});
        const QByteArrayList keys = cluster.fill("k", 2500);
        cluster.change(&IndexService::addIndex, "");
        QVERIFY(cluster.runUntil([&cluster] { return cluster.percent() > 0; }));
        const int reached = cluster.percent();
        cluster.crash(0);
        cluster.start(0);
        QVERIFY(reached < 100);
        QCOMPARE(cluster.percent(), reached);
        cluster.runFor(10s);
        QCOMPARE(cluster.keysOf(), keys);
    }

    void aFullDiskPausesTheBuildingAndTakesDeletes()
    {
        IndexedCluster cluster(1, {"a"});
        const QByteArrayList keys = cluster.fill("b", 5);
        const QByteArray doomed = cluster.fill("a", 1).first();
        cluster.store(0).becomeReadOnly(QStringLiteral("full"));
        cluster.change(&IndexService::addIndex, "");
        cluster.erase(doomed);
        QCOMPARE(cluster.rows(0), 0);
        QVERIFY(cluster.keysOf().at(0).contains("being built"));
        QCOMPARE(cluster.node(0).indexing().indexes().at(0).members.at(0).stage, IndexView::Stage::DiskFull);
        cluster.store(0).recover();
        cluster.runFor(2s);
        QCOMPARE(cluster.keysOf(), keys);
    }

    void aMemberThatWasAwayFollowsTheChanges()
    {
        IndexedCluster cluster(3);
        cluster.fill("a", 10);
        const QByteArrayList keys = cluster.fill("b", 600);
        cluster.fill("c", 10);
        cluster.stop(2);
        cluster.change(&IndexService::addIndex, "b");
        cluster.change(&IndexService::removeIndex, "");
        QCOMPARE(cluster.keysOf({.keys = KeyInterval::withPrefix("b")}), keys);
        cluster.start(2);
        cluster.runFor(10s);
        QCOMPARE(cluster.rows(2), keys.size());
        QCOMPARE(cluster.page({}).error().error.code, ErrorCode::Conflict);
    }
};

QTEST_GUILESS_MAIN(RangesTest)
#include "ranges_test.moc"
