// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen with real nodes, used by mouse and keyboard.
#include "tests/support/paths/paths.h"
#include "tests/support/ssh_server.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/shell/clusters_window.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSignalSpy>

#include <csignal>

using namespace ringmaster;

namespace {

constexpr int patienceMs = 60000;

} // namespace

class ClustersWindowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aNewClusterNeedsOneClick();
    void itsCardSaysThatItRuns();
    void anAddressThatDoesNotAnswerCanBeCorrected();
    void theNameOfAClusterLeadsToTheOthers();
    void aLostClusterLeadsToItsAddress();
    void aProductionClusterIsOnlyStoppedByItsName();
    void aClusterIsLaunchedOverSsh();

private:
    template <class T>
    T* part(const char* name, QWidget* in = nullptr) const
    {
        return (in != nullptr ? in : m_window.get())->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name, QWidget* in = nullptr) const;
    void type(const char* name, const QString& text, QWidget* in = nullptr) const;
    ClusterCard* card() const; // of the new cluster
    QString cardWords() const { return card() != nullptr ? card()->accessibleDescription() : QString(); }
    void shoot(const QString& name);

    QTemporaryDir m_home;
    QString m_folder;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ClustersWindow> m_window;
    std::unique_ptr<LocalSource> m_source;
};

void ClustersWindowTest::initTestCase()
{
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.path()));
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_window = std::make_unique<ClustersWindow>(*m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->finder().hasLooked(), patienceMs);
}

// Whatever failed before, no process is left behind.
void ClustersWindowTest::cleanupTestCase()
{
    if (m_source) {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    }
    m_window.reset();
}

void ClustersWindowTest::press(const char* name, QWidget* in) const
{
    auto* button = part<QAbstractButton>(name, in);
    QVERIFY2(button != nullptr && button->isVisible(), name);
    m_window->findChild<QScrollArea*>()->ensureWidgetVisible(button);
    QTest::mouseClick(button, Qt::LeftButton);
}

void ClustersWindowTest::type(const char* name, const QString& text, QWidget* in) const
{
    auto* edit = part<QLineEdit>(name, in);
    edit->setFocus();
    edit->selectAll();
    QTest::keyClicks(edit, text);
}

ClusterCard* ClustersWindowTest::card() const
{
    for (ClusterCard* card : m_window->findChildren<ClusterCard*>()) {
        if (card->cluster().place == m_folder)
            return card;
    }
    return nullptr;
}

void ClustersWindowTest::shoot(const QString& name)
{
    keepScreenshot(*m_window, name + QStringLiteral("-light"));
    m_window->resize(1440, 900);
    keepScreenshot(*m_window, name + QStringLiteral("-large"));
    m_window->resize(m_window->minimumSize());
    m_theme->setMode(ThemeMode::Dark);
    keepScreenshot(*m_window, name + QStringLiteral("-dark"));
    m_theme->setMode(ThemeMode::Light);
}

void ClustersWindowTest::aNewClusterNeedsOneClick()
{
    QSignalSpy asked(m_window.get(), &ClustersWindow::folderAsked);
    press("createCluster");
    QCOMPARE(part<QLabel>("newClusterProblem")->text(), QString());
    QCOMPARE(asked.size(), 1);
    m_folder = asked.first().first().toString();
    QVERIFY(m_folder.startsWith(m_home.path()));
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Stopped")), patienceMs);
    QVERIFY(part<QLineEdit>("newFolder")->text() != m_folder); // the next click makes another one
}

void ClustersWindowTest::itsCardSaysThatItRuns()
{
    LocalClusterSpec spec;
    spec.folder = m_folder;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_source->start();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Running, 3 of 3 nodes up")), patienceMs);
    shoot(QStringLiteral("clusters"));
}

void ClustersWindowTest::anAddressThatDoesNotAnswerCanBeCorrected()
{
    QSignalSpy asked(m_window.get(), &ClustersWindow::urlAsked);
    type("attachAddress", QStringLiteral("127.0.0.1:1"));
    QTest::keyClick(part<QLineEdit>("attachAddress"), Qt::Key_Return);
    const auto* problem = part<QLabel>("attachProblem");
    QTRY_VERIFY_WITH_TIMEOUT(problem->text().contains(QStringLiteral("127.0.0.1:1")), patienceMs);
    const QString address = m_source->processes().first().httpAddress;
    type("attachAddress", address);
    QTest::keyClick(part<QLineEdit>("attachAddress"), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, patienceMs);
    QCOMPARE(asked.first().first().toUrl().authority(), address);
    QCOMPARE(problem->text(), QString());
}

void ClustersWindowTest::theNameOfAClusterLeadsToTheOthers()
{
    MainWindow window(*m_source, *m_theme);
    window.show();
    QSignalSpy asked(&window, &MainWindow::clustersAsked);
    QTest::mouseClick(part<QPushButton>("clusterChip", &window), Qt::LeftButton);
    QCOMPARE(asked, (QList<QVariantList>{{QString()}}));
}

