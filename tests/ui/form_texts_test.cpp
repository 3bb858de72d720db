// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/sample_cluster.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/quorum_text.h"
#include "ui/widgets/forms/sibling_row.h"

#include <QTest>

using namespace ringmaster;

class FormTextsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void valuesAreShownWithoutHarm();
    void aClockIsTakenAsItIsShown();
    void allClocksTogetherCoverEach();
    void aClockOfAnAnswerBecomesTheContextThatCameWithIt();
    void wordsThatTwoClocksShareAreRefused();
    void aClockOfNoAnswerIsRefusedAndATokenIsTakenAsItIs();
    void quorumsAreCheckedAgainstN_data();
    void quorumsAreCheckedAgainstN();
    void keysAreChecked();
    void aQuorumIsSaidInThreeLines();
};

namespace {

const QString a = QStringLiteral("a36909a4384f0001");
const QString f = QStringLiteral("f1f28dd2e53a0002");

ClientSibling sibling(const QByteArray& value, const SiblingClock& clock)
{
    ClientSibling s;
    s.value = value;
    s.clock = clock;
    return s;
}

} // namespace

void FormTextsTest::valuesAreShownWithoutHarm()
{
    const QList<SiblingRow> rows = siblingRows({sibling(QStringLiteral("a\u202eb").toUtf8(), {{a, 1}})}, {});
    QCOMPARE(rows.first().value, QStringLiteral(R"(a\u202eb)"));
}

void FormTextsTest::aClockIsTakenAsItIsShown()
{
    const Key key = *Key::fromBytes("k");
    const ClusterFacts facts = sample::facts(sample::snapshot());
    ClientValue answer;
    answer.siblings = {sibling("x", {{sample::actor(1), 2}, {sample::actor(3), 1}})};
    answer.context = "context-of-x";
    SeenContexts seen;
    seen.remember(key, answer);
    for (const char* text : {"n1:2 n3:1", " n3:1, n1:2", "n1:2 n2:0 n3:1", "2 0 1"})
        QVERIFY2(checkClock(QLatin1String(text), key, seen, facts).value_or(QByteArray()) == answer.context,
                 text);
    for (const char* text : {"n1:2", "n1:2 n2:1", "n1:2 n3:1 n2:1", "2 1 0", "2 1", "n1:0", ",", "{}"})
        QVERIFY2(!checkClock(QLatin1String(text), key, seen, facts), text);
}

void FormTextsTest::allClocksTogetherCoverEach()
{
    const QList<SiblingRow> rows =
        siblingRows({sibling("x", {{a, 3}, {f, 1}}), sibling("y", {{a, 2}, {f, 2}})}, {});
    QCOMPARE(mergedClock(rows), SiblingClock({{a, 3}, {f, 2}}));
}

void FormTextsTest::aClockOfAnAnswerBecomesTheContextThatCameWithIt()
{
    const Key key = *Key::fromBytes("cart:4711");
    ClientValue answer;
    answer.siblings = {sibling("x", {{a, 4}}), sibling("y", {{f, 2}})};
    answer.siblings[0].context = "context-of-x";
    answer.siblings[1].context = "context-of-y";
    answer.context = "context-of-both";
    SeenContexts seen;
    seen.remember(key, answer);
    const QList<SiblingRow> rows = siblingRows(answer.siblings, {});
    QCOMPARE(checkClock(rows[0].words, key, seen, {}).value(), QByteArray("context-of-x"));
    QCOMPARE(checkClock(rows[1].words, key, seen, {}).value(), QByteArray("context-of-y"));
    QCOMPARE(checkClock(clockWords({}, mergedClock(rows)), key, seen, {}).value(),
             QByteArray("context-of-both"));

    ClientValue resolved;
    resolved.siblings = {sibling("z", {{a, 5}, {f, 2}})};
    resolved.context = "context-of-z";
    seen.remember(key, resolved);
    QCOMPARE(checkClock(QStringLiteral(" a36909:5  f1f28d:2 "), key, seen, {}).value(),
             QByteArray("context-of-z"));
}

