// SPDX-License-Identifier: GPL-3.0-or-later
// A node that announces its stop fails no request of its peers.
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>
#include <chrono>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int nodes = 6;
constexpr int stopping = nodes - 1;

class StoppingCluster : public VirtualCluster {
public:
    explicit StoppingCluster(quint64 seed = 1)
        : VirtualCluster(configFor(seed))
    {}

    // For 40 ms, sends a request through one of the other nodes every 50 µs. The kinds take turns.
    void beginLoad()
    {
        for (int i = 0; i < requests; ++i)
            queue().after(i * 50us, [this, i] { request(i); });
    }
    [[nodiscard]] bool awaitAnswers()
    {
        return runUntil([this] { return m_answered == requests; });
    }
    void announce(int i)
    {
        node(i).announceStopToPeers();
        touched(i);
    }
    [[nodiscard]] bool awaitRelease(int i, Duration limit = 1s)
    {
        return runUntil([this, i] { return node(i).isReleasedByPeers(); }, limit);
    }
    qsizetype reachedBy(int i)
    {
        return std::ranges::count(node(i).status().members().members, true, &MemberView::reachable);
    }

    // Returns a key whose first primary is the node that stops.
    Key keyDecidedByStopping()
    {
        for (int number = 0;; ++number) {
            Key key = keyOf(QByteArray::number(number));
            if (node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, key)).front() ==
                node(stopping).id())
                return key;
        }
    }
    void beginCreating(const Key& key, int through, RequestOptions options = {})
    {
        node(through).requests().put(
            {.key = key,
             .content = "v",
             .context = {},
             .options = options,
             .precondition = Precondition::Absent},
            [this](RequestResult<PutResponse> result) { creations.push_back(std::move(result)); });
        touched(through);
    }

    QStringList failures;
    std::vector<RequestResult<PutResponse>> creations; // in the order of the answers

private:
    static constexpr int requests = 800;

    static VirtualClusterConfig configFor(quint64 seed)
    {
        VirtualClusterConfig config{.nodes = nodes, .seed = seed};
        config.node.strict = *StrictPrefixes::from({"strict/"});
        config.node.tracesPerSecond = seed % 2 == 0 ? 0 : config.node.tracesPerSecond;
        return config;
    }

    void request(int number)
    {
        const int through = number % stopping;
        const auto done = [this](const auto& result) {
            ++m_answered;
            if (!result)
                failures.append(result.error().error.message);
        };
        const Key key = keyOf((number % 7 < 2 ? "strict/" : "k") + QByteArray::number(number));
        PutRequest write{.key = key, .content = "v", .context = {}, .options = {}};
        write.replacesAll = number % 4 == 1;
        write.precondition = number % 4 == 2 ? Precondition::Absent : Precondition::None;
        if (number % 4 == 3)
            node(through).requests().get({.key = key, .options = {}}, done);
        else
            node(through).requests().put(std::move(write), done);
        touched(through);
    }

    int m_answered = 0;
};

} // namespace

class StopNoticesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aStopWithoutNoticeFailsForwardedWrites()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        cluster.beginLoad();
        cluster.runFor(10ms);
        cluster.stop(stopping);
        QVERIFY(cluster.awaitAnswers());
        QVERIFY(!cluster.failures.filter(u"was lost before it answered").isEmpty());
    }

    void aReleasedNodeFailsNoRequest()
    {
        for (quint64 seed = 1; seed <= 20; ++seed) {
            StoppingCluster cluster(seed);
            QVERIFY(cluster.startAll());
            cluster.runFor(3s);
            cluster.beginLoad();
            cluster.runFor(10ms);
            cluster.announce(stopping);
            QVERIFY(cluster.awaitRelease(stopping));
            cluster.stop(stopping);
            QVERIFY(cluster.awaitAnswers());
            QVERIFY2(cluster.failures.isEmpty(),
                     qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(cluster.failures.value(0))));
        }
    }

    void aSlowCommitDelaysTheRelease()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        cluster.setCommitDelay(stopping, 300ms);
        cluster.beginLoad();
        cluster.runFor(10ms);
        cluster.announce(stopping);
        QVERIFY(!cluster.awaitRelease(stopping, 200ms));
        QVERIFY(cluster.awaitRelease(stopping));
        cluster.stop(stopping);
        QVERIFY(cluster.awaitAnswers());
        QCOMPARE(cluster.failures, QStringList());
    }

    void theNextPrimaryDecidesNoConditionBesideTheStoppingOne()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        const Key key = cluster.keyDecidedByStopping();
        cluster.setCommitDelay(stopping, 300ms);
        cluster.beginCreating(key, 0);
        cluster.runFor(10ms);
        cluster.announce(stopping);
        cluster.runFor(10ms);
        for (int through = 0; through < stopping; ++through)
            cluster.beginCreating(key, through);
        QVERIFY(cluster.awaitRelease(stopping));
        cluster.stop(stopping);
        QVERIFY(cluster.runUntil([&] { return cluster.creations.size() == 1 + stopping; }));
        QVERIFY(cluster.creations.front());
        QCOMPARE(std::ranges::count_if(cluster.creations,
                                       [](const RequestResult<PutResponse>& result) {
                                           return !result &&
                                                  result.error().error.code == ErrorCode::PreconditionFailed;
                                       }),
                 stopping);
    }

    void anOverwriteDuringAStopLeavesNoSibling()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        const Key key = cluster.keyDecidedByStopping();
        int acknowledged = 0;
        const auto overwrite = [&](const QByteArray& value) {
            cluster.node(0).requests().put(
                {.key = key, .content = value, .context = {}, .options = {}, .replacesAll = true},
                [&](const RequestResult<PutResponse>& result) { acknowledged += result ? 1 : 0; });
            cluster.touched(0);
            cluster.runFor(10ms);
        };
        cluster.setCommitDelay(stopping, 300ms);
        overwrite("first");
        cluster.announce(stopping);
        cluster.runFor(10ms);
        overwrite("second");
        QVERIFY(cluster.awaitRelease(stopping));
        cluster.stop(stopping);
        QVERIFY(cluster.runUntil([&] { return acknowledged == 2; }));
        const auto read = cluster.get(0, key.bytes());
        QVERIFY(read);
        QCOMPARE(valuesOf(read->siblings), QByteArrayList{"second"});
    }

    void aWriteThatCannotAwaitTheStopWritesNothing()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.announce(stopping);
        cluster.runFor(10ms);
        cluster.beginCreating(cluster.keyDecidedByStopping(), 0, {.timeout = 100ms});
        cluster.runFor(100ms);
        QVERIFY(cluster.creations.size() == 1 && !cluster.creations.front());
        QCOMPARE(cluster.creations.front().error().error.code, ErrorCode::DeadlinePassed);
        QVERIFY(!cluster.creations.front().error().mayExist);
    }

    void aNodeThatFreezesAfterItsNoticeIsPassedOverBeforeTheDeadline()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        const Key key = cluster.keyDecidedByStopping();
        cluster.announce(stopping);
        cluster.runFor(10ms);
        cluster.pause(stopping);
        cluster.beginCreating(key, 0);
        QVERIFY(cluster.runUntil([&] { return !cluster.creations.empty(); }));
        QVERIFY(cluster.creations.front());
    }

    void aFrozenPeerDelaysTheReleaseOnlyUntilItIsUnreachable()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.pause(0);
        cluster.announce(stopping);
        QVERIFY(!cluster.awaitRelease(stopping, 500ms));
        QVERIFY(cluster.awaitRelease(stopping, 3s));
    }

    void nodesThatStopTogetherDoNotWaitForEachOther()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        for (int i = 0; i < nodes; ++i)
            cluster.announce(i);
        for (int i = 0; i < nodes; ++i)
            QVERIFY(cluster.awaitRelease(i, 50ms));
    }

    void theNoticeIsRepeatedOnANewLinkAndEndsWithTheProcess()
    {
        StoppingCluster cluster;
        QVERIFY(cluster.startAll());
        cluster.announce(stopping);
        cluster.runFor(2s);
        QCOMPARE(cluster.reachedBy(0), nodes - 1);
        cluster.network().reset(cluster.address(0), cluster.address(stopping));
        cluster.runFor(2s);
        QCOMPARE(cluster.reachedBy(0), nodes - 1);
        cluster.stop(stopping);
        cluster.start(stopping);
        QVERIFY(cluster.runUntil([&] { return cluster.reachedBy(0) == nodes; }));
    }
};

QTEST_GUILESS_MAIN(StopNoticesTest)
#include "stop_notices_test.moc"
