// SPDX-License-Identifier: GPL-3.0-or-later
// Which answers a WriteOperation counts, and which nodes keep hints. The test delivers each message itself.
#include "nodecore/engine/request/write_operation.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr NodeId a{1};
constexpr NodeId b{2};
constexpr NodeId c{3};
constexpr NodeId joiner{4};

// With three nodes and N=3, every node is a replica of every slot.
HashRing ringOf(const std::vector<NodeId>& nodes)
{
    std::vector<RingMember> members;
    for (const NodeId node : nodes)
        members.push_back({node, {Slot{static_cast<quint16>(node.value * 1000)}}, {}, 1.0});
    return HashRing(members, 3);
}

class Peers final : public PeerDirectory {
public:
    NodeId self() const override { return a; }
    const RingView& rings() const override { return view; }
    bool isReachable(NodeId) const override { return true; }
    QString nameOf(NodeId node) const override { return QStringLiteral("n%1").arg(node.value); }
    ActorId actorOf(NodeId node) const override { return ActorId{node.value}; }

    RingView view{ringOf({a, b, c}), ringOf({a, b, c})};
};

class Sent final : public Transport {
public:
    SendResult send(NodeId to, const QByteArray&) override
    {
        nodes.append(to);
        return SendResult::Queued;
    }
    void setPeers(const QList<QString>&) override {}

    QList<NodeId> nodes;
};

// Node a coordinates the write.
class Coordinating {
public:
    explicit Coordinating(int quorum, bool sloppy = true)
        : m_replica(m_store, m_hints, m_clock, Partitioner::Md5)
        , m_operation(wire::RequestId::received(5, 1), m_ports, withQuorum(quorum, sloppy),
                      {m_clock.now(), m_clock.now() + 2s},
                      [this](RequestResult<PutResponse> result) { answer = std::move(result); })
    {
        m_replica.minter().setActor(ActorId{7});
    }
    bool starts() { return m_operation.start(); }
    void begin()
    {
        QVERIFY(m_operation.start());
        m_replica.minter().mint(request().key, {request().content},
                                [this](const Result<MintedWrite>& minted) { m_operation.minted(minted); });
    }
    void mintIsDurable() { m_store.commitPending(); }
    void replied(NodeId from) { QVERIFY(takes(from, request().key)); }
    // True if the operation accepts a reply about this key.
    bool takes(NodeId from, const Key& key)
    {
        const wire::ReplyTo to{wire::RequestId::received(5, 1), wire::subjectOf(key)};
        return m_operation.replied(from, wire::WriteReply{to, {}});
    }
    void refused(NodeId from, ErrorCode code)
    {
        const wire::ReplyTo to{wire::RequestId::received(5, 1), wire::subjectOf(request().key)};
        QVERIFY(m_operation.replied(from, wire::WriteReply{to, Error{code, QStringLiteral("why")}}));
    }
    bool isAcknowledged() const { return answer && *answer; }
    bool mayExist() const { return answer && !*answer && answer->error().mayExist; }
    MemoryStore& store() { return m_store; }
    // With four nodes: the one that is not a primary of the key. Requires that the coordinator is a primary.
    NodeId fallback() const { return walk()[3]; }
    std::vector<NodeId> otherPrimaries() const
    {
        std::vector<NodeId> primaries = walk();
        primaries.resize(3);
        std::erase(primaries, a);
        return primaries;
    }
    quint64 hintsFor(NodeId owner) const
    {
        const auto owed = m_hints.owed().find(owner);
        return owed == m_hints.owed().end() ? 0 : owed->second.hints;
    }

    Peers peers;
    Sent sent;
    std::optional<RequestResult<PutResponse>> answer;

private:
    std::vector<NodeId> walk() const { return peers.ring().walk(m_replica.slot(request().key)); }
    static PutRequest withQuorum(int quorum, bool sloppy)
    {
        PutRequest write = request();
        write.options.quorum = quorum;
        write.options.sloppy = sloppy;
        return write;
    }
    static PutRequest request() { return {*Key::fromBytes("cart"), QByteArray("milk"), {}, {}, {}}; }

