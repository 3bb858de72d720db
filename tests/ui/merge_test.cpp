// SPDX-License-Identifier: GPL-3.0-or-later
// The merge as a person uses it.
#include "nodecore/client/merge/json_spacing.h"
#include "ui/theme/theme.h"
#include "ui/widgets/merge/merge_view.h"
#include "ui/widgets/merge/merge_words.h"
#include "ui/widgets/values/picture_view.h"
#include "ui/widgets/values/value_view.h"

#include <QBuffer>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QTableView>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

// With the dots that every key has after such writes through one node. Nothing is a delete.
MergeVersions versionsOf(const QList<PartContent>& values, const PartContent& ancestor = {})
{
    MergeVersions versions{.ancestor = ancestor};
    for (const PartContent& value : values) {
        versions.names += QChar(ushort(u'A' + versions.names.size()));
        ClientSibling& sibling = versions.siblings.emplace_back();
        sibling.value = value.value_or(QByteArray());
        sibling.deleted = !value;
        sibling.writtenMs = versions.names.size();
        sibling.dot = u"a:%1"_s.arg(sibling.writtenMs);
    }
    return versions;
}

MergeVersions carts()
{
    return versionsOf({R"({"id":1.10,"ship":{"city":"Bergen"},"off":5,"milk":3,"jam":2})",
                       R"({"id":1.10,"ship":{"city":"Oslo"},"milk":2,"tea":1})"},
                      R"({"id":1.10,"ship":{"city":"Oslo"},"off":5,"milk":1})");
}

QByteArray itemOf(const QByteArray& sku, int quantity, int line)
{
    return "{\"sku\":\"" + sku + "\",\"qty\":" + QByteArray::number(quantity) +
           ",\"line\":" + QByteArray::number(line) + '}';
}

QByteArray orderWith(const QByteArray& items, const QByteArray& position, int stock)
{
    return "{\"items\":[" + items + "],\"position\":[" + position +
           "],\"stock\":" + QByteArray::number(stock) + '}';
}

MergeVersions orders()
{
    const QByteArray second = ',' + itemOf("B-220", 1, 2);
    return versionsOf({orderWith(itemOf("A-100", 2, 1) + second + ',' + itemOf("C-017", 1, 3), "60.4,5.3", 9),
                       orderWith(itemOf("A-100", 3, 1), "63.4,10.4", 9)},
                      orderWith(itemOf("A-100", 1, 1) + second, "59.9,10.7", 10));
}

// A double would lose the last digits of these numbers.
QByteArray fieldsWith(const QList<int>& digits, const QByteArray& blank = {})
{
    QByteArrayList members;
    for (const int digit : digits)
        members += blank + '"' + QByteArray::number(members.size()) + "\":12345678901234567890." +
                   QByteArray::number(digit);
    return '{' + members.join(',') + blank + '}';
}

QByteArray pictureOf(Qt::GlobalColor colour)
{
    QImage image(8, 8, QImage::Format_RGB32);
    image.fill(colour);
    QBuffer buffer;
    image.save(&buffer, "PNG");
    return buffer.data();
}

} // namespace

class MergeTest : public QObject {
    Q_OBJECT

    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<MergeView> m_view;

    const MergeDraft& draft() const { return m_view->draft(); }
    QByteArray result() const
    {
        return !draft().isComplete() ? "open" : draft().deletesKey() ? "deleted" : draft().value().bytes;
    }
    QTableView* table() const { return m_view->findChild<QTableView*>(u"mergeParts"_s); }
    QPlainTextEdit* text() const { return m_view->findChild<QPlainTextEdit*>(u"mergeText"_s); }
    void press(const QString& name, int number = 0)
    {
        m_view->findChildren<QPushButton*>(name).at(number)->click();
    }
    void take(int version) { press(u"takeVersion"_s, version); }
    void click(int row, int column)
    {
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {},
                          table()->visualRect(table()->model()->index(row, column)).center());
    }
    void typeInto(int row, const QString& typed)
    {
        click(row, table()->model()->columnCount() - 1);
        QTest::keyClicks(table()->indexWidget(table()->currentIndex()), typed);
        m_view->finishTyping();
    }
    QString rowText(int row) const
    {
        QStringList cells;
        for (int column = 0; column < table()->model()->columnCount(); ++column) {
            const QModelIndex cell = table()->model()->index(row, column);
            cells += cell.data().toString() + (cell.data(Qt::CheckStateRole).toBool() ? u"✓"_s : QString());
        }
        return cells.join(u'|');
    }

