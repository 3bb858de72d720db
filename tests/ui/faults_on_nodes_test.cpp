// SPDX-License-Identifier: GPL-3.0-or-later
// The Faults page on a cluster of real ringnode processes, by mouse and keyboard.
#include "nodecore/lab/scenario/stories.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/pages/faults/scenario_box.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class FaultsOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aLinkIsCutAndHealed();
    void aDelayIsTypedAndSeenInTheRoundTrip();
    void nodesAreBrokenAndAllIsHealed();
    void aClockIsTurnedAndRecorded();
    void aFaultOfAnotherProgramGetsABadge();
    void aScenarioCutsNodesOffUntilAllIsHealed();
    void anotherWindowFindsTheFaults();
    void aProductionClusterIsBrokenOnlyAfterAQuestion();
    void aClusterWithoutInjectionSaysHowToHaveIt();
    void theWindowAsksBeforeItLeavesAFault();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name) { QTest::mouseClick(part<QPushButton>(name), Qt::LeftButton); }
    void choose(const char* menu, const QString& node);
    QString link(int from, int to) const
    {
        return part<QTableView>("linkMatrix")->model()->index(from, to).data().toString();
    }
    int broken() const { return part<QListView>("brokenList")->model()->rowCount(); }
    // As another program would; returns when the node has answered.
    bool fillDiskBehindTheWindow(const QString& node);
    void shoot(const QString& name) { keepScreenshots(*m_window, *m_theme, name); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void FaultsOnNodesTest::initTestCase()
{
    m_folder = std::make_unique<QTemporaryDir>();
    LocalClusterSpec spec;
    spec.folder = m_folder->filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.nodes = 4;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().availability.membersUp, spec.nodes, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(std::ssize(m_window->session().facts().ring.hashRing().nodes()), spec.nodes,
                              patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().facts().availability.isWhole(), patienceMs);
}

// Whatever failed before, no process is left behind.
void FaultsOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

void FaultsOnNodesTest::choose(const char* menu, const QString& node)
{
    auto* entries = part<QMenu>(menu);
    Q_EMIT entries->aboutToShow();
    for (QAction* entry : entries->actions()) {
        if (entry->text() == node && entry->isEnabled())
            return entry->trigger();
    }
    QFAIL(qPrintable(u"%1 cannot be chosen"_s.arg(node)));
}

bool FaultsOnNodesTest::fillDiskBehindTheWindow(const QString& node)
{
    QObject context;
    bool isFull = false;
    m_source->clientOf(node).post(
        u"/api/v1/faults"_s, diskOrder(node, true, 0).body, &context,
        [&](const ClientResult<QJsonObject>& answer) { isFull = answer.has_value(); });
    return QTest::qWaitFor([&] { return isFull; }, patienceMs);
}

void FaultsOnNodesTest::aLinkIsCutAndHealed()
{
    QTest::keyClick(m_window.get(), Qt::Key_7, Qt::ControlModifier);
    auto* matrix = part<QTableView>("linkMatrix");
    QTRY_VERIFY_WITH_TIMEOUT(matrix->isVisible() && link(1, 0).toDouble() > 0, patienceMs);
    matrix->setFocus();
    matrix->setCurrentIndex(matrix->model()->index(0, 0));
    QTest::keyClick(matrix, Qt::Key_Right);
    QCOMPARE(part<QLabel>("linkEnds")->text(), u"n1 → n2"_s);
    press("cut1");
    QTRY_COMPARE_WITH_TIMEOUT(link(0, 1), u"Cut"_s, patienceMs);
    QCOMPARE(broken(), 1);
    QVERIFY(part<QLabel>("linkStory")->text().startsWith(u"Cut one way. n2 hears nothing from n1"_s));
    QTRY_COMPARE_WITH_TIMEOUT(link(1, 0), u"silent"_s, patienceMs); // the way back is missing
    shoot(u"faults"_s);
    auto* list = part<QListView>("brokenList");
    list->setFocus();
    list->setCurrentIndex(list->model()->index(0, 0));
    QTest::keyClick(list, Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(link(1, 0).toDouble() > 0, patienceMs);
}

void FaultsOnNodesTest::aDelayIsTypedAndSeenInTheRoundTrip()
{
    auto* matrix = part<QTableView>("linkMatrix");
    matrix->setCurrentIndex(matrix->model()->index(2, 0));
    auto* delay = part<QLineEdit>("linkDelay");
    delay->setFocus();
    delay->selectAll();
    QTest::keyClicks(delay, u"80"_s);
    QTest::keyClick(delay, Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 1, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(link(2, 0).toDouble() >= 80, patienceMs);
    press("healLink");
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
}

void FaultsOnNodesTest::nodesAreBrokenAndAllIsHealed()
{
    choose("fillMenu", u"n2"_s);
    choose("slowMenu", u"n1"_s);
    choose("pauseMenu", u"n4"_s);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 3, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        m_window->session().facts().availability.sentence.startsWith(u"3 of 4 nodes up."_s), patienceMs);
    shoot(u"faults-nodes"_s);
    press("healAll");
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        m_window->session().facts().availability.sentence.startsWith(u"4 of 4 nodes up."_s), patienceMs);
}

void FaultsOnNodesTest::aClockIsTurnedAndRecorded()
{
    const auto turn = [this](const QString& offset) {
        Q_EMIT part<QMenu>("clockMenu")->aboutToShow();
        for (QAction* entry : part<QMenu>("clockMenu")->actions().at(1)->menu()->actions()) {
            if (entry->text() == offset)
                entry->trigger();
        }
    };
    press("recordScenario");
    turn(u"1 min behind"_s);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 1, patienceMs);
    QCOMPARE(part<QListView>("brokenList")->model()->index(0, 0).data(), u"n2: clock is 1 min behind"_s);
    shoot(u"faults-clock"_s);
    turn(u"The right time"_s);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    QCOMPARE(part<QLabel>("scenarioStatus")->text(), u"Recording: 2 steps so far."_s);
    press("discardScenario");
}

