// SPDX-License-Identifier: GPL-3.0-or-later
// The subtotals of retired actors go, and no increment goes with them.
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/overlap.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <optional>

using namespace ringmaster;
using namespace std::chrono_literals;
using Verb = crdt::Change::Verb;

namespace {

constexpr size_t countingFields = 300;

QByteArray countingField(size_t number)
{
    return QByteArray::number(number).rightJustified(30, '0');
}

crdt::Update changeOfFields(Verb verb, size_t first = 0)
{
    crdt::Update update{.type = crdt::Type::Map, .maxValueBytes = 1'000'000};
    const std::optional<qint64> number = verb == Verb::Remove ? std::nullopt : std::optional(1);
    for (size_t field = first; field < countingFields; ++field)
        update.changes.push_back({verb, {.name = countingField(field), .number = number}});
    return update;
}

// Its one key is the map "k". One of its nodes is no primary of that key.
struct FoldingCluster : VirtualCluster {
    FoldingCluster()
        : VirtualCluster({.nodes = 4})
    {
        for (int i = 0; i < size(); ++i)
            configOf(i).reap = {.after = 1s, .quiet = 1s};
        QVERIFY(startAll());
    }

    void send(const crdt::Update& update, int through = 0)
    {
        PutRequest write{.key = keyOf("k"), .content = {}, .context = {}, .options = {.quorum = 1}};
        setUpdate(write, update);
        std::optional<bool> isWritten;
        node(through).requests().put(
            write, [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
        touched(through);
        QVERIFY(runUntil([&] { return isWritten.has_value(); }) && isWritten == true);
        runFor(1s);
    }
    // Adds 1 to all fields under each of so many actors, and retires these.
    void countWithActors(int actors)
    {
        for (; actors > 0; --actors) {
            send(changeOfFields(Verb::Increment));
            for (int i = 0; i < size(); ++i) {
                losePower(i);
                start(i);
                runFor(5s);
            }
        }
    }
    // Sends updates that change nothing, for as long as two proofs take.
    void keepUpdating(int through = 0)
    {
        for (int i = 0; i < 10; ++i) {
            send({crdt::Type::Map}, through);
            runFor(45s);
        }
    }
    SiblingSet read(int through = 0) { return get(through, "k").value().siblings; }
    size_t entries(int through = 0) { return crdt::joinedState(read(through)).entries().size(); }
    bool hasFields(size_t fields, qint64 sum)
    {
        crdt::Value wanted{crdt::Type::Map};
        for (size_t field = 0; field < fields; ++field)
            wanted.items.push_back({.name = countingField(field), .number = sum});
        return crdt::joinedState(read()).value(crdt::Type::Map) == wanted;
    }
};

} // namespace

class SubtotalFolderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachFieldKeepsOneSubtotal()
    {
        FoldingCluster cluster;
        cluster.countWithActors(4);
        QCOMPARE(cluster.entries(), 4 * countingFields);
        cluster.keepUpdating();
        QCOMPARE(cluster.entries(), countingFields);
        cluster.send(changeOfFields(Verb::Increment));
        QVERIFY(cluster.hasFields(countingFields, 5));
    }

    void removedFieldsLeaveNothing()
    {
        FoldingCluster cluster;
        cluster.countWithActors(1);
        cluster.send(changeOfFields(Verb::Remove, 1));
        QCOMPARE(cluster.entries(), countingFields);
        cluster.keepUpdating();
        QCOMPARE(cluster.entries(), size_t{1});
        QVERIFY(cluster.hasFields(1, 1));
    }

    void aFoldWaitsForEveryMember()
    {
        for (int absent = 0; absent < 4; ++absent) {
            FoldingCluster cluster;
            cluster.countWithActors(2);
            const int other = (absent + 1) % cluster.size();
            cluster.stop(absent);
            cluster.runFor(10s);
            cluster.keepUpdating(other);
            QCOMPARE(cluster.entries(other), 2 * countingFields);
            cluster.start(absent);
            cluster.keepUpdating(other);
            QCOMPARE(cluster.entries(), countingFields);
            QVERIFY(cluster.hasFields(countingFields, 2));
        }
    }

    void anOldContextCannotRemoveAPartOfAFoldedSum()
    {
        FoldingCluster cluster;
        cluster.countWithActors(1);
        const VersionVector old = cluster.read().context();
        cluster.countWithActors(1);
        cluster.keepUpdating();
        QVERIFY(!cluster.put(0, "k", std::nullopt, old));
        QVERIFY(cluster.hasFields(countingFields, 2));
        QVERIFY(cluster.put(0, "k", std::nullopt, cluster.read().context()));
        QVERIFY(!cluster.read().hasValue());
    }

    void aStoreThatHasChangedAFoldedSubtotalIsNotMerged()
    {
        FoldingCluster cluster;
        cluster.countWithActors(1);
        SiblingSet saved = cluster.read();
        cluster.countWithActors(1);
        const SiblingSet unfolded = cluster.read();
        cluster.keepUpdating();
        QCOMPARE(crdt::overlapOf(saved, cluster.read()), crdt::Overlap::Known);
        const SpareActors::Minter retired{saved.siblings().front().dot.actor};
        const Edit more{
            .content = changeOfFields(Verb::Increment).encoded(), .replacesAll = true, .isUpdate = true};
        QVERIFY(crdt::write(
            more, saved, keyOf("k"), [&](const VersionVector&) { return retired; }, {},
            crdt::Layout::Counters));
        QCOMPARE(crdt::overlapOf(saved, unfolded), crdt::Overlap::Known);
        QCOMPARE(crdt::overlapOf(saved, cluster.read()), crdt::Overlap::Folded);
    }
};

QTEST_GUILESS_MAIN(SubtotalFolderTest)
#include "subtotal_folder_test.moc"
