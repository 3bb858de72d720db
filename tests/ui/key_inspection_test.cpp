// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/session/key_probe.h"
#include "ui/widgets/inspector/placement_model.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class KeyInspectionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void beforeAnyAnswerTheRingSaysWhereAKeyBelongs();
    void eachReplicaSaysHowItStands();
    void withoutAReadTheReplicasAreComparedWithOneAnother();
    void aFallbackIsListedOnlyWhereItHoldsSomething();
    void bytesThatAreNoTextAreEscaped();
    void aValueCannotRearrangeItsCard();
    void aKeyIsReadAgainOnlyAfterItHasChanged();
    void aReplicaThatIsOnlyBehindCausesNoRead();
    void replicasThatDifferAreAllReadOnce();
    void aFailedQuorumIsNotTriedAgainWhileNothingChanges();
    void eachCopyInASplitShowsItsVersion();
    void aVersionThatTheOtherSideHasReplacedIsNoConflict();
    void aSideWithoutACopyDoesNotDiffer();
    void aDeleteOnOneSideIsAVersion();
    void aStrictKeyThatItsMajorityHasDeletedIsAbsent();
    void aBackgroundReadWithoutATraceIsNoClientsRead();
};

namespace {

const Key cart = *Key::fromBytes("cart:4711");

ClientSibling sibling(int actor, quint64 counter, const QByteArray& value = {})
{
    ClientSibling s;
    s.dot = sample::actor(actor) + QLatin1Char(':') + QString::number(counter);
    s.clock = {{sample::actor(actor), counter}};
    s.value = value;
    return s;
}

ClientPlacement::Replica replica(const QString& node, const QList<ClientSibling>& siblings)
{
    ClientPlacement::Replica r;
    r.node = node;
    r.role = ReplicaRole::Primary;
    r.reachable = true;
    r.siblings = siblings;
    return r;
}

ClientPlacement::Replica silent(const QString& node)
{
    ClientPlacement::Replica r;
    r.node = node;
    r.role = ReplicaRole::Primary;
    r.error = QStringLiteral("unreachable");
    return r;
}

QString printed(const KeyInspection& inspection)
{
    PlacementModel model;
    model.setRows(inspection.rows);
    QStringList lines;
    for (int row = 0; row < model.rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < model.columnCount(); ++column)
            cells.append(model.index(row, column).data().toString());
        lines.append(cells.join(QStringLiteral(" | ")));
    }
    return lines.join(QLatin1Char('\n'));
}

ClientValue valueOf(const QList<ClientSibling>& siblings)
{
    ClientValue value;
    value.siblings = siblings;
    return value;
}

ClientPlacement placementOf(const QList<ClientPlacement::Replica>& replicas)
{
    ClientPlacement placement;
    placement.replicas = replicas;
    return placement;
}

// n1 and n2 are on one side, and n3 is on the other.
QList<SideAnswers> splitWith(const ClientSibling& ofTwo, const ClientSibling& ofOne)
{
    return {{placementOf({replica(u"n1"_s, {ofTwo}), replica(u"n2"_s, {ofTwo}), silent(u"n3"_s)}),
             valueOf({ofTwo})},
            {placementOf({silent(u"n1"_s), silent(u"n2"_s), replica(u"n3"_s, {ofOne})}), valueOf({ofOne})}};
}

KeyInspection inspectionOf(const QList<SideAnswers>& sides)
{
    return inspectKey(cart, sample::facts(sample::snapshot()), combinedPlacement(sides), combinedValue(sides),
                      differingVersions(sides));
}

struct Probed {
    // Answers the placement that is being asked for, and asks again.
    void answerAndRefresh(const ClientPlacement& placement)
    {
        port.placements.last().answer(placement);
        probe.refresh();
    }

    FakeSource source;
    FakePort& port = source.fakePort;
    ClusterFacts facts = sample::facts(sample::snapshot());
    KeyProbe probe{source, facts};
};

} // namespace

