// SPDX-License-Identifier: GPL-3.0-or-later
// The score of the traffic on real nodes, its failed requests, and what the window does about a node that
// ends.
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/pid_file.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/screenshots.h"
#include "tests/ui/waiting.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/pages/live/score_card.h"
#include "ui/session/crash_restarts.h"
#include "ui/session/failed_traces.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/theme/text_table.h"

#include <QAction>
#include <QDir>
#include <QLabel>
#include <QMenu>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

using namespace ringmaster;
using namespace Qt::StringLiterals;

#define COMES_TRUE(condition) QVERIFY2(comesTrue([&] { return condition; }), #condition)

class LiveScoreOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup()
    {
        m_window.reset();
        m_source->stopAll();
        COMES_TRUE(m_source->phase() == ClusterSource::Phase::Stopped);
        m_source.reset();
    }

    void theDefaultsLoseNothingThroughTenKills()
    {
        QVERIFY(open(5));
        startTraffic();
        for (int kill = 0; kill < 10; ++kill) {
            const QString node = u"n%1"_s.arg(kill % 5 + 1);
            m_source->act(node, NodeAct::Kill);
            COMES_TRUE(stateOf(node) == NodeState::Down);
            QVERIFY(hasMoreWrites());
            QVERIFY2(part<QWidget>("scoreStrip")->toolTip().contains(node + u" down"_s), qPrintable(node));
            if (kill == 9)
                keepScreenshots(*m_window, m_theme, u"score-failover"_s);
            m_source->act(node, NodeAct::Restart);
            COMES_TRUE(isWhole());
            QCOMPARE(writes().lost, 0);
        }
        part<QAction>("toggleTraffic")->trigger();
        COMES_TRUE(part<QWidget>("closeScore")->isVisible());
        QCOMPARE(writes().readBack, writes().acknowledged);
        QCOMPARE(text("scoreLost"), u"0"_s);
    }

    void aWipedDiskLosesWritesWithOneCopy()
    {
        QVERIFY(open(3, {u"--write-quorum"_s, u"1"_s}));
        QVERIFY(isolate(u"n3"_s));
        startTraffic();
        QVERIFY(hasMoreWrites());
        m_source->act(u"n3"_s, NodeAct::Kill);
        COMES_TRUE(stateOf(u"n3"_s) == NodeState::Down && writes().missing > 0);
        QCOMPARE(text("scoreLost"), u"?"_s);
        QVERIFY(QDir(dataFolderIn(m_source->place() + u"/n3"_s)).removeRecursively());
        m_source->act(u"n3"_s, NodeAct::Restart);
        session().faults().healCuts();
        COMES_TRUE(writes().lost > 0 && writes().missing == 0);
        QCOMPARE(text("scoreLost").remove(QChar(0x202f)).toLongLong(), writes().lost);
        keepScreenshots(*m_window, m_theme, u"score-lost"_s);
    }

    void aFailedRequestOutlivesTheNodeThatTookIt()
    {
        QVERIFY(open(3));
        QVERIFY(isolate(u"n3"_s));
        // The window hears of another client's failure only through the node's events.
        m_source->clientOf(u"n3"_s).get(Key::placeholder(), {}, this, [](const auto&) {});
        COMES_TRUE(!FailedTraces::of(session()).all().isEmpty());
        startTraffic();
        COMES_TRUE(traffic().score().failed > 10 && FailedTraces::of(session()).all().size() > 10);
        session().faults().healCuts();
        COMES_TRUE(isWhole());
        part<QAction>("toggleTraffic")->trigger();
        COMES_TRUE(traffic().isIdle());
        QCOMPARE(std::ranges::count(traffic().failures(), WriteLedger::Fate::Unknown, &FailedRequest::fate),
                 0);
        m_source->act(u"n3"_s, NodeAct::Kill);
        COMES_TRUE(stateOf(u"n3"_s) == NodeState::Down);
        part<QPushButton>("showFailures")->click();
        auto* table = part<TextTable>("failureTable");
        QCOMPARE(table->rows().size(), traffic().failures().size());
        const auto ofDeadNode = std::ranges::find_if(traffic().failures(), [](const FailedRequest& request) {
            return request.node == u"n3" && !request.trace.isEmpty();
        });
        QVERIFY(ofDeadNode != traffic().failures().end());
        table->selectRow(static_cast<int>(ofDeadNode - traffic().failures().begin()));
        keepScreenshot(*table->window(), u"score-failures"_s);
        part<QPushButton>("failureSteps")->click();
        QVERIFY2(text("requestTitle").contains(QString::fromLatin1(ofDeadNode->key) + u", through n3"_s),
                 qPrintable(text("requestTitle")));
        keepScreenshot(*m_window, u"score-steps"_s);
    }

    void requestsFailWhileNoNodeIsUp()
    {
        QVERIFY(open(3));
        startTraffic();
        QVERIFY(hasMoreWrites());
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            m_source->act(node, NodeAct::Kill);
        COMES_TRUE(traffic().failures().value(0).why == u"No node is up.");
        QVERIFY(traffic().score().failed > 0);
    }

    // The delays of n3 are longer than a restart of the killed nodes would have taken.
    void onlyANodeThatHasCrashedIsStartedAgain()
    {
        QVERIFY(open(3));
        QSignalSpy told(m_source.get(), &LocalSource::crashTold);
        m_source->act(u"n1"_s, NodeAct::Kill);
        QCOMPARE(QProcess::execute(programPath("ringctl"),
                                   {u"cluster"_s, u"kill"_s, u"n2"_s, u"--dir"_s, m_source->place()}),
                 0);
        for (const int delay : {1, 2}) {
            const qint64 pid =
                PidFile::read(m_source->place() + u"/n3/node.pid"_s).value_or(PidFile()).process.pid;
            QVERIFY(pid > 0);
            ::kill(static_cast<pid_t>(pid), SIGKILL);
            COMES_TRUE(told.size() == 2);
            QCOMPARE(told.first().first(),
                     u"n3 has crashed. The window starts it again in %1 s."_s.arg(delay));
            QVERIFY(told.last().first().toString().startsWith(u"n3 had crashed"));
            told.clear();
        }
        for (const QString& node : {u"n1"_s, u"n2"_s}) {
            QCOMPARE(stateOf(node), NodeState::Down);
            QVERIFY(session().facts().node(node)->problem.startsWith(node + u" was killed."_s));
        }
        QCOMPARE(m_window->findChild<FaultsPage*>()->badge().text, u"2 on"_s);
        part<QAction>("healAllAction")->trigger();
        COMES_TRUE(isWhole() && session().faults().kills().isEmpty());
        QCOMPARE(told.size(), 0);
    }

    void aCrashedNodeStaysDownOnceItIsStopped()
    {
        QVERIFY(open(1));
        const QString pidFile = m_source->place() + u"/n1/node.pid"_s;
        const qint64 pid = PidFile::read(pidFile).value_or(PidFile()).process.pid;
        QVERIFY(pid > 0);
        QTimer afterRestart; // timers fire in their order
        afterRestart.setSingleShot(true);
        const QSignalSpy due(&afterRestart, &QTimer::timeout);
        connect(m_source.get(), &LocalSource::crashTold, &afterRestart, [&] {
            QProcess::execute(programPath("ringctl"),
                              {u"cluster"_s, u"stop"_s, u"--dir"_s, m_source->place()});
            afterRestart.start(2 * CrashRestarts::firstDelay);
        });
        ::kill(static_cast<pid_t>(pid), SIGKILL);
        COMES_TRUE(due.size() == 1);
        QCOMPARE(PidFile::read(pidFile).value_or(PidFile()).process.pid, pid);
    }

