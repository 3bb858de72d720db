// SPDX-License-Identifier: GPL-3.0-or-later
// An update or a read of a large set moves few bytes between nodes. In virtual time.
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/delta.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>
#include <optional>
#include <vector>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

class SetCluster : public VirtualCluster {
public:
    explicit SetCluster(int members)
        : VirtualCluster({.nodes = 3})
    {
        QVERIFY(startAll());
        runFor(3s);
        QByteArrayList names;
        for (int i = 0; i < members; ++i)
            names << "member" + QByteArray::number(i);
        beginAdd(0, names);
        runFor(100ms);
        network().watch([this](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            bytes += message.size();
        });
    }

    void beginAdd(int through, const QByteArrayList& names, RequestOptions options = {.quorum = 3})
    {
        crdt::Update update{.type = crdt::Type::Set};
        for (const QByteArray& name : names)
            update.changes.push_back({crdt::Change::Verb::Put, {name}});
        PutRequest write{.key = key, .content = {}, .context = {}, .options = options, .needsNoValue = true};
        setUpdate(write, update);
        node(through).requests().put(std::move(write), [this](const RequestResult<PutResponse>& result) {
            acknowledged += result && result->siblings.siblingCount() == 1 ? 1 : 0;
        });
        touched(through);
    }
    QByteArray copyOn(int i)
    {
        return store(i).durableObject(slotOf(Partitioner::Md5, key), key).value().value_or(QByteArray());
    }
    size_t membersOn(int i)
    {
        return crdt::joinedState(SiblingSet::decode(key, copyOn(i)).value()).itemCount(crdt::Type::Set);
    }
    int primary(size_t place)
    {
        const NodeId id = node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, key)).at(place);
        return node(0).id() == id ? 0 : node(1).id() == id ? 1 : 2;
    }

    const Key key = keyOf("set");
    qsizetype bytes = 0;
    int acknowledged = 0;
};

void addSizes()
{
    QTest::addColumn<int>("members");
    QTest::newRow("in a batch") << 600;
    QTest::newRow("alone") << 10'000;
}

} // namespace

class DeltasTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anAddThroughAnyNodeSendsOnlyItsChange_data() { addSizes(); }
    void anAddThroughAnyNodeSendsOnlyItsChange()
    {
        QFETCH(const int, members);
        SetCluster cluster(members);
        for (int i = 0; i < 6; ++i) // two through each node, all under way at once
            cluster.beginAdd(i % 3, {"new" + QByteArray::number(i)});
        cluster.runFor(50ms);
        QCOMPARE(cluster.acknowledged, 7);
        QCOMPARE_LT(cluster.bytes / 6, 1200);
        QCOMPARE(cluster.membersOn(0), size_t(members + 6));
        QVERIFY(cluster.copyOn(0) == cluster.copyOn(1) && cluster.copyOn(0) == cluster.copyOn(2));
    }

    void aReplicaThatHasMissedAnUpdateGetsTheWholeSet_data() { addSizes(); }
    void aReplicaThatHasMissedAnUpdateGetsTheWholeSet()
    {
        QFETCH(const int, members);
        SetCluster cluster(members);
        const int first = cluster.primary(0);
        const int behind = cluster.primary(2);
        cluster.disk(behind).becomeReadOnly(QStringLiteral("full"));
        cluster.beginAdd(first, {"missed"}, {.quorum = 2, .sloppy = false});
        cluster.runFor(10ms);
        cluster.disk(behind).recover();
        cluster.runFor(10ms);
        QCOMPARE(cluster.membersOn(behind), size_t(members));
        for (const char* name : {"a", "b", "c"})
            cluster.beginAdd(first, {name});
        cluster.runFor(50ms);
        QCOMPARE(cluster.acknowledged, 5);
        QCOMPARE(cluster.membersOn(behind), size_t(members + 4));
        QVERIFY(cluster.copyOn(behind) == cluster.copyOn(first));
    }

    void aCoordinatorThatWasRolledBackAcknowledgesOnlyWhatItKeeps_data() { addSizes(); }
    void aCoordinatorThatWasRolledBackAcknowledgesOnlyWhatItKeeps()
    {
        QFETCH(const int, members);
        SetCluster cluster(members);
        const int first = cluster.primary(0);
        const int slow = cluster.primary(2);
        const QByteArray old = cluster.copyOn(first);
        for (const char* name : {"a", "b", "c"})
            cluster.beginAdd(first, {name});
        cluster.runFor(50ms);
        WriteBatch rollBack;
        rollBack.putObject(slotOf(Partitioner::Md5, cluster.key), cluster.key, old, true);
        cluster.store(first).write(std::move(rollBack), [](const Result<void>&) {});
        cluster.touched(first);
        cluster.runFor(1ms);
        cluster.pause(slow);
        cluster.beginAdd(first, {"late"}, {.quorum = 2});
        cluster.runFor(100ms);
        cluster.resume(slow);
        cluster.runFor(6s);
        const crdt::State state = crdt::joinedState(cluster.get(slow, "set", {.quorum = 3}).value().siblings);
        QVERIFY(state.item(crdt::Type::Set, "c"));
        QVERIFY(cluster.acknowledged == 4 || state.item(crdt::Type::Set, "late"));
    }

    void aReadBeforeTheThirdCommitSendsOnlyADigest_data()
    {
        QTest::addColumn<int>("reader");
        QTest::newRow("through the slow node") << 2;
        QTest::newRow("through another") << 1;
    }
    void aReadBeforeTheThirdCommitSendsOnlyADigest()
    {
        QFETCH(const int, reader);
        SetCluster cluster(10'000);
        cluster.setCommitDelay(cluster.primary(2), 40ms);
        cluster.beginAdd(cluster.primary(0), {"new"}, {.quorum = 2});
        cluster.runFor(20ms);
        QCOMPARE(cluster.acknowledged, 2);
        const RequestResult<GetResponse> read = cluster.get(cluster.primary(reader), "set", {.quorum = 3});
        QVERIFY(crdt::joinedState(read.value().siblings).item(crdt::Type::Set, "new"));
        cluster.runFor(50ms);
        QCOMPARE_LT(cluster.bytes, 3000);
    }

    void aReadOfEqualCopiesSendsOnlyADigest()
    {
        SetCluster cluster(10'000);
        const RequestResult<GetResponse> read = cluster.get(1, "set");
        QCOMPARE(crdt::joinedState(read.value().siblings).itemCount(crdt::Type::Set), size_t{10'000});
        QCOMPARE(read->quorum.answered.size(), size_t{2});
        QCOMPARE_LT(cluster.bytes, 400);
    }

    void aReadOfDifferentCopiesGetsTheOtherOne()
    {
        SetCluster cluster(10'000);
        const int behind = cluster.primary(2);
        cluster.disk(behind).becomeReadOnly(QStringLiteral("full"));
        cluster.beginAdd(cluster.primary(0), {"missed"}, {.quorum = 2, .sloppy = false});
        cluster.runFor(10ms);
        const SiblingSet read = cluster.get(behind, "set").value().siblings;
        QCOMPARE(crdt::joinedState(read).itemCount(crdt::Type::Set), size_t{10'001});
    }

    void summariesFitTheSetsAfterDeltasAndConcurrentWrites()
    {
        SetCluster cluster(600);
        for (int round = 0; round < 6; ++round) {
            for (int writer = 0; writer <= round % 3; ++writer)
                cluster.beginAdd(writer, {QByteArray::number(10 * round + writer)});
            cluster.runFor(50ms);
            for (int i = 0; i < 3; ++i)
                QCOMPARE(cluster.store(i).slotSummary(slotOf(Partitioner::Md5, cluster.key)).hash,
                         recordHash(cluster.key, cluster.copyOn(i)));
        }
    }

    void aDeltaGivesTheExactSetOrNothing()
    {
        SetCluster cluster(3);
        const auto held = [&cluster] { return SiblingSet::decode(cluster.key, cluster.copyOn(0)).value(); };
        const SiblingSet before = held();
        cluster.beginAdd(0, {"new"});
        cluster.runFor(50ms);
        const crdt::Update update{.type = crdt::Type::Set, .changes = {{crdt::Change::Verb::Put, {"new"}}}};
        const quint64 hash = recordHash(cluster.key, cluster.copyOn(0));
        const QByteArray delta = deltaOf({before.allSiblings().front().checksum, update.encoded(), hash},
                                         held(), cluster.copyOn(0));
        const auto isExact = [&](const Rebuilt& whole) {
            return whole.bytes == cluster.copyOn(0) && whole.set == held() && whole.hash == hash;
        };
        QVERIFY(isExact(applyDelta(cluster.key, delta, before).value()));
        QVERIFY(!applyDelta(cluster.key, delta, held()));
        QVERIFY(!applyDelta(keyOf("other"), delta, before));
        for (qsizetype at = 0; at < delta.size(); ++at) {
            QByteArray damaged = delta;
            damaged[at] = char(damaged[at] ^ 1);
            const std::optional<Rebuilt> set = applyDelta(cluster.key, damaged, before);
            QVERIFY(!set || isExact(*set));
            QVERIFY(!applyDelta(cluster.key, delta.left(at), before));
        }
    }
};

QTEST_GUILESS_MAIN(DeltasTest)
#include "deltas_test.moc"
