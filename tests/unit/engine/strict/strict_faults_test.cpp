// SPDX-License-Identifier: GPL-3.0-or-later
// Strict keys on full and slow disks, with wrong clocks, and under a reused idempotency id. In virtual time.
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int nodeCount = 3;

// Three nodes on which the keys under "s/" are strict.
class StrictCluster : public VirtualCluster {
public:
    StrictCluster()
        : VirtualCluster(config())
    {
        watchWrites([this](int node, const WriteBatch& batch) { onWrite(node, batch); });
        if (!startAll())
            qFatal("the cluster did not form");
        runFor(2s);
    }

    RequestResult<PutResponse> write(int through, PutRequest request)
    {
        std::optional<RequestResult<PutResponse>> result;
        node(through).requests().put(std::move(request),
                                     [&result](RequestResult<PutResponse> got) { result = std::move(got); });
        touched(through);
        (void)runUntil([&result] { return result.has_value(); });
        return std::move(result).value();
    }

    QByteArrayList values(int through, const QByteArray& key, RequestOptions options = {})
    {
        const RequestResult<GetResponse> read = get(through, key, options);
        return read ? valuesOf(read->siblings) : QByteArrayList{read.error().error.message.toUtf8()};
    }

    QByteArrayList listing(int through)
    {
        std::optional<QByteArrayList> keys;
        node(through).requests().keys({.limit = 100}, [&keys](const RequestResult<PageOfKeys>& page) {
            keys = page ? QByteArrayList() : QByteArrayList{page.error().error.message.toUtf8()};
            for (const Key& key : page ? page->keys : std::vector<Key>())
                keys->append(key.bytes());
        });
        touched(through);
        (void)runUntil([&keys] { return keys.has_value(); });
        return keys.value();
    }

    // Returns why a backup could not rely on the node; empty if it can.
    QString finishVotes(int at)
    {
        std::optional<QString> problem;
        node(at).strictKeys().finishOpenVotes(
            [&problem](const Result<void>& done) { problem = done ? QString() : done.error().message; });
        touched(at);
        (void)runUntil([&problem] { return problem.has_value(); });
        return problem.value();
    }

    // index: in the key's preference list. The first primary leads.
    int primaryOf(const QByteArray& key, size_t index)
    {
        const NodeId wanted =
            node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, keyOf(key))).at(index);
        int found = 0;
        while (node(found).id() != wanted)
            ++found;
        return found;
    }

    void fill(int at) { disk(at).becomeReadOnly(QStringLiteral("The disk is full.")); }

    void restartOnFullDisks(const std::vector<int>& returning)
    {
        for (int at = 0; at < nodeCount; ++at) {
            crash(at);
            fill(at);
        }
        for (const int at : returning)
            start(at);
        runFor(600ms);
    }

    std::function<void(int node, const WriteBatch&)> onWrite = [](int, const WriteBatch&) {};

private:
    static VirtualClusterConfig config()
    {
        VirtualClusterConfig config{.nodes = nodeCount};
        config.node.strict = *StrictPrefixes::from({"s/"});
        return config;
    }
};

PutRequest leaseOn(const QByteArray& key, const QByteArray& holder, Ttl ttl)
{
    return {.key = keyOf(key),
            .content = holder,
            .context = {},
            .options = {},
            .precondition = Precondition::Absent,
            .ttl = ttl};
}

} // namespace

class StrictFaultsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWriteThatIsOnlyAVoteOutlastsFullDisks_data()
    {
        QTest::addColumn<int>("bytes");
        QTest::addColumn<bool>("leaderReturns");
        QTest::newRow("small") << 10 << true;
        QTest::newRow("large") << 1'000'000 << true;
        QTest::newRow("the leader is dead, and the third node lacks the vote") << 10 << false;
    }
    void aWriteThatIsOnlyAVoteOutlastsFullDisks()
    {
        QFETCH(int, bytes);
        QFETCH(bool, leaderReturns);
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/k", 0);
        const int voter = cluster.primaryOf("s/k", 1);
        const int third = cluster.primaryOf("s/k", 2);
        const QByteArray value(bytes, 'v');
        cluster.fill(third);
        QVERIFY(cluster.put(leader, "s/k", value));
        cluster.restartOnFullDisks(leaderReturns ? std::vector{leader, voter, third}
                                                 : std::vector{voter, third});
        QCOMPARE(cluster.store(voter).totals().objects, 0);
        QCOMPARE(cluster.listing(third), QByteArrayList{"s/k"});
        QCOMPARE(cluster.finishVotes(voter), QString());
        QCOMPARE(cluster.store(voter).totals().live, 1);
        QVERIFY(cluster.values(third, "s/k") == QByteArrayList{value});
        QVERIFY(!cluster.put(third, "s/new", "v"));
        QVERIFY(cluster.put(third, "s/k", std::nullopt));
        QCOMPARE(cluster.listing(third), QByteArrayList());
    }

    void aFullDiskClosesItsVoteForAVersionThatWasReplaced()
    {
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/k", 0);
        const int voter = cluster.primaryOf("s/k", 1);
        const int third = cluster.primaryOf("s/k", 2);
        cluster.crash(third);
        QVERIFY(cluster.put(leader, "s/k", "old"));
        cluster.crash(voter);
        cluster.start(third);
        cluster.runFor(2s);
        QVERIFY(cluster.put(leader, "s/k", "new"));
        cluster.fill(voter);
        cluster.start(voter);
        QCOMPARE(cluster.store(voter).totals().objects, 0);
        cluster.runFor(600ms);
        QCOMPARE(cluster.finishVotes(voter), QString());
        QCOMPARE(cluster.store(voter).totals().live, 1);
    }

    void aLargeWriteThatOnlyOneNodeTookDoesNotBlockItsKey()
    {
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/k", 0);
        QVERIFY(cluster.put(leader, "s/k", "old"));
        cluster.runFor(1s);
        cluster.fill((leader + 1) % nodeCount);
        cluster.fill((leader + 2) % nodeCount);
        QVERIFY(!cluster.put(leader, "s/k", QByteArray(1'000'000, 'v'), {}, {.timeout = 2ms}));
        cluster.restartOnFullDisks({0, 1, 2});
        QVERIFY(cluster.values(leader, "s/k") == QByteArrayList{"old"});
        QCOMPARE(cluster.finishVotes(leader), QString());
    }

    void aVoteWithoutAMajorityIsNamed()
    {
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/k", 0);
        QVERIFY(cluster.put(leader, "s/k", "v"));
        cluster.restartOnFullDisks({leader});
        QVERIFY(cluster.finishVotes(leader).contains(u"s/k"));
    }

    void aFullDiskThatIsOutvotedTakesNoValues()
    {
        StrictCluster cluster;
        cluster.fill(0);
        cluster.setCommitDelay(0, 100ms);
        for (int i = 0; i < 20; ++i)
            QVERIFY(cluster.put(1, "s/" + QByteArray::number(i), "v"));
        cluster.runFor(5s);
        QCOMPARE(cluster.store(0).totals().objects, 0);
    }

    void aWriteOnSlowDisksTakesOneSyncAndOneRound_data()
    {
        QTest::addColumn<QByteArray>("disks"); // of the primaries: slow, quick or full
        for (const char* disks : {"sss", "qss", "sqs", "ssf", "fss"})
            QTest::newRow(disks) << QByteArray(disks);
    }
    void aWriteOnSlowDisksTakesOneSyncAndOneRound()
    {
        QFETCH(QByteArray, disks);
        StrictCluster cluster;
        for (size_t index = 0; index < nodeCount; ++index) {
            const int node = cluster.primaryOf("s/k", index);
            if (disks.at(qsizetype(index)) == 's')
                cluster.setCommitDelay(node, 1500ms);
            if (disks.at(qsizetype(index)) == 'f')
                cluster.fill(node);
        }
        const MonoTime began = cluster.queue().now();
        QVERIFY(cluster.put(0, "s/k", "v", {}, {.timeout = 20s}));
        QCOMPARE(cluster.values(1, "s/k"), QByteArrayList{"v"});
        QVERIFY(cluster.queue().now() - began < 1600ms);
        cluster.runFor(4s);
        int laterVotes = 0;
        cluster.onWrite = [&laterVotes](int, const WriteBatch& batch) {
            laterVotes += batch.isSynced ? 1 : 0;
        };
        cluster.runFor(10s);
        QCOMPARE(laterVotes, 0);
    }

    void aWriteWhoseDeadlineIsShorterThanASyncIsFinishedOnce()
    {
        StrictCluster cluster;
        for (int node = 0; node < nodeCount; ++node)
            cluster.setCommitDelay(node, 6s);
        QVERIFY(!cluster.put(0, "s/k", "v"));
        cluster.runFor(40s);
        for (int node = 0; node < nodeCount; ++node)
            QVERIFY(cluster.store(node).totals().live == 1 && cluster.disk(node).pending() == 0);
    }

    void oneWrongClockNeitherShortensNorProlongsALease_data()
    {
        QTest::addColumn<int>("wrong"); // index in the preference list
        QTest::addColumn<int>("hours");
        QTest::addColumn<bool>("isWrongAtTheWrite");
        QTest::addColumn<bool>("thirdIsDown");
        for (int row = 0; row < 16; ++row)
            QTest::addRow("%d", row) << (row & 1) << ((row & 2) != 0 ? 2 : -2) << ((row & 4) != 0)
                                     << ((row & 8) != 0);
    }
    void oneWrongClockNeitherShortensNorProlongsALease()
    {
        QFETCH(int, wrong);
        QFETCH(int, hours);
        QFETCH(bool, isWrongAtTheWrite);
        QFETCH(bool, thirdIsDown);
        StrictCluster cluster;
        const int node = cluster.primaryOf("s/lock", size_t(wrong));
        if (thirdIsDown)
            cluster.crash(cluster.primaryOf("s/lock", 2));
        cluster.clock(node).jump(std::chrono::hours(isWrongAtTheWrite ? hours : 0));
        QVERIFY(cluster.write(node, leaseOn("s/lock", "ann", 5s)));
        cluster.runFor(1s);
        cluster.clock(node).jump(std::chrono::hours(isWrongAtTheWrite ? 0 : hours));
        cluster.runFor(3500ms);
        QCOMPARE(cluster.values(node, "s/lock"), QByteArrayList{"ann"});
        QVERIFY(!cluster.write(node, leaseOn("s/lock", "bob", 5s)));
        cluster.runFor(600ms);
        // Of two clocks that are left, one that was set back during the lease cannot be outvoted.
        const bool hasEnded = !(thirdIsDown && hours < 0 && !isWrongAtTheWrite);
        QCOMPARE(cluster.write(node, leaseOn("s/lock", "bob", 5s)).has_value(), hasEnded);
    }

    // Redis commands and restores compute an end from the time of a read.
    void aLeaseWithAnEndIsMeasuredByTheTimeOfAMajority()
    {
        StrictCluster cluster;
        const int ahead = cluster.primaryOf("s/lock", 0);
        const int right = cluster.primaryOf("s/lock", 1);
        cluster.crash(cluster.primaryOf("s/lock", 2));
        cluster.clock(ahead).jump(2h);
        const RequestResult<PutResponse> forEver = cluster.write(ahead, leaseOn("s/lock", "ann", noTtl));
        QVERIFY(forEver && forEver->siblings.shownAt());
        const WallTime now = *forEver->siblings.shownAt();
        QVERIFY(now <= cluster.clock(right).wallNow());
        PutRequest lease = leaseOn("s/lock", "ann", 3s);
        lease.precondition = Precondition::Present;
        lease.endsAt = WallTime{now.msSinceEpoch + 3000};
        QVERIFY(cluster.write(right, lease));
        cluster.runFor(2s);
        QVERIFY(!cluster.write(right, leaseOn("s/lock", "bob", 5s)));
        cluster.runFor(1100ms);
        QVERIFY(cluster.write(right, leaseOn("s/lock", "bob", 5s)));
    }

    void aClockThatJumpsDuringARoundEndsNoLease()
    {
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/lock", 0);
        QVERIFY(cluster.write(leader, leaseOn("s/lock", "ann", 1h)));
        cluster.clock(leader).jump(2h);
        for (Duration after = 50us; after < 2ms; after += 50us) {
            cluster.queue().after(after, [&] { cluster.clock(leader).jump(2h); });
            QVERIFY(!cluster.write(leader, leaseOn("s/lock", "bob", 1h)));
            cluster.runFor(10ms);
        }
    }

    // The leader's pass over its due keys must come before the voter has finished its vote.
    void oneWrongClockEndsNoLeaseThatFullDisksLack_data()
    {
        QTest::addColumn<int>("downForMs");
        for (const int ms : {1000, 1300, 1600})
            QTest::addRow("%d", ms) << ms;
    }
    void oneWrongClockEndsNoLeaseThatFullDisksLack()
    {
        QFETCH(int, downForMs);
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/lock", 0);
        const int voter = cluster.primaryOf("s/lock", 1);
        cluster.fill(cluster.primaryOf("s/lock", 2));
        QVERIFY(cluster.write(leader, leaseOn("s/lock", "ann", 1h)));
        cluster.crash(voter);
        cluster.fill(voter);
        cluster.runFor(std::chrono::milliseconds(downForMs));
        cluster.clock(leader).jump(2h);
        cluster.start(voter);
        QCOMPARE(cluster.store(voter).totals().objects, 0);
        cluster.runFor(5s);
        QCOMPARE(cluster.values(leader, "s/lock"), QByteArrayList{"ann"});
    }

    void aCounterKeepsItsExpiryAndTypeUnderAWrongClock()
    {
        StrictCluster cluster;
        const int leader = cluster.primaryOf("s/n", 0);
        PutRequest count{.key = keyOf("s/n"),
                         .content = "1",
                         .context = {},
                         .options = {},
                         .ttl = 5s,
                         .contentType = "text/x-count"};
        QVERIFY(cluster.write(leader, count));
        cluster.clock(leader).jump(2h);
        cluster.runFor(3s);
        count.increment = 1;
        count.contentType.clear();
        const RequestResult<PutResponse> sum = cluster.write(leader, count);
        QVERIFY(sum && sum->siblings.siblings().at(0).metadata.contains("text/x-count"));
        cluster.runFor(1500ms);
        QCOMPARE(cluster.values(leader, "s/n"), QByteArrayList{"2"});
        cluster.runFor(600ms);
        QCOMPARE(cluster.values(leader, "s/n"), QByteArrayList());
    }

    void anIdIsRefusedForAnyOtherWrite()
    {
        const std::map<QByteArray, std::function<void(PutRequest&)>> changes{
            {"value", [](PutRequest& write) { write.content = "other"; }},
            {"delete",
             [](PutRequest& write) {
                 write.content.reset();
                 write.ttl = noTtl;
             }},
            {"ttl", [](PutRequest& write) { write.ttl = 10min; }},
            {"no ttl", [](PutRequest& write) { write.ttl = noTtl; }},
            {"type", [](PutRequest& write) { write.contentType = "text/html"; }},
            {"condition", [](PutRequest& write) { write.precondition = Precondition::Present; }},
            {"context", [](PutRequest& write) { write.context.raise(strictActor, absentVersion); }}};
        StrictCluster cluster;
        for (const char* key : {"ordinary", "s/k"}) {
            const PutRequest first{.key = keyOf(key),
                                   .content = "v",
                                   .context = {},
                                   .options = {},
                                   .idempotencyId = "id",
                                   .ttl = 1min};
            const RequestResult<PutResponse> written = cluster.write(0, first);
            QVERIFY(written);
            for (const auto& [name, change] : changes) {
                PutRequest other = first;
                change(other);
                const RequestResult<PutResponse> reused = cluster.write(1, other);
                QVERIFY2(!reused && reused.error().error.code == ErrorCode::Conflict, name.constData());
            }
            const RequestResult<PutResponse> retried = cluster.write(2, first);
            QVERIFY(retried && retried->dot == written->dot);
        }
    }
};

QTEST_GUILESS_MAIN(StrictFaultsTest)
#include "strict_faults_test.moc"
