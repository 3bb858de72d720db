// SPDX-License-Identifier: GPL-3.0-or-later
// Requests avoid a replica that is far away, and follow when distances change. In virtual time.
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <set>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// The nodes 0, 1 and 2 are the primaries of the key; node 3 is none.
class SpreadCluster : public VirtualCluster {
public:
    // The links of a far node pass their messages only once in `hop`, so a round trip takes one to two hops.
    explicit SpreadCluster(Duration hop)
        : VirtualCluster({.nodes = 4})
        , m_hop(hop)
    {
        QVERIFY(startAll());
        while (node(0).status().ring().isPrimary(node(3).id(), slotOf(Partitioner::Md5, keyOf(key))))
            key += 'k';
        QVERIFY(put(0, key, "v", {}, {.quorum = 3}));
        passMessages();
    }

    // Returns the nodes whose answers have counted.
    std::set<NodeId> readFor(Duration time, int through, Duration pause)
    {
        std::set<NodeId> counted;
        for (const MonoTime end = queue().now() + time; queue().now() < end; runFor(pause)) {
            const QuorumReport report = get(through, key).value().quorum;
            for (const QuorumReport::Answer& answer : report.answered)
                counted.insert(answer.node);
        }
        return counted;
    }

    QByteArray key = "k";
    int far = -1;

private:
    void passMessages()
    {
        network().healAll();
        for (int other = 0; far >= 0 && other < size(); ++other) {
            network().clog(address(far), address(other));
            network().clog(address(other), address(far));
        }
        queue().at(queue().now() + m_hop, [this] { passMessages(); });
    }

    Duration m_hop;
};

} // namespace

class FarReplicaTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noReadWaitsForTheFarReplica_data()
    {
        QTest::addColumn<int>("through");
        QTest::addColumn<int>("pauseMs");
        QTest::newRow("batched, often") << 0 << 1;
        QTest::newRow("batched, seldom") << 0 << 400;
        QTest::newRow("single, often") << 3 << 1;
        QTest::newRow("single, seldom") << 3 << 400;
    }
    void noReadWaitsForTheFarReplica()
    {
        QFETCH(int, through);
        QFETCH(int, pauseMs);
        SpreadCluster cluster(15ms);
        cluster.runFor(1s);
        const quint64 dropped = cluster.node(through).status().stats().droppedReplies.late;
        for (const int far : {2, 1, -1}) {
            cluster.far = far;
            std::set<NodeId> near;
            for (int i = 0; i < 3; ++i) {
                if (i != far)
                    near.insert(cluster.node(i).id());
            }
            cluster.readFor(2s, through, pauseMs * 1ms);
            QCOMPARE(cluster.readFor(3s, through, pauseMs * 1ms), near);
        }
        QCOMPARE(cluster.node(through).status().stats().droppedReplies.late, dropped); // not those to probes
    }

    void aPlainWriteIsNotForwardedToTheFarPrimary()
    {
        SpreadCluster cluster(15ms);
        for (cluster.far = 0; cluster.far < 3; ++cluster.far) {
            for (int i = 0; i < 10; ++i, cluster.runFor(300ms)) {
                const NodeId coordinator = cluster.put(3, cluster.key, "v").value().quorum.coordinator;
                QVERIFY(i < 5 || coordinator != cluster.node(cluster.far).id());
            }
        }
    }

    void aReadThatNeedsTheFarReplicaAsksItOnce()
    {
        SpreadCluster cluster(100ms);
        cluster.far = 2;
        cluster.runFor(100ms);
        for (int i = 0; i < 5; ++i)
            QVERIFY(cluster.get(0, cluster.key, {.quorum = 3}));
        int questions = 0;
        cluster.network().watch(
            [&questions](int, int to, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
                const wire::Message message = *wire::decode(bytes);
                const bool isRead = std::holds_alternative<wire::ReadRequest>(message) ||
                                    std::holds_alternative<wire::ReadBatchRequest>(message);
                questions += to == 2 && isRead ? 1 : 0;
            });
        QVERIFY(cluster.get(0, cluster.key, {.quorum = 3}));
        QVERIFY(cluster.get(0, cluster.key, {.quorum = 3, .timeout = 250ms}));
        QCOMPARE(questions, 2);
    }
};

QTEST_GUILESS_MAIN(FarReplicaTest)
#include "far_replica_test.moc"
