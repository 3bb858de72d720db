// SPDX-License-Identifier: GPL-3.0-or-later
// What the window offers for a selection, what it asks first, and what it remembers; on a made-up cluster.
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/inspector/ownership_bars.h"

#include <QAction>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QSettings>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

class WindowActsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();

    void aProductionNodeIsInterruptedOnlyByName_data();
    void aProductionNodeIsInterruptedOnlyByName();
    void aProductionNodeStartsWithoutAQuestion();
    void closingStopsAProductionClusterOnlyByName();
    void anImportAsksBeforeItReplacesProductionValues();
    void aNodeOffersTheChangesThatFitItsState();
    void twelveNodesFitTheList();
    void aLinkLeadsToTheNodesInTrouble();
    void ownershipIsShownByZone();
    void aKeyWithSiblingsLeadsToItsConflict();
    void aFailedRequestLeadsToItsKey();
    void aFailureToSaveAValueIsSaid();
    void aFileIsWrittenByteForByte();
    void aMissingFileIsSaidAtTheField();
    void startAllStartsTheNodesThatDoNotRun();
    void aMarkOpensTheMenuOfItsNode();
    void theLayoutIsRestoredOnAScreen();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name) { QTest::mouseClick(part<QPushButton>(name), Qt::LeftButton); }
    void markAsProduction() { m_window->session().setMark({QStringLiteral("shop"), 0, true}); }
    void selectKeyWithSiblings();
    void chooseFile(const QString& path);

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<FakeSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void WindowActsTest::selectKeyWithSiblings()
{
    ClientValue value;
    for (int node : {1, 2}) {
        ClientSibling& sibling = value.siblings.emplace_back();
        sibling.value = "tea";
        sibling.dot = sample::actor(node) + QStringLiteral(":1");
    }
    m_window->session().selectRead(*Key::fromBytes("cart"), value);
}

void WindowActsTest::chooseFile(const QString& path)
{
    auto* dialog = m_window->findChild<QFileDialog*>();
    QVERIFY(dialog);
    Q_EMIT dialog->fileSelected(path);
    delete dialog;
}

void WindowActsTest::init()
{
    m_source = std::make_unique<FakeSource>();
    m_source->nowSnapshot = sample::snapshot();
    for (const MemberSnapshot& member : std::as_const(m_source->nowSnapshot.members))
        m_source->nowProcesses.append(
            {.node = member.name, .state = ProcessState::Serving, .httpAddress = member.httpAddress});
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    m_source->asked.clear();
}

void WindowActsTest::cleanup()
{
    m_window.reset();
}

void WindowActsTest::aProductionNodeIsInterruptedOnlyByName_data()
{
    QTest::addColumn<QString>("act");
    for (const char* act : {"stop", "kill", "restart", "pause"})
        QTest::newRow(act) << QString::fromLatin1(act);
}

void WindowActsTest::aProductionNodeIsInterruptedOnlyByName()
{
    QFETCH(QString, act);
    markAsProduction();
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    press(qPrintable(act + QStringLiteral("NodeButton")));
    QVERIFY(m_source->asked.isEmpty());
    QTest::keyClicks(part<QLineEdit>("clusterName"), QStringLiteral("shop"));
    press("agree");
    QCOMPARE(m_source->asked, QStringList{act + QStringLiteral(" n2")});
}

void WindowActsTest::aProductionNodeStartsWithoutAQuestion()
{
    markAsProduction();
    m_source->nowProcesses[1].state = ProcessState::Died;
    m_source->tell();
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    press("restartNodeButton");
    QCOMPARE(m_source->asked, QStringList{QStringLiteral("restart n2")});
}

void WindowActsTest::closingStopsAProductionClusterOnlyByName()
{
    markAsProduction();
    m_window->close();
    press("stopNodes");
    QVERIFY(m_source->asked.isEmpty());
    QTest::keyClicks(part<QLineEdit>("clusterName"), QStringLiteral("shop"));
    press("agree");
    QCOMPARE(m_source->asked, QStringList{QStringLiteral("stop all")});
}

