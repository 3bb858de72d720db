// SPDX-License-Identifier: GPL-3.0-or-later
// The window's rolling restart, on a local cluster of real nodes.
#include "nodecore/admin/launch/local/pid_file.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/restart/restart_dialog.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RestartDialogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 3;
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(920, 600);
        m_window->show();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_source->snapshot().members.size(), 3, patienceMs);
        part<QAction>("restartAllNodes")->trigger();
        QVERIFY(dialog());
        keepScreenshot(*dialog(), u"restart-before"_s);
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
        m_window.reset();
    }

    void allNodesRestartAndKeepTheirProcesses()
    {
        const QList<qint64> before = pids();
        QCOMPARE(before.size(), 3);
        part<QPushButton>("startRestart")->click();
        QVERIFY(!part<QPushButton>("startRestart")->isEnabled());
        QTRY_COMPARE_WITH_TIMEOUT(progress().first(), u"restarted"_s, patienceMs);
        keepScreenshot(*dialog(), u"restart-running"_s);
        QTRY_COMPARE_WITH_TIMEOUT(status(), u"All 3 nodes are restarted and back."_s, patienceMs);
        QCOMPARE(progress(), QStringList(3, u"restarted"_s));
        QCOMPARE(pids(), before);
    }

    void aProductionClusterNeedsItsNameAndTheRunCanBeCancelled()
    {
        m_window->session().setMark({.name = u"shop"_s, .production = true});
        part<QPushButton>("startRestart")->click();
        QVERIFY(m_window->findChild<DangerPrompt*>());
        QVERIFY(part<QPushButton>("startRestart")->isEnabled()); // nothing runs yet
        m_window->findChild<DangerPrompt*>()->findChild<QLineEdit*>()->setText(u"shop"_s);
        part<QPushButton>("agree")->click();
        part<QPushButton>("cancelRestart")->click();
        QCOMPARE(status(), u"Cancelled. Not restarted: n1, n2, n3."_s);
        QCOMPARE(progress(), (QStringList{u"cancelled"_s, u"not begun"_s, u"not begun"_s}));
        keepScreenshot(*dialog(), u"restart-cancelled"_s);
    }

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    RestartDialog* dialog() const { return m_window->findChild<RestartDialog*>(); }
    QString status() const { return part<QLabel>("restartStatus")->text(); }
    QStringList progress() const
    {
        QStringList texts;
        for (const TextRow& row : dialog()->findChild<TextTable*>()->rows())
            texts.append(row.cells.last().text);
        return texts;
    }
    QList<qint64> pids() const
    {
        QList<qint64> all;
        for (const ProcessStatus& process : m_source->processes()) {
            const QString file = QFileInfo(process.logFile).dir().filePath(u"node.pid"_s);
            if (const auto pid = PidFile::read(file); pid && isRunning(pid->process))
                all.append(pid->process.pid);
        }
        return all;
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(RestartDialogTest)
#include "restart_dialog_test.moc"
