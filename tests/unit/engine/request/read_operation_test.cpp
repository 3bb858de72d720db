// SPDX-License-Identifier: GPL-3.0-or-later
// What a ReadOperation needs before it reports a key as absent. The test delivers each message itself.
#include "nodecore/engine/request/read_operation.h"
#include "nodecore/engine/request/shortage.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QtTest>

#include <set>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr NodeId coordinator{9}; // holds nothing of the key
constexpr NodeId a{1};
constexpr NodeId b{2};
constexpr NodeId c{3};
constexpr NodeId d{4};
constexpr NodeId e{5};

// The nodes in the order of the key's preference list; the first three are its primaries.
HashRing ringOf(const std::vector<NodeId>& nodes)
{
    std::vector<RingMember> members;
    quint16 token = slotOf(Partitioner::Md5, *Key::fromBytes("cart")).value;
    for (const NodeId node : nodes)
        members.push_back({node, {Slot{token += 10}}, {}, 1.0});
    return HashRing(members, 3);
}

class Peers final : public PeerDirectory {
public:
    NodeId self() const override { return coordinator; }
    const RingView& rings() const override { return view; }
    bool isReachable(NodeId node) const override { return !away.contains(node); }
    QString nameOf(NodeId node) const override { return QStringLiteral("n%1").arg(node.value); }
    ActorId actorOf(NodeId node) const override { return ActorId{node.value}; }

    RingView view{ringOf({a, b, c, d, e, coordinator}), ringOf({a, b, c, d, e, coordinator})};
    std::set<NodeId> away;
};

class Sent final : public Transport {
public:
    SendResult send(NodeId to, const QByteArray&) override
    {
        nodes.insert(to);
        return SendResult::Queued;
    }
    void setPeers(const QList<QString>&) override {}

    std::set<NodeId> nodes;
};

QByteArray oneValue()
{
    SiblingSet set;
    set.write(*Key::fromBytes("cart"), {}, QByteArray("milk"), ActorId{7}, WallTime{1000});
    return set.encoded();
}

QByteArray oneTombstone()
{
    SiblingSet set;
    set.write(*Key::fromBytes("cart"), {}, std::nullopt, ActorId{7}, WallTime{1000});
    return set.encoded();
}

class Reading {
public:
    explicit Reading(std::set<NodeId> away, int primaryQuorum = 0)
        : m_replica(m_store, m_hints, m_clock, Partitioner::Md5)
        , m_operation(wire::RequestId::received(5, 1), m_ports, {key(), {.primaryQuorum = primaryQuorum}, {}},
                      {m_clock.now(), m_clock.now() + 2s}, m_ranking,
                      [this](RequestResult<GetResponse> result) { answer = std::move(result); })
    {
        peers.away = std::move(away);
    }
    void begin() { m_operation.start(); }
    void askEveryone() { m_operation.hedge(); }
    void replied(NodeId from, const QByteArray& set)
    {
        const wire::ReplyTo to{wire::RequestId::received(5, 1), wire::subjectOf(key())};
        QVERIFY(m_operation.replied(from, wire::ReadReply{to, std::nullopt, set}));
    }
    void linkLost(NodeId node) { m_operation.linkLost(node); }
    void deadlineReached() { m_operation.deadlineReached(); }
    bool saysAbsent() const { return answer && *answer && !(*answer)->siblings.hasValue(); }
    bool saysQuorumNotMet() const
    {
        return answer && !*answer && answer->error().error.code == ErrorCode::QuorumNotMet;
    }
    QString message() const { return answer && !*answer ? answer->error().error.message : QString(); }

    Peers peers;
    Sent sent;
    std::optional<RequestResult<GetResponse>> answer;

private:
    static Key key() { return *Key::fromBytes("cart"); }

    EventQueue m_queue;
    VirtualClock m_clock{m_queue};
    MemoryStore m_store;
    HintStore m_hints{m_store};
    Replica m_replica;
    TraceLog m_traces{0};
    OperationPorts m_ports{m_clock, sent, m_replica, m_hints, peers, m_traces};
    ReplicaRanking m_ranking;
    ReadOperation m_operation;
};

} // namespace

class ReadOperationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void rEmptyPrimariesProveAbsence();
    void emptyFallbackDoesNotProveAbsence();
    void returnsValueHeldByFallback();
    void findsValueHeldOnlyByFallback();
    void reportsAbsenceAtDeadlineIfOnlyFallbackIsMissing();
    void failsAtDeadlineWithTooFewPrimaries();
    void failsWithoutProofOfAbsenceAndNamesMissingNodes();
    void aFailureNamesWhatWasMissing();
    void aFailureNeverCountsEnoughAnswers();
    void asksAllCandidatesBeforeFailing();
    void tombstoneOnFallbackDoesNotProveAbsence();
    void absenceNeedsPrimariesOfBothRings();
    void repairsStaleReplicaUnlessRingHasChanged_data();
    void repairsStaleReplicaUnlessRingHasChanged();
};

void ReadOperationTest::rEmptyPrimariesProveAbsence()
{
    Reading read({});
    read.begin();
    for (const NodeId node : std::set<NodeId>(read.sent.nodes))
        read.replied(node, {});
    QVERIFY(read.saysAbsent());

    Reading oneAway({c});
    oneAway.begin();
    QCOMPARE(oneAway.sent.nodes, (std::set<NodeId>{a, b}));
    oneAway.replied(a, {});
    oneAway.replied(b, {});
    QVERIFY(!oneAway.answer); // the fallback for c may hold a value
    QVERIFY(oneAway.sent.nodes.contains(d));
    oneAway.linkLost(d);
    QVERIFY(oneAway.saysAbsent());
}

void ReadOperationTest::emptyFallbackDoesNotProveAbsence()
{
    Reading read({c});
    read.begin();
    read.askEveryone(); // b is slow
    QCOMPARE(read.sent.nodes, (std::set<NodeId>{a, b, d}));
    read.replied(a, {});
    read.replied(d, {});
    QVERIFY(!read.answer);
    read.replied(b, {});
    QVERIFY(read.saysAbsent());
}

void ReadOperationTest::returnsValueHeldByFallback()
{
    Reading read({b, c});
    read.begin();
    read.replied(a, {});
    read.replied(d, oneValue());
    QVERIFY(read.answer && *read.answer);
    QVERIFY((*read.answer)->siblings.hasValue());
}

void ReadOperationTest::findsValueHeldOnlyByFallback()
{
    Reading read({c});
    read.begin();
    read.replied(a, {});
    read.replied(b, {});
    read.replied(d, oneValue());
    QVERIFY(read.answer && *read.answer);
    QVERIFY((*read.answer)->siblings.hasValue());
}

void ReadOperationTest::reportsAbsenceAtDeadlineIfOnlyFallbackIsMissing()
{
    Reading read({c});
    read.begin();
    read.replied(a, {});
    read.replied(b, {});
    read.deadlineReached();
    QVERIFY(read.saysAbsent());
}

// R=2 is met, PR=3 is not: the missing primary may hold a newer version.
void ReadOperationTest::failsAtDeadlineWithTooFewPrimaries()
{
    constexpr int all = 3;
    Reading read({}, all);
    read.begin();
    read.replied(a, oneValue());
    read.replied(b, oneValue());
    QVERIFY(!read.answer);
    read.deadlineReached();
    QVERIFY(read.answer && !*read.answer);
}

void ReadOperationTest::failsWithoutProofOfAbsenceAndNamesMissingNodes()
{
    Reading read({b, c});
    read.begin();
    for (const NodeId node : {a, d, e})
        read.replied(node, {});
    QVERIFY(read.saysQuorumNotMet());
    const RequestFailure& failure = read.answer->error();
    QCOMPARE(failure.quorum.missing.size(), size_t(2));
    QVERIFY(failure.error.message.contains(QStringLiteral("n2 is unreachable")));
    QVERIFY(failure.error.message.contains(QStringLiteral("n3 is unreachable")));
}

