// SPDX-License-Identifier: GPL-3.0-or-later
// The key editor on a real node, and its conversion of values to text and back.
#include "tests/support/hosted_node.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/session/remote_source.h"
#include "ui/session/session.h"
#include "ui/theme/theme.h"
#include "ui/widgets/confirm/unsaved_prompt.h"
#include "ui/widgets/editor/changed_prompt.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/values/editable_text.h"
#include "ui/widgets/values/value_editor.h"

#include <QLabel>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QSignalSpy>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Key keyOf(const QByteArray& name)
{
    return Key::fromBytes(name).value();
}

} // namespace

class EditorTest : public QObject {
    Q_OBJECT

    std::unique_ptr<HostedNode> m_node;
    std::unique_ptr<RemoteSource> m_source;
    std::unique_ptr<Session> m_session;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<KeyEditor> m_editor;

    template <class T>
    T* part(const char* name = nullptr) const
    {
        return m_editor->findChild<T*>(QString::fromLatin1(name));
    }
    QPlainTextEdit* text() const { return part<QPlainTextEdit>("editorValue"); }
    QString announcement() const { return part<QLabel>("editorAnnouncement")->text(); }

    ClientValue await(const std::function<void(ClientCallback<ClientValue>)>& call)
    {
        std::optional<ClientResult<ClientValue>> answer;
        call([&](const ClientResult<ClientValue>& result) { answer = result; });
        if (!QTest::qWaitFor([&] { return answer.has_value(); }, patienceMs) || !*answer)
            qFatal("The node did not answer.");
        return **answer;
    }
    ClientValue read(const QByteArray& name)
    {
        return await([&](auto done) { m_source->client().get(keyOf(name), {}, this, done); });
    }
    QByteArrayList valuesOf(const QByteArray& name)
    {
        QByteArrayList values;
        for (const ClientSibling& sibling : read(name).siblings)
            values += sibling.value;
        return values;
    }
    void write(const QByteArray& name, const QByteArray& value, std::chrono::seconds ttl = {},
               const QByteArray& type = "text/x-test")
    {
        const WholeValue whole{.bytes = value, .contentType = type, .ttl = ttl};
        const QByteArray context = read(name).context;
        await([&](auto done) { m_source->client().put(keyOf(name), whole, context, {}, this, done); });
    }
    bool open(const QByteArray& name)
    {
        m_session->select(keyOf(name));
        m_editor->edit();
        return QTest::qWaitFor([&] { return announcement().startsWith(u"Save"); }, patienceMs);
    }
    void retype(const QString& old, const QString& typed)
    {
        text()->moveCursor(QTextCursor::Start);
        QVERIFY(text()->find(old));
        QTest::keyClicks(text(), typed);
    }
    void pressSave() { QTest::keyClick(text(), Qt::Key_S, Qt::ControlModifier); }
    bool saves(const std::function<void()>& act)
    {
        QSignalSpy written(m_editor.get(), &KeyEditor::keyWritten);
        act();
        return written.wait(patienceMs);
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_node =
            std::make_unique<HostedNode>(u"n1"_s, QStringList(), [](NodeHostOptions& options, MemoryStore&) {
                options.node.replicas = 1;
            });
        m_source = std::make_unique<RemoteSource>(QUrl(u"http://"_s + m_node->host->httpAddress()));
        m_session = std::make_unique<Session>(*m_source);
        m_source->start();
        QTRY_VERIFY_WITH_TIMEOUT(m_session->facts().availability.isWhole(), patienceMs);
    }
    void init()
    {
        m_session->clearSelection();
        m_editor = std::make_unique<KeyEditor>(*m_session, m_theme);
        m_theme.applyTo(m_editor.get());
        m_editor->resize(400, 690);
        m_editor->show();
    }
    void cleanup() { m_editor.reset(); }
    void cleanupTestCase()
    {
        m_session.reset();
        m_source.reset();
        m_node.reset();
    }

