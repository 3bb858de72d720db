// SPDX-License-Identifier: GPL-3.0-or-later
// Putting siblings together: lines, JSON and words, with and without what all writers had read.
#include "nodecore/client/merge/common_parts.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/merge/line_merge.h"
#include "ui/pages/conflicts/merge_card.h"
#include "ui/pages/conflicts/merge_draft.h"
#include "ui/pages/conflicts/sibling_card.h"
#include "ui/widgets/values/value_text.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTest>

using namespace ringmaster;

namespace {

ClientSibling sibling(const QByteArray& value)
{
    ClientSibling made;
    made.value = value;
    return made;
}

// Two siblings with the dots that every key has after two writes without a context.
QList<ClientSibling> twoWrites(const QByteArray& first, const QByteArray& second)
{
    QList<ClientSibling> siblings{sibling(first), sibling(second)};
    siblings[0].dot = QStringLiteral("a:1");
    siblings[1].dot = QStringLiteral("a:2");
    return siblings;
}

const QStringList letters{QStringLiteral("A"), QStringLiteral("B")};

void press(const MergeCard& card, int choice)
{
    card.findChild<QButtonGroup*>()->button(choice)->click();
}

ClientSibling tombstone()
{
    ClientSibling made;
    made.deleted = true;
    return made;
}

bool canWrite(const MergeCard& card)
{
    return card.findChild<QWidget*>(QStringLiteral("writeMerge"))->isEnabled();
}

QString noteOf(const MergeCard& card)
{
    return card.findChild<QLabel*>(QStringLiteral("mergeNote"))->text();
}

} // namespace

class MergeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void linesAreMerged_data();
    void linesAreMerged();
    void jsonIsMerged_data();
    void jsonIsMerged();
    void numbersKeepTheirDigits();
    void wordsThatDifferAreFound();
    void aDraftIsWrittenAsTheSiblingsWere();
    void severalSiblingsBecomeOneDraft();
    void bytesAreNotPutTogether();
    void aLargeValueIsTakenWhole();
    void oneKeysMergeIsNeverAnothers();
    void aChosenSiblingIsWrittenByteForByte();
    void aChoiceStaysWhenMoreBecomesKnown();
    void withoutAUnionTheUserMustChoose();
    void aUnionThatBecomesImpossibleIsNoLongerChosen();
    void aValueBehindManyTombstonesCanBeChosen();
    void aTombstoneClashesWithAValue();
    void forgottenSiblingsCannotBeChosen();
    void aMergeKeepsTheContentTypeOrSaysWhichOne();
};

void MergeTest::linesAreMerged_data()
{
    QTest::addColumn<QString>("ancestor"); // null: not known
    QTest::addColumn<QString>("a");
    QTest::addColumn<QString>("b");
    QTest::addColumn<QString>("merged");
    QTest::addColumn<int>("clashes");
    const auto row = [](const char* name, const char* ancestor, const char* a, const char* b,
                        const char* merged, int clashes) {
        QTest::newRow(name) << QString::fromUtf8(ancestor) << QString::fromUtf8(a) << QString::fromUtf8(b)
                            << QString::fromUtf8(merged) << clashes;
    };
    row("each adds a line", "milk", "milk\ntea", "jam\nmilk", "jam\nmilk\ntea", 0);
    row("one takes a line out", "milk\ntea\njam", "milk\njam", "milk\ntea\njam\nbread", "milk\njam\nbread",
        0);
    row("both change a line", "a\nb\nc", "a\nx\nc", "a\ny\nc", "a\nx\ny\nc", 1);
    row("one deletes a line that the other changes", "a\nb\nc", "a\nc", "a\ny\nc", "a\ny\nc", 1);
    row("one changes a line that the other deletes", "a\nb\nc", "a\nx\nc", "a\nc", "a\nx\nc", 1);
    row("both change it alike", "a\nb\nc", "a\nx\nc", "a\nx\nc", "a\nx\nc", 0);
    row("nothing is known of before", nullptr, "milk\ntea", "milk\njam", "milk\ntea\njam", 1);
}

void MergeTest::linesAreMerged()
{
    QFETCH(QString, ancestor);
    QFETCH(QString, a);
    QFETCH(QString, b);
    const LineMerge merge = mergeLines(ancestor.isNull() ? std::nullopt : std::optional(ancestor), a, b);
    QTEST(merge.text, "merged");
    QTEST(merge.clashes, "clashes");
}

