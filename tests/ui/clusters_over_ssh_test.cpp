// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen launches a cluster through a real sshd of this machine.
#include "tests/support/paths/paths.h"
#include "tests/support/ssh_server.h"
#include "tests/ui/clusters_window_fixture.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>

using namespace ringmaster;

class ClustersOverSshTest : public QObject, ClustersWindowFixture {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { showWindow(); }
    void cleanupTestCase() { m_window.reset(); }

    void aClusterIsLaunchedOverSsh();
};

void ClustersOverSshTest::aClusterIsLaunchedOverSsh()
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

QTEST_MAIN(ClustersOverSshTest)
#include "clusters_over_ssh_test.moc"