void WindowActsTest::anImportAsksBeforeItReplacesProductionValues()
{
    markAsProduction();
    m_window->findChild<BulkActs*>()->importFrom(
        {.reading = {.fileName = m_folder.filePath(QStringLiteral("keys.csv"))}});
    QVERIFY(m_window->findChild<DangerPrompt*>());
    QVERIFY(part<QLabel>("jobWords")->text().isEmpty());
}

void WindowActsTest::aNodeOffersTheChangesThatFitItsState()
{
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    QVERIFY(part<QWidget>("leaveRingButton")->isVisible());
    QVERIFY(!part<QWidget>("replaceNodeButton")->isVisible());
    QVERIFY(!part<QWidget>("retireNodeButton")->isVisible());
    m_source->nowProcesses[1].state = ProcessState::Died;
    m_source->tell();
    QVERIFY(!part<QWidget>("leaveRingButton")->isVisible());
    press("replaceNodeButton");
    QVERIFY(part<QPushButton>("planProceed")->isVisible());
    QCOMPARE(m_window->findChild<PlanPage*>()->editor().draft().orders().value(0).replaces,
             QStringLiteral("n2"));
}

void WindowActsTest::twelveNodesFitTheList()
{
    m_window->resize(1440, 900);
    m_source->nowSnapshot = sample::snapshot(12);
    m_source->tell();
    m_window->openPage(QStringLiteral("nodes"));
    const auto* list = part<QAbstractItemView>("serverTable");
    QTRY_VERIFY(list->viewport()->rect().contains(list->visualRect(list->model()->index(11, 0))));
    QVERIFY(!part<QWidget>("nodesInTrouble")->isVisible());
}

void WindowActsTest::aLinkLeadsToTheNodesInTrouble()
{
    m_source->nowSnapshot = sample::snapshot(60);
    m_source->nowSnapshot.members[40].reachable = false;
    m_source->nowSnapshot.members[57].takesWrites = false;
    m_source->tell();
    m_window->openPage(QStringLiteral("servers"));
    QCOMPARE(part<QPushButton>("nodesInTrouble")->text(), QStringLiteral("2 to look at"));
    for (const char* node : {"n41", "n58", "n41"}) {
        press("nodesInTrouble");
        QCOMPARE(m_window->session().selectedNode(), QString::fromLatin1(node));
    }
}

void WindowActsTest::ownershipIsShownByZone()
{
    for (MemberSnapshot& member : m_source->nowSnapshot.members)
        member.zone = member.name == QStringLiteral("n2") ? QStringLiteral("B") : QStringLiteral("A");
    m_source->tell();
    auto* bars = m_window->findChild<OwnershipBars*>();
    QVERIFY(bars->isVisible());
    QCOMPARE(bars->accessibleDescription(),
             QStringLiteral("n1 · zone A: 33.3 %, n3 · zone A: 33.3 %, n2 · zone B: 33.3 %"));
    QTest::mouseClick(bars, Qt::LeftButton, {}, {5, OwnershipBars::rowHeight + 5});
    QCOMPARE(m_window->session().selectedNode(), QStringLiteral("n3"));
}

void WindowActsTest::aKeyWithSiblingsLeadsToItsConflict()
{
    selectKeyWithSiblings();
    press("openConflict");
    QVERIFY(part<QWidget>("conflictList")->isVisible());
    QVERIFY(m_source->fakePort.readKeys.contains("cart"));
}

void WindowActsTest::aFailedRequestLeadsToItsKey()
{
    Q_EMIT m_source->eventReceived({{QStringLiteral("type"), QStringLiteral("request")},
                                    {QStringLiteral("ok"), false},
                                    {QStringLiteral("key"), QStringLiteral("cart")}});
    m_window->openPage(QStringLiteral("events"));
    auto* list = part<QListView>("logList");
    list->setCurrentIndex(list->model()->index(list->model()->rowCount() - 1, 0));
    QVERIFY(!part<QWidget>("writeKey")->isVisible());
    part<QAction>("showEventKey")->trigger();
    QVERIFY(part<QWidget>("livePicture")->isVisible());
    QCOMPARE(m_source->fakePort.readKeys, QList<QByteArray>{"cart"});
}

