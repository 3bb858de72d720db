// SPDX-License-Identifier: GPL-3.0-or-later
// The window on a made-up cluster; window_test has real nodes.
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/timeline/timeline_page.h"
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/shell/start_page.h"
#include "ui/shell/status_line.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/nodes/node_marks.h"
#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QAction>
#include <QDialog>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>

using namespace ringmaster;

class MainWindowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();

    void theStatusLineSaysWhetherKeysCanBeReadAndWritten();
    void aKeyThatIsFoundIsShownOnTheRingAndInTheInspector();
    void aWriteSelectsItsKey();
    void aClickOnTheRingSelectsARange();
    void arrowKeysGoFromNodeToNode();
    void aNodeThatIsDownIsSaidEverywhere();
    void aNodeThatCouldNotBeAddedIsSaidAndNotGreen();
    void theButtonsAskForWhatTheySay();
    void shortcutsReachFindPagesAndTheme();
    void startingSaysWhichNode();
    void aFailedStartSaysWhyAndOffersToTryAgain();
    void closingAsksOnceWhetherTheNodesStay();
    void closingAsksAboutUnsentInput();
    void aLaterDialogHasTheColoursOfTheTheme();
    void anAttachedClusterHasNoButtonsForProcesses();
    void aHostileKeyIsShownAsText();

private:
    void open(ThemeMode mode = ThemeMode::Light);
    RingWidget* ring() const { return m_window->findChild<RingWidget*>(QStringLiteral("livePicture")); }
    QString text(const char* label) const
    {
        return m_window->findChild<QLabel*>(QString::fromLatin1(label))->text();
    }
    void find(const QString& key);
    void answerKey(const QByteArray& value);

    std::unique_ptr<FakeSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

namespace {

QList<ProcessStatus> threeProcesses()
{
    QList<ProcessStatus> processes;
    for (int i = 1; i <= 3; ++i)
        processes.append({.node = QStringLiteral("n%1").arg(i),
                          .state = ProcessState::Serving,
                          .httpAddress = QStringLiteral("127.0.0.1:%1").arg(8100 + i)});
    return processes;
}

ClientSibling sibling(const QByteArray& value, int actor, quint64 counter)
{
    ClientSibling s;
    s.value = value;
    s.clock = {{sample::actor(actor), counter}};
    s.dot = sample::actor(actor) + QLatin1Char(':') + QString::number(counter);
    s.writtenMs = 1764000000000;
    return s;
}

ClientValue answerWith(const QList<ClientSibling>& siblings)
{
    ClientValue value;
    value.siblings = siblings;
    value.tookMs = 2.8;
    value.quorum.needed = 2;
    value.quorum.answered = {{QStringLiteral("n1"), ReplicaRole::Primary, 1.1},
                             {QStringLiteral("n2"), ReplicaRole::Primary, 2.8}};
    return value;
}

} // namespace

void MainWindowTest::init()
{
    m_source = std::make_unique<FakeSource>();
    m_source->nowSnapshot = sample::snapshot();
    m_source->nowProcesses = threeProcesses();
}

void MainWindowTest::cleanup()
{
    m_window.reset();
    m_theme.reset();
    m_source.reset();
}

void MainWindowTest::open(ThemeMode mode)
{
    m_theme = std::make_unique<Theme>(mode);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    const QSize room = m_window->screen()->availableGeometry().size();
    QVERIFY(m_window->height() <= std::max(room.height(), m_window->minimumHeight()));
    QVERIFY(m_window->width() <= std::max(room.width(), m_window->minimumWidth()));
    m_window->resize(1440, 900);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    m_window->activateWindow();
}

void MainWindowTest::find(const QString& key)
{
    auto* field = m_window->findChild<QLineEdit*>(QStringLiteral("findKey"));
    field->setText(key);
    QTest::keyClick(field, Qt::Key_Return);
}

// Two siblings on n1 and n2; n3 has one of them, or is unreachable where it is down.
void MainWindowTest::answerKey(const QByteArray& value)
{
    const QList<ClientSibling> both{sibling(value, 1, 4), sibling(R"({"milk":1,"jam":1})", 2, 1)};
    if (!m_source->fakePort.reads.isEmpty())
        m_source->fakePort.reads.last().answer(answerWith(both));
    ClientPlacement placement;
    for (const int member : primariesOf(m_window->session().facts(), *Key::fromBytes("cart:4711"))) {
        ClientPlacement::Replica replica;
        replica.node = m_source->nowSnapshot.members.at(member).name;
        replica.role = ReplicaRole::Primary;
        replica.reachable = m_source->nowSnapshot.members.at(member).reachable;
        if (replica.reachable)
            replica.siblings = member == 2 ? QList<ClientSibling>{both.first()} : both;
        placement.replicas.append(replica);
    }
    m_source->fakePort.placements.last().answer(placement);
}

