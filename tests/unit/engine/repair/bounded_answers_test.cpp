// SPDX-License-Identifier: GPL-3.0-or-later
// Answers to peers are bounded in size, and everything arrives in several pieces.
#include "nodecore/engine/node/change_planner.h"
#include "nodecore/engine/repair/slot_listing.h"
#include "nodecore/engine/request/local_listing.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

#include <ctime>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr qsizetype pieceBytes = 512 * 1024;

// Stores an object in any slot; a listing does not check that the key belongs there.
void put(MemoryStore& store, Slot slot, const QByteArray& key, qsizetype bytes)
{
    WriteBatch batch;
    batch.putObject(slot, keyOf(key), QByteArray(bytes, 'v'), true);
    store.write(std::move(batch), [](const Result<void>&) {});
}

qsizetype bytesIn(const wire::SlotsReply& reply)
{
    qsizetype bytes = 0;
    for (const wire::SlotsReply::Item& item : reply.items)
        bytes += item.key.bytes().size() + item.set.size();
    return bytes;
}

wire::SlotsRequest requestFor(const std::vector<ObjectCursor>& places, bool wantsObjects,
                              quint16 enough = 1000)
{
    wire::SlotsRequest request{wire::RequestId::received(1, 1), 0, 0, enough, {}};
    for (const ObjectCursor& place : places)
        request.slots.push_back({place.slot, wantsObjects, place.after});
    return request;
}

VirtualClusterConfig twoNodes()
{
    VirtualClusterConfig config;
    config.nodes = 2;
    config.node.replicas = 2;
    config.node.readQuorum = 1;
    config.node.writeQuorum = 1;
    return config;
}

// Records the size of the largest message.
class Largest {
public:
    explicit Largest(VirtualCluster& cluster)
    {
        cluster.network().watch([this](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            bytes = std::max(bytes, message.size());
        });
    }
    qsizetype bytes = 0;
};

bool holdTheSame(VirtualCluster& cluster)
{
    return cluster.store(0).totals() == cluster.store(1).totals();
}

} // namespace

class BoundedAnswersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void listingContinuesWithinASlot();
    void boundsListingsWithObjects();
    void boundsListingsWithLongKeys();
    void boundsBytesReadForOneListing();
    void boundsRepliesToSmallSets();
    void splitsLargeSetsIntoSeveralMessages();
    void mergesHintsForLargeSetsInSeveralSteps();
    void boundsPagesOfLongKeys();
    void boundsListingsOfLargeHints();
    void countingManyLongRangesIsFast();
};

void BoundedAnswersTest::listingContinuesWithinASlot()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    for (int k = 0; k < 5000; ++k)
        put(store, Slot{7}, "k" + QByteArray::number(k), 10);
    put(store, Slot{8}, "last", 10);
    std::vector<ObjectCursor> places{{Slot{3}, {}}, {Slot{7}, {}}, {Slot{8}, {}}};
    QSet<QByteArray> listed;
    int replies = 0;
    while (!places.empty()) {
        const wire::SlotsRequest request = requestFor(places, false);
        const wire::SlotsReply reply = listSlots(store, request, pieceBytes);
        QVERIFY(!reply.items.empty() && reply.items.size() <= 1000);
        for (const wire::SlotsReply::Item& item : reply.items)
            listed.insert(item.key.bytes());
        places = slotsAfter(request, listedUpTo(request, reply));
        QVERIFY(++replies < 10);
    }
    QCOMPARE(listed.size(), 5001);
}

void BoundedAnswersTest::boundsListingsWithObjects()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    constexpr qsizetype large = 300 * 1024;
    for (quint16 slot = 0; slot < 50; ++slot)
        put(store, Slot{slot}, "k" + QByteArray::number(slot), large);
    std::vector<ObjectCursor> places;
    for (quint16 slot = 0; slot < 50; ++slot)
        places.push_back({Slot{slot}, std::nullopt});
    size_t listed = 0;
    while (!places.empty()) {
        const wire::SlotsRequest request = requestFor(places, true);
        const wire::SlotsReply reply = listSlots(store, request, pieceBytes);
        QVERIFY(bytesIn(reply) < pieceBytes + large);
        listed += reply.items.size();
        places = slotsAfter(request, listedUpTo(request, reply));
    }
    QCOMPARE(listed, size_t(50));
}