    void anyValueComesBackUnchangedThroughEachForm()
    {
        const QByteArrayList pieces{"a",
                                    " ",
                                    "\n",
                                    "\r\n",
                                    "\r",
                                    "\t",
                                    "\xc2\xa0",
                                    "é",
                                    "↩",
                                    "\xe2\x80\xa9",
                                    "\xef\xbb\xbf",
                                    "\xff",
                                    "😀",
                                    "{\"a\": 1.50}",
                                    "[1,\"a, b\"]",
                                    QByteArray(1, '\0'),
                                    QByteArray(1999, 'x')};
        QRandomGenerator random(30);
        QPlainTextEdit document;
        for (int round = 0; round < 500; ++round) {
            QByteArray value;
            for (int count = random.bounded(5); count > 0; --count)
                value += pieces.at(random.bounded(pieces.size()));
            QVERIFY(EditableText::of(value));
            for (const EditForm form : {EditForm::Text, EditForm::Json, EditForm::Hex}) {
                if (const auto editable = EditableText::of(value, form)) {
                    document.setPlainText(editable->text());
                    QString shown = document.document()->toRawText();
                    QCOMPARE(editable->valueOf(shown.replace(QChar::ParagraphSeparator, u'\n')).value(),
                             value);
                }
            }
        }
    }

