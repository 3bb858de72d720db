// SPDX-License-Identifier: GPL-3.0-or-later
// Shows each limit of the guarantees in resources/manual/guarantees.md.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

namespace {

bool reaches(VirtualCluster& cluster, int from, int to)
{
    for (const MemberView& view : cluster.node(from).status().members().members) {
        if (view.member.id == cluster.node(to).id())
            return view.reachable;
    }
    return false;
}

QByteArray keyWithPrimaries(VirtualCluster& cluster, const std::vector<int>& nodes)
{
    for (int k = 0;; ++k) {
        const Slot slot = slotOf(Partitioner::Md5, keyOf(keyName(k)));
        const auto isPrimary = [&](int node) {
            return cluster.node(0).status().ring().isPrimary(idOf(cluster, node), slot);
        };
        if (std::all_of(nodes.begin(), nodes.end(), isPrimary))
            return keyName(k);
    }
}

// True if all primaries answer, and together have exactly these values.
bool primariesHave(VirtualCluster& cluster, const QByteArray& key, const QByteArrayList& values)
{
    RequestOptions all;
    all.quorum = cluster.node(0).status().rings().replication().replicas;
    all.sloppy = false;
    const auto read = cluster.get(0, key, all);
    return read && valuesOf(read->siblings) == values;
}

bool beginRemoval(VirtualCluster& cluster, int asked, int member)
{
    const bool hasBegun =
        cluster.node(asked).ringChanges().remove(idOf(cluster, member), Force::No).has_value();
    cluster.touched(asked);
    return hasBegun;
}

bool awaitRemoval(VirtualCluster& cluster, int member)
{
    return cluster.runUntil([&] { return stateOf(cluster, 0, member) == MemberState::Removed; }, 120s);
}

} // namespace

class NotPromisedTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aReadOfOneReplicaIsAsOldAsThatReplica()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll());
        const auto old = cluster.put(0, "k", "old");
        QVERIFY(old);
        cluster.runFor(1s);
        cutApart(cluster, {2}, {0, 1});
        QVERIFY(cluster.runUntil([&] { return !reaches(cluster, 0, 2); }));
        QVERIFY(cluster.put(0, "k", "new", old->siblings.context()));
        RequestOptions one;
        one.quorum = 1;
        const auto read = cluster.get(2, "k", one);
        QVERIFY(read);
        QCOMPARE(valuesOf(read->siblings), QByteArrayList{"old"});
    }

    void aReadMayMissWhatStandInsHaveAcknowledged()
    {
        VirtualCluster cluster({.nodes = 5});
        QVERIFY(cluster.startAll());
        const QByteArray key = keyWithPrimaries(cluster, {0, 1, 2});
        const auto old = cluster.put(0, key, "old");
        QVERIFY(old);
        cluster.runFor(1s);
        cutApart(cluster, {0, 1, 2}, {3, 4});
        QVERIFY(cluster.runUntil(
            [&] { return !reaches(cluster, 3, 0) && !reaches(cluster, 3, 1) && !reaches(cluster, 3, 2); }));
        QVERIFY(cluster.put(3, key, "new", old->siblings.context())); // by two that stand in
        const auto read = cluster.get(0, key);
        QVERIFY(read);
        QCOMPARE(valuesOf(read->siblings), QByteArrayList{"old"});

        RequestOptions strict;
        strict.sloppy = false;
        QVERIFY(!cluster.put(3, key, "strict", old->siblings.context(), strict));

        cluster.network().healAll();
        QVERIFY(cluster.runUntil([&] {
            const auto later = cluster.get(0, key);
            return later && valuesOf(later->siblings) == QByteArrayList{"new"};
        }));
    }

    void aReadMayMissAWriteWhoseOnlyPrimaryWasRemoved()
    {
        VirtualCluster cluster({.nodes = 5});
        QVERIFY(cluster.startAll());
        const QByteArray key = keyWithPrimaries(cluster, {0, 1, 4});
        cutApart(cluster, {0, 1, 2, 3}, {4});
        cluster.runFor(5s);
        QVERIFY(beginRemoval(cluster, 0, 4));
        QVERIFY(awaitRemoval(cluster, 4));
        cluster.runFor(1s);
        RequestOptions one;
        one.quorum = one.primaryQuorum = 1;
        QVERIFY(cluster.put(4, key, "late", {}, one));
        QVERIFY(primariesHave(cluster, key, {}));

        cluster.network().healAll();
        QVERIFY(cluster.runUntil([&] { return cluster.node(4).isDismissed(); }, 120s));
        QVERIFY(primariesHave(cluster, key, {"late"}));
    }

    void writesOfRemovedMembersThatWereOnlyCutOffAreLostIfTheyReturnLate()
    {
        VirtualClusterConfig config{.nodes = 5};
        config.node.removedMayReturn = 30s;
        VirtualCluster cluster(config);
        QVERIFY(cluster.startAll());
        const QByteArray key = keyWithPrimaries(cluster, {3, 4});
        cutApart(cluster, {0, 1, 2}, {3, 4});
        cluster.runFor(5s);
        QVERIFY(beginRemoval(cluster, 0, 3) && beginRemoval(cluster, 0, 4));
        QVERIFY(awaitRemoval(cluster, 3) && awaitRemoval(cluster, 4));
        RequestOptions strict;
        strict.sloppy = false;
        QVERIFY(cluster.put(3, key, "acknowledged by two primaries", {}, strict));
        cluster.runFor(2 * config.node.removedMayReturn);

        cluster.network().healAll();
        QVERIFY(cluster.runUntil(
            [&] { return cluster.node(3).isDismissed() && cluster.node(4).isDismissed(); }, 120s));
        QVERIFY(primariesHave(cluster, key, {}));
        QCOMPARE(cluster.store(3).totals().objects, quint64{1}); // it stays in the member's folder
    }

    void twoRemovalsMayHideAWriteThatOnlyTheseMembersAcknowledged()
    {
        VirtualCluster cluster({.nodes = 5});
        QVERIFY(cluster.startAll());
        const QByteArray key = keyWithPrimaries(cluster, {0, 3, 4});
        cutApart(cluster, {0, 1, 2}, {3, 4});
        QVERIFY(cluster.put(3, key, "v"));
        cluster.crash(3);
        cluster.crash(4);
        cluster.network().healAll();
        cluster.runFor(15s);
        QVERIFY(beginRemoval(cluster, 0, 3) && beginRemoval(cluster, 0, 4));
        QVERIFY(awaitRemoval(cluster, 3) && awaitRemoval(cluster, 4));
        cluster.runFor(1s);
        QVERIFY(primariesHave(cluster, key, {}));

        cluster.start(3);
        QVERIFY(cluster.runUntil([&] { return cluster.node(3).isDismissed(); }, 120s));
        QVERIFY(primariesHave(cluster, key, {"v"}));
    }

    void aBlindWriteOverADamagedNameMayReplaceValuesOfTheSameNode()
    {
        VirtualClusterConfig config;
        config.node.reap = {.after = 5s, .quiet = 1s};
        VirtualCluster cluster(config);
        QVERIFY(cluster.startAll());
        const auto unseen = cluster.put(0, "k", "unseen");
        QVERIFY(unseen);
        // Reaping raises the node's counter floor above the dot of that value.
        QVERIFY(cluster.put(0, "reaped", std::nullopt));
        QVERIFY(cluster.runUntil([&] { return cluster.store(0).totals().objects == 1; }, 300s));

        const Slot slot = slotOf(Partitioner::Md5, keyOf("k"));
        WriteBatch flip;
        flip.removeObject(slot, keyOf("k"));
        flip.putObject(slot, keyOf("j"), unseen->siblings.encoded(), true);
        cluster.store(0).write(std::move(flip), [](const Result<void>&) {});
        QVERIFY(cluster.put(0, "k", "blind"));
        QVERIFY(primariesHave(cluster, "k", {"blind"}));
    }
};

QTEST_GUILESS_MAIN(NotPromisedTest)
#include "not_promised_test.moc"
