// SPDX-License-Identifier: GPL-3.0-or-later
// Single slips in a window on a real node: what the window asks, what it says, and what its undo brings back.
#include "nodecore/client/merge/common_ancestor.h"
#include "tests/support/patience.h"
#include "tests/ui/production_window.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/merge/merge_draft.h"
#include "ui/widgets/values/value_editor.h"

#include <QBuffer>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryFile>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class SlipsTest : public QObject {
    Q_OBJECT

    template <class T = QPushButton>
    T* part(const char* name) const
    {
        return m_shop->part<T>(name);
    }
    MainWindow& window() const { return m_shop->window(); }

    bool edit(const QByteArray& key, const WholeValue& value)
    {
        if (!m_shop->store(key, {value}))
            return false;
        window().openPage(u"keys"_s);
        window().session().select(ProductionWindow::keyOf(key));
        part<KeyEditor>("keyEditor")->edit();
        return comesTrue([this] { return part("editorRename")->isEnabled(); });
    }
    // Types into the widget that has the cursor; a line end is Return.
    void type(const QByteArray& keys) const
    {
        for (const char key : keys)
            QTest::keyClick(window().focusWidget(), key == '\n' ? '\r' : key);
    }
    void typeInto(const char* field, const QByteArray& keys) const
    {
        part<QWidget>(field)->setFocus();
        QTest::keySequence(window().focusWidget(), QKeySequence::SelectAll);
        type(keys);
    }
    void deleteFirstItem() const
    {
        auto* items = part<TextTable>("editorItems");
        items->setFocus();
        items->selectRow(0);
        QTest::keyClick(items, Qt::Key_Delete);
    }
    bool says(const QString& words) const
    {
        return comesTrue([&] { return part<QLabel>("statusWords")->text().startsWith(words); });
    }
    bool holds(const QByteArray& key, const QList<WholeValue>& values) const
    {
        return comesTrue(
            [&] { return std::ranges::is_permutation(wholeValuesOf(m_shop->read(key).siblings), values); });
    }
    // Types the cluster's name, and presses Return.
    void agree() const
    {
        QDialog* prompt = nullptr;
        QVERIFY(comesTrue([&] { return (prompt = part<QDialog>("dangerPrompt")) != nullptr; }));
        QTest::keyClicks(prompt->findChild<QLineEdit*>(u"clusterName"_s), u"shop"_s);
        QTest::keyClick(prompt->findChild<QLineEdit*>(u"clusterName"_s), Qt::Key_Return);
        QCOMPARE(prompt->result(), QDialog::Accepted);
        QCoreApplication::sendPostedEvents(prompt, QEvent::DeferredDelete);
    }
    bool undoes() const
    {
        QSignalSpy undone(&window().session().writer(), &KeyWriter::wrote);
        QTest::keyClick(&window(), Qt::Key_Z, Qt::ControlModifier | Qt::AltModifier);
        return undone.wait(patienceMs) && says(u"Undone: "_s);
    }
    static QByteArray picture(const char* format)
    {
        QImage image(4, 4, QImage::Format_RGB32);
        image.fill(Qt::red);
        QBuffer bytes;
        return image.save(&bytes, format) ? bytes.data() : QByteArray();
    }

    const WholeValue m_map = ProductionWindow::mapOf(R"({"city":"Rome","visits":3})");
    std::unique_ptr<ProductionWindow> m_shop;

