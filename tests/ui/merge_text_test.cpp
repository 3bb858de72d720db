// SPDX-License-Identifier: GPL-3.0-or-later
// The comparison of texts, and the merge that is typed below it.
#include "nodecore/base/utf8.h"
#include "tests/ui/compared_lines.h"
#include "tests/ui/screenshots.h"
#include "ui/theme/theme.h"
#include "ui/widgets/merge/merge_view.h"
#include "ui/widgets/merge/merge_words.h"
#include "ui/widgets/values/diff_view.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>
#include <QTextBlock>

#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// changed: the lines that are not "line N", by their numbers.
QByteArray numberedLines(int count, const QMap<int, QByteArray>& changed = {})
{
    QByteArray text;
    for (int line = 1; line <= count; ++line)
        text += changed.value(line, "line " + QByteArray::number(line)) + '\n';
    return text;
}

} // namespace

class MergeTextTest : public QObject {
    Q_OBJECT

    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<MergeView> m_view;

    // A missing value is a delete.
    void open(const QList<PartContent>& values, const PartContent& ancestor)
    {
        MergeVersions versions{.ancestor = ancestor};
        for (const PartContent& value : values) {
            versions.names += QChar(ushort(u'A' + versions.names.size()));
            ClientSibling& sibling = versions.siblings.emplace_back();
            sibling.value = value.value_or(QByteArray());
            sibling.deleted = !value;
            sibling.dot = u"a:%1"_s.arg(versions.names.size());
        }
        m_view->clear();
        m_view->setVersions(versions);
        editor()->setFocus();
    }
    QByteArray result() const
    {
        const MergeDraft& draft = m_view->draft();
        return !draft.isComplete() ? "open" : draft.deletesKey() ? "deleted" : draft.value().bytes;
    }
    QTableView* versions() const { return m_view->findChild<QTableView*>(u"mergeVersions"_s); }
    QPlainTextEdit* editor() const { return m_view->findChild<QPlainTextEdit*>(u"mergeLines"_s); }
    void press(const QString& name) { m_view->findChild<QPushButton*>(name)->click(); }
    void key(const QKeySequence& keys) { QTest::keySequence(m_view->windowHandle(), keys); }
    void type(const QString& text) { QTest::keyClicks(editor(), text); }
    void goToLine(int line)
    {
        editor()->setTextCursor(QTextCursor(editor()->document()->findBlockByNumber(line - 1)));
    }
    // Where a row has its button.
    void click(int row, int column)
    {
        const QRect cell = versions()->visualRect(versions()->model()->index(row, column));
        QTest::mouseClick(versions()->viewport(), Qt::LeftButton, {}, {cell.right() - 20, cell.center().y()});
    }
    QString difference(const QList<PartContent>& values) const
    {
        DiffView view(m_theme);
        view.resize(1000, 400);
        view.setValues(QStringList(values.size(), u"title"_s), values);
        return comparedLines(view);
    }

private Q_SLOTS:
    void init()
    {
        m_view = std::make_unique<MergeView>(m_theme);
        m_theme.applyTo(m_view.get());
        m_view->resize(1030, 520);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
    }
    void cleanup() { m_view.reset(); }

    void equalLinesFoldAway()
    {
        open({numberedLines(3000, {{42, "only A"}, {45, "size 20m"}}),
              numberedLines(3000, {{45, "size 64m"}})},
             numberedLines(3000));
        QCOMPARE(comparedLines(*versions()),
                 u"38 equal lines|38 equal lines\nline 39|line 39\nline 40|line 40\nline 41|line 41\n"
                 "only A|line 42\nline 43|line 43\nline 44|line 44\nsize 20m|size 64m\nline 46|line 46\n"
                 "line 47|line 47\nline 48|line 48\n2\u202f952 equal lines|2\u202f952 equal lines"_s);
        QCOMPARE(MergeWords::progress(m_view->draft()), u"1 clash needs your choice."_s);
        keepScreenshot(*m_view, u"text-merge"_s);
        click(7, 1);
        QCOMPARE(result(), numberedLines(3000, {{42, "only A"}, {45, "size 64m"}}));
        click(4, 1);
        QCOMPARE(result(), numberedLines(3000, {{45, "size 64m"}}));
        versions()->scrollToTop();
        click(0, 0);
        QVERIFY(comparedLines(*versions()).startsWith(u"line 1|line 1\nline 2|"));
    }