void FaultsOnNodesTest::aFaultOfAnotherProgramGetsABadge()
{
    m_window->openPage(u"live"_s);
    QVERIFY(fillDiskBehindTheWindow(u"n3"_s));
    QTRY_COMPARE_WITH_TIMEOUT(m_window->findChild<FaultsPage*>()->badge().text, u"1 on"_s, patienceMs);
    m_window->openPage(u"faults"_s);
    press("healAll");
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
}

void FaultsOnNodesTest::aScenarioCutsNodesOffUntilAllIsHealed()
{
    QVERIFY(!part<QPushButton>("stopScenario")->isVisible());
    m_window->findChild<ScenarioBox*>()->play(scenario::storyNamed(u"swizzle"_s)->script);
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->session().faults().board().toHealCuts().isEmpty() && broken() == 1,
                             patienceMs);
    press("stopScenario");
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!part<QPushButton>("stopScenario")->isVisible(), patienceMs);
}

// Also if its Faults have never been shown.
void FaultsOnNodesTest::anotherWindowFindsTheFaults()
{
    choose("fillMenu", u"n2"_s);
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 1, patienceMs);
    RemoteSource source(QUrl(u"http://"_s + m_window->session().facts().nodes.first().address));
    MainWindow other(source, *m_theme);
    other.show();
    const auto* list = other.findChild<QListView*>(u"brokenList"_s);
    QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 1, patienceMs);
    press("healAll");
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 0, patienceMs);
}

void FaultsOnNodesTest::aProductionClusterIsBrokenOnlyAfterAQuestion()
{
    const ClusterMark before = m_window->session().mark();
    m_window->session().setMark({u"shop"_s, 0, true});
    auto* matrix = part<QTableView>("linkMatrix");
    matrix->setCurrentIndex(matrix->model()->index(0, 1));
    press("cut2");
    auto* prompt = part<DangerPrompt>("dangerPrompt");
    QVERIFY(prompt);
    QVERIFY(!part<QPushButton>("agree")->isEnabled()); // until the name is typed
    QVERIFY(part<QPushButton>("cut0")->isChecked());
    QCOMPARE(broken(), 0);
    prompt->accept();
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 2, patienceMs);
    press("healAll"); // asks nothing
    QTRY_COMPARE_WITH_TIMEOUT(broken(), 0, patienceMs);
    m_window->session().setMark(before);
}

void FaultsOnNodesTest::aClusterWithoutInjectionSaysHowToHaveIt()
{
    const QTemporaryDir folder;
    RingnodeProcess node(RingnodeProcess::alone(u"n1"_s, folder.path()));
    QVERIFY(node.waitUntilServing());
    RemoteSource source(QUrl(u"http://"_s + node.listening(u"http"_s)));
    MainWindow window(source, *m_theme);
    window.show();
    window.openPage(u"faults"_s);
    auto* why = window.findChild<QLabel*>(u"whyNoFaults"_s);
    QTRY_VERIFY_WITH_TIMEOUT(why->isVisible() && why->text().contains(u"--enable-fault-injection"_s),
                             patienceMs);
    QVERIFY(window.findChild<QTableView*>(u"linkMatrix"_s)->isVisible());
    QVERIFY(!window.findChild<QPushButton*>(u"cut1"_s)->isVisible());
    keepScreenshot(window, u"faults-disabled"_s);
}

// The last test, because it closes the window.
void FaultsOnNodesTest::theWindowAsksBeforeItLeavesAFault()
{
    m_window->openPage(u"live"_s);
    QVERIFY(fillDiskBehindTheWindow(u"n2"_s));
    m_window->close();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("leaveRunning"), patienceMs);
    QVERIFY(part<QWidget>("healFirst"));
    press("leaveRunning");
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->isVisible(), patienceMs);
    QCOMPARE(broken(), 0);
}

QTEST_MAIN(FaultsOnNodesTest)
#include "faults_on_nodes_test.moc"