void MergeTest::jsonIsMerged_data()
{
    QTest::addColumn<QByteArray>("ancestor"); // empty: not known
    QTest::addColumn<QByteArray>("a");
    QTest::addColumn<QByteArray>("b");
    QTest::addColumn<QByteArray>("merged");
    QTest::addColumn<QStringList>("clashes");
    const auto row = [](const char* name, const char* ancestor, const char* a, const char* b,
                        const char* merged, const QStringList& clashes = {}) {
        QTest::newRow(name) << QByteArray(ancestor) << QByteArray(a) << QByteArray(b) << QByteArray(merged)
                            << clashes;
    };
    row("different members", R"({"milk":1})", R"({"milk":1,"tea":2})", R"({"milk":2,"jam":1})",
        R"({"milk":2,"tea":2,"jam":1})");
    row("a member that one took out", R"({"milk":1,"tea":2})", R"({"tea":2})", R"({"milk":1,"tea":3})",
        R"({"tea":3})");
    row("a member that one took out and the other changed", R"({"milk":1})", R"({})", R"({"milk":2})",
        R"({"milk":2})", {QStringLiteral("milk")});
    row("both changed a member", R"({"n":{"x":1}})", R"({"n":{"x":2}})", R"({"n":{"x":3}})",
        R"({"n":{"x":3}})", {QStringLiteral("n.x")});
    row("arrays are sets", R"([1,2])", R"([2,3])", R"([1,2,4])", R"([2,3,4])");
    row("arrays with equal elements are no sets", "[5]", "[5,7]", "[5,5]", "[5,5]",
        {QStringLiteral("the whole value")});
    row("nothing is known of before", "", R"({"a":1,"b":2})", R"({"b":2,"c":3})", R"({"a":1,"b":2,"c":3})");
    row("blanks do not matter", R"({"a": 1})", "{ \"a\" : 1 }", R"({"a":1,"b":"x y"})",
        R"({"a":1,"b":"x y"})");
    row("names with commas and quotes", "", R"({"a,\"b":1})", R"({"c:d":[{"e":"}"}]})",
        R"({"a,\"b":1,"c:d":[{"e":"}"}]})");
}

void MergeTest::jsonIsMerged()
{
    QFETCH(QByteArray, ancestor);
    QFETCH(QByteArray, a);
    QFETCH(QByteArray, b);
    const JsonMerge merge = mergeJson(ancestor.isEmpty() ? std::nullopt : std::optional(ancestor), a, b);
    QTEST(merge.json, "merged");
    QTEST(merge.clashes, "clashes");
}

void MergeTest::numbersKeepTheirDigits()
{
    const JsonMerge merge = mergeJson({}, R"({"id":12345678901234567890})", R"({"price":1.10})");
    QCOMPARE(merge.json, QByteArray(R"({"id":12345678901234567890,"price":1.10})"));
}

void MergeTest::wordsThatDifferAreFound()
{
    using Kind = DiffPiece::Kind;
    const QList<DiffPiece> pieces =
        wordDiff(QStringLiteral("milk 1, tea"), QStringLiteral("milk 2, tea, jam"));
    QCOMPARE(pieces, (QList<DiffPiece>{{QStringLiteral("milk "), Kind::Same},
                                       {QStringLiteral("1"), Kind::Removed},
                                       {QStringLiteral("2"), Kind::Added},
                                       {QStringLiteral(", tea"), Kind::Same},
                                       {QStringLiteral(", jam"), Kind::Added}}));
    QVERIFY(wordDiff({}, {}).isEmpty());
}

void MergeTest::aDraftIsWrittenAsTheSiblingsWere()
{
    const MergeDraft compact = draftOf(R"({"a":1})");
    QCOMPARE(compact.text, QStringLiteral("{\n  \"a\": 1\n}"));
    QCOMPARE(bytesOf(compact, compact.text.toUtf8()), QByteArray(R"({"a":1})"));
    const MergeDraft spread = draftOf("{\n  \"a\": 1\n}");
    QCOMPARE(bytesOf(spread, spread.text.toUtf8()), QByteArray("{\n  \"a\": 1\n}"));
    QCOMPARE(bytesOf(compact, "no json"), QByteArray("no json")); // as a person typed it
}

void MergeTest::severalSiblingsBecomeOneDraft()
{
    const MergeDraft draft =
        unionOf({sibling(R"({"a":1})"), sibling(R"({"b":2})"), sibling(R"({"c":3})")}, {});
    QVERIFY(draft.isJson);
    QVERIFY(draft.clashes.isEmpty());
    QCOMPARE(bytesOf(draft, draft.text.toUtf8()), QByteArray(R"({"a":1,"b":2,"c":3})"));
    const MergeDraft lines = unionOf({sibling("a\nb"), sibling("a\nc")}, QByteArray("a"));
    QCOMPARE(lines.text, QStringLiteral("a\nb\nc"));
    QCOMPARE(lines.clashes.size(), 1);
}