void ReadOperationTest::aFailureNamesWhatWasMissing()
{
    Reading unproven({a, b, c, coordinator});
    unproven.begin();
    unproven.replied(d, {});
    unproven.replied(e, {});
    QVERIFY2(unproven.message().contains(
                 u"2 of 3 primaries had to answer; 0 did. The fallbacks n4, n5 answered, but do not count."),
             qPrintable(unproven.message()));
    QCOMPARE(shortageIn(unproven.message()), Shortage::Proof);

    Reading late({c});
    late.begin();
    late.askEveryone();
    late.replied(a, {});
    late.replied(d, {});
    late.deadlineReached();
    QVERIFY2(late.message().contains(u"2 of 3 primaries had to answer; 1 did (n1)."),
             qPrintable(late.message()));
    QVERIFY(late.message().endsWith(u"n2 did not answer in time."));

    Reading allPrimaries({}, 3);
    allPrimaries.begin();
    allPrimaries.replied(a, oneValue());
    allPrimaries.replied(b, oneValue());
    allPrimaries.linkLost(c);
    QCOMPARE(allPrimaries.message(),
             QStringLiteral("The quorum was not met: the request asks for more primaries. Of 3, 2 answered "
                            "(n1, n2). n3 is unreachable."));
    QCOMPARE(shortageIn(allPrimaries.message()), Shortage::Primaries);

    Reading silent({});
    silent.begin();
    silent.deadlineReached();
    QCOMPARE(shortageIn(silent.message()), Shortage::Replicas);
    QCOMPARE(shortageIn(describeFailed(Precondition::Absent)), Shortage::None);
}

// Tries each fate of three primaries and a fallback, with each quorum.
void ReadOperationTest::aFailureNeverCountsEnoughAnswers()
{
    const Peers peers;
    const QRegularExpression numbers(QStringLiteral(R"((\d) of 3 \w+ had to answer; (\d) did)"));
    for (int each = 0; each < 16 * 3 * 4; ++each) {
        QuorumTally tally(1 + each / 16 % 3, each / 48);
        for (const NodeId primary : {a, b, c})
            tally.addCandidate(primary, ReplicaRole::Primary);
        tally.addFallbackFor(d, c);
        for (const NodeId node : {a, b, c, d}) {
            tally.markAsked(node);
            if ((each >> (node.value - 1)) % 2 == 1)
                tally.markAnswered(node, {});
        }
        const QString message = deadlinePassed(tally, 3, peers, RequestEffect::MayBeWritten).error.message;
        const QRegularExpressionMatch said = numbers.match(message);
        QVERIFY2(!said.hasMatch() || said.captured(2) < said.captured(1), qPrintable(message));
        QVERIFY2(shortageIn(message) != Shortage::None, qPrintable(message));
    }
}

void ReadOperationTest::asksAllCandidatesBeforeFailing()
{
    Reading read({b, c});
    read.begin();
    QCOMPARE(read.sent.nodes, (std::set<NodeId>{a, d}));
    read.replied(a, {});
    read.replied(d, {});
    QVERIFY(!read.answer);
    QVERIFY(read.sent.nodes.contains(e));
    read.replied(e, oneValue());
    QVERIFY((*read.answer)->siblings.hasValue());
}

void ReadOperationTest::tombstoneOnFallbackDoesNotProveAbsence()
{
    Reading read({b, c});
    read.begin();
    read.replied(a, {});
    read.replied(d, oneTombstone());
    read.linkLost(e);
    QVERIFY(read.saysQuorumNotMet());
}

void ReadOperationTest::absenceNeedsPrimariesOfBothRings()
{
    Reading read({});
    read.peers.view = RingView(ringOf({a, b, c, d, e, coordinator}), ringOf({d, e, c, a, b, coordinator}));
    read.begin();
    read.askEveryone();
    read.replied(a, {});
    read.replied(b, {});
    QVERIFY(!read.answer); // no new primary of the next ring has answered
    read.replied(d, {});
    QVERIFY(!read.answer);
    read.replied(e, {});
    QVERIFY(read.saysAbsent());
}

void ReadOperationTest::repairsStaleReplicaUnlessRingHasChanged_data()
{
    QTest::addColumn<bool>("hasChanged");
    QTest::newRow("the same ring") << false;
    QTest::newRow("another ring") << true;
}

void ReadOperationTest::repairsStaleReplicaUnlessRingHasChanged()
{
    QFETCH(bool, hasChanged);
    Reading read({});
    read.begin();
    read.askEveryone();
    read.replied(a, oneValue());
    read.replied(b, oneValue());
    QVERIFY(read.answer && *read.answer);
    if (hasChanged)
        read.peers.view = RingView(ringOf({a, b, d, e, coordinator}));
    read.sent.nodes.clear();
    read.replied(c, {});
    QCOMPARE(read.sent.nodes, hasChanged ? std::set<NodeId>{} : std::set<NodeId>{c});
}

QTEST_GUILESS_MAIN(ReadOperationTest)
#include "read_operation_test.moc"
