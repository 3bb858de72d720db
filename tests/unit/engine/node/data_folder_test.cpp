// SPDX-License-Identifier: GPL-3.0-or-later
// What becomes of a node that returns with its latest data folder, with an older one, or with an empty one.
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using Restored = VirtualDisk::Restored;

namespace {

constexpr int allKeys = FolderCluster::keys;

// n3 has run with an empty folder while all keys were deleted and reaped. It is down, and has its own folder
// back.
bool returnAfterReaping(FolderCluster& cluster)
{
    const auto own = cluster.takeFolder(2);
    cluster.loseStore(2);
    cluster.start(2);
    if (!cluster.settle() || !cluster.deleteAndReapAll())
        return false;
    cluster.restoreStore(2, *own, Restored::Unseen);
    return true;
}

bool reaches(FolderCluster& cluster, int observer, int member)
{
    return std::ranges::any_of(cluster.node(observer).status().members().members,
                               [&](const MemberView& view) {
                                   return view.member.id == cluster.node(member).id() && view.reachable;
                               });
}

bool leave(FolderCluster& cluster, int node)
{
    if (!cluster.node(node).ringChanges().leave())
        return false;
    cluster.touched(node);
    return cluster.runUntil([&] { return cluster.node(node).status().state() == MemberState::Left; });
}

void separate(FolderCluster& cluster, int a, int b)
{
    cluster.network().cut(cluster.address(a), cluster.address(b));
    cluster.network().cut(cluster.address(b), cluster.address(a));
}

void reconnect(FolderCluster& cluster, int a, int b)
{
    cluster.network().heal(cluster.address(a), cluster.address(b));
    cluster.network().heal(cluster.address(b), cluster.address(a));
}

// n4 has left and has heard of no reaping, because what n1 sends it is held back. n3 has missed the reaping,
// and is linked only with n4.
bool linkLeftNodeWithOutdatedOne(FolderCluster& cluster)
{
    if (!cluster.begin() || !leave(cluster, 3))
        return false;
    const auto outdated = cluster.disk(2).backup();
    cluster.network().clog(cluster.address(0), cluster.address(3));
    separate(cluster, 1, 3);
    separate(cluster, 2, 3);
    if (!cluster.writeAll(std::nullopt) ||
        !cluster.runUntil([&] { return cluster.store(0).totals().objects == 0; }))
        return false;
    cluster.restoreStore(2, *outdated, Restored::RolledBack);
    separate(cluster, 0, 2);
    separate(cluster, 1, 2);
    reconnect(cluster, 2, 3);
    cluster.start(2);
    cluster.runFor(5s);
    return reaches(cluster, 3, 2);
}

void alterRingStates(FolderCluster& cluster,
                     const std::function<void(int from, int to, wire::RingState&)>& alter)
{
    cluster.network().tamper([alter](int from, int to, QByteArray& bytes) {
        std::optional<wire::Message> message = wire::decode(bytes);
        if (auto* state = message ? std::get_if<wire::RingState>(&*message) : nullptr) {
            alter(from, to, *state);
            bytes = wire::encode(*message);
        }
    });
}

void addProtocolRows()
{
    QTest::addColumn<int>("protocol");
    QTest::newRow("finalized") << int{protocolVersion};
    QTest::newRow("not finalized") << protocolVersion - 1;
}

} // namespace

class DataFolderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void movedFoldersLoseNothing_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("moved");
        QTest::newRow("the only node") << 1 << 1;
        QTest::newRow("one of three") << 3 << 1;
        QTest::newRow("three of five") << 5 << 3;
        QTest::newRow("all five") << 5 << 5;
    }

    void movedFoldersLoseNothing()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, moved);
        FolderCluster cluster(nodes, std::min(nodes, 3));
        QVERIFY(cluster.begin());
        for (int i = nodes - moved; i < nodes; ++i)
            cluster.restoreStore(i, *cluster.takeFolder(i), Restored::Copied);
        for (int i = 0; i < nodes; ++i)
            cluster.start(i);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().found, allKeys);
        QVERIFY(cluster.verdicts.empty());
        QVERIFY(!cluster.hasLog("accept-loss"));
    }

    void aMovedFolderServesValuesButProvesNoAbsenceUntilCompared()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.stop(1);
        cluster.restoreStore(2, *cluster.takeFolder(2), Restored::Copied);
        cluster.start(2);
        cluster.runFor(10s);
        QCOMPARE(cluster.node(2).status().stats().refill.condition, StoreCondition::Unverified);
        QCOMPARE(cluster.readAll().found, allKeys);
        QVERIFY(!cluster.get(0, "never written"));
        cluster.start(1);
        QVERIFY(cluster.settle());
        QVERIFY(cluster.get(0, "never written"));
    }

    void anOlderFolderThatMissedNoReapingIsRefilledInPlace()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.runFor(1s);
        const auto own = cluster.takeFolder(2);
        cluster.loseStore(2);
        cluster.start(2);
        QVERIFY(cluster.settle());
        cluster.stop(1);
        QVERIFY(cluster.put(0, "later", "v"));
        cluster.restoreStore(2, *own, Restored::Unseen);
        cluster.start(2);
        cluster.runFor(10s);
        QCOMPARE(cluster.node(2).status().stats().refill.condition, StoreCondition::Older);
        cluster.start(1);
        QVERIFY(cluster.settle());
        QVERIFY(cluster.verdicts.empty());
        QCOMPARE(cluster.store(2).totals().live, quint64{allKeys + 1});
    }

    void aFolderThatMissedReapingIsSetAside_data() { addProtocolRows(); }

    void aFolderThatMissedReapingIsSetAside()
    {
        QFETCH(const int, protocol);
        FolderCluster cluster(3);
        cluster.network().useVersion(static_cast<quint16>(protocol));
        QVERIFY(cluster.begin() && returnAfterReaping(cluster));
        cluster.start(2);
        QVERIFY(cluster.runUntil([&] { return !cluster.verdicts.empty(); }));
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.verdicts, (decltype(cluster.verdicts){{2, StoreVerdict::SetAside}}));
        QCOMPARE(cluster.readAll(2).absent, allKeys);
    }

    void aSnapshotOfARunningMachineIsSetAsideAfterReaping()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        const auto snapshot = cluster.disk(2).backup();
        QVERIFY(cluster.deleteAndReapAll());
        cluster.restoreStore(2, *snapshot, Restored::RolledBack);
        cluster.start(2);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.verdicts.size(), size_t{1});
        QCOMPARE(cluster.readAll(2).absent, allKeys);
    }

    void nothingIsSetAsideWhileAReplicaIsDown_data() { addProtocolRows(); }

    void nothingIsSetAsideWhileAReplicaIsDown()
    {
        QFETCH(const int, protocol);
        FolderCluster cluster(3);
        cluster.network().useVersion(static_cast<quint16>(protocol));
        QVERIFY(cluster.begin() && returnAfterReaping(cluster));
        cluster.stop(1);
        // Each start raises the version of the node's record, which must not make the folder look new.
        for (int starts = 0; starts < 12; ++starts) {
            cluster.stop(2);
            cluster.start(2);
            cluster.runFor(3s);
        }
        QVERIFY(cluster.verdicts.empty());
        QVERIFY(cluster.node(0).status().isServing());
        QCOMPARE(cluster.store(2).totals().live, quint64{allKeys});
        QCOMPARE(cluster.store(0).totals().live, quint64{0});
        QVERIFY(
            cluster.node(2).status().refusalOfClients().value_or(Error{}).message.contains(u"--trust-copy"));
        cluster.start(1);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().absent, allKeys);
    }

    void aRefilledSuccessorIsNotJudgedByWhatALateMemberRemembers()
    {
        FolderCluster cluster(5);
        QVERIFY(cluster.begin() && returnAfterReaping(cluster) && cluster.writeAll("later"));
        cluster.network().clog(cluster.address(4), cluster.address(2));
        cluster.start(2);
        QVERIFY(cluster.runUntil(
            [&] { return !cluster.verdicts.empty() && cluster.store(2).totals().live > 0; }));
        cluster.network().healAll();
        QVERIFY(cluster.settle());
        cluster.runFor(10s);
        QCOMPARE(cluster.verdicts.size(), size_t{1});
    }

    void aNodeThatHasLeftKeepsItsLinksWhenItLearnsOfReaping()
    {
        FolderCluster cluster(4);
        QVERIFY(cluster.begin() && leave(cluster, 3));
        for (const int member : {0, 1, 2}) // the first hellos came from empty stores, which are never judged
            cluster.network().reset(cluster.address(member), cluster.address(3));
        cluster.runFor(5s);
        QVERIFY(cluster.deleteAndReapAll());
        const qsizetype lostBefore = cluster.log().filter(u"lost the link").size();
        cluster.network().reset(cluster.address(0), cluster.address(3));
        cluster.runFor(10s);
        QCOMPARE(cluster.log().filter(u"lost the link").size(), lostBefore + 2); // both ends of that link
    }

    void aNodeThatHasLeftDropsAnOutdatedPeerWhenItLearnsOfReaping_data()
    {
        QTest::addColumn<bool>("keepsLink");
        QTest::addColumn<int>("lostQuestions");
        QTest::newRow("from a hello") << false << 0;
        QTest::newRow("from a ring state") << true << 0;
        QTest::newRow("its questions are lost") << false << 2;
    }

    void aNodeThatHasLeftDropsAnOutdatedPeerWhenItLearnsOfReaping()
    {
        QFETCH(const bool, keepsLink);
        QFETCH(int, lostQuestions);
        FolderCluster cluster(4);
        VirtualNetwork& network = cluster.network();
        QVERIFY(linkLeftNodeWithOutdatedOne(cluster));
        // The outdated node does not hear of the round, so it cannot withdraw by itself.
        alterRingStates(cluster, [&lostQuestions](int, int to, wire::RingState& state) {
            if (to != 2)
                return;
            state.store.reset();
            state.wantsReply = state.wantsReply && --lostQuestions < 0;
        });
        if (!keepsLink)
            network.reset(cluster.address(0), cluster.address(3));
        network.unclog(cluster.address(0), cluster.address(3));
        cluster.runFor(5s);
        QVERIFY(reaches(cluster, 3, 0));
        QVERIFY(!reaches(cluster, 3, 2));
    }

    void aNodeThatHasLeftJudgesItsPeersAgainWhenAnAdoptedRoundEnds()
    {
        FolderCluster cluster(4);
        QVERIFY(linkLeftNodeWithOutdatedOne(cluster));
        // n1 has voted in the round after the last one that n3 has voted in.
        constexpr quint64 round = 1000;
        quint64 reaped = round - 1;
        alterRingStates(cluster, [&reaped](int from, int to, wire::RingState& state) {
            if (to != 3)
                state.store.reset();
            else if (from == 0)
                state.store = {.votedRound = round, .reapedRound = reaped};
            else
                state.store = {.votedRound = round - 1};
        });
        cluster.network().unclog(cluster.address(0), cluster.address(3));
        cluster.runFor(5s);
        QVERIFY(reaches(cluster, 3, 2));
        reaped = round;
        cluster.stop(1); // makes n1 send its state
        cluster.runFor(5s);
        QVERIFY(!reaches(cluster, 3, 2));
    }

    void aNodeThatHasMetNobodyNumbersNoRounds()
    {
        FolderCluster cluster(1, 1);
        QVERIFY(cluster.begin() && cluster.deleteAndReapAll());
        QCOMPARE(cluster.node(0).hello().store.value_or(StoreClaim{}).reapedRound, quint64{0});
    }

    void anOperatorCanTrustAnOutdatedFolder()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin() && returnAfterReaping(cluster));
        cluster.configOf(2).trustsCopy = true;
        cluster.start(2);
        QVERIFY(cluster.runUntil([&] { return cluster.store(0).totals().live == allKeys; }));
        cluster.stop(2);
        cluster.configOf(2).trustsCopy = false;
        cluster.start(2);
        QVERIFY(cluster.settle());
        QVERIFY(cluster.verdicts.empty());
    }

    void emptyReplicasDoNotVouchForEachOther()
    {
        FolderCluster cluster(4);
        QVERIFY(cluster.begin());
        for (const int i : {1, 2, 3})
            cluster.loseStore(i);
        for (const int i : {1, 2, 3})
            cluster.start(i);
        cluster.runFor(60s);
        const FolderCluster::Reads before = cluster.readAll();
        QCOMPARE(before.absent, 0);
        QVERIFY(before.found > 0 && before.failed > 0);
        QVERIFY(!cluster.node(0).status().availability().isWhole());
        for (const int i : {1, 2, 3}) {
            const RefillView refill = cluster.node(i).status().stats().refill;
            QVERIFY(refill.awaitsAcceptance && refill.lostSlots > 0);
        }
        cluster.stop(3);
        QVERIFY(!cluster.node(1).acceptLoss());
        cluster.start(3);
        cluster.runFor(30s);
        for (const int i : {1, 2, 3}) {
            QVERIFY(cluster.node(i).acceptLoss());
            cluster.touched(i);
        }
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().absent, before.failed);
        QCOMPARE(cluster.node(1).status().stats().refill.lostSlots, 0U);
    }

    void foldersThatWereOnlyUnmountedEndTheLoss()
    {
        FolderCluster cluster(4);
        QVERIFY(cluster.begin());
        cluster.runFor(1s);
        std::map<int, std::unique_ptr<VirtualDisk::Backup>> own;
        for (const int i : {1, 2, 3}) {
            own[i] = cluster.takeFolder(i);
            cluster.loseStore(i);
        }
        for (const int i : {1, 2, 3})
            cluster.start(i);
        QVERIFY(cluster.runUntil([&] { return cluster.node(1).status().stats().refill.awaitsAcceptance; }));
        for (const int i : {1, 2, 3}) {
            cluster.restoreStore(i, *own[i], Restored::Unseen);
            cluster.start(i);
        }
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.readAll().found, allKeys);
    }

    void theLossOfWDisksIsReportedUntilItIsAccepted()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.loseStore(1);
        cluster.loseStore(2);
        cluster.start(1);
        cluster.start(2);
        QVERIFY(cluster.settle());
        const int reporter = cluster.node(1).status().stats().refill.lostSlots > 0 ? 1 : 2;
        cluster.stop(reporter);
        cluster.start(reporter);
        QVERIFY(cluster.settle());
        QCOMPARE(cluster.node(reporter).status().stats().refill.lostSlots, quint32{slotCount});
        QVERIFY(cluster.node(reporter).acceptLoss());
        QCOMPARE(cluster.node(reporter).status().stats().refill.lostSlots, 0U);
    }
};

QTEST_GUILESS_MAIN(DataFolderTest)
#include "data_folder_test.moc"
