// SPDX-License-Identifier: GPL-3.0-or-later
// A request takes the same way whether it is traced or not, and its trace tells that way. In virtual time.
#include "nodecore/protocol/words/request_words.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

enum class Watcher { Nobody, Budget, Client, Recorder };

void sendEveryKindOfRequest(Node& node, const Key& key, const RequestOptions& options)
{
    const auto ignore = [](const auto&) {};
    node.requests().get({key, options}, ignore);
    std::vector writes(5, PutRequest{.key = key, .content = "v", .context = {}, .options = options});
    writes[1].replacesAll = true;
    writes[2].precondition = Precondition::Present;
    writes[3].idempotencyId = "id";
    writes[4].content.reset();
    for (const PutRequest& write : writes)
        node.requests().put(write, ignore);
}

// Returns the link and the type of each message, in order. One node goes down halfway.
QStringList messagesWatchedBy(Watcher watcher, int nodes)
{
    QStringList messages;
    VirtualClusterConfig config{.nodes = nodes};
    config.node.tracesPerSecond = watcher == Watcher::Budget ? 1000 : 0;
    VirtualCluster cluster(config);
    if (!cluster.startAll())
        return {};
    cluster.network().watch(
        [&messages](int from, int to, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
            messages << u"%1 to %2: type %3"_s.arg(from).arg(to).arg(int{bytes.front()});
        });
    if (watcher == Watcher::Recorder)
        cluster.node(0).tracing().followTraces();
    for (int i = 0; i < 40; ++i) {
        if (i == 20)
            cluster.crash(1);
        sendEveryKindOfRequest(cluster.node(0), keyOf(QByteArray::number(i % 13)),
                               {.wantsTrace = watcher == Watcher::Client});
        cluster.touched(0);
        cluster.runFor(10ms);
    }
    return messages;
}

// Returns the steps of a trace of node 0, as "minted n1 #1, asked n2". #1 is the counter of a dot.
QString stepsOf(VirtualCluster& cluster, TraceId id)
{
    cluster.runFor(5ms);
    const RequestTrace trace = cluster.node(0).tracing().trace(id).value();
    QStringList steps;
    for (const TraceStep& step : trace.steps) {
        QStringList words{wordOf(step.event),
                          step.node == NodeId() ? QString() : cluster.node(0).status().nameOf(step.node)};
        for (const Dot& dot : step.dots)
            words << u"#%1"_s.arg(dot.counter);
        steps << (words << step.detail).join(u' ').simplified();
    }
    if (!std::ranges::is_sorted(trace.steps, {}, &TraceStep::at))
        steps << u"out of order"_s;
    return u"needs %1: %2"_s.arg(trace.needed).arg(steps.join(u", "_s));
}

} // namespace

class WatchedRequestsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void watchingChangesNoMessage()
    {
        for (const int nodes : {3, 5}) {
            const QStringList unwatched = messagesWatchedBy(Watcher::Nobody, nodes);
            QVERIFY(unwatched.size() > 400);
            for (const Watcher watcher : {Watcher::Budget, Watcher::Client, Watcher::Recorder})
                QCOMPARE(messagesWatchedBy(watcher, nodes), unwatched);
        }
    }

    void aBatchedWriteShowsItsHintAndTheReturn()
    {
        VirtualCluster cluster({.nodes = 3});
        QVERIFY(cluster.startAll());
        cluster.crash(2);
        cluster.runFor(1s);
        cluster.setCommitDelay(1, 10ms);
        const TraceId write = cluster.put(0, "k", "v").value().quorum.trace;
        QCOMPARE(
            stepsOf(cluster, cluster.get(0, "k").value().quorum.trace),
            u"needs 2: missing n3 is unreachable, answered n1 #1, asked n2 digest, answered n2 #1, quorum_met"_s);
        cluster.start(2);
        cluster.runFor(10s);
        QCOMPARE(
            stepsOf(cluster, write),
            u"needs 2: missing n3 is unreachable, minted n1 #1, asked n2, hint_kept n1, answered n2, quorum_met, hint_returned n1"_s);
    }

    void answersAfterTheQuorumAreTraced()
    {
        VirtualCluster cluster({.nodes = 3});
        QVERIFY(cluster.startAll());
        cluster.setCommitDelay(2, 3ms);
        QVERIFY(stepsOf(cluster, cluster.put(0, "k", "v").value().quorum.trace)
                    .endsWith(u"answered n2, quorum_met, answered n3"));
        cluster.pause(1);
        cluster.pause(2);
        cluster.queue().at(cluster.queue().now() + 60ms, [&cluster] { cluster.resume(1); });
        const TraceId read = cluster.get(0, "k").value().quorum.trace;
        cluster.resume(2);
        QVERIFY(stepsOf(cluster, read).endsWith(u"digest, answered n2 #1, quorum_met, answered n3 #1"));
    }

    void aDigestThatDiffersLeadsToTheVersionsAndTheRepair()
    {
        VirtualCluster cluster({.nodes = 3});
        QVERIFY(cluster.startAll());
        cluster.network().cut(cluster.address(1), cluster.address(0));
        QVERIFY(cluster.put(1, "k", "v", {}, {.sloppy = false}));
        cluster.runFor(5ms);
        cluster.network().healAll();
        cluster.network().faults() = {.leastDelay = 11ms,
                                      .mostDelay = 12ms}; // the peer's turn ends meanwhile
        const QuorumReport read = cluster.get(0, "k").value().quorum;
        QCOMPARE(
            stepsOf(cluster, read.trace),
            u"needs 2: asked %1 digest, answered n1, answered %1 #1 after a second request, quorum_met, repaired n1"_s
                .arg(cluster.node(0).status().nameOf(read.answered.back().node)));
    }

    void theShortWayIsTracedLikeAnyRead()
    {
        VirtualCluster cluster({.nodes = 3});
        QVERIFY(cluster.startAll() && cluster.put(0, "k", "v"));
        QCOMPARE(cluster.node(0).requests().getLocally(std::vector{keyOf("k")}, {.quorum = 1}).size(),
                 size_t{1});
        const QString steps = stepsOf(cluster, cluster.node(0).tracing().traces(1).front().id);
        QCOMPARE(steps, u"needs 1: answered n1 #1, quorum_met"_s);
        QCOMPARE(stepsOf(cluster, cluster.get(0, "k", {.quorum = 1}).value().quorum.trace), steps);
    }
};

QTEST_GUILESS_MAIN(WatchedRequestsTest)
#include "watched_requests_test.moc"