// Names show only the beginning of an actor, so two clocks may look alike.
void FormTextsTest::wordsThatTwoClocksShareAreRefused()
{
    const Key key = *Key::fromBytes("k");
    const QString twin = QStringLiteral("a36909ffffffffff");
    SeenContexts seen;
    for (const QString& actor : {a, twin}) {
        ClientValue answer;
        answer.siblings = {sibling("x", {{actor, 1}})};
        answer.context = actor.toLatin1();
        seen.remember(key, answer);
    }
    QCOMPARE(checkClock(QStringLiteral("a36909:1"), key, seen, {}).error().code, ErrorCode::Absent);
}

void FormTextsTest::aClockOfNoAnswerIsRefusedAndATokenIsTakenAsItIs()
{
    const Key key = *Key::fromBytes("cart:4711");
    ClientValue answer;
    answer.siblings = {sibling("x", {{a, 4}})};
    answer.context = "context-of-x";
    SeenContexts seen;
    seen.remember(*Key::fromBytes("another"), answer);
    const QString clock = QStringLiteral("a36909:4");
    QCOMPARE(checkClock(clock, key, seen, {}).error().code, ErrorCode::Absent);
    QCOMPARE(checkClock(QString(), key, seen, {}).value(), QByteArray());
    const QByteArray token = "AkB3dEFg_9-AAAAAAEBAQEBAQEBAQEBAQEBAQEBAQ";
    QCOMPARE(checkClock(QString::fromLatin1(token), key, seen, {}).value(), token);

    for (size_t i = 0; i <= SeenContexts::maxAnswers; ++i)
        seen.remember(key, answer);
    QCOMPARE(checkClock(clock, *Key::fromBytes("another"), seen, {}).error().code, ErrorCode::Absent);
}

void FormTextsTest::quorumsAreCheckedAgainstN_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("valid");
    QTest::addColumn<int>("quorum"); // 0: the cluster's own
    QTest::newRow("empty") << QString() << true << 0;
    QTest::newRow("one") << QStringLiteral("1") << true << 1;
    QTest::newRow("all, with blanks") << QStringLiteral(" 3 ") << true << 3;
    QTest::newRow("zero") << QStringLiteral("0") << false << 0;
    QTest::newRow("above N") << QStringLiteral("4") << false << 0;
    QTest::newRow("words") << QStringLiteral("2 of 3") << false << 0;
    QTest::newRow("negative") << QStringLiteral("-1") << false << 0;
}

void FormTextsTest::quorumsAreCheckedAgainstN()
{
    QFETCH(QString, text);
    QFETCH(bool, valid);
    QFETCH(int, quorum);
    const Result<std::optional<int>> checked = checkQuorum(text, 3);
    QCOMPARE(checked.has_value(), valid);
    if (valid)
        QCOMPARE(checked->value_or(0), quorum);
}

void FormTextsTest::keysAreChecked()
{
    QVERIFY(!checkKey(QString()));
    QVERIFY(!checkKey(QString(4097, QLatin1Char('k'))));
    QVERIFY(!checkKey(QString(2049, QChar(0x017d)))); // two bytes each
    QCOMPARE(checkKey(QStringLiteral("klíč"))->bytes(), QByteArray("klíč"));
}

void FormTextsTest::aQuorumIsSaidInThreeLines()
{
    ClientQuorum quorum;
    quorum.n = 3;
    quorum.needed = 2;
    quorum.answered = {{QStringLiteral("n1"), ReplicaRole::Primary, 1.1},
                       {QStringLiteral("n4"), ReplicaRole::Fallback, 2.8}};
    quorum.missing = {{QStringLiteral("n3"), ReplicaRole::Primary, QStringLiteral("unreachable")}};
    const QuorumText text = quorumText(QLatin1Char('W'), quorum, 2.84);
    QCOMPARE(text.headline, QStringLiteral("W 2 of 2 in 2.8 ms"));
    QCOMPARE(text.details, QStringList({QStringLiteral("n1 1.1 ms · n4 2.8 ms (stands in)"),
                                        QStringLiteral("n3 unreachable")}));
}

QTEST_GUILESS_MAIN(FormTextsTest)
#include "form_texts_test.moc"
