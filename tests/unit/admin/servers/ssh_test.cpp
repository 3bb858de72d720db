// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "tests/support/patience.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class SshTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void acceptsOnlyNamesOfServers_data();
    void acceptsOnlyNamesOfServers();
    void explainsWhatSshSays_data();
    void explainsWhatSshSays();
    void quotedWordsComeBackUnchanged();
};

void SshTest::acceptsOnlyNamesOfServers_data()
{
    QTest::addColumn<QString>("server");
    QTest::addColumn<bool>("isValid");
    for (const char* good :
         {"stage-1", "me@stage-1.example.com", "10.0.4.11", "::1", "ssh://me@stage-1:2222", "a_b"})
        QTest::newRow(good) << QString::fromLatin1(good) << true;
    for (const char* bad : {"", "-oProxyCommand=reboot", "me@-oProxyCommand=x", "a b", "a;reboot",
                            "$(reboot)", "`x`", "a\nb", "a\n", "a'b", "a/b"})
        QTest::newRow(bad) << QString::fromLatin1(bad) << false;
}

void SshTest::acceptsOnlyNamesOfServers()
{
    QFETCH(QString, server);
    QTEST(checkServer(server).has_value(), "isValid");
}

void SshTest::explainsWhatSshSays_data()
{
    QTest::addColumn<QString>("said");
    QTest::addColumn<QString>("advice");
    QTest::newRow("changed key")
        << u"@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @\n  remove with:\n"
           "  ssh-keygen -f \"/h/known_hosts\" -R \"stage-1\"\nHost key verification failed."_s
        << u"ssh-keygen -f \"/h/known_hosts\" -R \"stage-1\""_s;
    QTest::newRow("changed key, not on Debian")
        << u"HOST IDENTIFICATION HAS CHANGED!\nOffending ED25519 key in /h/known:3\r\nHost key for 10.0.0.1 has changed and"_s
        << u"ssh-keygen -f /h/known -R 10.0.0.1"_s;
    QTest::newRow("unknown key") << u"Host key verification failed.\r\n"_s << u"run \"ssh stage-1\" once"_s;
    QTest::newRow("refused login") << u"me@stage-1: Permission denied (publickey)."_s
                                   << u"ssh-copy-id stage-1"_s;
    QTest::newRow("unknown name") << u"ssh: Could not resolve hostname stage-1: Name or service not known"_s
                                  << u"Correct the name"_s;
    QTest::newRow("no server") << u"ssh: connect to host stage-1 port 22: Connection refused"_s
                               << u"Start its ssh server"_s;
    QTest::newRow("silent") << u"ssh: connect to host stage-1 port 22: Connection timed out"_s
                            << u"firewall"_s;
    QTest::newRow("anything else") << u"first line\nBad owner or permissions on /h/.ssh/config\n"_s
                                   << u"It says: Bad owner or permissions on /h/.ssh/config"_s;
}

void SshTest::explainsWhatSshSays()
{
    QFETCH(QString, said);
    QFETCH(QString, advice);
    const QString message = sshProblem(u"stage-1"_s, said).message;
    QVERIFY2(message.contains(advice) && message.contains(u"stage-1"_s), qPrintable(message));
}

void SshTest::quotedWordsComeBackUnchanged()
{
    const QStringList words{u""_s,
                            u" "_s,
                            u"a b"_s,
                            u"it's"_s,
                            u"''"_s,
                            u"\"$HOME\""_s,
                            u"$(touch hacked)"_s,
                            u"`touch hacked`"_s,
                            u"a;b&c|d"_s,
                            u"a\nb"_s,
                            u"*"_s,
                            u"~"_s,
                            u"\\"_s,
                            u"\\'"_s,
                            u"%1 %2"_s,
                            u"a=b"_s,
                            u"#x"_s,
                            u"-n"_s,
                            u"!!"_s,
                            u"ä €"_s,
                            u"<x>"_s};
    const QTemporaryDir home;
    QProcess shell;
    shell.setWorkingDirectory(home.path());
    shell.start(u"/bin/sh"_s, QStringList());
    shell.write(QString(u"printf '%s\\0' "_s + shellCommand(words)).toUtf8());
    shell.closeWriteChannel();
    QVERIFY(shell.waitForFinished(patienceMs));
    QCOMPARE(QString::fromUtf8(shell.readAllStandardOutput()).split(QChar(0)),
             words + QStringList(QString()));
    QVERIFY(QDir(home.path()).isEmpty());
}

QTEST_GUILESS_MAIN(SshTest)
#include "ssh_test.moc"