void KeyInspectionTest::beforeAnyAnswerTheRingSaysWhereAKeyBelongs()
{
    ClusterSnapshot s = sample::snapshot(4, 16);
    const ClusterFacts facts = sample::facts(s);
    const KeyInspection inspection = inspectKey(cart, facts, std::nullopt, std::nullopt);
    QCOMPARE(inspection.key, QStringLiteral("cart:4711"));
    QCOMPARE(inspection.slot, slotOf(inspection.position));
    QCOMPARE(inspection.rows.size(), 3);
    QVERIFY(!inspection.versions);
}

void KeyInspectionTest::eachReplicaSaysHowItStands()
{
    ClusterSnapshot s = sample::snapshot(4, 16);
    s.members[3].reachable = false;
    ClientPlacement placement;
    placement.replicas = {replica(QStringLiteral("n1"), {sibling(1, 4), sibling(2, 2)}),
                          replica(QStringLiteral("n2"), {sibling(1, 4)}), replica(QStringLiteral("n3"), {}),
                          silent(QStringLiteral("n4"))};
    ClientValue value;
    value.siblings = {sibling(1, 4, "tea"), sibling(2, 2, "jam")};
    const KeyInspection inspection = inspectKey(cart, sample::facts(s), placement, value);
    QCOMPARE(printed(inspection), QStringLiteral("n1 | primary | n1:4 · n2:2 | current\n"
                                                 "n2 | primary | n1:4 | stale\n"
                                                 "n3 | primary |  | holds nothing\n"
                                                 "n4 | primary |  | down"));
    QCOMPARE(inspection.versions->size(), 2);
    QCOMPARE(inspection.versions->first().clock, QStringLiteral("n1:4"));
}

void KeyInspectionTest::withoutAReadTheReplicasAreComparedWithOneAnother()
{
    ClientPlacement placement;
    placement.replicas = {replica(QStringLiteral("n1"), {sibling(1, 4)}),
                          replica(QStringLiteral("n2"), {sibling(1, 4)}), replica(QStringLiteral("n3"), {})};
    QCOMPARE(
        printed(inspectKey(cart, sample::facts(sample::snapshot()), placement, std::nullopt)),
        QStringLiteral(
            "n1 | primary | n1:4 | current\nn2 | primary | n1:4 | current\nn3 | primary |  | holds nothing"));
    placement.replicas = {replica(QStringLiteral("n1"), {})};
    QCOMPARE(printed(inspectKey(cart, sample::facts(sample::snapshot()), placement, ClientValue())),
             QStringLiteral("n1 | primary |  | nothing written"));
}

void KeyInspectionTest::aFallbackIsListedOnlyWhereItHoldsSomething()
{
    ClientPlacement placement;
    placement.replicas = {replica(QStringLiteral("n1"), {sibling(1, 1)}), replica(QStringLiteral("n2"), {}),
                          replica(QStringLiteral("n3"), {sibling(1, 1)})};
    placement.replicas[1].role = ReplicaRole::Fallback;
    placement.replicas[2].role = ReplicaRole::Fallback;
    QCOMPARE(printed(inspectKey(cart, sample::facts(sample::snapshot()), placement, std::nullopt)),
             QStringLiteral("n1 | primary | n1:1 | current\nn3 | fallback | n1:1 | hint"));
    placement.replicas.prepend(silent(QStringLiteral("n4")));
    QCOMPARE(standingWords(inspectKey(cart, sample::facts(sample::snapshot()), placement, {}).rows.last()),
             QStringLiteral("hint for n4"));
}

