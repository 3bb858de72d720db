// SPDX-License-Identifier: GPL-3.0-or-later
// Values with a TTL in a cluster in virtual time: what is shown, what is deleted, and what wrong clocks do.
#include "nodecore/engine/repair/expirer.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/restore/restore_plan.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

const QByteArrayList nothing;
constexpr std::chrono::milliseconds threeDays = 72h;

// A store in memory answers both at once.
size_t conflictsOn(const Node& node)
{
    size_t count = SIZE_MAX;
    node.ownCopies().conflicts(
        {}, 10, [&count](const Result<PageOfConflicts>& page) { count = page->conflicts.size(); });
    return count;
}
size_t objectsOn(const Node& node)
{
    size_t count = SIZE_MAX;
    node.ownCopies().ownObjects(
        {}, [&count](const Result<OwnObjectsPage>& page) { count = page->objects.size(); });
    return count;
}

// Four nodes. For the key "k" three of them are primaries.
class Expiring : public VirtualCluster {
public:
    explicit Expiring(ReapRules reap = {0s, 1s})
        : VirtualCluster(configWith(reap))
    {
        if (!startAll())
            qFatal("the cluster did not form");
        for (const NodeId primary :
             node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, keyOf("k")))) {
            for (int i = 0; i < size(); ++i) {
                if (node(i).id() == primary)
                    primaries.push_back(i);
            }
        }
        while (std::ranges::count(primaries, outsider) > 0)
            ++outsider;
    }

    RequestResult<PutResponse> send(int through, PutRequest request)
    {
        std::optional<RequestResult<PutResponse>> answer;
        node(through).requests().put(
            std::move(request), [&answer](RequestResult<PutResponse> result) { answer = std::move(result); });
        touched(through);
        if (!runUntil([&answer] { return answer.has_value(); }))
            qFatal("a write was not answered");
        return *answer;
    }
    bool write(int through, const QByteArray& value, Ttl ttl, Precondition precondition = Precondition::None)
    {
        return send(through, {.key = keyOf("k"),
                              .content = value,
                              .context = {},
                              .options = {},
                              .precondition = precondition,
                              .ttl = ttl})
            .has_value();
    }
    QByteArrayList shown(int through) { return valuesOf(get(through, "k").value().siblings); }
    QByteArrayList stored(int i)
    {
        const auto bytes = store(i).durableObject(slotOf(Partitioner::Md5, keyOf("k")), keyOf("k")).value();
        return bytes ? valuesOf(SiblingSet::decode(keyOf("k"), *bytes).value()) : nothing;
    }
    size_t listed(int through)
    {
        size_t keys = 0;
        for (std::optional<ObjectCursor> next = ObjectCursor{}; next;) {
            std::optional<PageOfKeys> page;
            node(through).requests().keys(
                {*next, {}, 1000}, [&page](const RequestResult<PageOfKeys>& got) { page = got.value(); });
            touched(through);
            if (!runUntil([&page] { return page.has_value(); }))
                qFatal("a listing was not answered");
            keys += page->keys.size();
            next = page->next;
        }
        return keys;
    }
    // Objects and entries of the index, on all disks.
    size_t records()
    {
        size_t count = 0;
        for (int i = 0; i < size(); ++i)
            count += store(i).totals().objects + store(i).durableSide(SideTable::Expiry).size();
        return count;
    }

    std::vector<int> primaries; // the first one leads
    int outsider = 0;

private:
    static VirtualClusterConfig configWith(ReapRules reap)
    {
        VirtualClusterConfig config;
        config.nodes = 4;
        config.node.reap = reap;
        return config;
    }
};

} // namespace

class ExpiryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aValueIsShownUntilItsTtlIsOverAndIsThenDeletedAndReaped()
    {
        Expiring cluster({5s, 1s});
        QVERIFY(cluster.write(cluster.outsider, "v", 10s)); // forwarded
        cluster.runFor(9s);
        const SiblingSet set = cluster.get(0, "k").value().siblings;
        QCOMPARE(std::chrono::ceil<std::chrono::seconds>(timeLeft(set.siblings().at(0), set)), 1s);
        cluster.runFor(3s);
        for (const int primary : cluster.primaries)
            QCOMPARE(cluster.stored(primary), QByteArrayList{"(deleted)"});
        QCOMPARE(cluster.node(cluster.primaries[0]).status().stats().expiry.deleted, 1u);
        QVERIFY(cluster.runUntil([&] { return cluster.records() == 0; }));
    }

    void aValueExpiresAfterTheDiskHasRefusedItsReplacement()
    {
        Expiring cluster;
        const int leader = cluster.primaries[0];
        QVERIFY(cluster.write(leader, "old", 10s));
        const SiblingSet seen = cluster.get(leader, "k").value().siblings;
        cluster.setCommitDelay(leader, 1h);
        QVERIFY(!cluster.put(leader, "k", "new", seen.context()));
        cluster.runFor(2 * Expirer::passInterval);
        cluster.disk(leader).becomeReadOnly(QStringLiteral("full"));
        cluster.setCommitDelay(leader, 1ms);
        cluster.runFor(1s);
        cluster.disk(leader).recover();
        QCOMPARE(cluster.stored(leader), QByteArrayList{"old"});
        cluster.runFor(15s);
        QCOMPARE(cluster.stored(leader), QByteArrayList{"(deleted)"});
    }

    void everyReadAgreesBeforeTheValueIsDeleted()
    {
        Expiring cluster;
        const int leader = cluster.primaries[0];
        QVERIFY(cluster.write(leader, "a", 5s));
        QVERIFY(cluster.write(cluster.primaries[1], "b", 5s));
        cluster.crash(cluster.primaries[2]); // so nothing is deleted
        QVERIFY(!cluster.write(cluster.outsider, "c", noTtl, Precondition::Absent));
        QCOMPARE(cluster.listed(leader), 1u);
        QCOMPARE(conflictsOn(cluster.node(leader)), 1u);
        cluster.runFor(20s);
        QCOMPARE(cluster.stored(leader), (QByteArrayList{"a", "b"}));
        QVERIFY(cluster.node(leader).status().stats().expiry.waitsFor.contains(u"cannot be reached"));
        QCOMPARE(cluster.log().filter(QStringLiteral("expired values stay")).size(), 1);
        QCOMPARE(cluster.shown(cluster.outsider), nothing);
        QCOMPARE(cluster.listed(cluster.outsider), 0u);
        QVERIFY(!cluster.node(leader).ownCopies().ownCopy(keyOf("k"))->hasValue());
        QCOMPARE(objectsOn(cluster.node(leader)), 0u);
        QCOMPARE(conflictsOn(cluster.node(leader)), 0u);
        QVERIFY(!cluster.write(cluster.outsider, "c", noTtl, Precondition::Present));
        QVERIFY(cluster.write(cluster.outsider, "c", noTtl, Precondition::Absent));
        QCOMPARE(cluster.stored(leader), QByteArrayList{"c"});
    }

    void theContextOfAReadCoversTheExpiredValue()
    {
        Expiring cluster;
        QVERIFY(cluster.write(0, "old", 100ms));
        cluster.runFor(200ms);
        const SiblingSet absent = cluster.get(0, "k").value().siblings;
        QVERIFY(!absent.hasValue());
        QVERIFY(cluster.put(0, "k", "new", absent.context()));
        cluster.runFor(5s);
        QCOMPARE(cluster.stored(cluster.primaries[0]), QByteArrayList{"new"});
        QCOMPARE(cluster.records(), 3u);
    }

    void aConcurrentValueStaysAndIsNoConflict()
    {
        Expiring cluster;
        QVERIFY(cluster.write(cluster.primaries[1], "stays", noTtl));
        for (int i = 0; i < 3; ++i) {
            QVERIFY(cluster.write(cluster.primaries[2], "goes", 1s));
            cluster.runFor(3s);
        }
        QCOMPARE(cluster.stored(cluster.primaries[1]), (QByteArrayList{"(deleted)", "stays"}));
        QCOMPARE(cluster.shown(cluster.outsider), QByteArrayList{"stays"});
        QCOMPARE(conflictsOn(cluster.node(cluster.primaries[0])), 0u);
    }

    void anExpiredValueWaitsForAnOlderValueOfItsActor()
    {
        Expiring cluster;
        const int writer = cluster.primaries[1];
        QVERIFY(cluster.write(writer, "older", 20s));
        QVERIFY(cluster.write(writer, "newer", 1s));
        cluster.runFor(10s);
        QCOMPARE(cluster.shown(0), QByteArrayList{"older"});
        QCOMPARE(cluster.stored(writer), (QByteArrayList{"newer", "older"}));
        cluster.runFor(13s);
        QCOMPARE(cluster.stored(writer), QByteArrayList{"(deleted)"});
    }

    void oneWrongClockNeitherHidesNorDeletesEarly_data()
    {
        QTest::addColumn<int>("wrong"); // a primary; the second one writes
        QTest::addColumn<int>("direction");
        QTest::addColumn<bool>("jumpsAfterWrite");
        QTest::newRow("the leader is ahead") << 0 << 1 << false;
        QTest::newRow("the leader is behind") << 0 << -1 << false;
        QTest::newRow("the writer is ahead") << 1 << 1 << false;
        QTest::newRow("the writer is behind") << 1 << -1 << false;
        QTest::newRow("the leader jumps ahead") << 0 << 1 << true;
        QTest::newRow("the writer jumps ahead") << 1 << 1 << true;
    }
    void oneWrongClockNeitherHidesNorDeletesEarly()
    {
        QFETCH(int, wrong);
        QFETCH(int, direction);
        QFETCH(bool, jumpsAfterWrite);
        Expiring cluster;
        VirtualClock& clock = cluster.clock(cluster.primaries[size_t(wrong)]);
        clock.jump(jumpsAfterWrite ? 0ms : direction * threeDays);
        QVERIFY(cluster.write(cluster.primaries[1], "v", 20s));
        cluster.runFor(1s);
        clock.jump(jumpsAfterWrite ? direction * threeDays : 0ms);
        cluster.runFor(18s);
        for (int i = 0; i < cluster.size(); ++i)
            QCOMPARE(cluster.shown(i), QByteArrayList{"v"});
        cluster.runFor(3s);
        for (const int primary : cluster.primaries)
            QCOMPARE(cluster.stored(primary), QByteArrayList{"(deleted)"});
    }

    void aHintCarriesTheTtl()
    {
        Expiring cluster;
        const int late = cluster.primaries[2];
        cluster.crash(late);
        QVERIFY(cluster.write(cluster.primaries[0], "v", 10s));
        cluster.runFor(15s);
        cluster.start(late);
        QVERIFY(cluster.runUntil([&] { return cluster.stored(late) == QByteArrayList{"v"}; }));
        QVERIFY(!cluster.node(late).ownCopies().ownCopy(keyOf("k")).value_or(SiblingSet()).hasValue());
        QVERIFY(cluster.runUntil([&] { return cluster.stored(late) == QByteArrayList{"(deleted)"}; }));
    }

    void manyValuesExpireAfterAllNodesHaveRestarted()
    {
        Expiring cluster({1s, 1s});
        for (int i = 0; i < 700; ++i)
            QVERIFY(cluster.send(i % 4, {.key = keyOf(QByteArray::number(i)),
                                         .content = "v",
                                         .context = {},
                                         .options = {},
                                         .ttl = 10s}));
        for (int i = 0; i < cluster.size(); ++i) {
            cluster.crash(i);
            cluster.start(i);
        }
        cluster.runFor(14s);
        for (int i = 0; i < cluster.size(); ++i)
            QCOMPARE(cluster.store(i).totals().live, 0u);
    }

    void aLeaderGoesSlowlyOverValuesThatAnotherPrimaryRefuses()
    {
        Expiring cluster;
        for (int i = 0; i < 700; ++i)
            QVERIFY(cluster.send(0, {.key = keyOf(QByteArray::number(i)),
                                     .content = "v",
                                     .context = {},
                                     .options = {},
                                     .ttl = 10s}));
        cluster.runFor(1s);
        cluster.clock(3).jump(-threeDays);
        cluster.runFor(15s);
        std::optional<MonoTime> last;
        Duration shortestGap = 1h;
        cluster.network().watch([&](int from, int to, auto, QByteArrayView bytes, MonoTime sent) {
            const auto message = wire::decode(bytes);
            if (from != 0 || to != 3 || !std::holds_alternative<wire::ExpiryCheckRequest>(message.value()))
                return;
            if (const std::optional<MonoTime> before = std::exchange(last, sent))
                shortestGap = std::min<Duration>(shortestGap, sent - *before);
        });
        cluster.runFor(3s);
        cluster.network().watch({});
        QVERIFY(shortestGap >= 50ms && shortestGap < Expirer::passInterval);
    }

    void aScrubRebuildsALostIndex()
    {
        Expiring cluster;
        const int voter = cluster.primaries[1];
        QVERIFY(cluster.write(voter, "v", 2s));
        WriteBatch loss;
        for (const SideEntry& entry : cluster.store(voter).durableSide(SideTable::Expiry))
            loss.remove(SideTable::Expiry, entry.name);
        cluster.store(voter).write(std::move(loss), [](const Result<void>&) {});
        cluster.runFor(10s);
        QCOMPARE(cluster.stored(voter), QByteArrayList{"v"});
        cluster.node(voter).repair().scrubNow();
        cluster.touched(voter);
        QVERIFY(cluster.runUntil([&] { return cluster.stored(voter) == QByteArrayList{"(deleted)"}; }));
    }

    void aTtlIsRefusedOnADeleteAndBeyondItsBounds()
    {
        Expiring cluster;
        QVERIFY(!cluster.write(0, "v", -1ms));
        QVERIFY(!cluster.write(0, "v", maxTtl + 1ms));
        QVERIFY(
            !cluster.send(0, {.key = keyOf("k"), .content = {}, .context = {}, .options = {}, .ttl = 1s}));
        QCOMPARE(cluster.records(), 0u);
        QVERIFY(cluster.write(cluster.outsider, "v", maxTtl));
    }

    void aRestoreKeepsTheRestOfATtlAndLeavesOutExpiredValues()
    {
        const Key key = keyOf("k");
        SiblingSet saved;
        saved.write(key, {}, "v", ActorId{1}, WallTime{1000}, 0, withTtl({}, 10s));
        saved.hideExpired(WallTime{5000});
        QCOMPARE(ttlIn(std::get<Edit>(planRestore(saved, {}, {.isForeign = true})).metadata), Ttl(6s));

        saved.hideExpired(WallTime{11'000});
        QCOMPARE(std::get<RestoreOutcome>(planRestore(saved, {}, {RestoreMode::Undelete})),
                 RestoreOutcome::Unchanged);
        SiblingSet live;
        live.write(key, {}, "later", ActorId{2}, WallTime{2000});
        QCOMPARE(std::get<RestoreOutcome>(planRestore(saved, live, {})), RestoreOutcome::Newer);
        QCOMPARE(std::get<RestoreOutcome>(planRestore(saved, live, {RestoreMode::Replace})),
                 RestoreOutcome::Newer);
    }
};

QTEST_GUILESS_MAIN(ExpiryTest)
#include "expiry_test.moc"