    EventQueue m_queue;
    VirtualClock m_clock{m_queue};
    MemoryStore m_store;
    HintStore m_hints{m_store};
    Replica m_replica;
    TraceLog m_traces{0};
    OperationPorts m_ports{m_clock, sent, m_replica, m_hints, peers, m_traces};
    WriteOperation m_operation;
};

} // namespace

class WriteOperationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void succeedsAfterWAcknowledgements();
    void needsQuorumInNextRingWhenAJoinBegins();
    void ignoresAnswersOfFormerReplicas();
    void countsReplicasOfBothRings();
    void fallbackKeepsHintForRefusingPrimary();
    void coordinatorKeepsHintWithoutFallback();
    void keepsNoHintAfterLeavingTheRing();
    void nextFallbackReplacesRefusingFallback();
    void noFallbackForNodeThatIsNoReplicaInItsOwnRing();
    void aStrictWriteIsNotTakenByANodeThatHasLeftTheRing();
    void aSloppyWriteIsTakenOnlyByANodeOnTheRing();
    void writeRefusedByFullDiskDoesNotExist();
    void writeWithFailedSyncMayExist();
    void ignoresReplyFromNodeThatWasNotAsked();
    void ignoresReplyAboutAnotherKey();
};

void WriteOperationTest::succeedsAfterWAcknowledgements()
{
    Coordinating write(2);
    write.begin();
    QVERIFY(write.sent.nodes.isEmpty()); // nothing is sent before the dot is durable
    write.mintIsDurable();
    QCOMPARE(write.sent.nodes.size(), 2);
    QVERIFY(!write.isAcknowledged());
    write.replied(c);
    QVERIFY(write.isAcknowledged());
}

void WriteOperationTest::needsQuorumInNextRingWhenAJoinBegins()
{
    Coordinating write(2);
    write.begin();
    write.mintIsDurable();
    QVERIFY(!write.sent.nodes.contains(joiner));
    write.peers.view = RingView(ringOf({a, b, c}), ringOf({a, b, joiner}));
    write.replied(c); // enough for the current ring, but not for the next one
    QVERIFY(!write.isAcknowledged());
    QVERIFY(write.sent.nodes.contains(joiner));
    write.replied(joiner);
    QVERIFY(write.isAcknowledged());
}

void WriteOperationTest::ignoresAnswersOfFormerReplicas()
{
    Coordinating write(2);
    write.begin();
    write.peers.view = RingView(ringOf({a, b, joiner}), ringOf({a, b, joiner}));
    write.mintIsDurable();
    write.replied(c);
    QVERIFY(!write.isAcknowledged());
    write.replied(b);
    QVERIFY(write.isAcknowledged());
}

void WriteOperationTest::countsReplicasOfBothRings()
{
    Coordinating write(2);
    write.begin();
    write.mintIsDurable();
    write.peers.view = RingView(ringOf({a, b, c}), ringOf({a, b, joiner}));
    write.replied(b);
    QVERIFY(write.isAcknowledged());
}

void WriteOperationTest::fallbackKeepsHintForRefusingPrimary()
{
    Coordinating write(3);
    write.peers.view = RingView(ringOf({a, b, c, joiner}), ringOf({a, b, c, joiner}));
    const NodeId fallback = write.fallback();
    const std::vector<NodeId> others = write.otherPrimaries();
    write.begin();
    write.mintIsDurable();
    QVERIFY(!write.sent.nodes.contains(fallback));
    write.replied(others[0]);
    write.refused(others[1], ErrorCode::ReadOnly);
    QVERIFY(!write.answer);
    QVERIFY(write.sent.nodes.contains(fallback));
    write.replied(fallback);
    QVERIFY(write.isAcknowledged());
}

void WriteOperationTest::coordinatorKeepsHintWithoutFallback()
{
    Coordinating write(2);
    write.begin();
    write.mintIsDurable();
    write.replied(b);
    QVERIFY(write.isAcknowledged());
    write.refused(c, ErrorCode::ReadOnly);
    write.mintIsDurable();
    QCOMPARE(write.hintsFor(c), quint64(1));
}