void MainWindowTest::theStatusLineSaysWhetherKeysCanBeReadAndWritten()
{
    open();
    QVERIFY(text("statusWords").contains(QStringLiteral("Every key can be read and written")));
    QVERIFY(!m_window->windowIcon().isNull());
    keepScreenshot(*m_window, QStringLiteral("fake-fresh-light"));
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("fake-fresh-dark"));
}

void MainWindowTest::aKeyThatIsFoundIsShownOnTheRingAndInTheInspector()
{
    open();
    find(QStringLiteral("cart:4711"));
    QCOMPARE(ring()->marks().key->label, QStringLiteral("cart:4711"));
    QCOMPARE(keyStops(ring()->picture(), slotOf(ring()->marks().key->position)).size(), 3);
    QCOMPARE(text("inspectedKey"), QStringLiteral("cart:4711"));
    QCOMPARE(m_source->fakePort.readKeys, QList<QByteArray>{"cart:4711"});
    answerKey(R"({"milk":1,"tea":2})");
    QVERIFY(m_window->findChild<KeyPane*>()->isVisible());
}

void MainWindowTest::aWriteSelectsItsKey()
{
    open();
    m_window->findChild<QLineEdit*>(QStringLiteral("writeKey"))->setText(QStringLiteral("cart:4711"));
    m_window->findChild<QPlainTextEdit*>(QStringLiteral("writeValue"))
        ->setPlainText(QStringLiteral("{\"milk\":1}"));
    QTest::mouseClick(m_window->findChild<QPushButton*>(QStringLiteral("writeData")), Qt::LeftButton);
    m_source->fakePort.writes.first().answer(answerWith({sibling(R"({"milk":1})", 1, 4)}));
    QCOMPARE(ring()->marks().key->label, QStringLiteral("cart:4711"));
    QCOMPARE(m_source->fakePort.placementKeys, QList<QByteArray>{"cart:4711"});
    QCOMPARE(m_window->findChild<QLineEdit*>(QStringLiteral("readKey"))->text(), QStringLiteral("cart:4711"));
}

void MainWindowTest::aClickOnTheRingSelectsARange()
{
    open();
    const RingGeometry geometry = ring()->geometryNow();
    const RingSpan span = ring()->picture().spans.at(10);
    const QPointF at = geometry.at(turnsOf(span.range).middle(), (geometry.inner + geometry.outer) / 2);
    QTest::mouseMove(ring(), at.toPoint());
    QTest::mouseClick(ring(), Qt::LeftButton, {}, at.toPoint());
    QCOMPARE(ring()->marks().span, 10);
    QVERIFY(m_window->findChild<RangePane*>()->isVisible());
    keepScreenshot(*m_window, QStringLiteral("fake-range-light"));
    QTest::mouseClick(ring(), Qt::LeftButton, {}, geometry.centre.toPoint());
    QCOMPARE(ring()->marks().span, -1);
}

void MainWindowTest::arrowKeysGoFromNodeToNode()
{
    open();
    ring()->setFocus();
    QTest::keyClick(ring(), Qt::Key_Right);
    QCOMPARE(text("inspectedNode"), QStringLiteral("n1"));
    QTest::keyClick(ring(), Qt::Key_Right);
    QCOMPARE(text("inspectedNode"), QStringLiteral("n2"));
    QTest::keyClick(ring(), Qt::Key_Left);
    QTest::keyClick(ring(), Qt::Key_Left);
    QCOMPARE(text("inspectedNode"), QStringLiteral("n3"));
    QCOMPARE(m_window->findChild<NodeMarks*>()->currentIndex().data().toString(), QStringLiteral("n3"));
    keepScreenshot(*m_window, QStringLiteral("fake-node-light"));
    QTest::keyClick(ring(), Qt::Key_Down);
    QCOMPARE(ring()->marks().span, 0);
    QTest::keyClick(ring(), Qt::Key_Escape);
    QCOMPARE(ring()->marks().span, -1);
}

