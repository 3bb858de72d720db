// SPDX-License-Identifier: GPL-3.0-or-later
// Usual requests go in batches, and fail as other requests do. In virtual time.
#include "nodecore/engine/storage/hint_store.h"
#include "tests/unit/engine/node/busy_cluster.h"

#include <QTest>

using namespace ringmaster;
using namespace ringmaster::batches;
using namespace std::chrono_literals;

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
            cluster.node(1).requests().get(
                {keyOf(nameOf(i)), {}}, [&right, i](const RequestResult<GetResponse>& read) {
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

    void aFullDiskTakesTheDeletesOfABatchWithValues()
    {
        BusyCluster cluster;
        cluster.beginPuts();
        cluster.runFor(10ms);
        cluster.disk(1).becomeReadOnly(QStringLiteral("full"));
        const std::vector<RequestResult<PutResponse>> earlier = std::exchange(cluster.written, {});
        for (int i = 0; i < keys; ++i) {
            const auto content = i % 2 == 0 ? SiblingSet::Content() : "new";
            cluster.beginPut(
                {keyOf(nameOf(i)), content, earlier[size_t(i)]->siblings.context(), {.quorum = 3}});
        }
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), keys / 2);
        QCOMPARE(cluster.store(1).totals().live, quint64{keys / 2});
        QCOMPARE(cluster.sent<wire::WriteBatchRequest>(), 4);
        QCOMPARE(cluster.sent<wire::WriteRequest>(), 0);
    }

    void eachPeerGetsItsShareOfABatchInOneMessage()
    {
        BusyCluster cluster(6);
        const std::vector<Key> own = cluster.beginPutsOfOwnKeys({.quorum = 3});
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), std::ssize(own));
        QCOMPARE(cluster.sent<wire::WriteBatchRequest>(), 5);
        QCOMPARE(cluster.sent<wire::WriteBatchReply>(), 5);
        QCOMPARE(cluster.sent<wire::WriteRequest>(), 0);
        for (int i = 0; i < 6; ++i)
            QCOMPARE(cluster.objectsOn(i), cluster.shareOf(i, own));
    }

    void aFailingPeerFailsOnlyItsShare_data() { aReplicaThatMissesABatchGetsHints_data(); }
    void aFailingPeerFailsOnlyItsShare()
    {
        QFETCH(QByteArray, fault);
        BusyCluster cluster(6);
        const NodeId failing = cluster.node(5).id();
        cluster.setCommitDelay(4, 50ms); // it answers after a refusal or a lost link
        if (fault == "full")
            cluster.disk(5).becomeReadOnly(QStringLiteral("full"));
        else
            cluster.pause(5);
        const std::vector<Key> own =
            cluster.beginPutsOfOwnKeys({.quorum = 3, .sloppy = false, .timeout = 100ms});
        const qsizetype share = cluster.shareOf(5, own);
        cluster.runFor(10ms);
        if (fault == "killed")
            cluster.crash(5);
        cluster.runFor(200ms);
        QVERIFY(share > 0 && share < std::ssize(own));
        QCOMPARE(cluster.written.size(), own.size());
        QCOMPARE(cluster.acknowledged(), std::ssize(own) - share);
        for (const RequestResult<PutResponse>& result : cluster.written) {
            if (result)
                QCOMPARE(result->quorum.answered.size(), size_t{3});
            else
                QVERIFY(std::ranges::count(result.error().quorum.missing, failing,
                                           &QuorumReport::Missing::node) == 1);
        }
        QCOMPARE(cluster.sent<wire::WriteRequest>(), 0);
    }

    void fallbacksKeepTheShareOfAFailingPeer_data() { aReplicaThatMissesABatchGetsHints_data(); }
    void fallbacksKeepTheShareOfAFailingPeer()
    {
        QFETCH(QByteArray, fault);
        BusyCluster cluster(6);
        if (fault == "full")
            cluster.disk(5).becomeReadOnly(QStringLiteral("full"));
        else
            cluster.pause(5);
        const std::vector<Key> own = cluster.beginPutsOfOwnKeys({.timeout = 100ms});
        const qsizetype share = cluster.shareOf(5, own);
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), std::ssize(own));
        if (fault == "killed")
            cluster.crash(5);
        cluster.runFor(200ms);
        qsizetype hints = 0;
        for (int i = 0; i < 5; ++i)
            hints += cluster.hints(i);
        QCOMPARE(hints, share);
    }

    void aRefusalInTheMiddleOfAShareFailsThatWriteAlone()
    {
        BusyCluster cluster(6);
        cluster.setCommitDelay(5, 1s); // the test answers in its place
        std::vector<Key> failed;
        int succeeded = 0;
        for (int i = 0; i < keys; ++i) {
            const Key key = keyOf(nameOf(i));
            if (!cluster.isPrimary(0, key))
                continue;
            cluster.node(0).requests().put({key, "v", {}, {.quorum = 3, .sloppy = false}},
                                           [&, key](const RequestResult<PutResponse>& result) {
                                               if (result)
                                                   ++succeeded;
                                               else
                                                   failed.push_back(key);
                                           });
        }
        cluster.touched(0);
        cluster.runFor(10ms);
        const wire::WriteBatchRequest share = cluster.lastShareTo.at(5);
        const int withoutThatPeer = succeeded;
        QVERIFY(share.items.size() > 4 && withoutThatPeer > 0);
        wire::WriteBatchReply reply{wire::replyTo(share),
                                    std::vector<std::optional<Error>>(share.items.size())};
        reply.errors[2] = Error{ErrorCode::Damaged, QStringLiteral("refused")};
        QVERIFY(cluster.node(0).receive(cluster.node(5).id(), wire::encode(reply)));
        QVERIFY(failed == std::vector{share.items[2].key});
        QCOMPARE(succeeded - withoutThatPeer, std::ssize(share.items) - 1);
    }

    void aPlainWriteIsCoordinatedInTheZoneThatTookIt()
    {
        VirtualCluster cluster(withoutTraces(6));
        for (int i = 0; i < 6; ++i)
            cluster.configOf(i).zone = QString::number(i % 3);
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        for (int through = 0; through < 3; ++through) {
            QSet<NodeId> coordinators;
            for (int i = 0; i < keys; ++i)
                coordinators.insert(cluster.put(through, nameOf(i), "v").value().quorum.coordinator);
            QVERIFY(coordinators == QSet({cluster.node(through).id(), cluster.node(through + 3).id()}));
        }
        cluster.crash(3);
        for (int i = 0; i < keys; ++i)
            QVERIFY(cluster.put(0, nameOf(i), "w"));
    }

    void writesOfOneKeyKeepTheirOrderWhetherBatchedOrNot()
    {
        BusyCluster cluster;
        for (int i = 0; i < 9; ++i)
            cluster.beginPut({keyOf("k"), nameOf(i), {}, {.quorum = i % 3 == 2 ? 1 : 3}});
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

    void batchesGoOnWhileAPrimaryIsDown()
    {
        BusyCluster cluster;
        const std::vector<QuorumReport::Missing> missing{
            {cluster.takeDown(2), ReplicaRole::Primary, MissingReason::Unreachable, {}}};
        cluster.beginPuts();
        cluster.beginPut({keyOf("no hint"), "v", {}, {.sloppy = false}});
        cluster.runFor(10ms);
        QCOMPARE(cluster.acknowledged(), keys + 1);
        QCOMPARE(cluster.hints(), keys);
        QCOMPARE(cluster.sent<wire::WriteBatchRequest>(), 1);
        const GetResponse read = cluster.get(0, "k1").value();
        QCOMPARE(valuesOf(read.siblings), QByteArrayList{"k1"});
        for (const QuorumReport& report : {read.quorum, cluster.written.front()->quorum})
            QVERIFY(report.n == 3 && report.answered.size() == 2 && report.missing == missing);
        QVERIFY(cluster.get(0, "absent").value().siblings.isEmpty());
        cluster.beginPut(
            {.key = keyOf("k1"), .content = "new", .context = {}, .options = {}, .replacesAll = true});
        cluster.runFor(10ms);
        QCOMPARE(valuesOf(cluster.get(1, "k1").value().siblings), QByteArrayList{"new"});
        QCOMPARE(cluster.sent<wire::WriteRequest>() + cluster.sent<wire::ReadRequest>(), 0);
        QVERIFY(!cluster.get(0, "k1", {.quorum = 3}) && !cluster.put(0, "k1", "v", {}, {.quorum = 3}));
        for (const char* special : {"k2", "absent"})
            QCOMPARE(cluster.node(0)
                         .requests()
                         .getLocally(std::vector{keyOf("no hint"), keyOf(special)}, {.quorum = 1})
                         .size(),
                     size_t{1});
    }

    void readsGoSinglyIfTheOnlyPeerIsSlow()
    {
        BusyCluster cluster;
        cluster.takeDown(2);
        cluster.pause(1);
        for (int i = 0; i < 3; ++i)
            QVERIFY(!cluster.get(0, "k", {.timeout = 200ms}));
        cluster.resume(1);
        cluster.runFor(10ms);
        QCOMPARE(cluster.sent<wire::ReadBatchRequest>(), 1);
    }

    void aLargeHintKeepsItsKeyOutOfBatches()
    {
        BusyCluster cluster;
        cluster.takeDown(2);
        const PutResponse large = cluster.put(0, "k", QByteArray(100'000, 'x')).value();
        QVERIFY(cluster.put(1, "k", "small", large.siblings.context()));
        QCOMPARE(valuesOf(cluster.get(0, "k").value().siblings), QByteArrayList{"small"});
        QCOMPARE(cluster.sent<wire::ReadBatchRequest>(), 0);
    }

    void aReadThatAsksAllIsNotContentWithAQuorum()
    {
        BusyCluster cluster;
        size_t answers = 0;
        cluster.node(0).requests().get({.key = keyOf("k"), .options = {}, .asksAll = true},
                                       [&answers](const RequestResult<GetResponse>& read) {
                                           answers = read.value().quorum.answered.size();
                                       });
        cluster.touched(0);
        cluster.runFor(10ms);
        QCOMPARE(answers, size_t{3});
    }

    void aSecondFailureLeavesHintsForBothPrimaries_data()
    {
        QTest::addColumn<int>("slowNode");
        QTest::newRow("before the batch is sent") << 0;
        QTest::newRow("after it") << 1;
    }
    void aSecondFailureLeavesHintsForBothPrimaries()
    {
        QFETCH(int, slowNode);
        BusyCluster cluster;
        cluster.takeDown(2);
        cluster.setCommitDelay(slowNode, 100ms);
        cluster.beginPuts();
        cluster.runFor(10ms);
        cluster.takeDown(1);
        QCOMPARE(cluster.written.size(), size_t{keys});
        QCOMPARE(cluster.acknowledged(), 0);
        const RequestFailure failure = cluster.written.front().error();
        QVERIFY(failure.mayExist && failure.quorum.n == 3 && failure.quorum.missing.size() == 2);
        QCOMPARE(cluster.hints(), 2 * keys);
        const SideEntry newest = cluster.store(0).durableSide(SideTable::Hints).back();
        QCOMPARE(HintStore::decode(newest)->number, quint64{2} * keys); // none was kept twice
    }

    void writesOfOneKeyKeepTheirOrderWhileAPrimaryComesAndGoes()
    {
        BusyCluster cluster;
        cluster.setCommitDelay(0, 20s);
        const auto write = [&cluster] { cluster.beginPut({keyOf("k"), "v", {}, {.timeout = 30s}}); };
        cluster.takeDown(2);
        write();
        cluster.start(2);
        cluster.runFor(5s);
        write();
        cluster.takeDown(2);
        write();
        cluster.setCommitDelay(0, 1ms);
        cluster.runFor(100ms);
        QCOMPARE(cluster.acknowledged(), 3);
        QCOMPARE(cluster.sent<wire::WriteBatchRequest>() + cluster.sent<wire::WriteRequest>(), 1);
    }

    void aFallbackTakesWritesAndIsAskedForAnAbsentKey()
    {
        BusyCluster cluster(4);
        cluster.takeDown(3);
        int withFallback = 0;
        for (int i = 0; i < keys; ++i) {
            const QuorumReport absent = cluster.get(0, nameOf(i)).value().quorum;
            QCOMPARE(absent.answered.size(), 2 + absent.missing.size());
            withFallback += int(absent.missing.size());
            QVERIFY(cluster.put(0, nameOf(i), "v"));
        }
        cluster.runFor(10ms);
        QVERIFY(withFallback > keys / 2);
        QVERIFY(cluster.sent<wire::WriteRequest>() >= 2 * withFallback);
    }

    void aBatchShowsAValueUntilItsTtlIsOver()
    {
        BusyCluster cluster;
        cluster.beginPut({.key = keyOf("ttl"), .content = "v", .context = {}, .options = {}, .ttl = 20ms});
        cluster.runFor(10ms);
        const SiblingSet shown = cluster.get(0, "ttl").value().siblings;
        QVERIFY(shown.hasValue() && shown.shownAt() == cluster.clock(0).wallNow());
        QCOMPARE(cluster.sent<wire::ReadRequest>(), 0);
        std::optional<bool> hasValue; // of a read during which it expires
        cluster.pause(2);
        cluster.node(0).requests().get({keyOf("ttl"), {.quorum = 3}},
                                       [&hasValue](const RequestResult<GetResponse>& read) {
                                           hasValue = read.value().siblings.hasValue();
                                       });
        cluster.touched(0);
        cluster.runFor(20ms);
        cluster.resume(2);
        cluster.runFor(10ms);
        QVERIFY(hasValue == false);
        QVERIFY(!cluster.get(0, "ttl", {.quorum = 1}).value().siblings.hasValue());
        QCOMPARE(cluster.sent<wire::ReadRequest>(), 4); // both reads have asked for all clocks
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
        QCOMPARE(cluster.node(0).tracing().traces(1000).size(), size_t{1});
        QCOMPARE(cluster.node(0).tracing().trace(failure.quorum.trace)->took / 1ms, 20);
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
        cluster.node(0).tracing().followTraces();
        QVERIFY(cluster.node(0).tracing().trace(cluster.get(0, "k")->quorum.trace));
        cluster.runFor(5s);
        QVERIFY(!cluster.node(0).tracing().trace(cluster.get(0, "k")->quorum.trace));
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

    void peersShareTheReadsUnlessOneIsSlow()
    {
        BusyCluster cluster;
        QVERIFY(cluster.put(0, "k", "v", {}, {.quorum = 3}));
        const auto readsWhere = [&cluster](auto holds) {
            int count = 0;
            for (int i = 0; i < 200; ++i) {
                count += holds(cluster.get(0, "k").value().quorum.answered.back()) ? 1 : 0;
                cluster.runFor(1ms);
            }
            return count;
        };
        const int ofOnePeer =
            readsWhere([&](const auto& answer) { return answer.node == cluster.node(1).id(); });
        QVERIFY2(ofOnePeer > 80 && ofOnePeer < 120, QByteArray::number(ofOnePeer));
        cluster.pause(2);
        const int slow = readsWhere([](const auto& answer) { return answer.after > 20ms; });
        QCOMPARE(slow, 1);
    }

    void aReadOfAllReplicasNeedsEachOfThem()
    {
        BusyCluster cluster;
        QVERIFY(cluster.put(0, "k", "v", {}, {.quorum = 3}));
        QCOMPARE(cluster.get(0, "k", {.quorum = 3})->quorum.answered.size(), size_t{3});
        QCOMPARE(cluster.sent<wire::ReadRequest>(), 0);
        cluster.pause(2);
        QVERIFY(!cluster.get(0, "k", {.quorum = 3, .timeout = 300ms}));
        const qsizetype batches = cluster.sent<wire::ReadBatchRequest>();
        QVERIFY(cluster.get(0, "k")); // one slow peer does not end the batches
        QVERIFY(cluster.sent<wire::ReadBatchRequest>() > batches);
    }

    void manyPlacementsShareTheirMessagesAndShowEachDifference()
    {
        BusyCluster cluster;
        cluster.network().cut(cluster.address(0), cluster.address(2));
        QVERIFY(cluster.put(0, nameOf(50), "v", {}, {.sloppy = false}));
        cluster.runFor(5ms);
        cluster.network().healAll();
        QVERIFY(cluster.put(0, nameOf(51), "v", {}, {.quorum = 3}));
        QList<int> copies(keys, -1);
        for (int i = 0; i < keys; ++i) {
            cluster.node(1).requests().placement(keyOf(nameOf(i)), [&copies, i](const PlacementView& view) {
                copies[i] = int(std::ranges::count_if(
                    view.preferenceList, [](const auto& each) { return !each.siblings.value().empty(); }));
            });
        }
        cluster.touched(1);
        cluster.runFor(10ms);
        QCOMPARE(copies.mid(49, 3), (QList<int>{0, 2, 3}));
        QCOMPARE(copies.count(0), keys - 2);
        QCOMPARE(cluster.sent<wire::ReadRequest>(), 2 * 5);
    }

    void eachForwardedWriteKeepsItsOwnDeadline()
    {
        BusyCluster cluster;
        cluster.setCommitDelay(1, 1s);
        cluster.setCommitDelay(2, 1s);
        for (int i = 0; i < keys; ++i)
            cluster.beginPut({keyOf(nameOf(i)), "v", {}, {.timeout = i < 60 ? 200ms : 100ms}, "id"});
        cluster.runFor(99ms);
        QVERIFY(cluster.written.empty() && cluster.sent<wire::ForwardRequest>() > keys / 2);
        cluster.runFor(2ms);
        QCOMPARE(cluster.written.size(), size_t{40});
        cluster.runFor(100ms);
        QCOMPARE(cluster.written.size(), size_t{keys});
    }

    void theShortWayEndsBeforeAKeyThatNeedsMore()
    {
        BusyCluster cluster;
        QVERIFY(cluster.put(0, "plain", "v") && cluster.put(0, "two", "a") && cluster.put(0, "two", "b"));
        QVERIFY(cluster.put(0, "large", QByteArray(20'000, 'x')));
        cluster.beginPut({.key = keyOf("ttl"), .content = "v", .context = {}, .options = {}, .ttl = 5ms});
        cluster.beginPut({keyOf("deleted"), std::nullopt, {}, {}});
        cluster.runFor(10ms);
        cluster.beginPut({keyOf("not durable"), "v", {}, {}});
        Node& node = cluster.node(0);
        for (const char* special : {"two", "large", "ttl", "deleted"}) {
            const std::vector asked{keyOf("plain"), keyOf("not durable"), keyOf(special), keyOf("plain")};
            const std::vector<LocalValue> values = node.requests().getLocally(asked, {.quorum = 1});
            QCOMPARE(values.size(), size_t{2});
            QVERIFY(values[0].value == "v" && values[1].set.isEmpty());
            QVERIFY(node.requests().getLocally(asked, {}).empty()); // R is 2
            QVERIFY(node.requests().getLocally(asked, {.quorum = 1, .primaryQuorum = 2}).empty());
        }
        QCOMPARE(node.status().stats().gets, quint64{8});
    }

    void theShortWayShowsAValueUntilItsTtlIsOver()
    {
        BusyCluster cluster;
        const std::vector asked{keyOf("ttl")};
        cluster.beginPut({.key = asked[0], .content = "v", .context = {}, .options = {}, .ttl = 20ms});
        cluster.runFor(19ms);
        const std::vector<LocalValue> values = cluster.node(0).requests().getLocally(asked, {.quorum = 1});
        QVERIFY(values.size() == 1 && values[0].value == "v");
        cluster.runFor(1ms);
        QVERIFY(cluster.node(0).requests().getLocally(asked, {.quorum = 1}).empty());
    }

    void aboveTheRateOnlyASampleIsTraced()
    {
        VirtualCluster cluster{VirtualClusterConfig()};
        QVERIFY(cluster.startAll());
        const auto tracedInASecond = [&cluster](int requests) {
            int traced = 0;
            for (int i = 0; i < requests; ++i) {
                traced +=
                    cluster.node(0).tracing().trace(cluster.get(0, "k", {.quorum = 1})->quorum.trace) ? 1 : 0;
                cluster.runFor(Duration(1s) / requests);
            }
            return traced;
        };
        QCOMPARE(tracedInASecond(500), 500);
        QVERIFY(tracedInASecond(5000) > 500);
        QCOMPARE(tracedInASecond(5000), 50);
        cluster.runFor(50ms);
        QCOMPARE(tracedInASecond(400), 400);
    }

    void aReadKeepsMostOfItsTimeWhenAllPeersBecomeSlow()
    {
        BusyCluster cluster;
        cluster.pause(1);
        cluster.pause(2);
        cluster.node(0).requests().get({keyOf("k"), {.timeout = 1s}},
                                       [](const RequestResult<GetResponse>&) {});
        cluster.touched(0);
        cluster.runFor(200ms);
        cluster.resume(1);
        cluster.runFor(10ms);
        QVERIFY(cluster.sent<wire::ReadRequest>() > 0); // it has begun anew long before half of its time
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
