// SPDX-License-Identifier: GPL-3.0-or-later
// How values are shown: what is detected, what is cut, and that nothing is changed on the way.
#include "ui/widgets/values/fold_text.h"
#include "ui/widgets/values/value_text.h"
#include "ui/widgets/values/value_view.h"

#include <QBuffer>
#include <QFile>
#include <QImage>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBlock>

using namespace ringmaster;

namespace {

QByteArray png()
{
    QImage image(3, 2, QImage::Format_RGB32);
    image.fill(Qt::red);
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "png");
    return bytes;
}

} // namespace

class ValueTextTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void kindsAreDetected_data();
    void kindsAreDetected();
    void indentingKeepsEveryToken();
    void longValuesAreCutOnlyOnTheScreen();
    void aBlockFoldsWithWhatIsFoldedInside();
    void theViewFollowsTheValue();
    void aValueIsSavedWhole();
};

void ValueTextTest::kindsAreDetected_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<ValueKind>("kind");
    QTest::newRow("text") << QByteArray("hello") << ValueKind::Text;
    QTest::newRow("empty") << QByteArray() << ValueKind::Text;
    QTest::newRow("object") << QByteArray(" {\"a\": 1}") << ValueKind::Json;
    QTest::newRow("array") << QByteArray("[1, 2]") << ValueKind::Json;
    QTest::newRow("a number is text") << QByteArray("12") << ValueKind::Text;
    QTest::newRow("a broken object is text") << QByteArray("{\"a\": }") << ValueKind::Text;
    QTest::newRow("bytes") << QByteArray("\xff\x00\x01", 3) << ValueKind::Hex;
    QTest::newRow("image") << png() << ValueKind::Image;
    QTest::newRow("gzip is no image")
        << QByteArray::fromHex("1f8b0800000000000203b3292e4bd7b7030049fbb9ac06000000") << ValueKind::Hex;
    QTest::newRow("SVG in Latin-1 is no image") << QByteArray("<svg><!-- \xe9 --></svg>") << ValueKind::Hex;
    QTest::newRow("markup is text") << QByteArray("<h1>x</h1>") << ValueKind::Text;
}

void ValueTextTest::kindsAreDetected()
{
    QFETCH(QByteArray, value);
    QTEST(detectKind(value), "kind");
}

void ValueTextTest::indentingKeepsEveryToken()
{
    const QByteArray json =
        R"({"b":12345678901234567890.10,"a":{"x":"a, \"b\": {","y":[]},"c":[1,{"d":null}]})";
    const QByteArray expected =
        "{\n  \"b\": 12345678901234567890.10,\n  \"a\": {\n    \"x\": \"a, \\\"b\\\": {\",\n"
        "    \"y\": []\n  },\n  \"c\": [\n    1,\n    {\n      \"d\": null\n    }\n  ]\n}";
    QCOMPARE(indentedWithin(json, mostValueShown).value(), expected);
    QCOMPARE(indentedWithin(expected, mostValueShown).value(), expected);
}

void ValueTextTest::longValuesAreCutOnlyOnTheScreen()
{
    const QByteArray value(mostValueShown + 10, 'x');
    QVERIFY(plainText(value).isCut);
    QCOMPARE(plainText(value).text.size(), mostValueShown);
    QVERIFY(!plainText("short").isCut);
    const Theme theme(ThemeMode::Light);
    ValueView view(theme);
    view.setValue(value);
    QCOMPARE(view.value(), value);
}

void ValueTextTest::aBlockFoldsWithWhatIsFoldedInside()
{
    const QString text = indentedJson(R"({"a":{"b":[1,2]},"c":3})").text;
    QCOMPARE(foldsIn(text), (QHash<int, int>{{0, 8}, {1, 6}, {2, 5}}));
    const Theme theme(ThemeMode::Light);
    FoldText view(theme);
    view.setText(text, true);
    const auto visible = [&] {
        int lines = 0;
        for (QTextBlock block = view.document()->begin(); block.isValid(); block = block.next())
            lines += block.isVisible() ? 1 : 0;
        return lines;
    };
    QCOMPARE(visible(), 9);
    view.toggleFold(2);
    QCOMPARE(visible(), 7);
    view.toggleFold(0);
    QCOMPARE(visible(), 2);
    view.toggleFold(0);
    QCOMPARE(visible(), 7);
    view.toggleFold(2);
    QCOMPARE(visible(), 9);
}

void ValueTextTest::theViewFollowsTheValue()
{
    const Theme theme(ThemeMode::Light);
    ValueView view(theme);
    view.setValue("{\"a\": 1}");
    QCOMPARE(view.shownAs(), ValueKind::Json);
    view.setValue("plain");
    QCOMPARE(view.shownAs(), ValueKind::Text);
    view.showAs(ValueKind::Hex);
    view.setValue("other");
    QCOMPARE(view.shownAs(), ValueKind::Hex); // chosen by a person
}

void ValueTextTest::aValueIsSavedWhole()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("value"));
    const QByteArray value("\x00\xff\r\n", 4);
    QCOMPARE(ValueView::saveTo(path, value), QString());
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), value);
    QVERIFY(!ValueView::saveTo(folder.filePath(QStringLiteral("none/value")), value).isEmpty());
}

QTEST_MAIN(ValueTextTest)
#include "value_text_test.moc"