    void changingAFieldKeepsTheStyleAndTheExpiry_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("compact") << QByteArray(R"({"seats":4,"price":1.50,"a":[]})");
        QTest::newRow("spaced") << QByteArray("{\"seats\": 4, \"b\": \"x,\\\"y:\"}");
        QTest::newRow("by hand") << QByteArray("{\r\n\t\"seats\" : 4\r\n}\r\n");
        QTest::newRow("one long line") << "seats 4" + QByteArray(1024 * 1024 - 16, 'x');
    }
    void changingAFieldKeepsTheStyleAndTheExpiry()
    {
        QFETCH(QByteArray, value);
        write("user:1", value, 1h);
        QVERIFY(open("user:1"));
        retype(u"4"_s, u"12"_s);
        QVERIFY(saves([&] { pressSave(); }));
        QCOMPARE(valuesOf("user:1"), {value.replace("4", "12")});
        const std::chrono::seconds ttl = read("user:1").siblings.first().ttl;
        QVERIFY(ttl > 50min && ttl <= 1h);
        QCOMPARE(read("user:1").siblings.first().contentType, "text/x-test");
    }

    void aValueThatIsStillLoadingIsWhole()
    {
        const QByteArray value = QByteArray("a line\n").repeated(50'000);
        ValueEditor editor(m_theme);
        auto* field = editor.findChild<QPlainTextEdit*>();
        editor.setValue(value);
        field->insertPlainText(u"pasted "_s);
        QCOMPARE(editor.value().value(), "pasted " + value);
        QTRY_COMPARE_WITH_TIMEOUT(field->toPlainText().toUtf8(), "pasted " + value, patienceMs);

        editor.setValue(value);
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, u"x"_s);
        QCOMPARE(editor.value().value(), "x");
        for (int step = 0; step < 3; ++step)
            field->undo();
        QCOMPARE(editor.value().value(), value);
    }

    void anExpiryKeepsTheValue()
    {
        write("binary", "\xff\xfe\r");
        QVERIFY(open("binary"));
        auto* expiry = part<QLineEdit>("editorExpiry");
        for (const auto& [typed, expires] : {std::pair{u"1h"_s, true}, {u"never"_s, false}}) {
            QTest::keyClicks(expiry, typed);
            QVERIFY(announcement().contains(u"The value stays."));
            QVERIFY(saves([&] { QTest::keyClick(expiry, Qt::Key_Return); }));
            QCOMPARE(valuesOf("binary"), {"\xff\xfe\r"});
            QCOMPARE(read("binary").siblings.first().ttl > 0s, expires);
        }
    }

    void aTypeIsShownAndChangesAlone()
    {
        write("page", "<p>", 1h);
        QVERIFY(open("page"));
        auto* type = part<QLineEdit>("editorType");
        QCOMPARE(type->text(), u"text/x-test"_s);
        type->setText(u"html"_s);
        QVERIFY(!part<QPushButton>("editorSave")->isEnabled());
        for (const QByteArray& typed : QByteArrayList{"text/html", ""}) {
            type->setText(QString::fromLatin1(typed));
            QVERIFY(saves([&] { QTest::keyClick(type, Qt::Key_Return); }));
            const ClientSibling stored = read("page").siblings.first();
            QCOMPARE(stored.contentType, typed);
            QVERIFY(stored.value == "<p>" && stored.ttl > 50min);
        }
    }

    void invalidJsonIsNotSaved()
    {
        write("json", R"({"a":1})");
        QVERIFY(open("json"));
        retype(u"1"_s, u"one"_s);
        QVERIFY2(announcement().contains(u"line 2"), qPrintable(announcement()));
        QVERIFY(!part<QPushButton>("editorSave")->isEnabled());
        pressSave();
        QCOMPARE(valuesOf("json"), {R"({"a":1})"});
    }

    void jsonThatOnlyQtReadsIsInvalid()
    {
        const EditableText json = EditableText::of("[]").value();
        QVERIFY(json.valueOf(u"[\"C:\\\\dir\\n\"]"_s));
        QVERIFY(!json.valueOf(u"[\"C:\\dir\"]"_s));
        QVERIFY(!json.valueOf(u"[\"a\nb\"]"_s));
    }

    void typingAtTheEndOfAPieceAddsNoLineEnd()
    {
        const QByteArray piece(EditableText::longestLine - 1, 'x');
        write("long", piece + "abc");
        QVERIFY(open("long"));
        for (const Qt::Key key : {Qt::Key_Backspace, Qt::Key_1, Qt::Key_Delete}) {
            text()->moveCursor(QTextCursor::Start);
            text()->moveCursor(QTextCursor::EndOfBlock);
            QTest::keyClick(text(), key);
        }
        QVERIFY(saves([&] { pressSave(); }));
        QCOMPARE(valuesOf("long"), {piece + "1c"});
    }

    void textIsFoundAcrossPiecesAndAroundTheEnd()
    {
        write("haystack", "a.b axb " + QByteArray(EditableText::longestLine - 9, 'x') + "A.B");
        QVERIFY(open("haystack"));
        QTest::keySequence(text(), QKeySequence::Find);
        auto* field = part<QLineEdit>("findInValue");
        QVERIFY(field->isVisible());
        QTest::keyClicks(field, u"a.b"_s);
        for (const Qt::KeyboardModifier direction : {Qt::NoModifier, Qt::ShiftModifier}) {
            for (const QString& found : {u"A↩\u2029.B"_s, u"a.b"_s}) {
                QTest::keyClick(field, Qt::Key_Return, direction);
                QCOMPARE(text()->textCursor().selectedText(), found);
            }
        }
        QTest::keyClicks(field, u"c"_s);
        QCOMPARE(field->accessibleDescription(), u"not found"_s);
        QTest::keyClick(field, Qt::Key_Escape);
        QVERIFY(!field->isVisible() && !part<QPushButton>("editorSave")->isEnabled());
    }

    void aChangeMeanwhileIsMergedNotReplaced()
    {
        write("cart", R"({"tea":1,"milk":2})");
        QVERIFY(open("cart"));
        retype(u"1"_s, u"5"_s);
        write("cart", R"({"tea":1,"milk":3})");
        pressSave();
        QTRY_VERIFY_WITH_TIMEOUT(part<ChangedPrompt>(), patienceMs);
        QCOMPARE(valuesOf("cart"), {R"({"tea":1,"milk":3})"});
        keepScreenshot(*part<ChangedPrompt>(), u"editor-changed"_s);
        part<QPushButton>("takeMerge")->click();
        keepScreenshot(*m_editor, u"editor"_s);
        QVERIFY(saves([&] { pressSave(); }));
        QCOMPARE(valuesOf("cart"), {R"({"tea":5,"milk":3})"});
    }

    void aTakenVersionKeepsItsType_data()
    {
        QTest::addColumn<int>("version");
        QTest::addColumn<QByteArray>("type");
        QTest::newRow("theirs") << 0 << QByteArray("text/html");
        QTest::newRow("yours") << 1 << QByteArray("text/x-test");
    }
    void aTakenVersionKeepsItsType()
    {
        QFETCH(int, version);
        const QByteArray key = "retyped-" + QByteArray::number(version);
        write(key, "old");
        QVERIFY(open(key));
        retype(u"old"_s, u"a word"_s);
        write(key, "<b>word</b>", {}, "text/html");
        pressSave();
        QTRY_VERIFY_WITH_TIMEOUT(part<ChangedPrompt>(), patienceMs);
        part<ChangedPrompt>()->findChildren<QPushButton*>(u"takeVersion"_s).at(version)->click();
        part<QPushButton>("takeMerge")->click();
        retype(u"word"_s, u"text"_s);
        QVERIFY(saves([&] { pressSave(); }));
        QTEST(read(key).siblings.first().contentType, "type");
    }

    void anotherSelectionAsksAboutUnsavedText()
    {
        write("first", "old");
        write("second", "other");
        QVERIFY(open("first"));
        retype(u"old"_s, u"new"_s);
        m_session->select(keyOf("second"));
        QCOMPARE(m_session->selectedKey(), keyOf("first"));
        QVERIFY(saves([&] { part<UnsavedPrompt>()->findChild<QPushButton*>(u"save"_s)->click(); }));
        QTRY_COMPARE_WITH_TIMEOUT(text()->toPlainText(), u"other"_s, patienceMs);
        QCOMPARE(valuesOf("first"), {"new"});
        QCOMPARE(valuesOf("second"), {"other"});
    }

    void renameAndDuplicateReplaceNoOtherKey()
    {
        write("from", "mine", 1h);
        write("taken", "theirs");
        QVERIFY(open("from"));
        auto* name = part<QLineEdit>("editorName");
        for (const auto& [act, target] :
             {std::pair{"editorRename", "moved"}, {"editorDuplicate", "copied"}}) {
            part<QPushButton>(act)->click();
            name->setText(u"taken"_s);
            pressSave();
            QTRY_VERIFY_WITH_TIMEOUT(announcement().contains(u"exists"), patienceMs);
            name->setText(QString::fromLatin1(target));
            QVERIFY(saves([&] { pressSave(); }));
            QCOMPARE(m_session->selectedKey(), keyOf(target));
            QCOMPARE(valuesOf(target), {"mine"});
            QVERIFY(read(target).siblings.first().ttl > 50min);
            QCOMPARE(read(target).siblings.first().contentType, "text/x-test");
        }
        QCOMPARE(valuesOf("taken"), {"theirs"});
        QCOMPARE(valuesOf("from"), {});
        QCOMPARE(valuesOf("moved"), {"mine"});
        m_editor->createKey("from");
        QVERIFY(QTest::qWaitForWindowActive(m_editor.get()));
        QTest::keyClick(name, Qt::Key_Tab);
        QTest::keyClicks(m_editor->focusWidget(), u"again"_s);
        QVERIFY(saves([&] { pressSave(); }));
        QCOMPARE(valuesOf("from"), {"again"});
    }

    void aRetryFinishesWhatItsFirstAttemptHasWritten()
    {
        using Kind = KeyEditOutcome::Kind;
        const auto outcomeOf = [this](const KeyEdit& edit) {
            std::optional<Kind> kind;
            await([&](auto done) {
                saveKeyEdit(m_source->client(), edit, this, [&kind, done](const auto& outcome) {
                    kind = outcome.value().kind;
                    done(outcome->value);
                });
            });
            return kind;
        };
        write("before", "mine");
        KeyEdit rename{
            .key = keyOf("before"), .opened = read("before"), .value = "mine", .newName = keyOf("after")};
        write("after", "mine");
        QVERIFY(outcomeOf(rename) == Kind::NameTaken);
        rename.isRetry = true;
        QVERIFY(outcomeOf(rename) == Kind::Saved);
        QCOMPARE(valuesOf("before"), {});
        QCOMPARE(valuesOf("after"), {"mine"});

        const KeyEdit expire{
            .key = keyOf("after"), .opened = read("after"), .value = "mine", .ttl = 1h, .isRetry = true};
        write("after", "theirs");
        QVERIFY(outcomeOf(expire) == Kind::Changed);
        write("after", "mine", 10min);
        QVERIFY(outcomeOf(expire) == Kind::Saved);
        QVERIFY(read("after").siblings.first().ttl > 50min);
    }
};

QTEST_MAIN(EditorTest)
#include "editor_test.moc"