    void theKeyboardGoesFromClashToClash()
    {
        open({numberedLines(99, {{10, "a"}, {80, "a"}}), numberedLines(99, {{10, "b"}, {80, "b"}}),
              numberedLines(99, {{10, "c"}})},
             numberedLines(99));
        versions()->setFocus();
        key({Qt::Key_Right, Qt::Key_Right});
        QCOMPARE(versions()->currentIndex().data(Qt::AccessibleTextRole),
                 u"C, line 10, needs your choice: c"_s);
        key({Qt::Key_Space, Qt::Key_F8});
        QCOMPARE(result(), "open");
        key({Qt::Key_Tab, Qt::Key_Tab});
        QVERIFY(editor()->hasFocus());
        type(u"mine"_s);
        QCOMPARE(result(), numberedLines(99, {{10, "c"}, {80, "mine"}}));
        keepScreenshot(*m_view, u"text-merge-of-three"_s);
        key(QKeySequence::Undo);
        QCOMPARE(result(), "open");
        key(QKeySequence::Redo);
        QCOMPARE(editor()->textCursor().block().text(), u"mine"_s);
    }

    void addedLinesComeTogetherOnlyByChoice()
    {
        open({"a\nb\n", "a\nc\n"}, "a\n");
        QCOMPARE(result(), "open");
        press(u"mergeTogether"_s);
        QCOMPARE(result(), "a\nb\nc\n");
    }

    void anOpenClashSurvivesTypingAroundIt()
    {
        open({"1\na\n3", "1\nb\n3"}, "1\n2\n3");
        const QSignalSpy said(m_view.get(), &MergeView::said);
        for (const QKeySequence& keys :
             {QKeySequence(Qt::Key_Backspace), QKeySequence(Qt::Key_Delete), QKeySequence(u"Ctrl+A, X"_s)}) {
            goToLine(2);
            key(keys);
            QCOMPARE(editor()->toPlainText(), u"1\n\n3"_s);
        }
        QCOMPARE(said.size(), 3);
        QVERIFY(!m_view->isEdited());
        goToLine(3);
        type(u"x\r"_s);
        QVERIFY(m_view->isEdited() && result() == "open");
        click(1, 0);
        QCOMPARE(result(), "1\na\nx\n3");
    }

    void aSlipDecidesNoClash()
    {
        open({"1\na\n3", "1\nb\n3"}, "1\n2\n3");
        for (const QString& slip : {u"\r"_s, u"x\b"_s}) {
            type(slip);
            QCOMPARE(result(), "open");
            QCOMPARE(editor()->toPlainText(), u"1\n\n3"_s);
        }
        type(u"x"_s);
        QCOMPARE(result(), "1\nx\n3");
    }

    void noSideIsTakenWhereAnEditHasMixedTheLines()
    {
        open({"1\na\n3", "1\nb\n3"}, "1\n2\n3");
        click(1, 1);
        type(u"\b\r"_s);
        click(1, 0);
        QCOMPARE(result(), "1\nb\n3");
        press(u"mergeUndo"_s);
        press(u"mergeUndo"_s);
        click(1, 0);
        QCOMPARE(result(), "1\na\n3");
    }

    void aChoiceThatReplacesTypedLinesSaysSo()
    {
        open({"1\na\n", "1\nb\n"}, "1\n2\n");
        const QSignalSpy said(m_view.get(), &MergeView::said);
        type(u"mine"_s);
        click(1, 1);
        QVERIFY(result() == "1\nb\n" && said.size() == 1);
        press(u"mergeUndo"_s);
        QCOMPARE(result(), "1\nmine\n");
    }

    void typingKeepsAllOtherBytes()
    {
        const QByteArray mark = utf8ByteOrderMark.toByteArray();
        const QByteArray odd = u"no\u00a0break\r\nlone\rreturn \x1b \u2028 \u2029\nlast"_s.toUtf8();
        const auto with = [&](char line) -> QByteArray { return mark + "1\r\n" + line + "\r\n" + odd; };
        open({with('a'), with('b')}, with('2'));
        type(u"x"_s);
        key(Qt::SHIFT | Qt::Key_Return);
        type(u"y"_s);
        key(QKeySequence::MoveToStartOfDocument);
        type(u"0\r"_s);
        key(QKeySequence::MoveToEndOfDocument);
        type(u"!"_s);
        goToLine(5);
        key(QKeySequence::SelectEndOfLine);
        key(QKeySequence::Cut);
        key(QKeySequence::Paste);
        QCOMPARE(result(), mark + "0\r\n1\r\nx\r\ny\r\n" + odd + '!');
    }