void KeyInspectionTest::bytesThatAreNoTextAreEscaped()
{
    ClientValue value;
    value.siblings = {sibling(9, 1, QByteArray("\xffok\x00", 4))};
    const KeyInspection inspection =
        inspectKey(*Key::fromBytes("k\xfe"), sample::facts(sample::snapshot()), std::nullopt, value);
    QCOMPARE(inspection.key, QStringLiteral("k\\xfe"));
    QCOMPARE(inspection.versions->first().value, QStringLiteral("\\xffok\\x00"));
    QVERIFY(!inspection.versions->first().utf8);
    QCOMPARE(inspection.versions->first().name,
             QStringLiteral("n9:1").replace(QStringLiteral("n9"), QStringLiteral("a00000")));
}

void KeyInspectionTest::aValueCannotRearrangeItsCard()
{
    ClientValue value;
    value.siblings = {sibling(1, 4, QStringLiteral("pay \u202e05$\nsecond line\x1b").toUtf8())};
    const KeyInspection inspection = inspectKey(cart, sample::facts(sample::snapshot()), std::nullopt, value);
    QCOMPARE(inspection.versions->first().value, QStringLiteral("pay \\u202e05$\nsecond line\\u001b"));
}

void KeyInspectionTest::aKeyIsReadAgainOnlyAfterItHasChanged()
{
    ClientValue value;
    value.siblings.emplace_back().dot = QStringLiteral("a:1");
    ClientPlacement placement;
    placement.replicas.emplace_back().siblings = value.siblings;
    FakeSource source;
    const FakePort& port = source.fakePort;
    const ClusterFacts facts = sample::facts(sample::snapshot());
    KeyProbe probe(source, facts);
    probe.inspect(*Key::fromBytes("cart"), value);
    port.placements.last().answer(placement);
    probe.refresh();
    QCOMPARE(port.reads.size(), 0);
    placement.replicas.first().siblings->first().dot = QStringLiteral("a:2");
    port.placements.last().answer(placement);
    QCOMPARE(port.reads.size(), 1);
}

void KeyInspectionTest::aReplicaThatIsOnlyBehindCausesNoRead()
{
    Probed probed;
    probed.probe.inspect(cart, valueOf({sibling(1, 2)}));
    probed.answerAndRefresh(
        placementOf({replica(u"n1"_s, {sibling(1, 2)}), replica(u"n2"_s, {sibling(1, 1)})}));
    QCOMPARE(probed.port.reads.size(), 0);
    QVERIFY(probed.probe.isSettled());
}

void KeyInspectionTest::replicasThatDifferAreAllReadOnce()
{
    Probed probed;
    const ClientPlacement healed =
        placementOf({replica(u"n1"_s, {sibling(1, 1)}), replica(u"n2"_s, {sibling(1, 1)}),
                     replica(u"n3"_s, {sibling(3, 1)})});
    probed.probe.inspect(cart, valueOf({sibling(1, 1)}));
    probed.answerAndRefresh(healed);
    QCOMPARE(probed.port.readQuorums, QList<std::optional<int>>{3});
    QVERIFY(!probed.probe.isSettled());
    ClientValue both = valueOf({sibling(1, 1), sibling(3, 1)});
    both.quorum.trace = u"00000000000000a1"_s;
    probed.port.reads.last().answer(both);
    QVERIFY(probed.probe.isSettled());
    QVERIFY(probed.source.backgroundReads().hasTrace(both.quorum.trace));
    QVERIFY(!probed.source.backgroundReads().hasTrace(u"00000000000000a2"_s));
    probed.probe.refresh();
    probed.answerAndRefresh(healed);
    QCOMPARE(probed.port.reads.size(), 1);
}