void MainWindowTest::aNodeThatIsDownIsSaidEverywhere()
{
    open();
    find(QStringLiteral("cart:4711"));
    m_source->nowSnapshot.members[2].reachable = false;
    m_source->nowSnapshot.members[2].unreachableMs = 12000;
    m_source->tell();
    answerKey(R"({"milk":1,"tea":2})");
    QVERIFY(ring()->picture().members.at(2).down);
    QCOMPARE(ring()->picture().headline, QStringLiteral("n3 is down"));
    QVERIFY(text("statusWords").contains(QStringLiteral("2 of 3 nodes up")));
    const QModelIndex row = m_window->findChild<NodeListModel*>()->indexOf(QStringLiteral("n3"));
    QVERIFY(row.data(Qt::AccessibleTextRole).toString().contains(QStringLiteral("Down 12 s")));
    m_window->findChild<QLineEdit*>(QStringLiteral("readKey"))->setText(QStringLiteral("cart:4711"));
    QTest::mouseClick(m_window->findChild<QPushButton*>(QStringLiteral("getData")), Qt::LeftButton);
    answerKey(R"({"milk":1,"tea":2})");
    keepScreenshot(*m_window, QStringLiteral("fake-down-light"));
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("fake-down-dark"));
    m_window->resize(1024, 700);
    keepScreenshot(*m_window, QStringLiteral("fake-down-dark-small"));
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("fake-down-light-small"));
}

// It is no member, so the cluster knows nothing of it.
void MainWindowTest::aNodeThatCouldNotBeAddedIsSaidAndNotGreen()
{
    const QString problem = QStringLiteral("Port 8104 is in use by another program, so n4 cannot start.");
    m_source->nowProcesses.append({.node = QStringLiteral("n4"),
                                   .state = ProcessState::Died,
                                   .problem = problem,
                                   .httpAddress = QStringLiteral("127.0.0.1:8104")});
    m_source->nowHealth.verdict = QStringLiteral("All is well");
    open();
    const auto* status = m_window->findChild<StatusLine*>();
    QTRY_COMPARE(status->sentence(), QStringLiteral("The cluster serves, but needs attention."));
    QVERIFY(status->findChild<QLabel*>(QStringLiteral("statusWords"))->toolTip().contains(problem));
    QCOMPARE(status->health(), Health::Warning);
    m_window->openPage(QStringLiteral("servers"));
    const QAbstractItemModel* rows =
        m_window->findChild<QAbstractItemView*>(QStringLiteral("serverTable"))->model();
    QVERIFY(rows->index(3, 2).data(Qt::AccessibleTextRole).toString().endsWith(problem));
    keepScreenshot(*m_window, QStringLiteral("node-not-added"));
}

void MainWindowTest::theButtonsAskForWhatTheySay()
{
    open();
    const auto button = [&](const char* name) {
        return m_window->findChild<QPushButton*>(QString::fromLatin1(name));
    };
    QVERIFY(!button("killNodeButton")->isEnabled());
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    for (const char* name : {"stopNodeButton", "killNodeButton", "restartNodeButton"})
        QTest::mouseClick(button(name), Qt::LeftButton);
    QCOMPARE(m_source->asked, QStringList({QStringLiteral("start"), QStringLiteral("stop n2"),
                                           QStringLiteral("kill n2"), QStringLiteral("restart n2")}));
    auto* pause = m_window->findChild<QAction*>(QStringLiteral("pauseNode"));
    pause->trigger();
    m_source->nowProcesses[1].state = ProcessState::Paused;
    m_source->tell();
    pause->trigger();
    QCOMPARE(m_source->asked.mid(4), QStringList({QStringLiteral("pause n2"), QStringLiteral("resume n2")}));
    m_source->nowProcesses[1].state = ProcessState::Serving;
    m_window->openPage(QStringLiteral("plan"), QStringLiteral("join"));
    QVERIFY(button("planProceed")->isVisible());
    QVERIFY(m_window->findChild<PlanPage*>()->editor().draft().orderOf(QStringLiteral("n4")));
    m_window->openPage(QStringLiteral("live"));
    m_source->nowProcesses[1].state = ProcessState::Died;
    m_source->tell();
    QVERIFY(!button("killNodeButton")->isEnabled());
    QCOMPARE(button("restartNodeButton")->text(), QStringLiteral("Start"));
}

void MainWindowTest::shortcutsReachFindPagesAndTheme()
{
    open();
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("findKey"));
    QTest::keyClick(m_window.get(), Qt::Key_9, Qt::ControlModifier);
    QTRY_VERIFY(m_window->findChild<TimelinePage*>()->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_1, Qt::ControlModifier);
    QTRY_VERIFY(ring()->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_T, Qt::ControlModifier);
    QVERIFY(m_theme->palette().dark);
}

void MainWindowTest::startingSaysWhichNode()
{
    m_source->nowPhase = ClusterSource::Phase::Starting;
    m_source->nowSnapshot = ClusterSnapshot();
    m_source->nowProcesses[1].state = ProcessState::Starting;
    m_source->nowProcesses[2].state = ProcessState::Stopped;
    open();
    QVERIFY(m_window->findChild<StartPage*>()->isVisible());
    QCOMPARE(m_window->focusWidget(), m_window->findChild<StartPage*>());
    keepScreenshot(*m_window, QStringLiteral("fake-starting-light"));
    m_source->nowPhase = ClusterSource::Phase::Running;
    m_source->nowSnapshot = sample::snapshot();
    m_source->nowProcesses = threeProcesses();
    m_source->tell();
    QVERIFY(ring()->isVisible());
    QCOMPARE(m_window->focusWidget(), ring());
}

