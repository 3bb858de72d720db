// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and listings that were asked before a change of the ring, and are answered after it. In virtual time.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::changing;
using namespace std::chrono_literals;

class AskedBeforeRingChangeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readFindsValueAtItsNewOwner();
    void readDoesNotBelieveANodeThatHasJustJoinedAgain();
    void listingHasKeysOfNodeThatHasLeft();
};

namespace {

template <class T>
QByteArray errorOf(const RequestResult<T>& result)
{
    return result ? QByteArray() : result.error().error.message.toUtf8();
}

constexpr int reader = 0;
constexpr int owner = 1; // of one range, which goes to n3 when n2 leaves

// With N=1, so that nobody else makes up for a wrong answer. What the reader sends to the owner is held back
// while the owner leaves the ring.
class Scene {
public:
    Scene()
        : cluster(configured())
    {
        const quint16 tokens[] = {10'000, 25'000, 40'000, 60'000};
        for (int i = 0; i < cluster.size(); ++i)
            cluster.configOf(i).tokenSlots = {Slot{tokens[i]}};
        while (slot().value <= tokens[reader] || slot().value > tokens[owner])
            key = keyName(++m_next);
    }
    bool begin()
    {
        if (!cluster.startAll() || !cluster.put(owner, key, "v"))
            return false;
        cluster.runFor(5s); // until the votes of the last join have moved
        cluster.network().clog(cluster.address(reader), cluster.address(owner));
        return true;
    }
    bool ownerLeaves()
    {
        const bool isLeaving = cluster.node(owner).ringChanges().leave().has_value();
        cluster.touched(owner);
        return isLeaving && cluster.runUntil([this] {
            return cluster.node(owner).status().state() == MemberState::Left &&
                   cluster.store(owner).totals().objects == 0;
        });
    }
    void deliver() { cluster.network().unclog(cluster.address(reader), cluster.address(owner)); }
    void read()
    {
        RequestOptions patient;
        patient.timeout = 60s;
        cluster.node(reader).requests().get({keyOf(key), patient},
                                            [this](const RequestResult<GetResponse>& got) { answer = got; });
        cluster.touched(reader);
    }
    Slot slot() const { return slotOf(Partitioner::Md5, keyOf(key)); }

    VirtualCluster cluster;
    QByteArray key = keyName(0);
    std::optional<RequestResult<GetResponse>> answer;

private:
    static VirtualClusterConfig configured()
    {
        VirtualClusterConfig config{.nodes = 4};
        config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
        return config;
    }
    int m_next = 0;
};

} // namespace

void AskedBeforeRingChangeTest::readFindsValueAtItsNewOwner()
{
    Scene scene;
    QVERIFY(scene.begin());
    scene.read();
    QVERIFY(scene.ownerLeaves());
    scene.deliver();
    QVERIFY(scene.cluster.runUntil([&] { return scene.answer.has_value(); }));
    QVERIFY2(*scene.answer, errorOf(*scene.answer));
    QCOMPARE(valuesOf((*scene.answer)->siblings), QByteArrayList{"v"});
}

void AskedBeforeRingChangeTest::readDoesNotBelieveANodeThatHasJustJoinedAgain()
{
    Scene scene;
    QVERIFY(scene.begin());
    scene.read();
    QVERIFY(scene.ownerLeaves());
    QVERIFY(scene.cluster.node(owner).ringChanges().join({Slot{25'000}}));
    scene.cluster.touched(owner);
    QVERIFY(scene.cluster.runUntil(
        [&] { return scene.cluster.node(owner).status().state() == MemberState::Pending; }));
    scene.deliver();
    QVERIFY(scene.cluster.runUntil([&] { return scene.answer.has_value(); }));
    if (*scene.answer) // an error is no false answer
        QCOMPARE(valuesOf((*scene.answer)->siblings), QByteArrayList{"v"});
}

void AskedBeforeRingChangeTest::listingHasKeysOfNodeThatHasLeft()
{
    Scene scene;
    QVERIFY(scene.begin());
    std::optional<RequestResult<PageOfKeys>> page;
    scene.cluster.node(reader).requests().keys(
        {{scene.slot(), std::nullopt}, {}, 10},
        [&](const RequestResult<PageOfKeys>& listed) { page = listed; });
    scene.cluster.touched(reader);
    QVERIFY(scene.ownerLeaves());
    scene.deliver();
    QVERIFY(scene.cluster.runUntil([&] { return page.has_value(); }));
    QVERIFY2(*page, errorOf(*page));
    QCOMPARE((*page)->keys, std::vector<Key>{keyOf(scene.key)});
}

QTEST_GUILESS_MAIN(AskedBeforeRingChangeTest)
#include "asked_before_ring_change_test.moc"
