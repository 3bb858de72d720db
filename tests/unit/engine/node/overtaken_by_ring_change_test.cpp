// SPDX-License-Identifier: GPL-3.0-or-later
// A write or a deletion of a range is under way, and the ring changes before it ends. In virtual time, and
// with N=1, so that no other replica makes up for a loss.
#include "tests/unit/engine/membership/changing_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int stayer = 0;
constexpr int leaver = 1; // owns the key whenever it is on the ring

Slot slotOfKey()
{
    return slotOf(Partitioner::Md5, keyOf("k"));
}

class Pair : public VirtualCluster {
public:
    Pair()
        : VirtualCluster(configured())
    {
        configOf(stayer).tokenSlots = {Slot{0}};
        configOf(leaver).tokenSlots = {slotOfKey()};
    }
    bool beginLeave()
    {
        const bool hasBegun = node(leaver).ringChanges().leave(Force::Yes).has_value();
        touched(leaver);
        return hasBegun;
    }
    bool endLeave()
    {
        return runUntil([this] { return node(leaver).status().state() == MemberState::Left; });
    }
    QByteArrayList valuesAtRest()
    {
        runFor(20s);
        const RequestResult<GetResponse> found = get(stayer, "k");
        return found ? valuesOf(found->siblings) : QByteArrayList{found.error().error.message.toUtf8()};
    }

private:
    static VirtualClusterConfig configured()
    {
        VirtualClusterConfig config{.nodes = 2};
        config.node.replicas = config.node.readQuorum = config.node.writeQuorum = 1;
        return config;
    }
};

} // namespace

class OvertakenByRingChangeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRangeThatReturnsWhileItIsDroppedIsCopiedAgain()
    {
        bool isDropping = false;
        Pair pair;
        pair.watchWrites([&](int node, const WriteBatch& batch) {
            isDropping |= node == stayer && !batch.objects.empty() && !batch.objects.front().bytes;
        });
        QVERIFY(pair.startAll() && pair.put(leaver, "k", "v"));
        QVERIFY(pair.beginLeave() && pair.endLeave());
        QVERIFY(pair.node(leaver).ringChanges().join({slotOfKey()}));
        pair.touched(leaver);
        QVERIFY(pair.runUntil([&] { return isDropping; }));
        pair.setCommitDelay(stayer, 5s);
        QVERIFY(pair.beginLeave() && pair.endLeave());
        QCOMPARE(pair.valuesAtRest(), QByteArrayList{"v"});
    }

    // The drop waits for a new actor, because the range has a dot of this node.
    void aRangeIsKeptIfItsOwnerLosesItsDiskBeforeTheDrop()
    {
        bool isRetiring = false;
        Pair pair;
        pair.watchWrites([&](int node, const WriteBatch& batch) {
            for (const WriteBatch::SideChange& change : batch.side)
                isRetiring |= node == stayer && change.name == actorEntryName;
        });
        QVERIFY(pair.startAll() && pair.beginLeave() && pair.endLeave() && pair.put(stayer, "k", "v"));
        isRetiring = false;
        QVERIFY(pair.node(leaver).ringChanges().join({slotOfKey()}));
        pair.touched(leaver);
        QVERIFY(pair.runUntil([&] { return isRetiring; }));
        pair.setCommitDelay(stayer, 5s);
        const auto knownActor = [&pair] {
            return pair.node(stayer).status().members().members.at(leaver).member.actor;
        };
        const ActorId before = knownActor();
        pair.loseStore(leaver);
        pair.start(leaver);
        QVERIFY(pair.runUntil([&] { return knownActor() != before; }, 4s));
        pair.crash(leaver);
        pair.runFor(20s);
        pair.start(leaver);
        QCOMPARE(pair.valuesAtRest(), QByteArrayList{"v"});
    }

    // The read of the condition takes longer than the end of the leave.
    void aNodeThatHasLeftMeanwhileAcknowledgesNoWrite()
    {
        int refused = 0;
        for (Duration after = 0ms; after < 300ms; after += 10ms) {
            Pair pair;
            QVERIFY(pair.startAll());
            pair.network().faults() = {.leastDelay = 20ms, .mostDelay = 21ms};
            QVERIFY(pair.beginLeave());
            pair.runFor(after);
            std::optional<bool> isWritten;
            pair.node(leaver).requests().put(
                {.key = keyOf("k"),
                 .content = "v",
                 .context = {},
                 .options = {},
                 .precondition = Precondition::Absent},
                [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
            pair.touched(leaver);
            QVERIFY(pair.endLeave());
            const QByteArrayList values = pair.valuesAtRest();
            QCOMPARE(isWritten, std::optional(!values.isEmpty()));
            refused += values.isEmpty() ? 1 : 0;
        }
        QVERIFY(refused > 0);
    }
};

QTEST_GUILESS_MAIN(OvertakenByRingChangeTest)
#include "overtaken_by_ring_change_test.moc"