void ClustersWindowTest::aLostClusterLeadsToItsAddress()
{
    RemoteSource source(QUrl(QStringLiteral("http://127.0.0.1:1")));
    MainWindow window(source, *m_theme);
    window.show();
    connect(&window, &MainWindow::clustersAsked, m_window.get(), &ClustersWindow::editAddress);
    auto* change = part<QPushButton>("otherClusters", &window);
    QTRY_VERIFY_WITH_TIMEOUT(change->isVisible(), patienceMs);
    QTest::mouseClick(change, Qt::LeftButton);
    QCOMPARE(part<QLineEdit>("attachAddress")->text(), QStringLiteral("http://127.0.0.1:1"));
    QVERIFY(!part<QLabel>("attachProblem")->text().isEmpty());
}

void ClustersWindowTest::aProductionClusterIsOnlyStoppedByItsName()
{
    press("markCluster", card());
    auto* mark = part<QDialog>("markPrompt");
    type("markName", QStringLiteral("shop"), mark);
    QTest::mouseClick(part<QPushButton>("hue3", mark), Qt::LeftButton);
    QTest::keyClick(part<QCheckBox>("markProduction", mark), Qt::Key_Space);
    QTest::mouseClick(part<QPushButton>("saveMark", mark), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(card()->cluster().mark.production, patienceMs);
    const ClusterMark expected{QStringLiteral("shop"), 3, true};
    QCOMPARE(card()->cluster().mark, expected);
    shoot(QStringLiteral("clusters-production"));
    {
        const MainWindow window(*m_source, *m_theme);
        QCOMPARE(const_cast<MainWindow&>(window).session().mark(), expected);
    }

    press("stopCluster", card());
    auto* prompt = part<QDialog>("dangerPrompt");
    QVERIFY(!part<QPushButton>("agree", prompt)->isEnabled());
    type("clusterName", QStringLiteral("shop"), prompt);
    QTest::mouseClick(part<QPushButton>("agree", prompt), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Stopped")), patienceMs);
}

void ClustersWindowTest::aClusterIsLaunchedOverSsh()
{
    if (!SshServer::isInstalled())
        QSKIP("openssh-server is not installed");
    SshServer server;
    QVERIFY2(server.waitUntilListening(), qPrintable(server.log()));
    // The window runs the ssh that it finds in PATH.
    QFile ssh(m_home.filePath(QStringLiteral("ssh")));
    QVERIFY(ssh.open(QIODevice::WriteOnly));
    ssh.write("#!/bin/sh\nexec /usr/bin/ssh -F '" + server.client().options.last().toUtf8() + "' \"$@\"\n");
    ssh.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    ssh.close();
    qputenv("PATH", QFile::encodeName(m_home.path()) + ':' + qgetenv("PATH"));

    const int port = freePorts(1).value(0);
    type("sshServers", SshServer::name());
    type("sshFolder", m_home.filePath(QStringLiteral("remote")));
    type("sshHttpPort", QString::number(port));
    type("sshPeerPort", QString::number(port + 100));
    type("sshProgram", QStringLiteral("/nowhere/ringnode"));
    press("sshCheck");
    const auto state = [this] {
        const auto* label = part<QLabel>("sshStaten1");
        return label != nullptr ? label->text() : QString();
    };
    QTRY_VERIFY_WITH_TIMEOUT(state().contains(QStringLiteral("There is no /nowhere/ringnode")), patienceMs);
    shoot(QStringLiteral("clusters-ssh-missing"));
    type("sshProgram", programPath("ringnode"));
    press("sshCheck");
    QTRY_VERIFY_WITH_TIMEOUT(state().contains(QStringLiteral("ready")), patienceMs);
    QTRY_VERIFY(!part<QPushButton>("sshStart")->visibleRegion().isEmpty()); // the next step is in sight
    QVERIFY(part<QPlainTextEdit>("sshCommands")->toPlainText().contains(QStringLiteral("--name n1")));
    shoot(QStringLiteral("clusters-ssh-ready"));
    press("sshStart");
    QTRY_VERIFY_WITH_TIMEOUT(state().contains(QStringLiteral("serves at 127.0.0.1")), patienceMs);
    shoot(QStringLiteral("clusters-ssh-serves"));
    QSignalSpy asked(m_window.get(), &ClustersWindow::urlAsked);
    press("sshOpen");
    QCOMPARE(asked.value(0).value(0).toUrl().port(), port);
    m_folder = asked.first().first().toUrl().toString();
    QVERIFY(m_folder.startsWith(QStringLiteral("https://")));
    // The card of the closed cluster signs in as root, like the window that opens.
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Running, 1 of 1")), patienceMs);
    press("sshStop");
    QTest::mouseClick(part<QPushButton>("agree"), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(state().contains(QStringLiteral("ready, with the data")), patienceMs);

    // Its card leads back to the servers.
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Cannot be reached")), patienceMs);
    type("sshServers", QStringLiteral("another"));
    press("clusterServers", card());
    QTRY_VERIFY_WITH_TIMEOUT(state().contains(QStringLiteral("loopback: ✓ ready, with the data")),
                             patienceMs);
    shoot(QStringLiteral("clusters-ssh-stopped"));
}

QTEST_MAIN(ClustersWindowTest)
#include "clusters_window_test.moc"
