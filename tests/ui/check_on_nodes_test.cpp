// SPDX-License-Identifier: GPL-3.0-or-later
// The Check page on a cluster of real processes, by keyboard alone.
#include "tests/cluster/mutant_node.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/check/check_page.h"
#include "ui/pages/check/freshness_chart.h"
#include "ui/pages/check/witness_view.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class CheckOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void barsKeepTheOrderOfTheSteps();
    void theCheckGoesOnBehindOtherPages();
    void theKeysOfACheckAreFoldedAmongTheDeletedKeys();
    void theDialPredictsAndMeasures();
    void aProductionClusterIsLoadedOnlyAfterAQuestion();
    void aMutantIsShownOnTheTimeline();
    void keysThatCannotBeRemovedAreNamedBeforeClosing();
    void theWindowClosesAfterTheKeysAreRemoved();
    void theNodesStopAfterTheKeysAreRemoved();

private:
    template <class T>
    T* part(const char* name = "") const
    {
        return m_window->findChild<T*>(*name ? QString::fromLatin1(name) : QString());
    }
    QString text(const char* name) const { return part<QLabel>(name)->text(); }
    QString badge() const { return part<CheckPage>()->badge().text; }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_window->windowHandle(), key, modifiers);
    }
    void toggleCheck() { press(Qt::Key_G, Qt::ControlModifier | Qt::ShiftModifier); }
    // Presses Tab until the widget with this accessible name has the focus.
    bool tabTo(const QString& name);
    bool restartSecondNode();
    void startCheck();
    void shoot(const QString& name) { keepScreenshots(*m_window, *m_theme, name); }

    QTemporaryDir m_folder;
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void CheckOnNodesTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = mutantProgram();
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().availability.membersUp, spec.nodes, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(std::ssize(m_window->session().facts().ring.hashRing().nodes()), spec.nodes,
                              patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().facts().availability.isWhole(), patienceMs);
}

void CheckOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

bool CheckOnNodesTest::tabTo(const QString& name)
{
    for (int presses = 0; presses < 100; ++presses) {
        press(Qt::Key_Tab);
        if (m_window->focusWidget() && m_window->focusWidget()->accessibleName() == name)
            return true;
    }
    return false;
}

bool CheckOnNodesTest::restartSecondNode()
{
    const auto serves = [this] { return m_source->processes().at(1).state == ProcessState::Serving; };
    m_source->act(u"n2"_s, NodeAct::Kill);
    if (!QTest::qWaitFor(std::not_fn(serves), patienceMs))
        return false;
    m_source->act(u"n2"_s, NodeAct::Restart);
    return QTest::qWaitFor(serves, patienceMs);
}

// Returns when the check has written keys.
void CheckOnNodesTest::startCheck()
{
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().facts().availability.isWhole(), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("toggleCheck")->isEnabled(), patienceMs);
    part<QPushButton>("toggleCheck")->click();
    QTRY_VERIFY_WITH_TIMEOUT(text("promiseCount") != u"0"_s, patienceMs);
}

void CheckOnNodesTest::barsKeepTheOrderOfTheSteps()
{
    std::vector<check::Step> steps;
    for (const auto& [client, began, ended] :
         {std::tuple{3, 0.0, 2.0}, std::tuple{1, 1.0, 3.0}, std::tuple{3, 5000.0, 5000.1}}) {
        check::Step& step = steps.emplace_back();
        step.client = client;
        step.beganMs = began;
        step.endedMs = ended;
    }
    const auto [clients, bars] = witnessGeometry(steps);
    QCOMPARE(clients, (std::vector{1, 3}));
    QCOMPARE(bars[0].lane, 1);
    QCOMPARE(bars[0].left, 0);
    QVERIFY(bars[1].left < bars[0].right);
    QVERIFY(bars[1].right < bars[2].left);
    QVERIFY(bars[2].left < 0.8);
    QCOMPARE(bars[2].right, 1);
}

