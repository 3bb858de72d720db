// SPDX-License-Identifier: GPL-3.0-or-later
// A node that comes back under its name without its disk, or with a copy of it: what it lacks is never taken
// for what nobody wrote.
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

RequestOptions quorum(int nodes)
{
    RequestOptions options;
    options.quorum = nodes;
    return options;
}

bool hasLog(const VirtualCluster& cluster, const QString& words)
{
    return std::any_of(cluster.log().begin(), cluster.log().end(),
                       [&](const QString& line) { return line.contains(words); });
}

VirtualClusterConfig withoutReplicas(int nodes)
{
    VirtualClusterConfig config;
    config.nodes = nodes;
    config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
    return config;
}

// n1 and n3 have acknowledged "k", n2 was away. Then n3 loses its disk, and n1 is down.
class OneDownOneEmpty {
public:
    VirtualCluster cluster{VirtualClusterConfig{}};

    bool begin()
    {
        if (!cluster.startAll())
            return false;
        cluster.runFor(1s); // each has stored who is a member
        cluster.crash(1);
        if (!cluster.put(0, "k", "v", {}, quorum(2)))
            return false;
        cluster.crash(0);
        cluster.loseStore(2);
        cluster.start(1);
        cluster.start(2);
        return cluster.runUntil([this] { return isServing(1) && isServing(2); });
    }
    bool isServing(int i) { return cluster.node(i).status().isServing(); }
    bool isValueFound(int i)
    {
        const auto read = cluster.get(i, "k", quorum(2));
        return read && valuesOf(read->siblings) == QByteArrayList{"v"};
    }
};

std::optional<RequestResult<PageOfKeys>> listed(VirtualCluster& cluster, int i)
{
    std::optional<RequestResult<PageOfKeys>> page;
    cluster.node(i).requests().keys({ObjectCursor{}, {}, 1000},
                                    [&](RequestResult<PageOfKeys> got) { page = std::move(got); });
    cluster.touched(i);
    (void)cluster.runUntil([&] { return page.has_value(); });
    return page;
}

} // namespace

class LostDiskTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatAnEmptyReplicaLacksIsNotAbsent()
    {
        OneDownOneEmpty test;
        QVERIFY(test.begin());
        for (const int asked : {1, 2}) {
            const auto read = test.cluster.get(asked, "k", quorum(2));
            QVERIFY(!read);
            QVERIFY2(read.error().error.message.contains(QStringLiteral("its disk was lost")),
                     qPrintable(read.error().error.message));
        }
        test.cluster.start(0);
        QVERIFY(test.cluster.runUntil([&] { return test.isValueFound(1) && test.isValueFound(2); }));
        QVERIFY(test.cluster.runUntil(
            [&] { return hasLog(test.cluster, QStringLiteral("have refilled this node")); }));
        const auto absent = test.cluster.get(2, "never written", quorum(3));
        QVERIFY(absent && !absent->siblings.hasValue());
    }

    void anOldValueOnARefillingReplicaProvesNoAbsence()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll());
        const auto old = cluster.put(0, "k", "old");
        const auto deleted = cluster.put(0, "k", std::nullopt, old->siblings.context(), quorum(3));
        cluster.runFor(1s);
        cluster.crash(1);
        QVERIFY(cluster.put(0, "k", "new", deleted->siblings.context()));
        cluster.crash(0);
        cluster.loseStore(2);
        cluster.start(1);
        cluster.start(2);
        QVERIFY(cluster.runUntil(
            [&] { return cluster.node(1).status().isServing() && cluster.node(2).status().isServing(); }));

        for (const int asked : {1, 2}) {
            WriteBatch lateHint;
            lateHint.putObject(slotOf(Partitioner::Md5, keyOf("k")), keyOf("k"), old->siblings.encoded(),
                               true);
            cluster.store(2).write(std::move(lateHint), [](const Result<void>&) {});
            cluster.touched(2);
            cluster.runFor(1ms);
            const auto read = cluster.get(asked, "k");
            QVERIFY(!read);
            QVERIFY2(read.error().error.message.startsWith(QStringLiteral("No value was found, but")),
                     qPrintable(read.error().error.message));
        }
    }

    void anEmptyReplicaDoesNotCountForAListing()
    {
        OneDownOneEmpty test;
        QVERIFY(test.begin());
        const auto page = listed(test.cluster, 1);
        QVERIFY(page && !*page);
        test.cluster.start(0);
        QVERIFY(test.cluster.runUntil([&] {
            const auto now = listed(test.cluster, 1);
            return now && *now && (*now)->keys == std::vector<Key>{keyOf("k")};
        }));
    }

    void anEmptyReplicaIsNoSourceForAJoiner()
    {
        OneDownOneEmpty test;
        QVERIFY(test.begin());
        const int joiner = test.cluster.addNode();
        test.cluster.configOf(joiner).join = {test.cluster.address(1)};
        test.cluster.start(joiner);
        test.cluster.runFor(30s);
        QCOMPARE(test.cluster.node(joiner).status().state(), MemberState::Pending);
        test.cluster.start(0);
        QVERIFY(test.cluster.runUntil([&] { return test.isServing(joiner); }));
        QVERIFY(test.isValueFound(joiner));
    }

    void itIsEmptyUntilItIsFilledOverRestartsToo()
    {
        OneDownOneEmpty test;
        QVERIFY(test.begin());
        test.cluster.crash(2);
        test.cluster.start(2);
        QVERIFY(test.cluster.runUntil([&] { return test.isServing(2); }));
        QVERIFY(!test.cluster.get(1, "k", quorum(2)));
    }

    // Nobody can fill it, so only an operator can say that it is as full as it will ever be.
    void withoutOtherReplicasItSaysWhatIsGone()
    {
        VirtualCluster cluster(withoutReplicas(3));
        QVERIFY(cluster.startAll());
        for (int k = 0; k < 20; ++k)
            QVERIFY(cluster.put(0, QByteArray::number(k), "v"));
        cluster.loseStore(1);
        cluster.start(1);
        QVERIFY(
            cluster.runUntil([&] { return hasLog(cluster, QStringLiteral("no other member has a copy")); }));
        QVERIFY(cluster.runUntil([&] { return cluster.node(1).status().isServing(); }));
        QVERIFY(cluster.node(1).acceptLoss());
        cluster.touched(1);
        int lost = 0;
        for (int k = 0; k < 20; ++k) {
            const auto read = cluster.get(0, QByteArray::number(k));
            QVERIFY(read);
            lost += read->siblings.hasValue() ? 0 : 1;
        }
        QVERIFY(lost > 0 && lost < 20);
    }

    void aCopiedFolderIsUsedWhereNobodyElseHasWhatIsInIt_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::newRow("one node") << 1;
        QTest::newRow("three nodes, one replica") << 3;
    }
    void aCopiedFolderIsUsedWhereNobodyElseHasWhatIsInIt()
    {
        QFETCH(const int, nodes);
        VirtualCluster cluster(withoutReplicas(nodes));
        QVERIFY(cluster.startAll());
        for (int k = 0; k < 20; ++k)
            QVERIFY(cluster.put(0, QByteArray::number(k), "v"));
        const int moved = nodes - 1;
        cluster.stop(moved);
        cluster.restoreStore(moved, *cluster.disk(moved).backup(), VirtualDisk::Restored::Copied);
        cluster.start(moved);
        QVERIFY(cluster.runUntil([&] { return cluster.node(moved).status().isServing(); }));
        QVERIFY(cluster.runUntil([&] { return cluster.get(0, "0").has_value(); }));
        for (int k = 0; k < 20; ++k) {
            const auto read = cluster.get(0, QByteArray::number(k));
            QVERIFY(read && read->siblings.hasValue());
        }
    }
};

QTEST_GUILESS_MAIN(LostDiskTest)
#include "lost_disk_test.moc"
