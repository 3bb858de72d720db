// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of a window on real nodes: what it shows, the guided split, and the acts on strict keys.
#include "nodecore/client/merge/common_ancestor.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/screenshots.h"
#include "tests/ui/waiting.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"

#include <QAccessible>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ColumnOnNodesTest : public QObject {
    Q_OBJECT

    template <class T = QAbstractButton>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    Session& session() const { return m_window->session(); }
    QList<ClientSibling> versions() const
    {
        return session().keyAnswers().value().value_or(ClientValue()).siblings;
    }
    QByteArray valueInForm() const { return part<ValueEdit>("writeValue")->bytes(); }

    // Returns the line of the result.
    QString press(const char* button) const
    {
        part(button)->click();
        comesTrue([this] { return !part<RequestButton>("writeData")->isBusy(); });
        return m_column->writeForm()->findChild<OutcomeView*>()->headline();
    }
    bool writeWithoutConflict(const QString& value) const
    {
        part<ValueEdit>("writeValue")->setPlainText(value);
        return press("writeData").startsWith(u"Written · W");
    }
    bool takeOfferFor(int side) const
    {
        const auto isOffered = [&] {
            const QString node = session().facts().sides.value(side).members.value(0);
            return part("liveOffer")->text() == u"Write the key through %1…"_s.arg(node);
        };
        if (!comesTrue(isOffered))
            return false;
        part("liveOffer")->click();
        return true;
    }
    bool scrolls() const
    {
        return std::ranges::any_of(m_column->findChildren<QScrollArea*>(), [](const QScrollArea* area) {
            return area->verticalScrollBar()->isVisible();
        });
    }
    // The primaries, then the fallbacks.
    QStringList walkOf(const Key& key) const
    {
        const ClusterFacts& facts = session().facts();
        QStringList names;
        for (const int member : facts.ring.walk(slotOf(positionIn(facts, key))))
            names.append(facts.snapshot.members.at(member).name);
        return names;
    }
    // As the page Conflicts finds it.
    QByteArray ancestorOf(const Key& key) const
    {
        QList<ClientKeyHistory> histories;
        for (const QString& node : walkOf(key).first(3)) {
            const auto ask = [&](QObject* context, auto done) {
                m_source->clientOf(node).history(key, context, done);
            };
            histories.append(answerTo<ClientKeyHistory>(ask).value_or(ClientKeyHistory()));
        }
        const QList<ClientVersion> history = mergedHistory(histories);
        const ClientVersion* ancestor = commonAncestor(history);
        return ancestor && history.size() == 3 ? ancestor->value : QByteArray();
    }
    ClientValue readThrough(const QString& node, const Key& key, const ClientOptions& options) const
    {
        const auto ask = [&](QObject* context, auto done) {
            m_source->clientOf(node).get(key, options, context, done);
        };
        return answerTo<ClientValue>(ask).value_or(ClientValue());
    }
    // Sends +1 through a relay that drops the answer, and cancels when the node has answered.
    bool incrementUnconfirmed(const QByteArray& key) const
    {
        QUrl url = m_source->client().nodes().first();
        QTcpSocket node;
        node.connectToHost(url.host(), static_cast<quint16>(url.port()));
        QTcpServer relay;
        connect(&relay, &QTcpServer::newConnection, &node, [&] {
            QTcpSocket* from = relay.nextPendingConnection();
            connect(from, &QTcpSocket::readyRead, &node, [&node, from] { node.write(from->readAll()); });
        });
        if (!relay.listen(QHostAddress::LocalHost))
            return false;
        url.setPort(relay.serverPort());
        NodeClient client(QList<QUrl>{url});
        const PendingCall call = m_column->findChild<StrictActs*>()->increment(
            session().writer(), client, {.key = *Key::fromBytes(key)}, [](const auto&) {});
        return comesTrue([&] { return node.canReadLine(); }) && node.readLine().contains(" 200");
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    FormsPanel* m_column = nullptr;

private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 5;
        spec.basePort = spec.peerBasePort = 0;
        spec.extraArguments = {u"--tokens=8"_s, u"--history=16"_s, u"--strict=lock/"_s};
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 740); // below a title bar
        m_window->show();
        m_column = m_window->findChild<FormsPanel*>();
    }
    void init()
    {
        session().port().setThrough({});
        m_window->openPage(u"live"_s);
        QVERIFY(comesTrue([this] {
            const ClusterFacts& facts = session().facts();
            return m_column->isVisible() && facts.ring.hashRing().nodes().size() == 5 &&
                   facts.sides.size() == 1 && facts.availability.isWhole();
        }));
    }
    void cleanupTestCase()
    {
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
    }

    void aResultIsOneLineAndTheRestIsBehindDetails()
    {
        QTRY_VERIFY(m_column->writeForm()->height() < m_column->height() / 2); // laid out
        const int height = m_column->writeForm()->height();
        m_column->setKey(u"cart"_s);
        QVERIFY(writeWithoutConflict(uR"({"milk": 3})"_s));
        QVERIFY(comesTrue([this] { return session().keyAnswers().isSettled(); }));
        keepScreenshot(*m_window, u"column-written"_s);
        QCOMPARE(m_column->writeForm()->height(), height);
        QVERIFY(!part<QWidget>("writeSiblings")->isVisible() &&
                !part<QWidget>("inspectedPosition")->isVisible());
        part("outcomeDetails")->click();
        part("keyDetails")->click();
        QVERIFY(part<QWidget>("writeSiblings")->isVisible() &&
                part<QWidget>("inspectedPosition")->isVisible());
        QTRY_VERIFY(m_column->writeForm()->height() > height && !scrolls());
        keepScreenshot(*m_window, u"column-details"_s);
        part("outcomeDetails")->click();
        part("keyDetails")->click();
        QTRY_COMPARE(m_column->writeForm()->height(), height);
    }

    void noDescriptionHoldsMarkup()
    {
        for (QWidget* widget : m_column->findChildren<QWidget*>()) {
            const QString text =
                QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Description);
            QVERIFY2(!text.contains(u"</"), qPrintable(text));
        }
    }

    void theGuidedSplitGivesTwoVersionsOfOneAncestor_data()
    {
        QTest::addColumn<int>("first"); // of the two nodes on the small side, in the key's walk
        QTest::addColumn<bool>("isChosenLate");
        QTest::newRow("primaries") << 2 << false;
        QTest::newRow("fallbacks") << 3 << false;
        QTest::newRow("chosen-in-split") << 3 << true;
    }
    void theGuidedSplitGivesTwoVersionsOfOneAncestor()
    {
        QFETCH(int, first);
        QFETCH(bool, isChosenLate);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        const Key key = *Key::fromBytes(name.toUtf8());
        m_column->setKey(name);
        part<QLineEdit>("writeQuorum")->setText(u"3"_s);
        QVERIFY(writeWithoutConflict(uR"({"milk":1})"_s));
        part<QLineEdit>("writeQuorum")->clear();
        if (isChosenLate)
            session().select(*Key::fromBytes("another"));
        session().faults().split(walkOf(key).mid(first, 2));
        QVERIFY(comesTrue([this] { return session().facts().sides.size() == 2; }));
        session().select(key);
        QVERIFY(takeOfferFor(0));
        QVERIFY(writeWithoutConflict(uR"({"milk":1,"jam":2})"_s));
        QVERIFY(takeOfferFor(1));
        if (isChosenLate) // the other rows write before the side has answered
            QVERIFY(comesTrue([this] { return valueInForm() == R"({"milk":1})"; }));
        QVERIFY(writeWithoutConflict(uR"({"milk":3})"_s));
        QVERIFY(comesTrue([this] { return part("healThenMerge")->isVisible(); }));
        QCOMPARE(session().keyAnswers().sideVersions().size(), 2);
        QTRY_VERIFY(!scrolls());
        keepScreenshot(*m_window, u"column-split-"_s + name);
        part("healThenMerge")->click();
        QVERIFY(comesTrue([&] {
            return part<QLabel>("conflictKey")->text() == name &&
                   part<QLabel>("conflictWhy")->text().startsWith(u"Two clients read");
        }));
        QCOMPARE(versions().size(), 2);
        QVERIFY(comesTrue([&] { return ancestorOf(key) == R"({"milk":1})"; }));
        QTRY_COMPARE(session().port().through(), QString()); // the guide has chosen a node only for the split
        keepScreenshot(*m_window, u"column-merge-"_s + name);
    }

    void aTypedValueReplacesNoUnseenVersionOfASide_data()
    {
        QTest::addColumn<bool>("writesAtOnce");
        QTest::newRow("before-the-answer") << true;
        QTest::newRow("after-the-answer") << false;
    }
    void aTypedValueReplacesNoUnseenVersionOfASide()
    {
        QFETCH(bool, writesAtOnce);
        const Key key = *Key::fromBytes(QTest::currentDataTag());
        const QStringList walk = walkOf(key);
        session().faults().split(walk.mid(2, 2));
        QVERIFY(comesTrue(
            [this] { return session().facts().sides.size() == 2 && allKnowOfSplit(session().facts()); }));
        const auto writeTheirs = [&](QObject* context, auto done) {
            m_source->clientOf(walk.at(2)).put(key, {.bytes = "theirs"}, {}, {}, context, done);
        };
        QVERIFY(answerTo<ClientValue>(writeTheirs));
        session().port().setThrough(walk.at(0));
        m_column->setKey(QString::fromUtf8(key.bytes()));
        QVERIFY(writeWithoutConflict(u"first"_s));
        part<ValueEdit>("writeValue")->setPlainText(u"mine"_s);
        session().port().setThrough(walk.at(2));
        if (writesAtOnce)
            QVERIFY(press("writeData").startsWith(u"Nothing was written"));
        QVERIFY(comesTrue([this] { return part("useKeysClock")->isVisible(); }));
        QCOMPARE(part("writeData")->accessibleDescription(), u"Makes a conflict with “theirs”."_s);
        QCOMPARE(readThrough(walk.at(2), key, {.quorum = 1}).siblings.value(0).value, "theirs");
        QTRY_VERIFY(!scrolls());
        keepScreenshot(*m_window, u"column-unseen"_s);
        part("useKeysClock")->click();
        QVERIFY(press("writeData").startsWith(u"Written · W"));
        QCOMPARE(readThrough(walk.at(2), key, {.quorum = 1}).siblings.value(0).value, "mine");
        session().faults().healCuts();
    }

    void aStrictKeyIsIncremented()
    {
        m_column->setKey(u"lock/visits"_s);
        part<QLineEdit>("writeTtl")->setText(u"2d"_s);
        QVERIFY(comesTrue([this] { return press("increment").startsWith(u"Written"); }));
        QCOMPARE(valueInForm(), "1");
        QCOMPARE(m_column->writeForm()->unsentKeys(), QStringList());
        part<QLineEdit>("incrementStep")->setText(u"1.5"_s);
        QCOMPARE(press("increment"), QString());
        QVERIFY(part<QLabel>("incrementStepError")->isVisible());
        part<QLineEdit>("incrementStep")->setText(u"-5"_s);
        QVERIFY(part<CommandLink>("writeCommand")->commands().last().lines.contains(u"--by=-5"));
        press("increment");
        press("increment");
        QCOMPARE(valueInForm(), "-9");
        QCOMPARE(part<QLineEdit>("writeTtl")->text(), u"2d"_s);
    }

    void anUnconfirmedIncrementIsRepeatedOrGivenUp()
    {
        m_column->setKey(u"lock/x"_s);
        QVERIFY(incrementUnconfirmed("lock/x"));
        QTRY_COMPARE(part("increment")->text(), u"Repeat increment"_s);
        m_column->setKey(u"lock/y"_s);
        QCOMPARE(part("increment")->text(), u"Increment by"_s);
        part<QLineEdit>("incrementStep")->setText(u"7"_s);
        press("increment");
        QCOMPARE(valueInForm(), "7");
        m_column->setKey(u"lock/x"_s);
        keepScreenshot(*m_window, u"column-repeat"_s);
        QVERIFY(press("increment").startsWith(u"Written"));
        QCOMPARE(valueInForm(), "1");

        part<QLineEdit>("incrementStep")->setText(u"1"_s);
        QVERIFY(incrementUnconfirmed("lock/x"));
        QTRY_VERIFY(part("incrementAnew")->isVisible());
        part("incrementAnew")->click();
        press("increment");
        QCOMPARE(valueInForm(), "3");
    }

    void anExpiryThatAnIncrementLeavesOutStaysUnsent()
    {
        m_column->setKey(u"lock/hits"_s);
        QVERIFY(writeWithoutConflict(u"4"_s));
        part<QLineEdit>("writeTtl")->setText(u"2d"_s);
        QVERIFY(press("increment").startsWith(u"Written"));
        QVERIFY(part<QLabel>("writeTtlError")->isVisible());
        QCOMPARE(m_column->writeForm()->unsentKeys(), QStringList{u"lock/hits"_s});
        QTRY_VERIFY(!scrolls());
        keepScreenshot(*m_window, u"column-expiry"_s);
        QVERIFY(press("writeData").startsWith(u"Written"));
        QVERIFY(readThrough(u"n1"_s, *Key::fromBytes("lock/hits"), {}).siblings.value(0).ttl >
                std::chrono::hours(47));
    }

    void aLockIsTakenOnceAndIsNoCounter()
    {
        m_column->setKey(u"lock/door"_s);
        part("onlyIfAbsent")->click();
        QVERIFY(comesTrue([this] { return writeWithoutConflict(u"alice"_s); }));
        QVERIFY(!writeWithoutConflict(u"bob"_s));
        QVERIFY(!part("increment")->isEnabled());
        part("onlyIfAbsent")->click();
        QCOMPARE(press("increment"), u"Failed"_s);
        QCOMPARE(valueInForm(), "bob");
        QCOMPARE(versions().first().value, "alice");
        QTRY_VERIFY(!scrolls());
        keepScreenshot(*m_window, u"column-strict"_s);
    }
};

QTEST_MAIN(ColumnOnNodesTest)
#include "column_on_nodes_test.moc"