void CheckOnNodesTest::theCheckGoesOnBehindOtherPages()
{
    press(Qt::Key_G, Qt::ControlModifier);
    QTRY_VERIFY(part<CheckPage>()->isVisible());
    QCOMPARE(text("checkVerdict"), u"Not checked yet"_s);
    shoot(u"check-empty"_s);
    toggleCheck();
    QCOMPARE(badge(), u"running"_s);
    press(Qt::Key_1, Qt::ControlModifier);
    QTRY_VERIFY(!part<CheckPage>()->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(text("promiseCount") != u"0"_s, patienceMs);
    QCOMPARE(text("checkVerdict"), u"No violation so far"_s);
    press(Qt::Key_G, Qt::ControlModifier);
    QTRY_VERIFY(part<CheckPage>()->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(text("predicted").endsWith(u'%'), patienceMs); // from the traces of the check
    toggleCheck();
    QCOMPARE(text("checkVerdict"), u"No violation so far"_s); // the final reads are still to come
    QTRY_COMPARE_WITH_TIMEOUT(badge(), QString(), patienceMs);
    QCOMPARE(text("checkVerdict"), u"No violation"_s);
}

void CheckOnNodesTest::theKeysOfACheckAreFoldedAmongTheDeletedKeys()
{
    m_window->openPage(u"replicas"_s, u"deleted:"_s);
    auto* unfold = part<QCheckBox>("showTestKeys");
    QTRY_VERIFY_WITH_TIMEOUT(unfold->isVisible(), patienceMs);
    const QAbstractItemModel* keys = part<QAbstractItemView>("tombstones")->model();
    QCOMPARE(keys->rowCount(), 0);
    shoot(u"check-tombstones"_s);
    unfold->click();
    QVERIFY(keys->index(0, 0).data().toString().startsWith(u"ringmaster-check-"_s));
    press(Qt::Key_G, Qt::ControlModifier);
    QTRY_VERIFY(part<CheckPage>()->isVisible());
}

void CheckOnNodesTest::theDialPredictsAndMeasures()
{
    QVERIFY(tabTo(part<FreshnessChart>()->accessibleName()));
    press(Qt::Key_Right);
    press(Qt::Key_Right);
    QCOMPARE(text("freshQuestion"), u"Fresh 2 ms after the write"_s);
    QVERIFY(tabTo(u"R = 1"_s));
    press(Qt::Key_Right);
    press(Qt::Key_Right);
    QVERIFY(text("forecastBasis").startsWith(u"R + W > N"_s));
    QCOMPARE(text("predicted"), u"100 %"_s);
    QVERIFY(text("price").startsWith(u"A read takes"));
    press(Qt::Key_M, Qt::ControlModifier);
    QCOMPARE(part<QPushButton>("measure")->text(), u"Stop measuring"_s);
    QTRY_COMPARE_WITH_TIMEOUT(part<QPushButton>("measure")->text(), u"Measure"_s, patienceMs);
    QCOMPARE(text("measured"), u"100 %"_s);
    press(Qt::Key_Left);
    press(Qt::Key_Left);
    QCOMPARE(text("measured"), u"–"_s); // R = 1 was not measured
    shoot(u"check-green"_s);
}

void CheckOnNodesTest::aProductionClusterIsLoadedOnlyAfterAQuestion()
{
    const ClusterMark before = m_window->session().mark();
    m_window->session().setMark({u"shop"_s, 0, true});
    toggleCheck();
    QVERIFY(part<DangerPrompt>());
    QTest::keyClick(part<DangerPrompt>(), Qt::Key_Escape);
    QTRY_VERIFY(!part<DangerPrompt>());
    QCOMPARE(badge(), QString());
    m_window->session().setMark(before);
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

void CheckOnNodesTest::aMutantIsShownOnTheTimeline()
{
    const MutantChoice choice("SkipContextOnWrite");
    QVERIFY(restartSecondNode());
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("toggleCheck")->isEnabled(), patienceMs);
    toggleCheck();
    QTRY_COMPARE_WITH_TIMEOUT(badge(), u"violated"_s, patienceMs);
    QVERIFY(part<WitnessView>()->isVisible());
    QVERIFY2(text("objection").contains(u"is back"_s), qPrintable(text("objection")));
    QVERIFY(text("witnessSteps").split(u'\n').size() <= 8);
    QTRY_COMPARE_WITH_TIMEOUT(part<QPushButton>("toggleCheck")->text(), u"Start the check"_s, patienceMs);
    shoot(u"check-violation"_s);
}

void CheckOnNodesTest::keysThatCannotBeRemovedAreNamedBeforeClosing()
{
    QVERIFY(restartSecondNode());
    startCheck();
    const QStringList majority{u"n2"_s, u"n3"_s};
    for (const QString& node : majority)
        m_source->act(node, NodeAct::Kill);
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->session().facts().availability.isWhole(), patienceMs);
    m_window->close();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("leaveRunning"), patienceMs);
    part<QPushButton>("leaveRunning")->click();
    QTRY_VERIFY_WITH_TIMEOUT(part<DangerPrompt>(), patienceMs);
    keepScreenshot(*part<DangerPrompt>(), u"check-leftovers"_s);
    QVERIFY(std::ranges::any_of(part<DangerPrompt>()->findChildren<QLabel*>(), [](const QLabel* label) {
        return label->text().endsWith(u"ringctl delete --prefix ringmaster-check-"_s);
    }));
    part<DangerPrompt>()->reject();
    QVERIFY(m_window->isVisible());
    for (const QString& node : majority)
        m_source->act(node, NodeAct::Restart);
    QTRY_VERIFY_WITH_TIMEOUT(
        m_window->session().facts().availability.sentence.startsWith(u"3 of 3 nodes up."_s), patienceMs);
}

void CheckOnNodesTest::theWindowClosesAfterTheKeysAreRemoved()
{
    startCheck();
    QTRY_COMPARE_WITH_TIMEOUT(text("checkVerdict"), u"No violation so far"_s, patienceMs);
    m_window->close();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("leaveRunning"), patienceMs);
    QTest::keyClick(part<QPushButton>("leaveRunning"), Qt::Key_Space);
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->isVisible(), patienceMs);
    QCOMPARE(text("checkVerdict"), u"No violation"_s);
    QVERIFY(!text("checkDetails").contains(u"removing"_s));
    QVERIFY(!text("checkDetails").contains(u"may be left"_s));
}

// The last test, because it stops the nodes.
void CheckOnNodesTest::theNodesStopAfterTheKeysAreRemoved()
{
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    startCheck();
    FaultWatch faults(m_window->session(), nullptr);
    faults.send(faults.board().toSet(u"n1"_s, u"n2"_s, {.isCut = true}, {.isCut = true}));
    faults.send({diskOrder(u"n3"_s, true, 0)});
    QTRY_COMPARE_WITH_TIMEOUT(part<FaultsPage>()->badge().text, u"3 on"_s, patienceMs);
    m_window->close();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("leaveRunning"), patienceMs);
    part<QPushButton>("stopNodes")->click();
    // The nodes may need longer to find each other again than the check waits.
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->isVisible() || part<DangerPrompt>(), patienceMs);
    QCOMPARE(badge(), QString());
    QVERIFY(!text("checkDetails").contains(u"removing"_s));
    QVERIFY(part<DangerPrompt>() || !text("checkDetails").contains(u"may be left"_s));
    QCOMPARE(part<FaultsPage>()->badge().text, QString());
}

QTEST_MAIN(CheckOnNodesTest)
#include "check_on_nodes_test.moc"
