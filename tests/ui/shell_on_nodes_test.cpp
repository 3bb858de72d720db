// SPDX-License-Identifier: GPL-3.0-or-later
// What the window does to its own cluster of real nodes: the change log, a trial of users, closing and Reset.
#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/record_copies.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/screenshots.h"
#include "tests/ui/waiting.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/samples/traffic.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/local_source.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/shell/main_window.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ShellOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        qputenv("PATH", programFolder().toLocal8Bit() + ':' + qgetenv("PATH"));
        qputenv("XDG_CONFIG_HOME", m_home.path().toLocal8Bit());
        LocalClusterSpec spec;
        spec.folder = m_home.filePath(u"cluster"_s);
        spec.nodes = 5;
        spec.basePort = 0;
        spec.extraArguments = {u"--tokens"_s, u"8"_s};
        m_source = std::make_unique<LocalSource>(spec);
    }
    void init()
    {
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(comesTrue([this] { return isCalm(); }));
    }
    void cleanup() { m_window.reset(); }
    void cleanupTestCase()
    {
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
    }

    void changesTurnsItsLogOnBesideADeadNode()
    {
        m_source->act(u"n5"_s, NodeAct::Kill);
        QVERIFY(comesTrue([this] { return session().facts().availability.membersUp == 4; }));
        m_window->openPage(u"changes"_s);
        QVERIFY(click("turnLogOn"));
        QVERIFY(comesTrue([this] { return part<QLabel>("jobProblem")->text().contains(u"Without n5"); }));
        part<QCheckBox>("jobForce")->click();
        QVERIFY(click("proceedJob"));
        QVERIFY(comesTrue([this] { return part<QLabel>("jobState")->text().startsWith(u"The plan has"); }));
        QVERIFY(click("proceedJob"));
        QVERIFY(comesTrue([this] { return !session().jobs().isBusy(); }));
        m_window->openPage(u"changes"_s);
        QVERIFY(comesTrue([this] { return part<QLabel>("changesState")->text().startsWith(u"Following"); }));
    }

    void usersOpensAClosedClusterThatEndsWithItsWindow()
    {
        m_window->openPage(u"users"_s);
        QVERIFY(click("tryClosedCluster"));
        QPointer<MainWindow> trial;
        for (QWidget* window : QApplication::topLevelWidgets()) {
            if (auto* other = qobject_cast<MainWindow*>(window); other != nullptr && other != m_window.get())
                trial = other;
        }
        QVERIFY(trial);
        ClusterSource& source = trial->session().source();
        QVERIFY2(comesTrue([&] { return source.snapshot().connected; }), qPrintable(source.problem()));
        QVERIFY(source.access()->identity().role == UserRole::Admin);
        const QString certificate = source.access()->login().files.certificate;
        const QString address = QUrl(source.place()).authority();
        trial->close();
        QTRY_VERIFY(!trial);
        QVERIFY(canListen(address) && !QFile::exists(certificate));
    }

    void trafficThatEndsInASplitLeavesNoConflict()
    {
        Traffic traffic(session());
        traffic.setRate(300);
        QVERIFY(comesTrue([this] { return sumOf(&NodeRow::keys) > Traffic::keyCount; }));
        QVERIFY(split());
        QVERIFY(comesTrue([this] { return sumOf(&NodeRow::hints) > 2 * Traffic::keyCount; }));
        traffic.setRate(0);
        QVERIFY(comesTrue([&] { return traffic.isIdle(); }));
        session().faults().heal(session().faults().board().summary().first());
        QVERIFY(comesTrue([this] { return isCalm(); }));
        for (const QString& node : QStringList(session().faults().members())) {
            const auto page = answerTo<ClientConflictsPage>([&](QObject* context, auto done) {
                m_source->clientOf(node).conflicts({}, 1000, context, done);
            });
            QVERIFY(page && page->nextCursor.isEmpty());
            QCOMPARE(page->conflicts.size(), 0);
        }
    }

    void closingInASplitAsksOnce()
    {
        part<QAction>("toggleTraffic")->trigger();
        QTest::keyClicks(part<QWidget>("writeValue"), u"milk"_s);
        QVERIFY(split());
        QTRY_COMPARE(m_window->findChild<FaultsPage*>()->badge().text, u"1 on"_s);
        m_window->close();
        QVERIFY(status().startsWith(u"Asking the nodes"));
        QVERIFY(comesTrue([this] { return part<QCheckBox>("healFirst") != nullptr; }));
        keepScreenshot(*part<QWidget>("leavePrompt"), u"leave-in-split"_s);
        QVERIFY(click("leaveRunning"));
        QVERIFY(comesTrue([this] { return !m_window->isVisible() && isCalm(); }));
    }

    void resetSparesProductionAndAClusterWithAJob()
    {
        const auto job = lockClusterFolder(m_source->place());
        part<QAction>("resetCluster")->trigger();
        QVERIFY(click("agree"));
        QTRY_VERIFY(part<QLabel>("statusWords")->text().startsWith(u"Nothing was reset."));
        QVERIFY(isCalm());
        session().setMark({.name = u"shop"_s, .production = true});
        QVERIFY(!part<QAction>("resetCluster")->isEnabled());
    }

    void resetSeesAMarkMadeDuringItsQuestion_data()
    {
        const QString link = m_home.filePath(u"link"_s);
        QVERIFY(QFile::link(m_source->place(), link));
        const QString url = u"http://"_s + m_source->processes().at(1).httpAddress;
        QTest::addColumn<QString>("place");
        QTest::newRow("folder") << m_source->place();
        QTest::newRow("link") << link;
        QTest::newRow("url") << url;
        QTest::newRow("localhost") << u"http://localhost:%1/"_s.arg(QUrl(url).port());
    }
    void resetSeesAMarkMadeDuringItsQuestion()
    {
        QFETCH(QString, place);
        const QPointer<QAction> reset = part<QAction>("resetCluster");
        reset->trigger();
        const ClusterMark mark{.name = u"shop"_s, .production = true};
        cluster_memory::setMark(place, mark);
        const auto unmark = qScopeGuard([&] { cluster_memory::forget(place); });
        QVERIFY(click("agree"));
        QTRY_VERIFY(status().contains(u"marked as production"));
        QVERIFY(reset && !reset->isEnabled() && isCalm());
        QVERIFY(cluster_memory::markOf(u"http://"_s + m_source->processes().first().httpAddress) == mark);
    }

    void resetSparesABackup()
    {
        m_window->openPage(u"backups"_s);
        part<QLineEdit>("backupFolder")->setText(m_home.filePath(u"backups"_s));
        QVERIFY(click("backUp"));
        part<QAction>("resetCluster")->trigger();
        QVERIFY(status().startsWith(u"Nothing was reset. A backup") && !part<QPushButton>("agree"));
        QVERIFY(
            comesTrue([this] { return part<QLabel>("backupStatus")->text().startsWith(u"Made backup"); }));
    }

    void resetSparesAnExport()
    {
        const QString file = m_home.filePath(u"keys.jsonl"_s);
        m_window->findChild<BulkActs*>()->exportTo({}, file);
        part<QAction>("resetCluster")->trigger();
        QVERIFY(status().startsWith(u"Nothing was reset. An export") && !part<QPushButton>("agree"));
        QVERIFY(comesTrue([&] { return QFile::exists(file); }));
    }

    void aFailedResetKeepsTheKeys()
    {
        part<QAction>("addSamples")->trigger();
        QVERIFY(comesTrue([this] { return session().selectedKey() && sumOf(&NodeRow::keys) > 0; }));
        auto starting = StoreLock::take(m_source->place() + u"/n5/start.lock"_s);
        QVERIFY(starting);
        part<QAction>("resetCluster")->trigger();
        QVERIFY(click("agree"));
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Failed; }));
        QVERIFY(m_source->problem().startsWith(u"Nothing was reset"));
        keepScreenshot(*m_window, u"reset-failed"_s);
        starting->reset();
        m_source->start();
        QVERIFY(comesTrue([this] { return isCalm() && sumOf(&NodeRow::keys) > 0; }));
    }

    void resetLeavesNoKeysFaultsOrDeadNodes()
    {
        const QList<ProcessStatus> before = m_source->processes();
        part<QAction>("addSamples")->trigger();
        part<QAction>("toggleTraffic")->trigger();
        QVERIFY(comesTrue([this] { return session().selectedKey() && sumOf(&NodeRow::keys) > 0; }));
        QVERIFY(split());
        m_source->act(u"n1"_s, NodeAct::Kill);
        m_source->act(u"n4"_s, NodeAct::Pause);
        m_window->openPage(u"keys"_s);
        const QPointer<QAction> reset = part<QAction>("resetCluster");
        reset->trigger();
        QElapsedTimer clock;
        clock.start();
        QVERIFY(click("agree"));
        QVERIFY(comesTrue([&] { return !reset && isCalm(); }));
        qInfo("The reset took %lld ms.", clock.elapsed());

        const auto page = answerTo<ClientKeysPage>(
            [this](QObject* context, auto done) { m_source->client().keys({}, {}, 10, context, done); });
        QVERIFY(page && page->keys.isEmpty());
        QVERIFY(std::ranges::equal(before, m_source->processes(), {}, &ProcessStatus::httpAddress,
                                   &ProcessStatus::httpAddress));
        QVERIFY(part<QWidget>("livePicture")->isVisible() && !session().selectedKey());
        QCOMPARE(m_window->findChildren<QAction*>(u"resetCluster"_s).size(), 1);
    }

private:
    Session& session() const { return m_window->session(); }
    QString status() const { return m_window->findChild<QLabel*>(u"statusWords"_s)->text(); }
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QLatin1String(name));
    }
    bool click(const char* name) const
    {
        if (!comesTrue([&] { return part<QPushButton>(name) && part<QPushButton>(name)->isVisible(); }))
            return false;
        part<QPushButton>(name)->click();
        return true;
    }
    qint64 sumOf(qint64 NodeRow::*figure) const
    {
        qint64 sum = 0;
        for (const NodeRow& row : session().facts().nodes)
            sum += row.*figure;
        return sum;
    }
    bool isCalm() const
    {
        return m_source->phase() == ClusterSource::Phase::Running &&
               session().facts().availability.sentence.startsWith(u"5 of 5 nodes up.") &&
               sumOf(&NodeRow::hints) == 0 && session().faults().canSplit() &&
               session().faults().board().faults().isEmpty();
    }
    bool split() const
    {
        session().faults().split({u"n1"_s, u"n2"_s});
        return comesTrue([this] { return session().facts().sides.size() == 2; });
    }

    QTemporaryDir m_home;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(ShellOnNodesTest)
#include "shell_on_nodes_test.moc"