private Q_SLOTS:
    void initTestCase() { m_shop = std::make_unique<ProductionWindow>(); }
    void init() { QVERIFY(m_shop->open(false)); }
    void cleanupTestCase() { m_shop.reset(); }

    void productionRemovesAFieldOnlyAfterItsName()
    {
        QVERIFY(m_shop->open(true) && edit("ada", m_map));
        deleteFirstItem();
        QVERIFY(comesTrue([this] { return part<QDialog>("dangerPrompt") != nullptr; }));
        QVERIFY(!part("agree")->isEnabled() && holds("ada", {m_map}));
        part<QLineEdit>("clusterName")->setText(u"shop"_s);
        part("agree")->click();
        QVERIFY(says(u"Removed “city” from ada."_s));
        QVERIFY(holds("ada", {ProductionWindow::mapOf(R"({"visits":3})")}));
    }

    void productionAddsAndSavesUnasked()
    {
        QVERIFY(m_shop->open(true) && edit("ada", m_map));
        type("zip\n00100\n");
        QVERIFY(says(u"Set “zip” of ada to “00100”."_s));
        QVERIFY(edit("note", {"old"}));
        typeInto("editorValue", "new");
        part("editorSave")->click();
        QVERIFY(says(u"Saved note."_s));
    }

    void undoBringsBackOneFieldAfterTheOther()
    {
        QVERIFY(edit("ada", m_map));
        deleteFirstItem();
        QVERIFY(says(u"Removed “city”"_s) && part("statusUndo")->isVisible());
        QCOMPARE(part("statusUndo")->focusPolicy(), Qt::NoFocus); // a stray Space must not undo
        deleteFirstItem();
        QVERIFY(says(u"Removed “visits”"_s) && holds("ada", {}));
        QVERIFY(undoes() && undoes() && holds("ada", {m_map}));
    }

    void undoBringsBackAKeyThatHasExpired_data()
    {
        QTest::addColumn<WholeValue>("value");
        QTest::newRow("text") << WholeValue{"milk", "text/plain"};
        QTest::newRow("map") << m_map;
    }
    void undoBringsBackAKeyThatHasExpired()
    {
        QFETCH(WholeValue, value);
        QVERIFY(edit("brief", value));
        typeInto("editorExpiry", "1\n");
        QVERIFY(says(u"Saved brief. The key expires in 1s."_s) && holds("brief", {}));
        QVERIFY(undoes() && holds("brief", {value}));
    }

    void undoSparesTheWriteOfAnotherClient()
    {
        QVERIFY(edit("note", {"old"}));
        typeInto("editorValue", "mine");
        part("editorSave")->click();
        QVERIFY(says(u"Saved"_s) && m_shop->store("note", {{"theirs"}}));
        part("statusUndo")->click();
        QVERIFY(says(u"note stays as it is"_s) && holds("note", {{"theirs"}}));
    }

    void undoTakesBackARename()
    {
        QVERIFY(edit("from", {"milk"}));
        part("editorRename")->click();
        typeInto("editorName", "to\n");
        QVERIFY(says(u"Renamed from to to."_s));
        QVERIFY(undoes() && holds("from", {{"milk"}}) && holds("to", {}));
    }

    void undoOfAMergeBringsBackTheSiblings()
    {
        const QList<WholeValue> siblings{{"one"}, {"two", "text/plain"}};
        QVERIFY(m_shop->store("cart", siblings));
        window().openPage(u"conflicts"_s, u"cart"_s);
        QVERIFY(comesTrue([this] { return part("writeMerge")->isVisible(); }));
        typeInto("mergeText", "both");
        part("writeMerge")->click();
        QVERIFY(says(u"Merged"_s) && undoes() && holds("cart", siblings));
        QList<ClientSibling> newestFirst(2);
        newestFirst[0].writtenMs = 2;
        newestFirst[1].value = "older";
        QCOMPARE(wholeValuesOf(newestFirst).first().bytes, QByteArray("older")); // so it is written first
        std::optional<ClientKeyHistory> history;
        const ClusterFacts& facts = window().session().facts();
        const QString primary =
            facts.snapshot.members.at(primariesOf(facts, ProductionWindow::keyOf("cart")).first()).name;
        window().session().source().clientOf(primary).history(
            ProductionWindow::keyOf("cart"), this,
            [&](const auto& answer) { history = answer.value_or(ClientKeyHistory()); });
        QVERIFY(comesTrue([&] { return history.has_value(); }) && history->versions.size() > 2);
        QVERIFY2(commonAncestor(history->versions) == nullptr, "a merge would undo the changes of both");
    }

    void siblingsThatAnUndoBringsBackKeepTheirAncestor()
    {
        QList<ClientVersion> history; // the latest first
        const auto write = [&history](const QByteArray& value, quint64 seen) {
            ClientVersion version;
            version.dot = u"a:%1"_s.arg(history.size() + 1);
            version.value = value;
            version.seen = QMap<QString, quint64>{{u"a"_s, seen}};
            for (ClientVersion& earlier : history)
                earlier.supersededMs = hadSeen(version, earlier) ? 1 : earlier.supersededMs;
            history.prepend(version);
        };
        write("milk secret", 0);
        write("milk", 1);
        write("milk secret tea", 1);
        for (const QByteArray merge : {"milk tea", "milk"}) {
            write(merge, history.size());
            write("milk", history.size());
            write("milk secret tea", 0);
            QVERIFY(commonAncestor(history) != nullptr);
            QCOMPARE(commonAncestor(history)->value, "milk secret");
        }
        write("milk", 0);
        QVERIFY(commonAncestor(history) == nullptr);
    }

    void anUndoThatHasFailedHalfwayAddsTheRest()
    {
        const QList<WholeValue> siblings{{"one"}, {"two"}};
        const UndoStep step =
            undoStepsOf(KeyReplacement{ProductionWindow::keyOf("half"), siblings, {{"both"}}}).first();
        const auto succeeds = [&] {
            std::optional<bool> isDone;
            step.run(window().session().source().client(), {}, this,
                     [&](const auto& result) { isDone = result.has_value(); });
            return comesTrue([&] { return isDone.has_value(); }) && *isDone;
        };
        QVERIFY(m_shop->store("half", {{"one"}}));
        QVERIFY2(!succeeds(), "before any attempt, this is another client's value");
        QVERIFY(m_shop->store("half", {{"both"}}) && succeeds() && holds("half", siblings));
        QVERIFY(m_shop->store("half", {{"one"}})); // what a failure of the second write leaves
        QVERIFY(step.isRepeatable && succeeds() && holds("half", siblings));
    }

    void undoStopsOnceAtAWriteWithoutUndo()
    {
        QVERIFY(edit("note", {"old"}));
        typeInto("editorValue", "mine");
        part("editorSave")->click();
        QVERIFY(says(u"Saved"_s));
        window().session().writer().permitJob({}, this, [] {});
        window().session().writer().undo();
        QVERIFY(says(u"A job has written many keys. That has no undo."_s) && holds("note", {{"mine"}}));
        QVERIFY(undoes() && holds("note", {{"old"}}));
    }

    void undoStopsAtADeleteThatALaterOneHasOutdated()
    {
        QVERIFY(edit("note", {"old"}));
        typeInto("editorValue", "mine");
        part("editorSave")->click();
        QVERIFY(says(u"Saved"_s));
        KeyWriter& writer = window().session().writer();
        writer.reportJob(u"First."_s, [] {});
        writer.reportJob(u"Second."_s, [&writer] { writer.setUndoOfJob({}, {}); });
        QVERIFY(says(u"Second."_s));
        writer.undo();
        writer.undo();
        QVERIFY(says(u"First. That has no undo."_s) && holds("note", {{"mine"}}));
    }

    void productionAsksBeforeTheUndoOfADelete()
    {
        QVERIFY(m_shop->open(true) && edit("gone", {"milk"}));
        part("editorDelete")->click();
        agree();
        QVERIFY(says(u"Deleted 1 key."_s) && holds("gone", {}));
        QVERIFY(comesTrue([this] { return part("undoDelete")->isVisible(); }));
        part("undoDelete")->click();
        agree();
        QVERIFY(holds("gone", {{"milk"}}));
    }

    void undoSparesAnExpiryThatAnotherClientHasRemoved()
    {
        QVERIFY(edit("kept",
                     {.bytes = m_map.bytes, .contentType = m_map.contentType, .ttl = std::chrono::hours(1)}));
        typeInto("editorExpiry", "2h\n");
        QVERIFY(says(u"Saved"_s) && m_shop->store("kept", {m_map}));
        part("statusUndo")->click();
        QVERIFY(says(u"kept stays as it is"_s) && holds("kept", {m_map}));
    }

    void undoOfABlindWriteLeavesTheOtherSibling()
    {
        QVERIFY(m_shop->store("blind", {{"theirs"}}));
        typeInto("writeKey", "blind");
        typeInto("writeValue", "mine\n");
        QVERIFY(says(u"Wrote blind, which has 2 siblings"_s) && undoes());
        QVERIFY(holds("blind", {{"theirs"}}));
    }

    void undoOfAnIncrementSparesANumberThatHasChanged()
    {
        const QByteArray counter = crdt::contentTypeOf(crdt::Type::Counter);
        QVERIFY(edit("hits", {"7", counter}));
        type("500\n");
        QVERIFY(says(u"Added 500 to hits."_s) && undoes() && holds("hits", {{"7", counter}}));
        QVERIFY(edit("hits", {"7", counter}));
        type("5\n");
        QVERIFY(says(u"Added 5 to hits."_s) && m_shop->store("hits", {{"2", counter}}));
        part("statusUndo")->click();
        QVERIFY(says(u"hits stays as it is"_s) && holds("hits", {{"2", counter}}));
    }

    void anExpiryOfAMapCanBeRemovedAndUndone()
    {
        QVERIFY(edit("lasting", m_map));
        typeInto("editorExpiry", "1h\n");
        QVERIFY(says(u"Saved lasting. The key expires"_s) && undoes() && holds("lasting", {m_map}));
        QVERIFY(edit("brief map",
                     {.bytes = m_map.bytes, .contentType = m_map.contentType, .ttl = std::chrono::hours(1)}));
        typeInto("editorExpiry", "never\n");
        QVERIFY(says(u"Saved brief map"_s) && holds("brief map", {m_map}));
    }

    void undoOfAnIncrementTakesBackItsExpiry()
    {
        const WholeValue fifty{"50", crdt::contentTypeOf(crdt::Type::Counter)};
        QVERIFY(m_shop->store("visits", {fifty}));
        const crdt::Update add{crdt::Type::Counter,
                               {{crdt::Change::Verb::Increment, {.number = 1}}},
                               crdt::Update::Scope::ItemsAndTtl};
        Session& session = window().session();
        session.writer().update(session.source().client(),
                                {ProductionWindow::keyOf("visits"), add, std::chrono::hours(1)}, this,
                                [](const auto&) {});
        QVERIFY(says(u"Added 1 to visits."_s) && undoes() && holds("visits", {fifty}));
    }

    void undoOfARenameWritesNothingIfTheNewKeyHasChanged()
    {
        QVERIFY(edit("source", {"milk"}));
        part("editorRename")->click();
        typeInto("editorName", "target\n");
        QVERIFY(says(u"Renamed"_s) && m_shop->store("target", {{"theirs"}}));
        part("statusUndo")->click();
        QVERIFY(says(u"target stays as it is"_s) && holds("source", {}) && holds("target", {{"theirs"}}));
    }

    void searchingASetAddsNoMember()
    {
        const WholeValue set = ProductionWindow::setOf(R"(["jam","tea"])");
        QVERIFY(edit("tags", set));
        type("te\n");
        QCOMPARE(part<TextTable>("editorItems")->chosenId(), "=tea"_ba);
        typeInto("editorItemName", "oil\n");
        QVERIFY(holds("tags", {ProductionWindow::setOf(R"(["jam","oil","tea"])")}));
    }

    void aNumberStaysANumber()
    {
        QVERIFY(edit("ada", m_map));
        type("visits\n4\n");
        QVERIFY(holds("ada", {ProductionWindow::mapOf(R"({"city":"Rome","visits":4})")}));
    }

    void theSaveKeyWorksOutsideTheEditor()
    {
        QVERIFY(edit("ada", m_map));
        type("zip\nA1");
        QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
        QVERIFY(!part<KeyEditor>("keyEditor")->isAncestorOf(window().focusWidget()));
        QTest::keyClick(window().focusWidget(), Qt::Key_S, Qt::ControlModifier);
        QVERIFY(says(u"Set “zip”"_s));
    }

    void aJpegInPlaceOfAPngGetsItsOwnType()
    {
        const WholeValue png{picture("png"), "image/png"};
        const WholeValue jpeg{picture("jpeg"), "image/jpeg"};
        QTemporaryFile file;
        QVERIFY(file.open() && file.write(jpeg.bytes) > 0 && file.flush());

        QVERIFY(edit("logo", png));
        part<KeyEditor>("keyEditor")->findChild<ValueEditor*>()->loadFile(file.fileName());
        part("editorSave")->click();
        QVERIFY(says(u"Saved"_s) && holds("logo", {jpeg}));

        QVERIFY(edit("icon", png));
        window().openPage(u"live"_s);
        QVERIFY(comesTrue([this] { return part<QLineEdit>("writeType")->text() == u"image/png"; }));
        QVERIFY(part<ValueEdit>("writeValue")->loadFile(file.fileName()));
        part("writeData")->click();
        QVERIFY(holds("icon", {jpeg}));

        MergeVersions versions{.names = {u"A"_s, u"B"_s}};
        versions.siblings.resize(2);
        versions.siblings[0].value = png.bytes;
        versions.siblings[0].contentType = png.contentType;
        MergeDraft merge(versions);
        merge.type({{}, {}, jpeg.bytes});
        QCOMPARE(merge.value(), jpeg);
    }
};

QTEST_MAIN(SlipsTest)
#include "slips_test.moc"