private Q_SLOTS:
    void init()
    {
        m_view = std::make_unique<MergeView>(m_theme);
        m_view->resize(900, 400);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
    }
    void cleanup() { m_view.reset(); }

    void onlyATrueClashWaits()
    {
        m_view->setVersions(carts());
        QCOMPARE(rowText(1), u"milk|1|3|2|Choose, or type"_s);
        QCOMPARE(rowText(2), u"ship.city|\"Oslo\"|\"Bergen\"✓|\"Oslo\"|\"Bergen\""_s);
        QCOMPARE(rowText(3), u"off|5|5|removed✓|removed"_s);
        QCOMPARE(rowText(4), u"jam|–|2✓|–|2"_s);
        QCOMPARE(MergeWords::sameParts(draft()), u"1 field is the same in both"_s);
        QCOMPARE(MergeWords::progress(draft()), u"1 field needs your choice."_s);
        QCOMPARE(result(), "open");
        click(1, 2);
        QCOMPARE(result(), R"({"id":1.10,"ship":{"city":"Bergen"},"milk":3,"jam":2,"tea":1})");
    }

    void theKeyboardBeginsAtTheClash()
    {
        m_view->setVersions(carts());
        table()->setFocus();
        const auto key = [this](const QKeySequence& keys) {
            QTest::keySequence(m_view->windowHandle(), keys);
        };
        key(Qt::Key_Right);
        QCOMPARE(table()->currentIndex().data(Qt::AccessibleTextRole), u"milk, B: 2, needs your choice"_s);
        key(Qt::Key_Space);
        QVERIFY(result().contains("\"milk\":2,"));
        key({Qt::Key_Right, Qt::Key_7, Qt::Key_Return});
        QTRY_VERIFY(result().contains("\"milk\":7,"));
        key(QKeySequence::Undo);
        QVERIFY(result().contains("\"milk\":2,"));
    }

    void aTypedFieldMustBeOneJsonValue()
    {
        m_view->setVersions(carts());
        typeInto(1, {});
        QVERIFY(!m_view->isEdited());
        for (const QString& wrong : {u"five"_s, u"1,2"_s, u"1,\"x\":2"_s, u"1 2"_s}) {
            typeInto(1, wrong);
            QCOMPARE(result(), "open");
            QVERIFY(rowText(1).endsWith(wrong) && MergeWords::progress(draft()).contains(u"milk is no JSON"));
        }
        typeInto(1, u"5.00"_s);
        QVERIFY(result().contains("\"milk\":5.00,"));
    }

    void undoBringsBackEvenInvalidText()
    {
        m_view->setVersions(carts());
        click(1, 2);
        const QByteArray chosen = result();
        press(u"mergeWhole"_s);
        QTest::keyClicks(text(), u"mine"_s);
        const QString typed = text()->toPlainText();
        take(0);
        QCOMPARE(result(), carts().siblings.first().value);
        press(u"mergeUndo"_s);
        m_theme.toggle(); // colours the text anew, which is no typing
        QVERIFY(m_view->findChild<QPushButton*>(u"mergeRedo"_s)->isEnabled());
        QCOMPARE(text()->toPlainText(), typed);
        QCOMPARE(result(), "open");
        press(u"mergeUndo"_s);
        QCOMPARE(result(), chosen);
        press(u"mergeUndo"_s);
        QVERIFY(!m_view->isEdited() && text()->toPlainText().isEmpty());
        press(u"mergeRedo"_s);
        QCOMPARE(result(), chosen);
    }

    void theLastKeystrokeInALargeValueCanBeUndoneToo()
    {
        const QByteArray large(200'000, 'x');
        m_view->setVersions(versionsOf({large, "b"}));
        take(0);
        QTest::keyClicks(text(), u"y"_s);
        take(1);
        press(u"mergeUndo"_s);
        QVERIFY(result() == 'y' + large);
    }

    void otherValuesAreChosenWhole()
    {
        for (const QByteArray& value :
             QByteArrayList{"500", "500\n", "\xff\na\nb", "", "{ \"a\":  1 }\r\n"}) {
            m_view->clear();
            m_view->setVersions(versionsOf({value, "1300"}, "1000"));
            QVERIFY(!table()->isVisible());
            QCOMPARE(result(), "open");
            take(0);
            QCOMPARE(result(), value);
        }
    }

    void addedElementsComeTogetherOnlyByChoice()
    {
        m_view->setVersions(versionsOf({"[1,3,4]", "[1,5]"}, "[1,2]"));
        QCOMPARE(result(), "open");
        QCOMPARE(rowText(2), u"item 2|2|3|5|3,5|Choose, or type"_s);
        click(2, 4);
        QCOMPARE(result(), "[1,3,5,4]");
    }

    void anOrderIsMergedItemByItem()
    {
        m_view->setVersions(orders());
        QCOMPARE(rowText(1), u"items|3 items, matched by sku ▾||||"_s);
        QCOMPARE(rowText(2), u"A-100 › qty|1|2|3||Choose, or type"_s);
        QVERIFY(rowText(3).startsWith(u"B-220|") && rowText(3).endsWith(u"|removed✓||removed"));
        QVERIFY(rowText(4).startsWith(u"C-017|–|"));
        QCOMPARE(rowText(5), u"position|[59.9,10.7]|[60.4,5.3]|[63.4,10.4]||Choose, or type"_s);
        QCOMPARE(rowText(6), u"stock|10|9✓|9✓|8|9"_s);
        QVERIFY(MergeWords::progress(draft()).contains(u"changed stock from 10 to 9"));
        click(2, 3);
        click(5, 2);
        click(6, 4);
        QCOMPARE(result(), orderWith(itemOf("A-100", 3, 1) + ',' + itemOf("C-017", 1, 3), "60.4,5.3", 8));
    }

    void anotherFieldCanIdentifyTheItems()
    {
        m_view->setVersions(orders());
        click(5, 2);
        click(1, 1);
        QAction* byLine = table()->findChild<QMenu*>()->actions().at(1);
        QCOMPARE(byLine->text(), u"Match by line"_s);
        byLine->trigger();
        QVERIFY(rowText(1).contains(u"matched by line") && rowText(2).startsWith(u"1 › qty|"));
        QCOMPARE(draft().openParts(), 1);
        press(u"mergeUndo"_s);
        QVERIFY(rowText(1).contains(u"matched by sku"));
    }

    void equalVersionsStillShowANumberThatBothChanged()
    {
        m_view->setVersions(versionsOf({"{\"a\":{\"n\":9}}", "{\"a\":{\"n\":9}}"}, "{\"a\":{\"n\":10}}"));
        QCOMPARE(rowText(1), u"a.n|10|9✓|9✓|8|9"_s);
        QVERIFY(MergeWords::progress(MergeDraft(versionsOf({"9", "9"}, "10"))).contains(u"make it 8"));
    }

    void aLongTextShowsWhereItDiffers()
    {
        const auto note = [](const char* door, const char* drink) -> QByteArray {
            return QByteArray("Ring twice. ").repeated(9) + "Use the " + door + " door, and bring some " +
                   drink;
        };
        const QByteArrayList all{note("front", "tea"), note("back", "tea"), note("front", "coffee")};
        QStringList shown;
        for (const QByteArray& text : all) {
            for (Excerpt line : excerptsOf(text, all, 20, all.first()))
                shown += line.text.insert(line.markEnd, u'>').insert(line.markBegin, u'<');
        }
        QCOMPARE(shown,
                 (QStringList{u"<>…Use the front door…"_s, u"<>…ng some tea"_s, u"…Use the <back> door,…"_s,
                              u"<>…Use the front door…"_s, u"…ng some <coffee>"_s}));
    }

    void jsonKeepsItsStyle()
    {
        const auto merged = [](const QByteArray& a, const QByteArray& b, const PartContent& ancestor = {}) {
            return MergeDraft(versionsOf({a, b}, ancestor)).value().bytes;
        };
        QCOMPARE(merged("{\"a\": 1}\n", "{\"b\": 2}\n"), "{\"a\": 1, \"b\": 2}\n");
        QCOMPARE(merged("{\"a\":1}", "{\r\n\t\"b\": 2\r\n}"), "{\r\n\t\"a\": 1,\r\n\t\"b\": 2\r\n}");
        QCOMPARE(merged("{\"a\" :1,\n\"b\":0 }", "{\"a\" :0,\n\"b\":2 }", "{\"a\" :0,\n\"b\":0 }"),
                 "{\"a\" :1,\n\"b\":2 }");
    }

    void aRevertAfterAForkIsAClash()
    {
        for (const auto& [before, fork] :
             {std::pair{"{}", "{\"tea\":1}"}, {"a\nb", "a\ntea\nb"}, {"a", "tea"}}) {
            MergeVersions versions = versionsOf({before, fork, before}, before);
            versions.forks = {{fork, {0, 1}}};
            QCOMPARE(MergeDraft(versions).openParts(), 1);
        }
    }

    void randomForksWriteEveryChangeOrAsk()
    {
        const QByteArrayList blanks{"", " ", "\n  ", "\r\n\t"};
        for (quint32 seed = 1; seed <= 500; ++seed) {
            QRandomGenerator random(seed);
            const auto edited = [&](QList<int> digits) {
                digits[random.bounded(4)] = random.bounded(3);
                return digits;
            };
            const auto styled = [&](const QList<int>& digits) {
                return fieldsWith(digits, blanks.at(random.bounded(4)));
            };
            const QList<int> origin(4, 0);
            const QList<int> fork = edited(origin);
            const QList<int> a = edited(fork);
            const QList<int> b = edited(fork);
            const QList<int> c = edited(origin);
            MergeVersions versions = versionsOf({styled(a), styled(b), styled(c)}, styled(origin));
            versions.forks = {{styled(fork), {0, 1}}};
            MergeDraft merge(versions);
            const auto merged = [](int old, int x, int y) {
                return x == old ? y : y == old || y == x ? x : -1;
            };
            QList<int> expected;
            for (int field = 0; field < 4; ++field) {
                const bool asks = field < merge.parts().size() && merge.isOpen(field);
                expected += asks ? c[field] : merged(0, merged(fork[field], a[field], b[field]), c[field]);
                if (asks)
                    merge.choose(field, merge.parts().at(field).versions.last());
            }
            QVERIFY2(compactJson(merge.value().bytes) == fieldsWith(expected),
                     qPrintable(u"seed %1"_s.arg(seed)));
        }
    }

    void aDeleteClashesWithEveryWrite()
    {
        QVERIFY(!MergeDraft(versionsOf({std::nullopt, "same"}, "same")).isComplete());
        m_view->setVersions(versionsOf({"{\"a\":1}", std::nullopt, "{\"c\":3}"}));
        QCOMPARE(rowText(1), u"the key|stays|deleted|stays|Choose one"_s);
        QCOMPARE(result(), "open");
        click(0, 2);
        QCOMPARE(result(), "deleted");
        click(1, 1);
        QCOMPARE(result(), "{\"a\":1,\"c\":3}");
        QVERIFY(MergeWords::progress(draft()).contains(u"undoes the delete"));
    }

    void aLateAncestorChangesOnlyAnUntouchedDraft()
    {
        m_view->setVersions(versionsOf({"milk", "tea"}));
        m_view->setVersions(versionsOf({"milk", "tea"}, "tea"));
        QCOMPARE(result(), "milk");
        take(1);
        m_view->setVersions(versionsOf({"milk", "tea"}, "water"));
        QCOMPARE(result(), "tea");
    }

    void oneKeysMergeIsNeverAnothers()
    {
        m_view->setVersions(versionsOf({"milk", "tea"}));
        QTest::keyClicks(text(), u"typed for the first key"_s);
        m_view->clear();
        QCOMPARE(result(), "open");
        m_view->setVersions(versionsOf({"red", "blue"}));
        press(u"mergeUndo"_s);
        text()->undo();
        QVERIFY(result() == "open" && text()->toPlainText().isEmpty());
    }

    void typeAndExpiryAreKeptAndSaid()
    {
        MergeVersions versions = versionsOf({"{\"a\":1}", "{\"b\":1}"});
        versions.siblings[0].contentType = "text/a";
        versions.siblings[0].ttl = 1h;
        QCOMPARE(MergeWords::keptFacts(MergeDraft(versions)),
                 u"The type text/a stays. The key will not expire."_s);
        versions.siblings[1].contentType = "text/b";
        versions.siblings[1].ttl = 2h;
        MergeDraft merge(versions);
        QCOMPARE(MergeWords::keptFacts(merge),
                 u"The types differ: the merge gets text/b. The key expires in 2h."_s);
        QVERIFY(merge.value() == (WholeValue{"{\"a\":1,\"b\":1}", "text/b", 2h}));
        merge.take(0);
        QVERIFY(merge.value() == versions.siblings.first().whole());
        merge.choose(1, "1");
        QVERIFY(merge.value() == (WholeValue{"{\"a\":1,\"b\":1}", "text/a", 1h}));
    }

    void theLastOfAHundredLargeVersionsCanBeTaken()
    {
        QList<PartContent> values(99, QByteArray("1234567\n").repeated(128 * 1024));
        m_view->setVersions(versionsOf(values << "last"));
        QVERIFY(MergeWords::progress(draft()).contains(u"too large"));
        QCOMPARE(m_view->findChildren<ValueView*>().size(), 4);
        for (QPushButton* button : m_view->findChildren<QPushButton*>()) {
            while (button->accessibleName() == u"Later siblings" && button->isEnabled())
                button->click();
        }
        take(2);
        QCOMPARE(result(), "last");
    }

    void picturesAreShownAsPictures()
    {
        m_view->setVersions(versionsOf({pictureOf(Qt::red), pictureOf(Qt::blue)}));
        take(1);
        QList<QColor> shown;
        for (const PictureView* picture : m_view->findChildren<PictureView*>()) {
            if (picture->isVisible())
                shown += picture->pixmap().toImage().pixelColor(0, 0);
        }
        QCOMPARE(shown, (QList<QColor>{Qt::red, Qt::blue, Qt::blue}));
        QCOMPARE(result(), pictureOf(Qt::blue));
    }
};

QTEST_MAIN(MergeTest)
#include "merge_test.moc"
