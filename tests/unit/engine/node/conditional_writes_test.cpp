// SPDX-License-Identifier: GPL-3.0-or-later
// Writes with a precondition, in virtual time: what they promise, and what they do not.
#include "nodecore/engine/wire/hello.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

using PutResult = RequestResult<PutResponse>;

PutRequest conditional(const QByteArray& key, const QByteArray& value, Precondition precondition,
                       const VersionVector& context = {})
{
    PutRequest request{keyOf(key), value, context, {}};
    request.precondition = precondition;
    return request;
}

bool isRefused(const PutResult& result)
{
    return !result && result.error().error.code == ErrorCode::PreconditionFailed &&
           !result.error().mayExist && result.error().present.has_value();
}

} // namespace

class ConditionalWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aKeyIsCreatedOnceThroughWhicheverNode();
    void ofManyCreationsAtOnceOneSucceeds();
    void onlyWhatWasReadIsReplaced();
    void aDeletedKeyIsCreatedAgain();
    void aDeletedKeyHasChangedAlsoAfterItWasReaped();
    void theCoordinatorsOwnCopyMayBeOld();
    void aFallbackWithoutACopyDoesNotTakeTheKeyForReaped();
    void aRetryFindsItsOwnWrite();
    void withoutAQuorumNothingIsWritten();
    void oneSiblingIsReplacedAndTheOtherStays();
    void aStalledDiskHoldsUpNoDecisionBeyondTheDeadline();
    void overwritesThroughAllNodesLeaveNoSiblings();
    void racingWritesOfAPresentKeyLeaveNoSiblings();
    void anExpiryIsAChangeBeforeTheValueIsDeleted();
};

void ConditionalWritesTest::aKeyIsCreatedOnceThroughWhicheverNode()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    QVERIFY(putThrough(cluster, 0, conditional("k", "first", Precondition::Absent)));
    for (int i = 0; i < 5; ++i) {
        const PutResult refused = putThrough(cluster, i, conditional("k", "second", Precondition::Absent));
        QVERIFY(isRefused(refused));
        QCOMPARE(valuesOf(*refused.error().present), QByteArrayList{"first"});
    }
    QVERIFY(!putThrough(cluster, 1, conditional("other", "x", Precondition::Present)));
    QVERIFY(putThrough(cluster, 1, conditional("k", "x", Precondition::Present)));
}

void ConditionalWritesTest::ofManyCreationsAtOnceOneSucceeds()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    int answered = 0;
    int created = 0;
    for (int i = 0; i < 20; ++i) {
        cluster.node(i % 5).requests().put(
            conditional("k", "v" + QByteArray::number(i), Precondition::Absent),
            [&](const PutResult& result) {
                ++answered;
                created += result ? 1 : 0;
                QVERIFY(result || isRefused(result));
            });
        cluster.touched(i % 5);
    }
    QVERIFY(cluster.runUntil([&] { return answered == 20; }));
    QCOMPARE(created, 1);
    QCOMPARE(cluster.get(0, "k")->siblings.siblingCount(), size_t(1));
}

void ConditionalWritesTest::onlyWhatWasReadIsReplaced()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "old"));
    const VersionVector read = cluster.get(1, "k")->siblings.context();
    QVERIFY(putThrough(cluster, 2, conditional("k", "new", Precondition::Unchanged, read)));
    QVERIFY(isRefused(putThrough(cluster, 3, conditional("k", "late", Precondition::Unchanged, read))));
    QVERIFY(isRefused(putThrough(cluster, 3, conditional("k", "blind", Precondition::Unchanged))));
    QCOMPARE(valuesOf(cluster.get(0, "k")->siblings), QByteArrayList{"new"});
}

void ConditionalWritesTest::aDeletedKeyIsCreatedAgain()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "old"));
    QVERIFY(cluster.put(0, "k", std::nullopt, cluster.get(0, "k")->siblings.context()));
    QVERIFY(putThrough(cluster, 1, conditional("k", "new", Precondition::Absent)));
    QCOMPARE(valuesOf(cluster.get(2, "k")->siblings), QByteArrayList{"new"}); // without a tombstone beside it
}

