// SPDX-License-Identifier: GPL-3.0-or-later
// A node whose whole disk restored to an older state to an earlier moment: no dot is minted twice, and no
// acknowledged write is lost by it. Its store shows it where the machine went down under it; its member
// record, where it was stopped at that moment; else what the others know of its writes tells it.
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int keys = 20;

QByteArray keyNumber(int k)
{
    return "k" + QByteArray::number(k);
}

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

} // namespace

class RolledBackTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_cluster.emplace(VirtualClusterConfig{});
        QVERIFY(m_cluster->startAll());
        m_dots.clear();
        m_contexts.clear();
        for (int k = 0; k < keys; ++k) {
            const auto put = m_cluster->put(0, keyNumber(k), "first", {}, quorum(3));
            QVERIFY(put);
            m_contexts.push_back(put->siblings.context());
        }
    }
    void cleanup() { m_cluster.reset(); }

    // Before any member has told it anything of its writes.
    void aMachineThatWentDownMintsWithANewActor()
    {
        const auto earlier = m_cluster->disk(0).backup();
        write();
        putBack(*earlier, VirtualDisk::Restored::RolledBack);
        firstWritesHaveNewActors();
    }

    void aNodeThatWasStoppedThenHearsOfItsLaterStart()
    {
        m_cluster->stop(0);
        const auto earlier = m_cluster->disk(0).backup();
        m_cluster->start(0);
        QVERIFY(m_cluster->runUntil([this] { return m_cluster->node(0).status().isServing(); }));
        write();
        putBack(*earlier, VirtualDisk::Restored::RolledBack);
        firstWritesHaveNewActors();
        QVERIFY(hasLog(*m_cluster, QStringLiteral("restored to an older state")));
    }

    // Nobody can tell it.
    void aNodeThatMeetsNoMemberMintsWithANewActor()
    {
        m_cluster->stop(0);
        const auto earlier = m_cluster->disk(0).backup();
        m_cluster->start(0);
        QVERIFY(m_cluster->runUntil([this] { return m_cluster->node(0).status().isServing(); }));
        write();
        m_cluster->crash(1);
        m_cluster->crash(2);
        m_cluster->restoreStore(0, *earlier, VirtualDisk::Restored::RolledBack);
        m_cluster->start(0);
        const auto takesClients = [this] { return !m_cluster->node(0).status().refusalOfClients(); };
        QVERIFY(m_cluster->runUntil(takesClients));
        const auto put = m_cluster->put(0, keyNumber(0), "blind", {}, quorum(1));
        QVERIFY(put && put->dot.actor != m_dots[0].actor);
    }

    void whatAntiEntropyBringsTellsIt()
    {
        putBackUnseen();
        QVERIFY(m_cluster->runUntil(
            [this] { return hasLog(*m_cluster, QStringLiteral("restored to an older state")); }));
        m_cluster->runFor(1s);
        for (int k = 0; k < keys; ++k) {
            const auto put = m_cluster->put(0, keyNumber(k), "blind");
            QVERIFY(put && put->dot.actor != m_dots[size_t(k)].actor);
        }
        nothingAcknowledgedIsLost({"acknowledged", "blind"});
    }

    void aReadTellsIt()
    {
        putBackUnseen();
        QVERIFY(m_cluster->get(0, keyNumber(0), quorum(3)));
        QVERIFY(hasLog(*m_cluster, QStringLiteral("restored to an older state")));
    }

    // Before anybody has told it anything: what it mints first was minted before.
    void aWriteTellsItAndIsNotLost()
    {
        putBackUnseen();
        QByteArrayList acknowledged;
        for (int k = 0; k < keys; ++k) {
            const auto put = m_cluster->put(0, keyNumber(k), "blind");
            acknowledged << (put ? "blind" : "");
            if (put)
                QVERIFY(put->dot != m_dots[size_t(k)]);
        }
        QVERIFY(hasLog(*m_cluster, QStringLiteral("restored to an older state")));
        m_cluster->runFor(30s);
        for (int k = 0; k < keys; ++k) {
            const auto read = m_cluster->get(1, keyNumber(k), quorum(3));
            QVERIFY(read && valuesOf(read->siblings).contains("acknowledged"));
            QVERIFY(acknowledged.at(k).isEmpty() || valuesOf(read->siblings).contains("blind"));
        }
    }

    // The only other nodes that have the write keep it for owners that are away.
    void aDotThatOnlyHintsHoldIsNotMintedAgain()
    {
        const QByteArray key = putBackWhereOnlyHintsAreLeft(VirtualDisk::Restored::RolledBack);
        QVERIFY(m_cluster->put(0, key, "blind", {}, quorum(2)));
        m_cluster->start(1);
        m_cluster->start(2);
        m_cluster->runFor(30s);
        const auto read = m_cluster->get(1, key, quorum(3));
        QVERIFY(read);
        QCOMPARE(valuesOf(read->siblings), (QByteArrayList{"acknowledged", "blind"}));
    }

    // Where nothing else shows it; the second write is not acknowledged.
    void standInsTellIt()
    {
        const QByteArray key = putBackWhereOnlyHintsAreLeft(VirtualDisk::Restored::Unseen);
        QVERIFY(!m_cluster->put(0, key, "blind", {}, quorum(2)));
        QVERIFY(m_cluster->runUntil(
            [this] { return hasLog(*m_cluster, QStringLiteral("restored to an older state")); }));
    }