void MergeTest::bytesAreNotPutTogether()
{
    QVERIFY(!unionOf({sibling("\xff"), sibling("a")}, {}).isText);
}

void MergeTest::aLargeValueIsTakenWhole()
{
    const QByteArray nested =
        QByteArray(1000, '[') + QByteArray("1,").repeated(30'000) + '1' + QByteArray(1000, ']');
    QVERIFY(unionOf({sibling(nested), sibling("[]")}, {}).isLarge); // 60 MB if it were indented
    MergeCard card;
    card.setSiblings(twoWrites(nested, "[]"), letters, {});
    QVERIFY(!canWrite(card));
    press(card, 1);
    QVERIFY(card.value().bytes == nested);
}

void MergeTest::oneKeysMergeIsNeverAnothers()
{
    MergeCard card;
    card.setSiblings(twoWrites("milk", "milk\ntea"), letters, {});
    card.findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("typed for the first key"));
    card.forget();
    card.setSiblings(twoWrites("red", "red\nblue"), letters, {});
    QVERIFY2(card.value().bytes.contains("blue"), card.value().bytes.constData());
}

void MergeTest::aChosenSiblingIsWrittenByteForByte()
{
    const QByteArray value = "{ \"a\":  1 }\r\n";
    MergeCard card;
    card.setSiblings(twoWrites("milk", value), letters, {});
    press(card, 2);
    QCOMPARE(card.value().bytes, value);
}

void MergeTest::aChoiceStaysWhenMoreBecomesKnown()
{
    MergeCard card;
    card.setSiblings(twoWrites("milk", "tea"), letters, {});
    press(card, 2);
    card.setSiblings(twoWrites("milk", "tea"), letters, QByteArray("water"));
    QCOMPARE(card.value().bytes, QByteArray("tea"));
}

void MergeTest::withoutAUnionTheUserMustChoose()
{
    MergeCard card;
    card.setSiblings(twoWrites("\xff", "tea"), letters, {});
    card.setBusy(false);
    QVERIFY(!card.findChild<QButtonGroup*>()->checkedButton());
    QVERIFY(!canWrite(card));
    press(card, 1);
    QVERIFY(canWrite(card));
    QVERIFY(noteOf(card).startsWith(QStringLiteral("Sibling B will be discarded.")));
}

void MergeTest::aUnionThatBecomesImpossibleIsNoLongerChosen()
{
    MergeCard card;
    card.setSiblings(twoWrites("milk", "tea"), letters, {});
    QVERIFY(canWrite(card));
    card.setSiblings(twoWrites("milk", "tea"), letters, QByteArray(mostValueShown + 1, 'x'));
    QVERIFY(!canWrite(card));
}

void MergeTest::aValueBehindManyTombstonesCanBeChosen()
{
    QList<ClientSibling> siblings(8, tombstone());
    siblings.append(sibling("\xff"));
    MergeCard card;
    card.setSiblings(siblings, QStringLiteral("A B C D E F G H I").split(u' '), {});
    press(card, 9);
    QCOMPARE(card.value().bytes, QByteArray("\xff"));
}

void MergeTest::aTombstoneClashesWithAValue()
{
    MergeCard card;
    card.setSiblings({tombstone(), sibling("tea")}, letters, {});
    QVERIFY(noteOf(card).contains(QStringLiteral("undoes the delete")));
    QVERIFY(!card.deletesKey());
    press(card, 1);
    QVERIFY(card.deletesKey());
    QCOMPARE(noteOf(card), QStringLiteral("Sibling B will be discarded. The key will be deleted."));
}

void MergeTest::forgottenSiblingsCannotBeChosen()
{
    MergeCard card;
    card.setSiblings(twoWrites("milk", "tea"), letters, {});
    card.forget();
    QVERIFY(card.findChild<QButtonGroup*>()->buttons().isEmpty());
    QVERIFY(!canWrite(card));
}

void MergeTest::aMergeKeepsTheContentTypeOrSaysWhichOne()
{
    QList<ClientSibling> siblings = twoWrites("milk", "tea");
    siblings[0].contentType = "text/plain";
    MergeCard card;
    card.setSiblings(siblings, letters, {});
    QCOMPARE(card.value().contentType, QByteArray("text/plain"));
    siblings[1].contentType = "text/html";
    siblings[1].writtenMs = 1;
    card.forget();
    card.setSiblings(siblings, letters, {});
    QCOMPARE(card.value().contentType, QByteArray("text/html"));
    QVERIFY(noteOf(card).contains(QStringLiteral("different content types")));
    press(card, 1);
    QCOMPARE(card.value().contentType, QByteArray("text/plain"));
}

QTEST_MAIN(MergeTest)
#include "merge_test.moc"