void MainWindowTest::aFailedStartSaysWhyAndOffersToTryAgain()
{
    m_source->nowPhase = ClusterSource::Phase::Failed;
    m_source->nowSnapshot = ClusterSnapshot();
    m_source->nowProblem = QStringLiteral("n2 could not listen on 127.0.0.1:8102: the port is in use.\n\n"
                                          "Its log ends with:\n  error: port 8102 is in use");
    m_source->nowProcesses[1].state = ProcessState::Died;
    open(ThemeMode::Dark);
    QVERIFY(m_window->findChild<QPlainTextEdit*>(QStringLiteral("startProblem"))
                ->toPlainText()
                .contains(QStringLiteral("8102")));
    keepScreenshot(*m_window, QStringLiteral("fake-failed-dark"));
    for (QPushButton* button : m_window->findChild<StartPage*>()->findChildren<QPushButton*>()) {
        if (button->isVisible())
            QTest::mouseClick(button, Qt::LeftButton);
    }
    QCOMPARE(m_source->asked.count(QStringLiteral("start")), 2);
}

void MainWindowTest::closingAsksOnceWhetherTheNodesStay()
{
    open();
    m_window->close();
    QVERIFY(m_window->isVisible());
    auto* prompt = m_window->findChild<LeavePrompt*>();
    QVERIFY(prompt && prompt->isVisible());
    keepScreenshot(*prompt, QStringLiteral("fake-leave-light"));
    QTest::mouseClick(prompt->findChild<QPushButton*>(QStringLiteral("stopNodes")), Qt::LeftButton);
    QCOMPARE(m_source->asked.last(), QStringLiteral("stop all"));
    m_source->nowPhase = ClusterSource::Phase::Stopping;
    m_source->tell();
    QVERIFY(m_window->findChild<StartPage*>()->isVisible());
    m_source->nowPhase = ClusterSource::Phase::Stopped;
    m_source->nowProcesses.clear();
    m_source->tell();
    QVERIFY(!m_window->isVisible());
}

void MainWindowTest::closingAsksAboutUnsentInput()
{
    m_source->manages = false;
    open();
    QTest::keyClicks(m_window->findChild<QWidget*>(QStringLiteral("writeValue")), QStringLiteral("milk"));
    m_window->close();
    QVERIFY(m_window->isVisible());
    auto* prompt = m_window->findChild<LeavePrompt*>();
    QVERIFY(prompt);
    QVERIFY(prompt->findChildren<QLabel*>().last()->text().contains(u"typed into the Write form"));
    auto* close = prompt->findChild<QPushButton*>(QStringLiteral("leaveRunning"));
    QVERIFY(!close->isDefault());
    close->click();
    QVERIFY(!m_window->isVisible());
}

void MainWindowTest::aLaterDialogHasTheColoursOfTheTheme()
{
    const Theme dark(ThemeMode::Dark);
    QWidget window;
    dark.applyTo(&window);
    QDialog dialog(&window);
    const QLineEdit field(&dialog);
    const QListView list(&dialog);
    dialog.show();
    QCOMPARE(field.palette().color(QPalette::Text), dark.palette().text);
    QCOMPARE(list.palette().color(QPalette::Text), dark.palette().text);
}

void MainWindowTest::anAttachedClusterHasNoButtonsForProcesses()
{
    m_source->manages = false;
    m_source->nowProcesses.clear();
    open();
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    QVERIFY(m_window->findChild<QPushButton*>(QStringLiteral("leaveRingButton"))->isVisible());
    QVERIFY(!m_window->findChild<QPushButton*>(QStringLiteral("killNodeButton"))->isVisible());
    QVERIFY(m_window->findChild<QPushButton*>(QStringLiteral("addNodeButton")) == nullptr);
    keepScreenshot(*m_window, QStringLiteral("fake-attached-light"));
    m_window->close();
    QVERIFY(!m_window->isVisible());
}

void MainWindowTest::aHostileKeyIsShownAsText()
{
    open();
    find(QStringLiteral("<h1>x</h1>") + QChar(0x202e) + QStringLiteral("abc"));
    const auto* title = m_window->findChild<QLabel*>(QStringLiteral("inspectedKey"));
    QCOMPARE(title->textFormat(), Qt::PlainText);
    QVERIFY(!title->text().contains(QChar(0x202e)));
    for (const QLabel* label : m_window->findChildren<QLabel*>())
        QCOMPARE(label->textFormat(), Qt::PlainText);
}

QTEST_MAIN(MainWindowTest)
#include "main_window_test.moc"