private:
    // Of five nodes the first acknowledges a write while the other two replicas are down, and forgets it.
    QByteArray putBackWhereOnlyHintsAreLeft(VirtualDisk::Restored how)
    {
        VirtualClusterConfig config;
        config.nodes = 5;
        m_cluster.emplace(config);
        const bool isUp = m_cluster->startAll();
        const QByteArray key = keyOfTheFirstThree();
        const auto earlier = m_cluster->disk(0).backup();
        m_cluster->crash(1);
        m_cluster->crash(2);
        const auto first = m_cluster->put(0, key, "acknowledged", {}, quorum(2));
        m_cluster->restoreStore(0, *earlier, how);
        m_cluster->start(0);
        const bool isBack =
            m_cluster->runUntil([this] { return !m_cluster->node(0).status().refusalOfClients(); });
        return isUp && first && isBack ? key : QByteArray("not prepared");
    }

    // A key that the others are no replicas of.
    QByteArray keyOfTheFirstThree()
    {
        for (int k = 0;; ++k) {
            const Slot slot = slotOf(Partitioner::Md5, keyOf(keyNumber(k)));
            const RingView& rings = m_cluster->node(0).status().rings();
            if (!rings.holds(m_cluster->node(3).id(), slot) && !rings.holds(m_cluster->node(4).id(), slot))
                return keyNumber(k);
        }
    }

    void write()
    {
        for (int k = 0; k < keys; ++k) {
            const auto put =
                m_cluster->put(0, keyNumber(k), "acknowledged", m_contexts[size_t(k)], quorum(3));
            QVERIFY(put);
            m_dots.push_back(put->dot);
        }
    }

    void putBack(const VirtualDisk::Backup& earlier, VirtualDisk::Restored how)
    {
        m_cluster->restoreStore(0, earlier, how);
        m_cluster->start(0);
        QVERIFY(m_cluster->runUntil([this] { return m_cluster->node(0).status().isServing(); }));
    }

    void putBackUnseen()
    {
        const auto earlier = m_cluster->disk(0).backup();
        write();
        putBack(*earlier, VirtualDisk::Restored::Unseen);
    }

    void firstWritesHaveNewActors()
    {
        for (int k = 0; k < keys; ++k) {
            const auto put = m_cluster->put(0, keyNumber(k), "blind", {}, quorum(1));
            QVERIFY(put && put->dot.actor != m_dots[size_t(k)].actor);
        }
        nothingAcknowledgedIsLost({"acknowledged", "blind"});
    }

    void nothingAcknowledgedIsLost(const QByteArrayList& expected)
    {
        m_cluster->runFor(30s);
        for (int k = 0; k < keys; ++k) {
            for (int i = 0; i < 3; ++i) {
                const auto read = m_cluster->get(i, keyNumber(k), quorum(3));
                QVERIFY(read);
                QCOMPARE(valuesOf(read->siblings), expected);
            }
        }
    }

    std::optional<VirtualCluster> m_cluster;
    std::vector<VersionVector> m_contexts; // of the first writes
    std::vector<Dot> m_dots;               // of the later ones, which are forgotten
};

QTEST_GUILESS_MAIN(RolledBackTest)
#include "rolled_back_test.moc"
