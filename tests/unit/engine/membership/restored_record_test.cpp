// SPDX-License-Identifier: GPL-3.0-or-later
// A node that gets an older folder keeps the place on the ring that it had last, however far the folder has
// raised the version of its record.
#include "tests/unit/engine/membership/changing_cluster.h"
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class RestoredRecordTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isCopy");
        QTest::addColumn<int>("loneStarts");
        for (const int starts : {0, 2, 8}) {
            QTest::addRow("copy, %d lone starts", starts) << true << starts;
            QTest::addRow("snapshot, %d lone starts", starts) << false << starts;
        }
    }

    void init()
    {
        m_cluster.emplace(4);
        QVERIFY(m_cluster->begin());
        m_cluster->runFor(1s);
        m_folder = m_cluster->disk(restored).backup();
    }

    void aLeaveThatFewMembersKnowHolds()
    {
        QVERIFY(leave());
        restore();
        QVERIFY(keepsItsTokens());
        QCOMPARE(recordAt(restored).state, MemberState::Left);
        QCOMPARE(m_cluster->readAll().found, FolderCluster::keys);
    }

    void aHandoverGoesOn()
    {
        QVERIFY(m_cluster->node(restored).ringChanges().leave());
        m_cluster->touched(restored);
        QVERIFY(m_cluster->runUntil([this] { return recordAt(0).tokens.empty(); }));
        restore();
        QVERIFY(keepsItsTokens());
        QVERIFY(m_cluster->runUntil([this] { return recordAt(0).state == MemberState::Left; }));
    }

    void keysThatWereReapedAfterALeaveStayAbsent()
    {
        QVERIFY(leave());
        QVERIFY(m_cluster->deleteAndReapAll());
        restore();
        m_cluster->start(restored);
        QVERIFY(
            m_cluster->runUntil([this] { return !m_cluster->node(restored).status().refusalOfClients(); }));
        QCOMPARE(m_cluster->readAll(restored).found, 0);
        m_cluster->runFor(10s);
        QCOMPARE(m_cluster->readAll().absent, FolderCluster::keys);
        QCOMPARE(recordAt(0).state, MemberState::Left);
    }

    void aMoveHolds()
    {
        QVERIFY(move());
        restore();
        QVERIFY(keepsItsTokens());
        QVERIFY(m_cluster->settle());
        QCOMPARE(m_cluster->readAll(restored).found, FolderCluster::keys);
    }

    void aMoveHoldsWhenTheFolderIsSetAside()
    {
        QVERIFY(move());
        QVERIFY(m_cluster->deleteAndReapAll());
        restore();
        QVERIFY(keepsItsTokens());
        QCOMPARE(m_cluster->verdicts.size(), size_t{1});
    }

    void aJoinHolds()
    {
        QVERIFY(leave());
        m_folder = m_cluster->disk(restored).backup();
        QVERIFY(m_cluster->node(restored).ringChanges().join({}));
        m_cluster->touched(restored);
        QVERIFY(m_cluster->runUntil([this] { return recordAt(0).state == MemberState::Ready; }));
        m_cluster->runFor(1s);
        restore();
        QVERIFY(keepsItsTokens());
    }

    void anEmptyFolderGetsTheTokensBack()
    {
        m_cluster->loseStore(restored);
        startAlone();
        QVERIFY(keepsItsTokens());
        QVERIFY(m_cluster->hasLog("its disk was lost"));
    }

    void aForgottenStartIsNoticed()
    {
        m_cluster->stop(restored);
        QVERIFY(keepsItsTokens());
        restore();
        m_cluster->start(restored);
        QVERIFY(m_cluster->runUntil([this] { return condition() == StoreCondition::Older; }, 10s));
    }

    void theLatestFolderStaysComplete()
    {
        m_cluster->stop(restored);
        startAlone();
        m_cluster->start(restored);
        QVERIFY(!m_cluster->runUntil([this] { return condition() != StoreCondition::Complete; }, 5s));
        QVERIFY(recordAt(0) == recordAt(restored));
    }

private:
    static constexpr int restored = 3;

    StoreCondition condition() { return m_cluster->node(restored).status().stats().refill.condition; }

    Member recordAt(int observer)
    {
        for (const MemberView& view : m_cluster->node(observer).status().members().members) {
            if (view.member.id == changing::idOf(*m_cluster, restored))
                return view.member;
        }
        return {};
    }

    bool leave()
    {
        const bool hasBegun = m_cluster->node(restored).ringChanges().leave().has_value();
        m_cluster->touched(restored);
        return hasBegun && m_cluster->runUntil([this] { return recordAt(0).state == MemberState::Left; });
    }

    bool move()
    {
        const std::vector<Slot> tokens{Slot{7}, Slot{30001}};
        const bool hasBegun = m_cluster->node(restored).ringChanges().move(tokens).has_value();
        m_cluster->touched(restored);
        m_cluster->runFor(10s);
        return hasBegun && recordAt(0).tokens == tokens;
    }

    void restore()
    {
        QFETCH_GLOBAL(const bool, isCopy);
        using Restored = VirtualDisk::Restored;
        m_cluster->restoreStore(restored, *m_folder, isCopy ? Restored::Copied : Restored::RolledBack);
        startAlone();
    }

    // Each start raises the version of the record. The node is down afterwards.
    void startAlone()
    {
        QFETCH_GLOBAL(const int, loneStarts);
        changing::cutApart(*m_cluster, {restored}, {0, 1, 2});
        for (int i = 0; i < loneStarts; ++i) {
            m_cluster->start(restored);
            m_cluster->runFor(100ms);
            m_cluster->stop(restored);
        }
        m_cluster->network().healAll();
    }

    // Starts the node. Returns false if the first member sees other tokens at any moment.
    bool keepsItsTokens()
    {
        const std::vector<Slot> tokens = recordAt(0).tokens;
        m_cluster->start(restored);
        return !m_cluster->runUntil([&] { return recordAt(0).tokens != tokens; }, 10s) &&
               recordAt(restored) == recordAt(0);
    }

    std::optional<FolderCluster> m_cluster;
    std::unique_ptr<VirtualDisk::Backup> m_folder;
};

QTEST_GUILESS_MAIN(RestoredRecordTest)
#include "restored_record_test.moc"
