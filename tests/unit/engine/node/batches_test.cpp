// SPDX-License-Identifier: GPL-3.0-or-later
// Requests beyond the rate of traces go in batches, and fail as other requests do. In virtual time.
#include "tests/support/virtual_cluster.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int keys = 100;

QByteArray nameOf(int number)
{
    return "k" + QByteArray::number(number);
}

VirtualClusterConfig withoutTraces()
{
    VirtualClusterConfig config;
    config.node.tracesPerSecond = 0;
    return config;
}

class BusyCluster : public VirtualCluster {
public:
    BusyCluster()
        : VirtualCluster(withoutTraces())
    {
        QVERIFY(startAll());
        runFor(3s);
        network().watch([this](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            m_seen.push_back(*wire::decode(message));
        });
    }

    void beginPut(PutRequest request)
    {
        node(0).put(std::move(request),
                    [this](RequestResult<PutResponse> result) { written.push_back(std::move(result)); });
        touched(0);
    }
    void beginPuts(RequestOptions options = {})
    {
        for (int i = 0; i < keys; ++i)
            beginPut({keyOf(nameOf(i)), nameOf(i), {}, options});
    }
    qsizetype acknowledged() const
    {
        return std::count_if(written.begin(), written.end(),
                             [](const auto& result) { return result.has_value(); });
    }
    template <class Message>
    qsizetype sent() const
    {
        return std::count_if(m_seen.begin(), m_seen.end(),
                             [](const wire::Message& each) { return std::holds_alternative<Message>(each); });
    }
    qsizetype hints() { return std::ssize(*store(0).sideScan(SideTable::Hints, {}, 1000)); }

    std::vector<RequestResult<PutResponse>> written;

private:
    std::vector<wire::Message> m_seen;
};

} // namespace

class BatchesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theRequestsOfATurnShareTheirMessages()
    {
        BusyCluster cluster;
        cluster.beginPuts();
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), keys);
        QCOMPARE(cluster.written.front()->quorum.answered.size(), size_t{2});
        int right = 0;
        for (int i = 0; i < keys; ++i) {
            cluster.node(1).get({keyOf(nameOf(i)), {}}, [&right, i](const RequestResult<GetResponse>& read) {
                right += read && valuesOf(read->siblings) == QByteArrayList{nameOf(i)} ? 1 : 0;
            });
        }
        cluster.touched(1);
        cluster.runFor(10ms);
        QCOMPARE(right, keys);
        QCOMPARE(cluster.sent<wire::WriteBatchRequest>(), 2);
        QCOMPARE(cluster.sent<wire::ReadBatchRequest>(), 1);
        QCOMPARE(cluster.sent<wire::WriteRequest>() + cluster.sent<wire::ReadRequest>(), 0);
    }

    void writesOfOneKeyKeepTheirOrderWhetherTracedOrNot()
    {
        BusyCluster cluster;
        for (int i = 0; i < 9; ++i)
            cluster.beginPut({keyOf("k"), nameOf(i), {}, {.quorum = 3, .wantsTrace = i % 3 == 2}});
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), 9);
        QCOMPARE(cluster.get(2, "k", {.quorum = 1})->siblings.siblingCount(), size_t{9});
    }

    void aReplicaThatMissesABatchGetsHints_data()
    {
        QTest::addColumn<QByteArray>("fault");
        for (const char* fault : {"silent", "killed", "full"})
            QTest::newRow(fault) << QByteArray(fault);
    }
    void aReplicaThatMissesABatchGetsHints()
    {
        QFETCH(QByteArray, fault);
        BusyCluster cluster;
        if (fault == "full")
            cluster.disk(2).becomeReadOnly(QStringLiteral("full"));
        else
            cluster.pause(2);
        cluster.beginPuts({.timeout = fault == "silent" ? 100ms : 5s});
        cluster.runFor(10ms);
        if (fault == "killed")
            cluster.crash(2);
        cluster.runFor(200ms);
        QCOMPARE(cluster.acknowledged(), keys);
        QCOMPARE(cluster.hints(), keys);
        QCOMPARE(cluster.sent<wire::WriteRequest>(), 0);
    }

    void eachWriteKeepsItsOwnDeadline_data()
    {
        QTest::addColumn<int>("slowNode");
        QTest::newRow("the coordinator's disk is slow") << 0;
        QTest::newRow("a peer's disk is slow") << 2;
    }
    void eachWriteKeepsItsOwnDeadline()
    {
        QFETCH(int, slowNode);
        BusyCluster cluster;
        cluster.setCommitDelay(slowNode, 100ms);
        cluster.beginPuts({.quorum = 3});
        cluster.beginPut({keyOf("hasty"), "v", {}, {.quorum = 3, .timeout = 20ms}});
        cluster.runFor(21ms);
        QCOMPARE(cluster.written.size(), size_t{1});
        const RequestFailure failure = cluster.written.front().error();
        QVERIFY(failure.error.code == ErrorCode::DeadlinePassed && failure.mayExist);
        cluster.runFor(200ms);
        QCOMPARE(cluster.acknowledged(), keys);
        // Only the failure has a trace.
        QCOMPARE(cluster.node(0).traces(1000).size(), size_t{1});
        QCOMPARE(cluster.node(0).trace(failure.quorum.trace)->took / 1ms, 20);
    }

    void aReadWhoseCopiesDifferMergesAndRepairsThem()
    {
        BusyCluster cluster;
        cluster.network().cut(cluster.address(0), cluster.address(2));
        QVERIFY(cluster.put(0, "k", "v", {}, {.sloppy = false}));
        cluster.runFor(5ms);
        cluster.network().healAll();
        QVERIFY(cluster.get(2, "k", {.quorum = 1})->siblings.isEmpty());
        QCOMPARE(valuesOf(cluster.get(2, "k")->siblings), QByteArrayList{"v"});
        cluster.runFor(5ms);
        QCOMPARE(valuesOf(cluster.get(2, "k", {.quorum = 1})->siblings), QByteArrayList{"v"});
    }

    void allRequestsAreTracedWhileSomebodyFollowsThem()
    {
        BusyCluster cluster;
        cluster.node(0).followTraces();
        QVERIFY(cluster.node(0).trace(cluster.get(0, "k")->quorum.trace));
        cluster.runFor(5s);
        QVERIFY(!cluster.node(0).trace(cluster.get(0, "k")->quorum.trace));
    }

    void antiEntropyDoesNotChaseWritesInFlight()
    {
        BusyCluster cluster;
        cluster.setCommitDelay(2, 3ms);
        for (int i = 0; i < 15'000; ++i) {
            cluster.beginPut({keyOf(nameOf(i)), "v", {}, {}});
            cluster.runFor(1ms);
        }
        QVERIFY(cluster.sent<wire::TreeRequest>() > 20);
        QCOMPARE(cluster.sent<wire::SlotsRequest>(), 0);
    }

    void aSilentPeerDelaysAReadOnlyUntilTheHedge()
    {
        BusyCluster cluster;
        cluster.pause(2);
        const MonoTime began = cluster.queue().now();
        QVERIFY(cluster.get(0, "a") && cluster.get(0, "b")); // one of them asks that peer first
        QVERIFY(cluster.queue().now() - began > 50ms && cluster.queue().now() - began < 60ms);
    }
};

QTEST_GUILESS_MAIN(BatchesTest)
#include "batches_test.moc"