void KeyInspectionTest::aFailedQuorumIsNotTriedAgainWhileNothingChanges()
{
    Probed probed;
    ClientError error;
    error.word = ErrorWord::QuorumNotMet;
    error.message = u"The quorum was not met."_s;
    probed.probe.inspect(cart);
    for (int round = 0; round < 5; ++round) {
        probed.port.reads.last().answer(std::unexpected(error));
        probed.probe.refresh();
        probed.port.placements.last().answer(
            placementOf({replica(u"n1"_s, {sibling(1, 1)}), silent(u"n2"_s)}));
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    QCOMPARE(probed.port.reads.size(), 2); // before and after the first placement
    QCOMPARE(probed.probe.problem(), error.message);
    probed.probe.refresh();
    probed.answerAndRefresh(
        placementOf({replica(u"n1"_s, {sibling(1, 1)}), replica(u"n2"_s, {sibling(1, 1)})}));
    QCOMPARE(probed.port.reads.size(), 3);
}

void KeyInspectionTest::eachCopyInASplitShowsItsVersion()
{
    const KeyInspection inspection = inspectionOf(splitWith(sibling(1, 1, "tea"), sibling(3, 1, "jam")));
    QCOMPARE(printed(inspection), u"n1 | primary | n1:1 | version A\nn2 | primary | n1:1 | version A\n"
                                  "n3 | primary | n3:1 | version B"_s);
    QCOMPARE(inspection.versions->last().letter + inspection.versions->last().value, u"Bjam"_s);
    QCOMPARE(inspection.siblingsAfterHeal, 2);
    QVERIFY(!inspectionOf(splitWith(sibling(1, 1), sibling(1, 1))).differs);
}

void KeyInspectionTest::aVersionThatTheOtherSideHasReplacedIsNoConflict()
{
    const QList<SideAnswers> sides = splitWith(sibling(1, 1, "tea"), sibling(1, 2, "jam"));
    QCOMPARE(inspectionOf(sides).versions->size(), 2);
    QCOMPARE(combinedValue(sides)->siblings.size(), 1);
    QCOMPARE(combinedValue(sides)->siblings.first().value, "jam");
}

void KeyInspectionTest::aSideWithoutACopyDoesNotDiffer()
{
    QList<SideAnswers> sides = splitWith(sibling(1, 1), sibling(3, 1));
    sides.last() = {placementOf({silent(u"n1"_s), silent(u"n2"_s), silent(u"n3"_s)}), ClientValue()};
    QVERIFY(!inspectionOf(sides).differs);
}

void KeyInspectionTest::aDeleteOnOneSideIsAVersion()
{
    ClientSibling tombstone = sibling(3, 1);
    tombstone.deleted = true;
    QList<SideAnswers> sides = splitWith(sibling(1, 1), tombstone);
    sides.last().value = ClientValue();
    QCOMPARE(inspectionOf(sides).rows.last().letters, u"B"_s);
    QVERIFY(inspectionOf(sides).versions->last().deleted);
}

void KeyInspectionTest::aStrictKeyThatItsMajorityHasDeletedIsAbsent()
{
    QList<SideAnswers> sides = splitWith(sibling(1, 2), sibling(1, 1, "alice"));
    sides.first().value = ClientValue();
    sides.first().isDecided = true;
    QVERIFY(combinedValue(sides)->siblings.isEmpty());
    QCOMPARE(replacedCopies(sides).value(0).value, "alice");
}

void KeyInspectionTest::aBackgroundReadWithoutATraceIsNoClientsRead()
{
    FakePort port;
    BackgroundReads reads;
    ClientTrace request;
    request.id = u"00000000000000a2"_s;
    request.key = cart.bytes();
    request.op = RequestTrace::Kind::Get;
    QVERIFY(!reads.mayHaveMade(request));
    reads.read(port, {.key = cart}, [](const auto&) {}).reset();
    QVERIFY(reads.mayHaveMade(request));
    ClientValue named;
    named.quorum.trace = u"00000000000000a1"_s;
    port.reads.last().answer(named);
    QVERIFY(!reads.mayHaveMade(request));
    reads.read(port, {.key = cart}, [](const auto&) {}).reset();
    port.reads.last().answer(std::unexpected(ClientError()));
    QVERIFY(reads.mayHaveMade(request));
    request.op = RequestTrace::Kind::Put;
    QVERIFY(!reads.mayHaveMade(request));
}

QTEST_GUILESS_MAIN(KeyInspectionTest)
#include "key_inspection_test.moc"