void ConditionalWritesTest::aDeletedKeyHasChangedAlsoAfterItWasReaped()
{
    VirtualClusterConfig config;
    config.node.reap = {.after = 5s, .quiet = 1s};
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    const VersionVector read = cluster.put(0, "k", "old")->siblings.context();
    QVERIFY(cluster.put(0, "k", std::nullopt, read));
    QVERIFY(isRefused(putThrough(cluster, 1, conditional("k", "late", Precondition::Unchanged, read))));
    const auto isEmpty = [&](int node) { return cluster.store(node).totals().objects == 0; };
    QVERIFY(cluster.runUntil([&] { return isEmpty(0) && isEmpty(1) && isEmpty(2); }, 300s));
    QVERIFY(isRefused(putThrough(cluster, 1, conditional("k", "late", Precondition::Unchanged, read))));
    QVERIFY(putThrough(cluster, 1, conditional("k", "new", Precondition::Unchanged)));
}

// The first primary was away when the key was written. It must not create the key again from what it holds.
void ConditionalWritesTest::theCoordinatorsOwnCopyMayBeOld()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    const std::vector<NodeId> owners =
        cluster.node(0).status().ring().preferenceList(slotOf(Partitioner::Md5, keyOf("k")));
    int first = 0;
    while (cluster.node(first).id() != owners.front())
        ++first;
    const int other = (first + 1) % 4;
    cluster.crash(first);
    QVERIFY(cluster.put(other, "k", "there"));
    cluster.start(first);
    QVERIFY(cluster.runUntil([&] { return cluster.node(first).status().isServing(); }));
    QVERIFY(isRefused(putThrough(cluster, first, conditional("k", "again", Precondition::Absent))));
}

void ConditionalWritesTest::aFallbackWithoutACopyDoesNotTakeTheKeyForReaped()
{
    VirtualCluster cluster({.nodes = 7});
    QVERIFY(cluster.startAll());
    std::vector<int> walk; // three primaries, then the fallbacks; the first of them misses the write
    for (const NodeId id : cluster.node(0).status().ring().walk(slotOf(Partitioner::Md5, keyOf("k")))) {
        walk.push_back(0);
        while (cluster.node(walk.back()).id() != id)
            ++walk.back();
    }
    for (const int node : {walk[0], walk[1], walk[2], walk[3]})
        cluster.crash(node);
    cluster.runFor(15s);
    const auto old = cluster.put(walk[4], "k", "old");
    QVERIFY(old);
    cluster.start(walk[3]);
    QVERIFY(cluster.runUntil([&] { return cluster.node(walk[3]).status().isServing(); }));
    QVERIFY(putThrough(cluster, walk[3],
                       conditional("k", "new", Precondition::Unchanged, old->siblings.context())));
}

void ConditionalWritesTest::aRetryFindsItsOwnWrite()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    PutRequest named = conditional("k", "mine", Precondition::Absent);
    named.idempotencyId = "one";
    const PutResult first = putThrough(cluster, 0, named);
    const PutResult retry = putThrough(cluster, 1, named);
    QVERIFY(first && retry);
    QCOMPARE(retry->dot, first->dot);
}

void ConditionalWritesTest::withoutAQuorumNothingIsWritten()
{
    VirtualCluster cluster({.nodes = 3});
    QVERIFY(cluster.startAll());
    cluster.crash(1);
    cluster.crash(2);
    cluster.runFor(std::chrono::seconds(2));
    const PutResult failed = putThrough(cluster, 0, conditional("k", "v", Precondition::Absent));
    QVERIFY(!failed && !failed.error().mayExist);
    QVERIFY2(failed.error().error.message.contains(QStringLiteral("Nothing was written")),
             qPrintable(failed.error().error.message));
}

void ConditionalWritesTest::oneSiblingIsReplacedAndTheOtherStays()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "one"));
    QVERIFY(cluster.put(0, "k", "two"));
    QVERIFY(cluster.put(0, "k", "three"));
    for (int i = 0; i < 5; ++i) { // replaces "two" through a node that is no replica, too
        const SiblingSet before = cluster.get(i, "k")->siblings;
        QCOMPARE(before.siblingCount(), size_t(3));
        PutRequest request{keyOf("k"), QByteArray("two"), {}, {}};
        for (const Sibling& sibling : before.siblings()) {
            if (sibling.value == "two")
                request.replaces.push_back(sibling.dot);
        }
        QVERIFY(putThrough(cluster, i, request));
        QCOMPARE(valuesOf(cluster.get((i + 1) % 5, "k")->siblings), (QByteArrayList{"one", "three", "two"}));
    }
}