void WindowActsTest::aFailureToSaveAValueIsSaid()
{
    selectKeyWithSiblings();
    part<QAction>("saveValue")->trigger();
    chooseFile(m_folder.filePath(QStringLiteral("missing/value")));
    QStringList texts;
    for (const QLabel* label : m_window->findChildren<QLabel*>())
        texts << label->text() << label->toolTip();
    QVERIFY(!texts.filter(QStringLiteral("could not be written")).isEmpty());
}

void WindowActsTest::aFileIsWrittenByteForByte()
{
    const QByteArray bytes("\xff\0\r\n", 4);
    QFile file(m_folder.filePath(QStringLiteral("value")));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush());
    QTest::keyClicks(part<QLineEdit>("writeKey"), QStringLiteral("photo"));
    QTest::keyClicks(part<QPlainTextEdit>("writeValue"), QStringLiteral("before"));
    press("valueFromFile");
    chooseFile(file.fileName());
    press("writeData");
    QCOMPARE(m_source->fakePort.orders.last().value.bytes, bytes);

    m_source->fakePort.writes.last().answer(ClientValue());
    press("valueFromFile");
    QTest::keyClicks(part<QPlainTextEdit>("writeValue"), QStringLiteral("typed"));
    QTest::keyClick(part<QPlainTextEdit>("writeValue"), Qt::Key_Return);
    QCOMPARE(m_source->fakePort.orders.last().value.bytes, QByteArray("typed"));
}

void WindowActsTest::aMissingFileIsSaidAtTheField()
{
    press("valueFromFile");
    chooseFile(m_folder.filePath(QStringLiteral("missing")));
    QCOMPARE(part<QLabel>("writeValueError")->text(), QStringLiteral("missing is not a file."));
}

void WindowActsTest::startAllStartsTheNodesThatDoNotRun()
{
    auto* startAll = part<QAction>("startAllNodes");
    QVERIFY(!startAll->isEnabled());
    m_source->nowProcesses[0].state = ProcessState::Stopped;
    m_source->nowProcesses[2].state = ProcessState::Died;
    m_source->nowSnapshot = withProcesses(m_source->nowSnapshot, m_source->nowProcesses);
    m_source->tell();
    startAll->trigger();
    QCOMPARE(m_source->asked, QStringList({QStringLiteral("restart n1"), QStringLiteral("restart n3")}));
}

void WindowActsTest::aMarkOpensTheMenuOfItsNode()
{
    const auto* marks = part<QListView>("nodeMarks");
    const QPoint mark = marks->visualRect(marks->model()->index(1, 0)).center();
    // Only a click on the window moves the pointer. A menu of Qt 6.8 must know where the pointer was.
    QTest::mouseClick(m_window->windowHandle(), Qt::LeftButton, {},
                      marks->viewport()->mapTo(m_window.get(), mark));
    auto* menu = part<QMenu>("nodeMenu");
    QVERIFY(menu && menu->isVisible());
    QVERIFY(!part<QAction>("isolateNode")->isVisible()); // no member is known to inject faults
    QTest::mouseClick(menu, Qt::LeftButton, {}, menu->actionGeometry(part<QAction>("killNode")).center());
    QCOMPARE(m_source->asked, QStringList{QStringLiteral("kill n2")});
}

void WindowActsTest::theLayoutIsRestoredOnAScreen()
{
    QSettings settings(m_folder.filePath(QStringLiteral("window.ini")), QSettings::IniFormat);
    m_window->openPage(QStringLiteral("requests"));
    part<QTableView>("requestTable")->setColumnWidth(2, 222);
    m_window->setGeometry(9000, 9000, 920, 640);
    m_window->saveLayout(settings);

    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->restoreLayout(settings);
    m_window->show();
    QVERIFY(part<QTableView>("requestTable")->isVisible());
    QCOMPARE(part<QTableView>("requestTable")->columnWidth(2), 222);
    QCOMPARE(m_window->height(), 640);
    QVERIFY(m_window->screen()->geometry().contains(m_window->geometry().center()));
}

QTEST_MAIN(WindowActsTest)
#include "window_acts_test.moc"
