// SPDX-License-Identifier: GPL-3.0-or-later
// Logins with a password, and a lost server. Both need the test hosts, which have accounts and a power
// switch.
#include "tests/cluster/servers/ssh_laptop.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <fcntl.h>
#include <sched.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Prints one line: an obstacle; or the password, the settings of ssh, and the laptop's network namespace. The
// hosts stay up until the input ends.
const QString hostsScript = uR"py(
import subprocess, sys, roots
from host_set import Host, HostSet, obstacle
if why := obstacle():
    sys.exit(print(why))
with HostSet(sys.argv[1]) as hosts:
    hosts.up([Host("gate", password_only=True), Host("vault", password_only=True), Host("db1"), Host("db2")])
    report = 'printf "%s\t%s\t/proc/$$/ns/net\n" "$@"; read -r _'
    subprocess.run(hosts.on_laptop("sh", "-c", report, "sh", roots.PASSWORD, hosts.ssh_config))
)py"_s;

} // namespace

class SshPasswordTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void asksOnceForAPasswordAlsoAfterAReboot();
    void asksOnceForThePasswordOfAJumpHost();
    void triesAWrongPasswordOnlyOnce();
    void doesNotAskAgainAfterARefusal();
    void sendsNoPasswordIfTheUserDeclines();
    void saysWhatToDoIfNobodyCanBeAsked();
    void noticesALostServer();

private:
    // The user gives these answers in turn, and then declines. db1 and db2 lie behind two jump hosts.
    std::shared_ptr<ServerShell> shell(const QStringList& answers)
    {
        m_questions.clear();
        return makeSshShell({.configFile = m_folder.filePath(u"config"_s),
                             .ask = [this, answers](const SshQuestion& question, const std::stop_token&) {
                                 m_questions.append(question);
                                 const QString answer = answers.value(m_questions.size() - 1);
                                 return answer.isEmpty() ? std::nullopt : std::optional(answer);
                             }});
    }
    QByteArray hosts(const QString& words) const
    {
        QProcess process;
        process.start(sourcePath("tests/support/hosts/hosts"),
                      QStringList{u"--set"_s, m_set} + words.split(u' '));
        process.waitForFinished(patienceMs);
        return process.readAll();
    }
    qsizetype wrongPasswordsAt(const QString& host) const
    {
        return hosts(u"root %1 cat /var/log/sshd.log"_s.arg(host)).count("Failed ");
    }

    const QString m_set = u"password-%1"_s.arg(QCoreApplication::applicationPid());
    QTemporaryDir m_folder;
    QProcess m_hosts;
    QString m_password;
    QList<SshQuestion> m_questions;
};

void SshPasswordTest::initTestCase()
{
    m_hosts.setWorkingDirectory(sourcePath("tests/support/hosts"));
    m_hosts.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    m_hosts.start(u"/usr/bin/python3"_s, {u"-B"_s, u"-c"_s, hostsScript, m_set});
    QTRY_VERIFY_WITH_TIMEOUT(m_hosts.canReadLine() || m_hosts.state() == QProcess::NotRunning, 280'000);
    QVERIFY(m_hosts.canReadLine());
    const QByteArrayList facts = m_hosts.readLine().trimmed().split('\t');
    if (facts.size() != 3)
        QSKIP(facts.first().constData());
    m_password = QString::fromUtf8(facts.at(0));
    SshLaptop::write(m_folder.filePath(u"config"_s),
                     "Host db*\nProxyJump gate\n" + contentOf(QString::fromUtf8(facts.at(1))));
    const int laptop = ::open(facts.at(2).constData(), O_RDONLY | O_CLOEXEC);
    QCOMPARE(::setns(laptop, CLONE_NEWNET), 0);
    ::close(laptop);
}

void SshPasswordTest::cleanupTestCase()
{
    m_hosts.closeWriteChannel();
    QVERIFY(m_hosts.state() == QProcess::NotRunning || m_hosts.waitForFinished(patienceMs));
}

void SshPasswordTest::asksOnceForAPasswordAlsoAfterAReboot()
{
    const auto servers = shell({m_password});
    QCOMPARE(runOn(*servers, u"vault"_s, u"id -un"_s), u"op\n"_s);
    hosts(u"reboot vault"_s);
    QTRY_COMPARE(runOn(*servers, u"vault"_s, u"id -un"_s), u"op\n"_s);
    QCOMPARE(m_questions.size(), 1);
    QCOMPARE(m_questions.first().kind, SshQuestion::Kind::Secret);
}

void SshPasswordTest::asksOnceForThePasswordOfAJumpHost()
{
    QCOMPARE(runOnAll(*shell({m_password}), {u"db1"_s, u"db2"_s}, u"uname -n"_s), u"db1\ndb2\n"_s);
    QCOMPARE(m_questions.size(), 1);
}

void SshPasswordTest::triesAWrongPasswordOnlyOnce()
{
    const qsizetype before = wrongPasswordsAt(u"gate"_s);
    QCOMPARE(runOnAll(*shell({u"typo"_s, m_password}), {u"db1"_s, u"db2"_s}, u"uname -n"_s), u"db1\ndb2\n"_s);
    QCOMPARE(m_questions.size(), 2);
    QVERIFY(m_questions.last().isRetry);
    QCOMPARE(wrongPasswordsAt(u"gate"_s), before + 1);
}

void SshPasswordTest::doesNotAskAgainAfterARefusal()
{
    const auto servers = shell({u"one"_s, u"two"_s, u"three"_s, m_password});
    for (int call = 0; call < 2; ++call) {
        const QString error = runOn(*servers, u"vault"_s, u"true"_s);
        QVERIFY2(error.contains("vault refused the login"_L1), qPrintable(error));
    }
    QCOMPARE(m_questions.size(), 3);
}

void SshPasswordTest::sendsNoPasswordIfTheUserDeclines()
{
    const qsizetype before = wrongPasswordsAt(u"vault"_s);
    QVERIFY(runOn(*shell({}), u"vault"_s, u"true"_s).contains("was cancelled"_L1));
    QCOMPARE(runOn(*shell({m_password}), u"vault"_s, u"true"_s), QString());
    QCOMPARE(wrongPasswordsAt(u"vault"_s), before);
}

void SshPasswordTest::saysWhatToDoIfNobodyCanBeAsked()
{
    const QString error =
        runOn(*makeSshShell({.configFile = m_folder.filePath(u"config"_s)}), u"vault"_s, u"true"_s);
    QVERIFY2(error.contains("ssh-copy-id vault"_L1), qPrintable(error));
}

void SshPasswordTest::noticesALostServer()
{
    const auto servers = shell({m_password});
    QCOMPARE(runOn(*servers, u"db2"_s, u"true"_s), QString());
    hosts(u"off db2"_s);
    QCOMPARE(
        textOf(servers->run({.server = u"db2"_s, .script = u"true"_s, .timeout = std::chrono::seconds(20)})),
        u"error: The ssh connection to db2 was lost."_s);
    const QString error = runOn(*servers, u"db2"_s, u"true"_s);
    QVERIFY2(error.contains("db2 does not answer"_L1) || error.contains("db2 cannot be reached"_L1),
             qPrintable(error));
}

QTEST_GUILESS_MAIN(SshPasswordTest)
#include "ssh_password_test.moc"
