// SPDX-License-Identifier: GPL-3.0-or-later
// Counters, sets and maps in a window on real nodes: their editors, a split, and a plain value beside one.
#include "nodecore/engine/version/crdt/json.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/waiting.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/scene/scene_view.h"
#include "ui/widgets/updates/item_prompt.h"
#include "ui/widgets/updates/merging_editor.h"
#include "ui/widgets/values/value_view.h"

#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class MergingValuesTest : public QObject {
    Q_OBJECT

    template <class T = QAbstractButton>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    Session& session() const { return m_window->session(); }
    static Key keyOf(const QByteArray& name) { return *Key::fromBytes(name); }
    static crdt::Update adding(qint64 amount)
    {
        return {crdt::Type::Counter, {{crdt::Change::Verb::Increment, {.number = amount}}}};
    }

    QList<ClientSibling> read(const QByteArray& key) const
    {
        const auto ask = [&](QObject* context, auto done) {
            m_source->client().get(keyOf(key), {}, context, done);
        };
        return answerTo<ClientValue>(ask).value_or(ClientValue()).siblings;
    }
    bool put(const QByteArray& key, const WholeValue& value) const
    {
        const auto ask = [&](QObject* context, auto done) {
            m_source->client().put(keyOf(key), value, {}, {.quorum = 3}, context, done);
        };
        return answerTo<ClientValue>(ask).has_value();
    }
    // Waits until the selected key has only this value.
    bool shows(const QByteArray& value) const
    {
        return comesTrue([&] {
            const QList<ClientSibling> shown =
                session().keyAnswers().value().value_or(ClientValue()).siblings;
            return shown.size() <= 1 && shown.value(0).value == value;
        });
    }
    bool says(const char* label, const QString& words) const
    {
        return comesTrue([&] { return part<QLabel>(label)->text().contains(words); });
    }
    // Types over the text of the field that has the cursor; a line end is Return.
    void type(const QByteArray& keys) const
    {
        qobject_cast<QLineEdit*>(m_window->focusWidget())->selectAll();
        for (const char key : keys)
            QTest::keyClick(m_window->focusWidget(), key == '\n' ? '\r' : key);
    }
    void press(const QString& text) const
    {
        for (QPushButton* button : editor().findChildren<QPushButton*>()) {
            if (button->isVisible() && button->text() == text)
                return button->click();
        }
        QFAIL(qPrintable(text));
    }
    KeyEditor& editor() const { return *part<KeyEditor>("keyEditor"); }
    bool addThrough(const QString& node, const QByteArray& amount) const
    {
        auto* forms = m_window->findChild<FormsPanel*>();
        session().port().setThrough(node);
        forms->beginChange(u"likes"_s);
        type(amount + '\n');
        return comesTrue([&] {
            return forms->updateForm()->findChild<OutcomeView*>()->headline().startsWith(u"Updated");
        });
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;

private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 3;
        spec.basePort = spec.peerBasePort = 0;
        spec.extraArguments = {u"--history=16"_s};
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 740);
        m_window->show();
    }
    void init()
    {
        QVERIFY(comesTrue([this] {
            const ClusterFacts& facts = session().facts();
            return m_source->phase() == ClusterSource::Phase::Running &&
                   facts.ring.hashRing().nodes().size() == 3 && facts.sides.size() == 1 &&
                   facts.availability.isWhole();
        }));
        m_window->openPage(u"keys"_s);
    }
    void cleanupTestCase()
    {
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
    }

    void aCounterTakesEveryPressAndRefusesAnOverflow()
    {
        editor().createKey({});
        press(u"Counter"_s);
        type("visits\n5\n");
        QVERIFY(shows("5"));
        type("2\n\n\n");
        press(u"Subtract"_s);
        QVERIFY(says("editorNumber", u"9"_s));
        type("1.5\n");
        QVERIFY(says("editorAnnouncement", u"whole number"_s));
        type("9223372036854775807\n");
        QVERIFY(says("editorAnnouncement", u"Not updated"_s));
        editor().createKey({}, crdt::Type::Counter);
        type("visits\n\n");
        QVERIFY(says("editorAnnouncement", u"a key with this name exists"_s));
        QVERIFY(comesTrue([this] { return read("visits").value(0).value == "9"; }));
    }

    void aSetOutlastsItsLastMemberInTheEditor()
    {
        editor().createKey({}, crdt::Type::Set);
        type("tags\ntea\n");
        QVERIFY(shows(R"(["tea"])"));
        part<TextTable>("editorItems")->selectRow(0);
        press(u"Remove"_s);
        QVERIFY(shows({}));
        type("C:\\new\n");
        QVERIFY(shows(R"(["C:\\new"])"));
    }

    void aMapHasTextsAndNumbers()
    {
        editor().createKey({}, crdt::Type::Map);
        part<QLineEdit>("editorExpiry")->setText(u"2h"_s);
        type("ada\ncity\nLondon\n");
        QVERIFY(shows(R"({"city":"London"})"));
        type("visits\n3");
        press(u"Add to"_s);
        QVERIFY(shows(R"({"city":"London","visits":3})"));
        QVERIFY(read("ada").value(0).ttl > std::chrono::hours(1));
    }

    void theFormUpdateSetsAnExpiryOrKeepsIt()
    {
        m_window->openPage(u"live"_s);
        auto* const expires = part<QLineEdit>("updateTtl");
        const auto send = [&](const QString& ttl) {
            m_window->findChild<FormsPanel*>()->beginChange(u"quota"_s);
            expires->setText(ttl);
            type("1\n");
        };
        const auto comesTo = [this](const QByteArray& sum) {
            return comesTrue([&] {
                return read("quota").value(0).value == sum && part("sendUpdate")->text() == u"Send update";
            });
        };
        QVERIFY(put("quota", {"0", crdt::contentTypeOf(crdt::Type::Counter)}));
        session().select(keyOf("quota"));
        QVERIFY(shows("0"));
        send(u"soon"_s);
        QCOMPARE(m_window->focusWidget(), expires);
        send(u"2h"_s);
        QVERIFY(comesTo("1") && read("quota").value(0).ttl > std::chrono::hours(1));
        send({});
        QVERIFY(comesTo("2") && read("quota").value(0).ttl > std::chrono::hours(1));
        const QDateTime end = QDateTime::fromMSecsSinceEpoch(read("quota").value(0).expiresMs);
        QVERIFY(end > QDateTime::currentDateTime().addSecs(3600));
        QVERIFY(comesTrue([&] {
            return std::ranges::any_of(m_window->findChildren<ElidedLabel*>(), [&](const ElidedLabel* label) {
                return label->whole()
                    .section(u"expires "_s, 1)
                    .section(u'·', 0, 0)
                    .contains(end.toString(u"HH:mm:ss"));
            });
        }));
    }

    void anExpiryStaysWithItsKey()
    {
        m_window->openPage(u"live"_s);
        auto* const forms = m_window->findChild<FormsPanel*>();
        auto* const key = part<QLineEdit>("updateKey");
        auto* const expires = part<QLineEdit>("updateTtl");
        forms->beginChange(u"quota"_s);
        QTest::keyClicks(expires, u"1h"_s);
        QTest::keyClick(key, '2');
        QCOMPARE(expires->text(), u"1h"_s);
        forms->updateForm()->focusChange();
        type("1\n");
        QVERIFY(comesTrue([&] { return read(key->text().toUtf8()).value(0).ttl.count() > 0; }));
        QCOMPARE(expires->text(), u"1h"_s);
        QTest::keyClick(key, '3');
        QCOMPARE(expires->text(), QString());
        QTest::keyClicks(expires, u"1h"_s);
        forms->beginChange(u"quota"_s);
        QCOMPARE(expires->text(), QString());
    }

    void aBinaryMemberOfALargeSetIsFoundAndEdited()
    {
        crdt::Value set{crdt::Type::Set, {{"z\xff"}}};
        for (int member = 0; member < 900; ++member)
            set.items.push_back({QByteArray::number(member)});
        QVERIFY(put("large", {crdt::toJson(set), crdt::contentTypeOf(set.type)}));
        session().select(keyOf("large"));
        QVERIFY(says("editorCount", u"500 of 901 members"_s));
        editor().edit();
        type("z");
        part<TextTable>("editorItems")->selectRow(0);
        press(u"Open…"_s);
        QCOMPARE(part<QPlainTextEdit>("itemText")->toPlainText().trimmed(), u"7aff"_s);
        part<QPlainTextEdit>("itemText")->setPlainText(u"ff 00"_s);
        part("itemSave")->click();
        QVERIFY(comesTrue([this] { return m_window->findChild<ItemPrompt*>() == nullptr; }));
        QVERIFY(read("large").value(0).value.endsWith(R"("99",{"base64":"/wA="}])"));
    }

    void anUnansweredIncrementSaysThatItMayHaveCounted()
    {
        QTcpServer hangsUp;
        QVERIFY(hangsUp.listen(QHostAddress::LocalHost));
        int attempts = 0;
        connect(&hangsUp, &QTcpServer::newConnection, this, [&] {
            const QTcpSocket* socket = hangsUp.nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, &QTcpSocket::disconnectFromHost);
            ++attempts;
        });
        NodeClient client({QUrl(u"http://127.0.0.1:%1"_s.arg(hangsUp.serverPort()))});
        const auto answer = answerTo<ClientValue>([&](QObject* context, auto done) {
            session().writer().update(client, {keyOf("k"), adding(1)}, context, done);
        });
        QVERIFY(!answer && answer.error().message.startsWith(u"It may have counted"));
        QCOMPARE(attempts, 1);
    }

    void aPlainValueBesideAMapIsResolvedEitherWay()
    {
        const WholeValue map{R"({"a":1})", crdt::contentTypeOf(crdt::Type::Map)};
        const WholeValue plain{R"({"b":[2]})"};
        for (const auto& each : {std::pair{"keep-map"_ba, map}, std::pair{"keep-plain"_ba, plain}}) {
            QVERIFY(put(each.first, map) && put(each.first, plain));
            m_window->openPage(u"conflicts"_s, QString::fromLatin1(each.first));
            QVERIFY(comesTrue([this] { return part("writeMerge")->isVisible(); }));
            QVERIFY(!part("writeMerge")->isEnabled());
            QVERIFY(comesTrue([&] {
                for (QPushButton* take : m_window->findChildren<QPushButton*>(u"takeVersion"_s)) {
                    if (take->parent()->findChild<ValueView*>()->value() == each.second.bytes)
                        take->click();
                }
                return part("writeMerge")->isEnabled();
            }));
            part("writeMerge")->click();
            QVERIFY(shows(each.second.bytes));
            QCOMPARE(read(each.first).value(0).whole(), each.second);
        }
    }

    void eachSideShowsItsValueAndHealJoinsThem()
    {
        QVERIFY(put("likes", {"0", crdt::contentTypeOf(crdt::Type::Counter)}));
        m_window->openPage(u"live"_s);
        session().select(keyOf("likes"));
        QVERIFY(shows("0"));
        QVERIFY(comesTrue([this] { return session().faults().canSplit(); }));
        session().faults().split({u"n3"_s});
        QVERIFY(comesTrue(
            [this] { return session().facts().sides.size() == 2 && allKnowOfSplit(session().facts()); }));
        QVERIFY(addThrough(u"n1"_s, "10") && addThrough(u"n3"_s, "7"));
        QVERIFY(comesTrue([this] {
            QStringList held;
            for (const ShownNode& node : m_window->findChild<SceneView*>(u"livePicture"_s)->scene().nodes)
                held.append(node.copies.value(0).value);
            return held.join(u", ") == u"10, 10, 7";
        }));
        QCOMPARE(part("healThenMerge")->text(), u"Heal and join"_s);
        bool hasOfferedMerge = false;
        const QObject watching;
        connect(&session(), &Session::selectionChanged, &watching,
                [&] { hasOfferedMerge |= part("openConflict")->isVisible(); });
        part("healThenMerge")->click();
        QVERIFY(shows("17") && comesTrue([this] { return session().keyAnswers().isSettled(); }));
        QVERIFY(says("inspectedState", u"counter"_s) && !hasOfferedMerge);
        const auto ask = [&](QObject* context, auto done) {
            m_source->client().placement(keyOf("likes"), context, done);
        };
        QVERIFY(comesTrue([&] {
            return heldSiblings(answerTo<ClientPlacement>(ask).value_or(ClientPlacement())).value(0).clock ==
                   read("likes").value(0).clock;
        }));
        const auto conflicts = answerTo<ClientConflictsPage>(
            [&](QObject* context, auto done) { m_source->client().conflicts({}, 100, context, done); });
        QVERIFY(conflicts && std::ranges::count(conflicts->conflicts, "likes"_ba, &ClientConflict::key) == 0);
    }
};

QTEST_MAIN(MergingValuesTest)
#include "merging_values_test.moc"
