// SPDX-License-Identifier: GPL-3.0-or-later
// Counters, sets and maps in a virtual cluster. The simulator adds random faults.
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/read_view.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <limits>
#include <optional>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Its one key is "k".
struct UpdatedCluster : VirtualCluster {
    using Answer = RequestResult<PutResponse>;

    UpdatedCluster()
        : VirtualCluster({.nodes = 3})
    {
        QVERIFY(startAll());
        runFor(1s);
    }

    static PutRequest request(Ttl ttl = noTtl)
    {
        return {.key = keyOf("k"), .content = {}, .context = {}, .options = {.quorum = 1}, .ttl = ttl};
    }
    Answer send(int i, const PutRequest& write)
    {
        std::optional<Answer> answer;
        node(i).requests().put(write, [&answer](Answer result) { answer = std::move(result); });
        touched(i);
        (void)runUntil([&answer] { return answer.has_value(); });
        runFor(20ms);
        return answer.value();
    }
    Answer update(int i, crdt::Update update, Ttl ttl)
    {
        PutRequest write = request(ttl);
        update.scope = ttl == noTtl ? crdt::Update::Scope::Items : crdt::Update::Scope::ItemsAndTtl;
        setUpdate(write, update);
        return send(i, write);
    }
    Answer add(int i, qint64 by, Ttl ttl = noTtl)
    {
        return update(i, {crdt::Type::Counter, {{crdt::Change::Verb::Increment, {.number = by}}}}, ttl);
    }
    Answer insert(int i, const QByteArray& member, Ttl ttl = noTtl)
    {
        return update(i, {crdt::Type::Set, {{crdt::Change::Verb::Put, {member}}}}, ttl);
    }
    Answer assign(int i, const QByteArray& number)
    {
        PutRequest write = request();
        write.content = number;
        write.contentType = crdt::contentTypeOf(crdt::Type::Counter);
        return send(i, write);
    }
    Answer erase(int i, const SiblingSet& seen)
    {
        return put(i, "k", std::nullopt, readView(seen).context, {.quorum = 1});
    }
    SiblingSet read(int quorum = 3) { return get(0, "k", {.quorum = quorum}).value().siblings; }
    QByteArray shown() { return read().hasValue() ? valuesOf(read()).join(' ') : QByteArray("absent"); }

    void fillDisk(int i)
    {
        disk(i).becomeReadOnly(QStringLiteral("The disk is full."));
        touched(i);
        runFor(2s); // the others hear of it
    }
    void cutOffLast()
    {
        for (const int other : {0, 1}) {
            network().cut(address(2), address(other));
            network().cut(address(other), address(2));
        }
        runFor(4s);
    }
    void heal()
    {
        network().healAll();
        runFor(15s);
    }
};

} // namespace

class UpdatesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aDeleteLeavesOnlyConcurrentIncrements()
    {
        UpdatedCluster cluster;
        cluster.cutOffLast();
        QVERIFY(cluster.add(0, 10) && cluster.add(2, 7));
        cluster.heal();
        QCOMPARE(cluster.shown(), "17");
        cluster.cutOffLast();
        QVERIFY(cluster.erase(0, cluster.read(2)) && cluster.add(2, 1));
        cluster.heal();
        QCOMPARE(cluster.shown(), "1");
    }

    void aDeleteOfWhatNoPrimaryHoldsIsRefused()
    {
        UpdatedCluster cluster;
        VersionVector ofHint;
        ofHint.raise(ActorId{7}, 1);
        const auto deleted = cluster.put(0, "k", std::nullopt, crdt::withMark(ofHint, crdt::Mark::Seen));
        QVERIFY(!deleted);
        QCOMPARE(deleted.error().error.code, ErrorCode::Conflict);
    }

    void aFullDiskDeletesAlsoWhatOnlyOthersHold()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.insert(0, "a"));
        cluster.fillDisk(2);
        QVERIFY(cluster.insert(0, "b"));
        cluster.fillDisk(0);
        cluster.fillDisk(1);
        QVERIFY(!cluster.insert(0, "c"));
        QVERIFY(cluster.erase(2, cluster.read()));
        QCOMPARE(cluster.shown(), "absent");
    }

    void aConditionalRemovalRemovesAlsoWhatOnlyOthersHold()
    {
        for (int behind = 0; behind < 3; ++behind) { // one of them coordinates
            UpdatedCluster cluster;
            const int other = (behind + 1) % 3;
            QVERIFY(cluster.insert(other, "a"));
            cluster.fillDisk(behind);
            QVERIFY(cluster.insert(other, "b"));
            cluster.disk(behind).recover();
            PutRequest write = UpdatedCluster::request();
            write.precondition = Precondition::Present;
            setUpdate(write, {crdt::Type::Set, {{crdt::Change::Verb::Remove, {"b"}}}});
            QVERIFY(cluster.send(behind, write));
            cluster.heal();
            QCOMPARE(cluster.shown(), R"(["a"])");
        }
    }

    void anOldContextRemovesWhatItHasSeen()
    {
        UpdatedCluster cluster;
        const SiblingSet old = cluster.insert(0, "a").value().siblings;
        QVERIFY(cluster.insert(0, "b") && cluster.erase(1, old));
        QCOMPARE(cluster.shown(), R"(["b"])");
    }

    void anOldContextOfACounterIsRefused()
    {
        UpdatedCluster cluster;
        const SiblingSet old = cluster.add(0, 1).value().siblings;
        QVERIFY(cluster.add(0, 2) && !cluster.erase(1, old));
        QCOMPARE(cluster.shown(), "3");
    }

    void aDeleteThatWouldRemoveNothingIsRefused()
    {
        UpdatedCluster cluster;
        cluster.cutOffLast();
        QVERIFY(cluster.insert(0, "a"));
        const PutResponse added = cluster.insert(0, "b").value();
        QVERIFY(!cluster.erase(2, added.siblings));
        QVERIFY(!cluster.erase(0, {}));
        QVERIFY(!cluster.put(0, "k", std::nullopt, contextAfterWrite(added.siblings, added.dot, {})));
    }

    void aRetryCountsOnceAfterUpdatesOfALargeValue()
    {
        using enum crdt::Change::Verb;
        UpdatedCluster cluster;
        QVERIFY(cluster.update(0, {crdt::Type::Map, {{Put, {"z", QByteArray(900'000, 'z')}}}}, noTtl));
        PutRequest write = UpdatedCluster::request();
        setUpdate(write, {crdt::Type::Map, {{Increment, {"n", {}, 1}}}});
        for (int i = 0; i <= 40; ++i) {
            write.idempotencyId = QByteArray::number(i % 40);
            QVERIFY(cluster.send(0, write).value().siblings.hasValue());
        }
        QCOMPARE(cluster.shown().left(8), R"({"n":40,)");
    }

    void updatesGoOnBesideAPlainValue()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.add(0, 1));
        for (int i = 0; i < 3; ++i)
            QVERIFY(cluster.put(i, "k", "x"));
        for (int i = 0; i < 150; ++i)
            QVERIFY(cluster.add(0, 1));
        QCOMPARE(cluster.shown(), "151 x x x");
        for (const SiblingSet found = cluster.read(); const Sibling& sibling : found.siblings())
            QVERIFY(sibling.value != "x" || cluster.put(0, "k", std::nullopt, contextOf(sibling, found)));
        QCOMPARE(cluster.shown(), "151");
    }

    void aPlainValueAboveAStateOfItsActorCanBeDeleted()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.assign(0, "1") && cluster.put(0, "k", "x"));
        const SiblingSet found = cluster.read();
        QVERIFY(cluster.put(1, "k", std::nullopt, contextOf(found.siblings().front(), found)));
        QCOMPARE(cluster.shown(), "1");
    }

    void twoTypesAreAConflict()
    {
        UpdatedCluster cluster;
        cluster.cutOffLast();
        QVERIFY(cluster.add(0, 5) && cluster.insert(2, "a"));
        cluster.heal();
        QCOMPARE(cluster.shown(), R"(5 ["a"])");
        QVERIFY(cluster.erase(0, cluster.read()) && cluster.insert(0, "b"));
        QCOMPARE(cluster.shown(), R"(["b"])");
    }

    void aNumberThatIsWrittenTwiceCountsOnce()
    {
        UpdatedCluster cluster;
        cluster.cutOffLast();
        QVERIFY(cluster.assign(0, "17") && cluster.assign(1, "17") && cluster.assign(2, "17") &&
                cluster.add(2, 1));
        cluster.heal();
        QVERIFY(!cluster.assign(0, "17"));
        QCOMPARE(cluster.shown(), "18");
    }

    void aJoinBeyond64BitsLosesNothing()
    {
        constexpr qint64 most = std::numeric_limits<qint64>::max();
        UpdatedCluster cluster;
        cluster.cutOffLast();
        QVERIFY(cluster.add(0, most) && !cluster.add(0, 1) && cluster.add(2, 5));
        cluster.heal();
        QCOMPARE(cluster.shown(), QByteArray::number(most));
        QVERIFY(cluster.add(0, -most));
        QCOMPARE(cluster.shown(), "5");
    }

    void updatesKeepTheExpiry()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.add(0, 1, 10s));
        cluster.runFor(9s);
        QVERIFY(cluster.add(1, 1));
        QCOMPARE(cluster.shown(), "2");
        cluster.runFor(1s);
        QCOMPARE(cluster.shown(), "absent");
        QVERIFY(cluster.add(1, 1));
        cluster.runFor(30s);
        QCOMPARE(cluster.shown(), "1");
    }

    void aRenewalOnOneSideKeepsTheWholeValue()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.insert(0, "a", 10s));
        cluster.cutOffLast();
        QVERIFY(cluster.insert(0, "b", 100s) && cluster.insert(2, "c"));
        cluster.heal();
        cluster.runFor(60s);
        QCOMPARE(cluster.shown(), R"(["a","b","c"])");
        cluster.runFor(120s);
        QVERIFY(!cluster.read().hasValue() && !cluster.read().hidesValue());
    }

    void aNewValueInheritsNothingFromAnExpiredOne()
    {
        UpdatedCluster cluster;
        QVERIFY(cluster.add(0, 100, 10s));
        cluster.cutOffLast();
        QVERIFY(cluster.add(2, 10));
        cluster.runFor(10s);
        QVERIFY(cluster.add(0, 1));
        cluster.heal();
        QCOMPARE(cluster.shown(), "1");
    }
};

QTEST_GUILESS_MAIN(UpdatesTest)
#include "updates_test.moc"