// The coordinator leaves the ring during the write. Nobody would accept a hint from it afterwards.
void WriteOperationTest::keepsNoHintAfterLeavingTheRing()
{
    Coordinating write(2);
    write.begin();
    write.mintIsDurable();
    write.replied(b);
    write.peers.view = RingView(ringOf({b, c}), ringOf({b, c}));
    write.refused(c, ErrorCode::ReadOnly);
    write.mintIsDurable();
    QCOMPARE(write.hintsFor(c), quint64(0));
}

void WriteOperationTest::nextFallbackReplacesRefusingFallback()
{
    Coordinating write(3);
    write.peers.view = RingView(ringOf({a, b, c, joiner}), ringOf({a, b, c, joiner}));
    const NodeId fallback = write.fallback();
    const std::vector<NodeId> others = write.otherPrimaries();
    write.begin();
    write.mintIsDurable();
    write.refused(others[0], ErrorCode::ReadOnly);
    write.refused(fallback, ErrorCode::Unavailable); // its hint store is full
    write.mintIsDurable();
    QCOMPARE(write.hintsFor(others[0]), quint64(1)); // there is no other node
    QVERIFY(!write.isAcknowledged());
}

void WriteOperationTest::noFallbackForNodeThatIsNoReplicaInItsOwnRing()
{
    Coordinating write(3);
    write.peers.view = RingView(ringOf({a, b, c, joiner}), ringOf({a, b, c, joiner}));
    const NodeId fallback = write.fallback();
    const std::vector<NodeId> others = write.otherPrimaries();
    write.begin();
    write.mintIsDurable();
    write.refused(others[0], ErrorCode::Unavailable);
    QVERIFY(!write.sent.nodes.contains(fallback));
    QVERIFY(write.mayExist());
}

void WriteOperationTest::writeRefusedByFullDiskDoesNotExist()
{
    Coordinating write(2);
    write.begin();
    write.store().becomeReadOnly(QStringLiteral("The disk is full."));
    QVERIFY(write.answer && !*write.answer);
    QCOMPARE(write.answer->error().error.code, ErrorCode::ReadOnly);
    QVERIFY(!write.mayExist());
}

void WriteOperationTest::writeWithFailedSyncMayExist()
{
    Coordinating write(2);
    write.begin();
    write.store().fail(QStringLiteral("A sync failed."));
    QVERIFY(write.mayExist());
    QVERIFY(write.answer->error().error.message.contains(QStringLiteral("read the key")));
}

void WriteOperationTest::ignoresReplyFromNodeThatWasNotAsked()
{
    Coordinating write(2);
    write.begin();
    QVERIFY(!write.takes(c, *Key::fromBytes("cart"))); // the dot is not durable: nothing was sent
    write.mintIsDurable();
    QVERIFY(!write.takes(joiner, *Key::fromBytes("cart")));
    QVERIFY(!write.isAcknowledged());
}

void WriteOperationTest::ignoresReplyAboutAnotherKey()
{
    Coordinating write(2);
    write.begin();
    write.mintIsDurable();
    QVERIFY(!write.takes(b, *Key::fromBytes("basket")));
    QVERIFY(!write.isAcknowledged());
    write.replied(b);
    QVERIFY(write.isAcknowledged());
}

// The ring may change after another node has chosen this one.
void WriteOperationTest::aStrictWriteIsNotTakenByANodeThatHasLeftTheRing()
{
    const RingView without(ringOf({b, c, joiner}), ringOf({b, c, joiner}));
    Coordinating strict(1, false);
    strict.peers.view = without;
    QVERIFY(!strict.starts());
    QVERIFY(strict.answer && !*strict.answer && !strict.mayExist());
}

void WriteOperationTest::aSloppyWriteIsTakenOnlyByANodeOnTheRing()
{
    Coordinating left(1);
    left.peers.view = RingView(ringOf({b, c, joiner}), ringOf({b, c, joiner}));
    QVERIFY(!left.starts());
    QVERIFY(left.answer && !*left.answer && !left.mayExist());
    const HashRing behindOthers = ringOf({a, NodeId{63}, NodeId{64}, NodeId{65}});
    for (const bool isSloppy : {false, true}) {
        Coordinating write(1, isSloppy);
        write.peers.view = RingView(behindOthers, behindOthers);
        QCOMPARE(write.starts(), isSloppy);
    }
}

QTEST_GUILESS_MAIN(WriteOperationTest)
#include "write_operation_test.moc"