void ConditionalWritesTest::aStalledDiskHoldsUpNoDecisionBeyondTheDeadline()
{
    VirtualClusterConfig config{.nodes = 1};
    config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    cluster.setCommitDelay(0, 30s);
    cluster.node(0).requests().put({keyOf("k"), QByteArray("stalled"), {}, {}}, [](const PutResult&) {});
    cluster.touched(0);
    PutRequest request = conditional("k", "mine", Precondition::Absent);
    request.options.timeout = 500ms;
    const MonoTime began = cluster.queue().now();
    const PutResult late = putThrough(cluster, 0, std::move(request));
    QVERIFY(cluster.queue().now() - began < 1s);
    QVERIFY(!late && !late.error().mayExist);
    QCOMPARE(late.error().error.code, ErrorCode::DeadlinePassed);
}

void ConditionalWritesTest::overwritesThroughAllNodesLeaveNoSiblings()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    int answered = 0;
    constexpr int writes = 50;
    for (int i = 0; i < writes; ++i) { // all at once
        PutRequest request{keyOf("k"), QByteArray::number(i), {}, {}};
        request.replacesAll = true;
        cluster.node(i % 5).requests().put(std::move(request),
                                           [&](const PutResult& result) { answered += result ? 1 : 0; });
        cluster.touched(i % 5);
    }
    QVERIFY(cluster.runUntil([&] { return answered == writes; }));
    PutRequest last{keyOf("k"), QByteArray("last"), {}, {}};
    last.replacesAll = true;
    const PutResult written = putThrough(cluster, 3, last);
    QVERIFY(written);
    QCOMPARE(valuesOf(written->siblings), QByteArrayList{"last"});
}

void ConditionalWritesTest::racingWritesOfAPresentKeyLeaveNoSiblings()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "old"));
    int written = 0;
    constexpr int writes = 20;
    for (int i = 0; i < writes; ++i) {
        cluster.node(i % 5).requests().put(conditional("k", QByteArray::number(i), Precondition::Present),
                                           [&](const PutResult& result) { written += result ? 1 : 0; });
        cluster.touched(i % 5);
    }
    QVERIFY(cluster.runUntil([&] { return written == writes; }));
    QCOMPARE(cluster.get(0, "k", {.quorum = 3})->siblings.siblingCount(), size_t(1));
}

// While a primary is down, nobody deletes an expired value.
void ConditionalWritesTest::anExpiryIsAChangeBeforeTheValueIsDeleted()
{
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    cluster.crash(walk[2]);
    const int entry = walk[3];
    QVERIFY(runUntilReaches(cluster, entry, 3));
    const auto leaseAfter = [&](const SiblingSet& shown) {
        const TokenIssuer tokens = cluster.node(entry).requests().tokens();
        const QByteArray token = tokens.tokenOf(shown.context(), shown, keyOf("k"));
        const ClientContext context = decodeClientContext(token, keyOf("k"), tokens.secrets).value();
        PutRequest lease = conditional("k", "me", Precondition::Unchanged, context.seen);
        lease.contextExpiry = context.expiry;
        lease.ttl = 2s;
        return lease;
    };
    const PutResult taken = putThrough(cluster, entry, leaseAfter({}));
    QVERIFY(taken);
    cluster.runFor(1s);
    const PutResult renewed = putThrough(cluster, entry, leaseAfter(taken->siblings));
    QVERIFY(renewed);
    cluster.runFor(3s);
    const PutResult late = putThrough(cluster, entry, leaseAfter(renewed->siblings));
    QVERIFY(isRefused(late));
    QVERIFY(late.error().present->hidesValue());
    QVERIFY(
        putThrough(cluster, entry, leaseAfter(*late.error().present))); // this client has seen the key absent
}

QTEST_GUILESS_MAIN(ConditionalWritesTest)
#include "conditional_writes_test.moc"