private:
    bool open(int nodes, const QStringList& arguments = {})
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(QLatin1String(QTest::currentTestFunction()));
        spec.nodes = nodes;
        spec.basePort = spec.peerBasePort = 0;
        spec.extraArguments = QStringList{u"--tokens"_s, u"8"_s} + arguments;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        return comesTrue([this] { return isWhole() && session().faults().canSplit(); });
    }
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QLatin1String(name));
    }
    QString text(const char* label) const { return part<QLabel>(label)->text(); }
    Session& session() const { return m_window->session(); }
    const Traffic& traffic() const { return m_window->findChild<ScoreCard*>()->traffic(); }
    const WriteCounts& writes() const { return traffic().score().writes; }
    NodeState stateOf(const QString& node) const { return session().facts().node(node)->state; }
    bool isWhole() const
    {
        return m_source->phase() == ClusterSource::Phase::Running && session().facts().sides.size() == 1 &&
               std::ranges::all_of(session().facts().nodes, [](const NodeRow& row) {
                   return row.state == NodeState::Up && row.hints == 0;
               });
    }
    bool isolate(const QString& node) const
    {
        session().faults().split({node});
        return comesTrue(
            [this] { return session().facts().sides.size() == 2 && allKnowOfSplit(session().facts()); });
    }
    void startTraffic()
    {
        part<QPushButton>("traffic")->menu()->actions().at(3)->trigger(); // 200 a second
    }
    bool hasMoreWrites() const
    {
        return comesTrue(
            [this, before = writes().acknowledged] { return writes().acknowledged > before + 150; });
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(LiveScoreOnNodesTest)
#include "live_score_on_nodes_test.moc"