void BoundedAnswersTest::boundsListingsWithLongKeys()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    for (int k = 0; k < 500; ++k)
        put(store, Slot{7}, QByteArray::number(10'000 + k) + QByteArray(4000, 'k'), 1);
    const wire::SlotsReply reply = listSlots(store, requestFor({{Slot{7}, std::nullopt}}, false), pieceBytes);
    QVERIFY(bytesIn(reply) < pieceBytes + 4096);
    QVERIFY(reply.complete == 0 && reply.upTo);
}

void BoundedAnswersTest::boundsBytesReadForOneListing()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    std::vector<ObjectCursor> places;
    for (quint16 slot = 0; slot < 50; ++slot) {
        put(store, Slot{slot}, "k" + QByteArray::number(slot), 1024 * 1024);
        places.push_back({Slot{slot}, std::nullopt});
    }
    size_t listed = 0;
    while (!places.empty()) {
        const wire::SlotsRequest request = requestFor(places, false);
        const wire::SlotsReply reply = listSlots(store, request, pieceBytes);
        QVERIFY(!reply.items.empty() && reply.items.size() <= 10);
        listed += reply.items.size();
        places = slotsAfter(request, listedUpTo(request, reply));
    }
    QCOMPARE(listed, size_t(50));
}

// The asking node holds a small old version of each key; the other node holds a large new one.
void BoundedAnswersTest::boundsRepliesToSmallSets()
{
    VirtualCluster cluster(twoNodes());
    QVERIFY(cluster.startAll());
    constexpr int keys = 60;
    std::vector<VersionVector> contexts;
    for (int k = 0; k < keys; ++k) {
        const auto put = cluster.put(0, "k" + QByteArray::number(k), "x", {}, {.quorum = 2});
        QVERIFY(put);
        contexts.push_back(put->siblings.context());
    }
    cluster.crash(1);
    cluster.runFor(5s);
    const QByteArray large(400 * 1024, 'y');
    for (int k = 0; k < keys; ++k)
        QVERIFY(cluster.put(0, "k" + QByteArray::number(k), large, contexts[size_t(k)], {.sloppy = false}));
    Largest largest(cluster);
    cluster.start(1);
    QVERIFY(cluster.runUntil([&] { return holdTheSame(cluster); }, 60s));
    QVERIFY2(largest.bytes < pieceBytes + large.size() + 10'000, qPrintable(QString::number(largest.bytes)));
}

void BoundedAnswersTest::splitsLargeSetsIntoSeveralMessages()
{
    VirtualCluster cluster(twoNodes());
    QVERIFY(cluster.startAll());
    cluster.network().cut(cluster.address(0), cluster.address(1));
    cluster.network().cut(cluster.address(1), cluster.address(0));
    cluster.runFor(5s);
    const QByteArray large(400 * 1024, 'y');
    for (int k = 0; k < 60; ++k)
        QVERIFY(cluster.put(k % 2, "k" + QByteArray::number(k / 2), large, {}, {.sloppy = false}));
    Largest largest(cluster);
    cluster.network().healAll();
    QVERIFY(cluster.runUntil([&] { return holdTheSame(cluster); }, 60s));
    QCOMPARE(cluster.store(0).totals().objects, quint64(30));
    QVERIFY2(largest.bytes < pieceBytes + 2 * large.size() + 10'000,
             qPrintable(QString::number(largest.bytes)));
}

// The owner holds large sets for the keys of the hints.
void BoundedAnswersTest::mergesHintsForLargeSetsInSeveralSteps()
{
    MemoryStore store;
    HintStore hints(store);
    EventQueue queue;
    VirtualClock clock(queue);
    Replica replica(store, hints, clock, Partitioner::Md5);
    std::vector<ReceivedSet> large;
    std::vector<ReceivedSet> small;
    for (int k = 0; k < 40; ++k) {
        SiblingSet set;
        const Key key = keyOf(QByteArray::number(k));
        set.write(key, {}, QByteArray(400 * 1024, 'v'), ActorId{5}, WallTime{1});
        large.push_back({key, set.encoded()});
        SiblingSet other;
        other.write(key, {}, QByteArray("v"), ActorId{6}, WallTime{1});
        small.push_back({key, other.encoded()});
    }
    for (const ReceivedSet& one : large) {
        replica.merger().merge(one.key, one.set, [](const Result<void>&) {});
        store.commitPending();
    }
    int calls = 0;
    while (!small.empty()) {
        size_t complete = 0;
        replica.merger().mergeAll(small,
                                  [&](const Result<MergedSets>& merged) { complete = merged->complete; });
        store.commitPending();
        QVERIFY(complete > 0 && complete < 20);
        small.erase(small.begin(), small.begin() + ptrdiff_t(complete));
        ++calls;
    }
    QVERIFY(calls >= 3);
}

void BoundedAnswersTest::boundsPagesOfLongKeys()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    for (int k = 0; k < 500; ++k)
        put(store, Slot{7}, QByteArray::number(10'000 + k) + QByteArray(4000, 'k'), 1);
    HintStore hints(store);
    EventQueue queue;
    const VirtualClock clock(queue);
    const Replica replica(store, hints, clock, Partitioner::Md5);
    wire::KeysRequest request;
    request.id = wire::RequestId::received(1, 1);
    request.last = lastSlot;
    request.limit = 1000;
    size_t listed = 0;
    bool more = true;
    while (more) {
        const wire::KeysReply reply = listKeys(store, replica, hints, request);
        QVERIFY(wire::encode(reply).size() < pieceBytes);
        listed += reply.items.size();
        more = reply.more;
        request.slot = reply.nextSlot;
        request.after = reply.nextAfter;
    }
    QCOMPARE(listed, size_t(500));
}

void BoundedAnswersTest::boundsListingsOfLargeHints()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    HintStore hints(store);
    EventQueue queue;
    const VirtualClock clock(queue);
    Replica replica(store, hints, clock, Partitioner::Md5);
    replica.minter().setActor(ActorId{1});
    for (int k = 0; k < 10; ++k) {
        replica.minter().mintAsHint(NodeId{2}, *Key::fromBytes(QByteArray::number(k)),
                                    {.content = QByteArray(1024 * 1024, 'v'), .context = {}}, {},
                                    [](const Result<MintedWrite>& minted) { QVERIFY(minted); });
    }
    wire::KeysRequest request;
    request.ofHints = true;
    request.last = lastSlot;
    request.limit = 1000;
    std::vector<size_t> sizes;
    for (bool more = true; more;) {
        const wire::KeysReply reply = listKeys(store, replica, hints, request);
        sizes.push_back(reply.items.size());
        more = reply.more;
        request.slot = reply.nextSlot;
        request.after = reply.nextAfter;
    }
    QCOMPARE(sizes, (std::vector<size_t>{4, 4, 2}));
}

namespace {

class Caught final : public Transport {
public:
    SendResult send(NodeId, const QByteArray& message) override
    {
        last = message;
        return SendResult::Queued;
    }
    void setPeers(const QList<QString>&) override {}
    QByteArray last;
};

} // namespace

// The largest possible request: every range covers the whole ring.
void BoundedAnswersTest::countingManyLongRangesIsFast()
{
    MemoryStore store(MemoryStore::Commit::AtOnce);
    for (quint16 slot = 0; slot < 100; ++slot)
        put(store, Slot{slot}, QByteArray::number(slot), 1000);
    EventQueue queue;
    VirtualClock clock(queue);
    Timers timers;
    Caught transport;
    SeededRandom random(1);
    wire::RequestIds ids(random);
    ImmediateWorker worker;
    ChangePlanner planner({clock, timers, transport, store, ids, worker}, NodeId{1});
    const wire::CountsRequest request{
        wire::RequestId::received(1, 1),
        std::vector(wire::maxCountedRanges, wire::CountsRequest::Range{Slot{0}, lastSlot})};
    const std::clock_t began = std::clock(); // processor time, to which a busy machine adds nothing
    planner.handle(NodeId{2}, request);
    QVERIFY(std::clock() - began < 2 * CLOCKS_PER_SEC);
    const auto reply = wire::decode(transport.last);
    QVERIFY(reply);
    QCOMPARE(std::get<wire::CountsReply>(*reply).objects.back(), quint64(100));
}

QTEST_GUILESS_MAIN(BoundedAnswersTest)
#include "bounded_answers_test.moc"
