// SPDX-License-Identifier: GPL-3.0-or-later
// One client sends one write after the other, and the later one's coordinator has missed the earlier one. In
// virtual time.
#include "nodecore/engine/request/update_request.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

using Scope = crdt::Update::Scope;

PutRequest plain(SiblingSet::Content content, const VersionVector& context = {})
{
    return {.key = keyOf("k"), .content = std::move(content), .context = context, .options = {}};
}

PutRequest overwrite(SiblingSet::Content content)
{
    PutRequest write = plain(std::move(content));
    write.replacesAll = true;
    return write;
}

PutRequest setField(const QByteArray& name, const QByteArray& value, Ttl ttl = noTtl,
                    Scope scope = Scope::Items)
{
    PutRequest write = plain({});
    write.ttl = ttl;
    setUpdate(write, {.type = crdt::Type::Map, .changes = {{.item = {name, value}}}, .scope = scope});
    return write;
}

// A settled cluster. Its nodes are named by their place on the walk of the key "k".
struct Shop {
    explicit Shop(int nodes)
        : Shop(VirtualClusterConfig{.nodes = nodes})
    {}

    explicit Shop(const VirtualClusterConfig& config)
        : cluster(config)
    {
        for (int node = 0; node < config.nodes; ++node)
            cluster.configOf(node).transferBytesPerSecond = 4000;
        if (!cluster.startAll())
            qFatal("the cluster did not form");
        walk = walkOf(cluster, "k");
        cluster.runFor(60s);
    }

    RequestResult<PutResponse> put(size_t through, PutRequest write)
    {
        return putThrough(cluster, walk[through], std::move(write));
    }
    QString address(size_t node) const { return cluster.address(walk[node]); }
    [[nodiscard]] bool reaches(size_t node, int members)
    {
        return runUntilReaches(cluster, walk[node], members);
    }

    [[nodiscard]] bool cutOffFallbacks()
    {
        for (const size_t primary : {0U, 1U, 2U}) {
            for (const size_t fallback : {3U, 4U}) {
                cluster.network().cut(address(primary), address(fallback));
                cluster.network().cut(address(fallback), address(primary));
            }
        }
        return reaches(3, 2) && reaches(4, 2);
    }

    SiblingSet healed()
    {
        cluster.network().healAll();
        for (const int node : walk) {
            if (!cluster.isUp(node))
                cluster.start(node);
        }
        cluster.runFor(30s);
        return cluster.get(walk[1], "k", {.quorum = 3}).value().siblings;
    }

    VirtualCluster cluster;
    std::vector<int> walk;
};

std::optional<WallTime> expiryIn(const SiblingSet& set)
{
    return expiryOf(set.siblings().at(0));
}

} // namespace

class LaterWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSlowLinkHidesNoEarlierWrite_data()
    {
        QTest::addColumn<int>("through");
        for (const int through : {0, 2, 3})
            QTest::addRow("through %d", through) << through;
    }

    void aSlowLinkHidesNoEarlierWrite()
    {
        QFETCH(int, through);
        Shop shop(4);
        shop.cluster.network().clog(shop.address(1), shop.address(0));
        QVERIFY(shop.put(1, plain("text")));
        QVERIFY(shop.put(size_t(through), overwrite({})));
        QVERIFY(shop.put(1, setField("state", "pending", noTtl, Scope::Whole)));
        QVERIFY(shop.put(size_t(through), setField("state", "done")));
        QCOMPARE(valuesOf(shop.healed()), QByteArrayList{R"({"state":"done"})"});
    }

    void aWriteThatNeedsOneDiskStillLearnsWhatItReplaces()
    {
        Shop shop(3);
        shop.cluster.network().clog(shop.address(1), shop.address(0));
        QVERIFY(shop.put(1, setField("state", "pending", noTtl, Scope::Whole)));
        PutRequest later = setField("state", "done");
        later.options.quorum = 1;
        QVERIFY(shop.put(0, later));
        QCOMPARE(valuesOf(shop.healed()), QByteArrayList{R"({"state":"done"})"});
    }

    void aSmallReadQuorumDecidesNoWrite()
    {
        VirtualClusterConfig config;
        config.node.readQuorum = 1;
        Shop shop(config);
        shop.cluster.network().clog(shop.address(1), shop.address(0));
        QVERIFY(shop.put(1, plain("text")));
        std::optional<QByteArrayList> found;
        shop.cluster.node(shop.walk[0])
            .requests()
            .get({.key = keyOf("k"), .options = {}, .decidesWrite = true},
                 [&found](const RequestResult<GetResponse>& read) {
                     found = valuesOf(read.value().siblings);
                 });
        shop.cluster.touched(shop.walk[0]);
        QVERIFY(shop.cluster.runUntil([&found] { return found.has_value(); }));
        QCOMPARE(found.value_or(QByteArrayList()), QByteArrayList{"text"});
        PutRequest create = plain("second");
        create.precondition = Precondition::Absent;
        QVERIFY(!shop.put(0, create));
    }

    void aSlowNodeThatStandsInForNobodyDelaysNoWrite()
    {
        Shop shop(5);
        shop.cluster.crash(shop.walk[2]);
        QVERIFY(shop.reaches(0, 4));
        shop.cluster.network().clog(shop.address(4), shop.address(0));
        const MonoTime began = shop.cluster.queue().now();
        QVERIFY(shop.put(0, overwrite("text")));
        QVERIFY(shop.cluster.queue().now() - began < 200ms);
    }

    void aValueMadeAfterADeleteHasNoOldTtl()
    {
        Shop shop(3);
        const auto first = shop.put(0, setField("a", "1", 10s));
        QVERIFY(first);
        shop.cluster.runFor(100ms);
        shop.cluster.network().clog(shop.address(1), shop.address(0));
        QVERIFY(shop.put(1, plain({}, first->siblings.context())));
        QVERIFY(shop.put(0, setField("b", "2")));
        QCOMPARE(valuesOf(shop.healed()), QByteArrayList{R"({"b":"2"})"});
    }

    void aRefillingCoordinatorUsesTheOnlyCompleteAnswer()
    {
        Shop shop(3);
        const auto first = shop.put(1, setField("state", "pending", 1h));
        QVERIFY(first);
        for (int other = 0; other < 100; ++other) // the refill copies these first
            QVERIFY(shop.cluster.put(0, QByteArray::number(other), QByteArray(1000, 'x')));
        shop.cluster.crash(shop.walk[2]);
        shop.cluster.loseStore(shop.walk[0]);
        shop.cluster.configOf(shop.walk[0]).join = {shop.address(1)};
        shop.cluster.start(shop.walk[0]);
        QVERIFY(shop.cluster.runUntil([&] { return shop.cluster.node(shop.walk[0]).status().isServing(); }));
        QVERIFY(shop.cluster.node(shop.walk[0]).ownCopies().ownCopy(keyOf("k"))->isEmpty());
        QVERIFY(shop.put(0, setField("state", "done")));
        const SiblingSet last = shop.healed();
        QCOMPARE(valuesOf(last), QByteArrayList{R"({"state":"done"})"});
        QCOMPARE(expiryIn(last), expiryIn(first->siblings));
    }

    void aReadThatDecidesAWriteWaitsForTheSlowPrimary()
    {
        Shop shop(4);
        QVERIFY(shop.put(1, overwrite("first")));
        shop.cluster.runFor(100ms);
        shop.cluster.network().clog(shop.address(1), shop.address(0));
        shop.cluster.network().clog(shop.address(2), shop.address(0));
        QVERIFY(shop.put(1, plain("second")));
        shop.cluster.crash(shop.walk[2]);
        QVERIFY(shop.reaches(0, 3));
        QCOMPARE(valuesOf(shop.cluster.get(shop.walk[0], "k")->siblings), QByteArrayList{"first"});
        QByteArrayList found;
        shop.cluster.node(shop.walk[0])
            .requests()
            .get({.key = keyOf("k"), .options = {}, .decidesWrite = true},
                 [&found](const RequestResult<GetResponse>& read) {
                     found = valuesOf(read.value().siblings);
                 });
        shop.cluster.touched(shop.walk[0]);
        shop.cluster.runFor(200ms);
        shop.healed();
        QCOMPARE(found, (QByteArrayList{"first", "second"}));
    }

    void aPrimaryThatReturnsDuringTheReadIsAsked()
    {
        Shop shop(4);
        shop.cluster.crash(shop.walk[0]);
        PutRequest first = overwrite("first");
        first.options.sloppy = false;
        QVERIFY(shop.reaches(1, 3) && shop.put(1, first));
        shop.cluster.crash(shop.walk[1]);
        shop.cluster.crash(shop.walk[2]);
        shop.cluster.start(shop.walk[0]);
        shop.cluster.runFor(10s);
        shop.cluster.network().clog(shop.address(3), shop.address(0)); // the read waits for this fallback
        shop.cluster.start(shop.walk[1]);
        shop.cluster.network().tamper([&shop](int, int, QByteArray&) {
            if (std::ranges::count_if(shop.cluster.node(shop.walk[0]).status().reach(), &MemberReach::isUp) ==
                3)
                shop.cluster.network().unclog(shop.address(3), shop.address(0));
        });
        QVERIFY(shop.put(0, overwrite("last")));
        shop.cluster.network().tamper({});
        QCOMPARE(valuesOf(shop.healed()), QByteArrayList{"last"});
    }

    void oneFullDiskStopsNoConditionalDelete()
    {
        Shop shop(3);
        shop.cluster.disk(shop.walk[0]).becomeReadOnly(QStringLiteral("The disk is full."));
        shop.cluster.runFor(10s);
        for (const char* id : {"", "goes to the full primary"}) {
            QVERIFY(shop.put(1, overwrite("text")));
            PutRequest remove = plain({});
            remove.precondition = Precondition::Present;
            remove.idempotencyId = id;
            QVERIFY(shop.put(1, remove));
            QVERIFY(!shop.healed().hasValue());
        }
    }

    void conditionsMeetAtOneNodeBesideAFullDisk()
    {
        Shop shop(3);
        shop.cluster.disk(shop.walk[0]).becomeReadOnly(QStringLiteral("The disk is full."));
        shop.cluster.runFor(10s);
        for (Duration lead = 0us; lead < 5ms; lead += 250us) {
            const VersionVector context = shop.put(1, overwrite("text")).value().siblings.context();
            int acknowledged = 0;
            for (const size_t through : {1U, 2U}) {
                PutRequest write = plain(through == 1 ? SiblingSet::Content("next") : std::nullopt, context);
                write.precondition = Precondition::Unchanged;
                write.idempotencyId = QByteArray::number(lead.count() + qint64(through));
                shop.cluster.node(shop.walk[through])
                    .requests()
                    .put(write, [&acknowledged](const auto& result) { acknowledged += result ? 1 : 0; });
                shop.cluster.touched(shop.walk[through]);
                shop.cluster.runFor(lead);
            }
            shop.cluster.runFor(1s);
            QCOMPARE(acknowledged, 1);
        }
    }

    void updatesThroughAFallbackKeepTheExpiry()
    {
        Shop shop(5);
        const auto first = shop.put(0, setField("a", "1", 100s));
        QVERIFY(first && shop.cutOffFallbacks());
        PutRequest conditional = setField("c", "3");
        conditional.precondition = Precondition::Present;
        QVERIFY(shop.put(3, setField("b", "2")) && shop.put(4, conditional));
        const SiblingSet merged = shop.healed();
        QCOMPARE(valuesOf(merged), QByteArrayList{R"({"a":"1","b":"2","c":"3"})"});
        QCOMPARE(expiryIn(merged), expiryIn(first->siblings));
        shop.cluster.runFor(40s);
        QVERIFY(!shop.healed().hasValue());
        shop.cluster.runFor(60s);
        QCOMPARE(
            shop.cluster.node(shop.walk[0]).ownCopies().ownCopy(keyOf("k"))->allSiblings().at(0).tombstone,
            true);
        QCOMPARE(shop.healed().versionCount(), 1U);
    }

    void anUpdateAfterTheExpiryMakesANewValue()
    {
        Shop shop(5);
        QVERIFY(shop.put(0, setField("a", "1", 5s)));
        shop.cluster.runFor(100ms);       // so no fallback gets a hint of it
        shop.cluster.crash(shop.walk[2]); // so the expired value stays on the disks
        QVERIFY(shop.cutOffFallbacks());
        shop.cluster.runFor(5s);
        QVERIFY(shop.put(3, setField("b", "2")));
        shop.cluster.network().healAll();
        shop.cluster.runFor(30s);
        QCOMPARE(valuesOf(shop.healed()), QByteArrayList{R"({"b":"2"})"});
    }

    void aWriteThatAPrimaryForwardsNeedsNoFurtherRoundTrip()
    {
        int questions = 0;
        Shop shop(3);
        shop.cluster.network().watch([&questions](int, int, auto, QByteArrayView bytes, MonoTime) {
            const wire::Message message = wire::decode(bytes).value();
            if (std::holds_alternative<wire::ReadRequest>(message) ||
                std::holds_alternative<wire::ReadBatchRequest>(message))
                ++questions;
        });
        for (const size_t through : {1U, 2U, 1U})
            QVERIFY(shop.put(through, setField("a", "1")));
        QCOMPARE(questions, 0);
    }
};

QTEST_GUILESS_MAIN(LaterWritesTest)
#include "later_writes_test.moc"