    void randomEditsWriteWhatTheEditorShows()
    {
        const QStringList pieces{u""_s, u"x"_s, u"\n"_s, u"line 2\n"_s, u"\n\ny"_s, u"\u00a0"_s};
        for (quint32 seed = 1; seed <= 100; ++seed) {
            QRandomGenerator random(seed);
            const QByteArray end = seed % 2 == 0 ? "\n" : "\r\n";
            const auto text = [&](const QMap<int, QByteArray>& changed) {
                return numberedLines(9, changed).chopped(seed % 3 == 0 ? 1 : 0).replace('\n', end);
            };
            open({text({{2, "a\n"}}), text({{5, ""}, {9, "b"}})}, text({}));
            const QByteArray proposed = result();
            for (int edit = 0; edit < 12; ++edit) {
                QTextCursor cursor = editor()->textCursor();
                const int size = editor()->document()->characterCount();
                cursor.setPosition(random.bounded(size));
                cursor.setPosition(
                    std::min(size - 1, cursor.position() + random.bounded(1 << random.bounded(6))),
                    QTextCursor::KeepAnchor);
                cursor.insertText(pieces.at(random.bounded(pieces.size())));
                QCOMPARE(result(), textOfDocument(*editor()->document()).toUtf8().replace('\n', end));
            }
            for (int edit = 0; edit < 12; ++edit)
                press(u"mergeUndo"_s);
            QCOMPARE(textOfDocument(*editor()->document()).toUtf8().replace('\n', end), proposed);
        }
    }

    void aVeryLongLineShowsWhereItDiffers()
    {
        const QByteArray half = QByteArray("some words ").repeated(47'000);
        const auto text = [&half](const char* word) -> QByteArray { return half + word + half + "\nend"; };
        open({text("left "), text("right ")}, text(""));
        const QString shown = comparedLines(*versions());
        QVERIFY(shown.contains(u"left") && shown.contains(u"right") && shown.count(u'\n') < 12);
        keepScreenshot(*m_view, u"text-merge-long-line"_s);
        versions()->scrollToTop();
        click(0, 1);
        editor()->setFocus();
        type(u"x"_s);
        key(QKeySequence::SelectAll);
        key(QKeySequence::Copy);
        QVERIFY(result() == 'x' + text("right ") &&
                QGuiApplication::clipboard()->text().toUtf8() == result());
    }

    void aDeleteIsAClashOfItsOwn()
    {
        open({"1\na\n", std::nullopt, "1\n2\n"}, "1\n2\n");
        QCOMPARE(comparedLines(*versions()),
                 u"The key stays.|The key is deleted.|The key stays.\n1||1\na||2"_s);
        goToLine(1);
        type(u"x"_s);
        QCOMPARE(result(), "open");
        click(0, 1);
        QVERIFY(result() == "deleted" && editor()->isReadOnly());
        click(0, 0);
        QCOMPARE(result(), "x1\na\n");
    }

    void aDifferenceHasTheChangedFieldsOrLines()
    {
        QCOMPARE(difference({R"({"a":1,"b":2})", R"({"a":1,"b":3})"}), u"b: 2|b: 3"_s);
        QCOMPARE(difference({R"([{"id":1},{"id":2,"n":1}])", R"([{"id":2,"n":5}])"}),
                 u"[1]: {\"id\":1}|\n[2].n: 1|[2].n: 5"_s);
        QCOMPARE(difference({std::nullopt, "x\n"}), u"|x"_s);
        QCOMPARE(difference({"a\r\nb\r\n", "a\nb\r\n"}), u"a\\u000d|a\nb|b"_s);
        QVERIFY(difference({std::nullopt, numberedLines(9000)}).contains(u"|line 5000\n… the rest"));
        const QByteArray rest = QByteArray("1,2,3,").repeated(50'000) + "4]";
        QCOMPARE(difference({QByteArray("[" + rest), QByteArray("[0," + rest)}), u"|[#1]: 0"_s);
    }

    void anItemIsNamedByWhatIdentifiesIt_data()
    {
        QTest::addColumn<QByteArray>("list");
        QTest::addColumn<QString>("name");
        QTest::newRow("a name that repeats")
            << QByteArray(R"([{"name":"tea"},{"name":"tea","a":1,"b":2,"n":?}])") << u"tea › n"_s;
        QTest::newRow("a unique text")
            << QByteArray(R"([{"is":"land","iso":"SE"},{"is":"land","iso":"NO","n":?}])") << u"NO › n"_s;
        QTest::newRow("a name within")
            << QByteArray(R"([{"is":"place"},{"is":"place","of":{"name":"Oslo"},"n":?}])") << u"Oslo › n"_s;
    }

    void anItemIsNamedByWhatIdentifiesIt()
    {
        QFETCH(QByteArray, list);
        const auto with = [&list](char digit) { return QByteArray(list).replace('?', digit); };
        open({with('1'), with('2')}, with('0'));
        QTEST(rowsOf(m_view->draft(), SameParts::Hidden).last().label, "name");
    }
};

QTEST_MAIN(MergeTextTest)
#include "merge_text_test.moc"
