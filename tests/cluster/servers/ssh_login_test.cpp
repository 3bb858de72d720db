// SPDX-License-Identifier: GPL-3.0-or-later
// Logins to a real sshd: questions, jump hosts, the user's settings, and the end of the connections.
#include "tests/cluster/servers/ssh_laptop.h"
#include "tests/support/patience.h"

#include <QTcpServer>

#include <csignal>
#include <pwd.h>
#include <sys/wait.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

const QString behindJumpHost = u"Host db*\nProxyJump gate\nHost gate\nHostKeyAlias gate"_s;

QStringList twelveServers()
{
    QStringList servers;
    for (int number = 1; number <= 12; ++number)
        servers.append(u"db%1"_s.arg(number));
    return servers;
}

// The command lines that contain the text.
QStringList processesWith(const QString& text)
{
    QStringList found;
    for (const QString& pid : QDir(u"/proc"_s).entryList({u"[0-9]*"_s})) {
        const QString line = QString::fromUtf8(contentOf(u"/proc/%1/cmdline"_s.arg(pid)).replace('\0', ' '));
        if (line.contains(text))
            found.append(line);
    }
    return found;
}

} // namespace

#define VERIFY_HAS(text, part)                                                                               \
    do {                                                                                                     \
        const QString& whole = (text);                                                                       \
        QVERIFY2(whole.contains(QLatin1String(part)), qPrintable(whole));                                    \
    } while (false)

class SshLoginTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void asksOnceForANewHostKey();
    void doesNotRepeatADeclinedQuestion();
    void saysWhatToDoIfNobodyCanBeAsked();
    void refusesAChangedHostKey_data();
    void refusesAChangedHostKey();
    void asksOnceForAPassphraseOfSeveralServers();
    void asksAgainAfterAWrongPassphrase();
    void reachesTwelveServersThroughAJumpHost();
    void isRefusedOnceByAJumpHost();
    void logsInSideBySideBehindAJumpHost();
    void waitsForAnApproval();
    void noticesASilentServer();
    void showsABannerOnceAndTakesItForNoError();
    void triesAgainIfTheConnectionIsDropped();
    void stopsDuringAQuestion();
    void pollsDoNotRepeatARefusedLogin();
    void stopsWhileTheServerIsSilent();
    void explainsAFailedLogin();
    void ignoresSettingsForTerminals();
    void leavesNothingBehind();
    void leavesNothingBehindWhenKilled();

private:
    std::unique_ptr<SshServer> m_server;
};

void SshLoginTest::initTestCase()
{
    if (!SshServer::isInstalled())
        QSKIP("sshd is not installed");
}

void SshLoginTest::init()
{
    m_server = std::make_unique<SshServer>();
    QVERIFY(m_server->waitUntilListening());
}

void SshLoginTest::asksOnceForANewHostKey()
{
    SshLaptop laptop(*m_server);
    QFile::remove(laptop.knownHosts());
    QCOMPARE(runOn(*laptop.shell({u"yes"_s}), u"db"_s, u"echo in"_s), u"in\n"_s);
    QCOMPARE(runOn(*laptop.shell(), u"db"_s, u"echo in"_s), u"in\n"_s);
    QCOMPARE(laptop.questions().size(), 1);
    QCOMPARE(laptop.questions().first().kind, SshQuestion::Kind::HostKey);
    QCOMPARE(laptop.questions().first().server, u"db"_s);
    VERIFY_HAS(laptop.questions().first().text, "SHA256:");
}

void SshLoginTest::doesNotRepeatADeclinedQuestion()
{
    SshLaptop laptop(*m_server);
    QFile::remove(laptop.knownHosts());
    const auto shell = laptop.shell();
    for (const QString& server : {u"db1"_s, u"db1"_s, u"db2"_s})
        VERIFY_HAS(runOn(*shell, server, u"true"_s), "was cancelled");
    QCOMPARE(laptop.questions().size(), 1);
    QCOMPARE(contentOf(laptop.knownHosts()), "");
}

void SshLoginTest::saysWhatToDoIfNobodyCanBeAsked()
{
    const SshLaptop laptop(*m_server);
    const auto shell = makeSshShell({.configFile = laptop.config()});
    QVERIFY(laptop.lockKey(u"sesame"_s));
    VERIFY_HAS(runOn(*shell, u"db"_s, u"true"_s), "ssh-add");
    QFile::remove(laptop.knownHosts());
    VERIFY_HAS(runOn(*shell, u"db"_s, u"true"_s), "run \"ssh db\" once");
}

void SshLoginTest::refusesAChangedHostKey_data()
{
    QTest::addColumn<QString>("settings");
    QTest::newRow("default") << QString();
    QTest::newRow("lenient settings") << u"StrictHostKeyChecking no\nLogLevel QUIET"_s;
    QTest::newRow("jump host")
        << u"StrictHostKeyChecking no\nLogLevel QUIET\nHost db\nProxyJump gate\nHostKeyAlias db"_s;
}

void SshLoginTest::refusesAChangedHostKey()
{
    QFETCH(QString, settings);
    SshLaptop laptop(*m_server, settings);
    SshLaptop::write(laptop.knownHosts(), "[127.0.0.1]:" + QByteArray::number(m_server->port()) + ' ' +
                                              contentOf(m_server->path(u"otherHost.pub"_s)));
    const Result<QString> output = laptop.shell({u"yes"_s})->run({.server = u"db"_s, .script = u"true"_s});
    VERIFY_HAS(textOf(output), "ssh-keygen -f");
    QCOMPARE(output.error().code, ErrorCode::Foreign);
    QVERIFY(laptop.questions().isEmpty());
}

void SshLoginTest::asksOnceForAPassphraseOfSeveralServers()
{
    const QString passphrase = u" ä 'open' \\ $sesame "_s;
    SshLaptop laptop(*m_server);
    QVERIFY(laptop.lockKey(passphrase));
    const auto shell = laptop.shell({passphrase});
    QCOMPARE(runOnAll(*shell, {u"db1"_s, u"db2"_s, u"db3"_s}, u"printf x"_s), u"xxx"_s);
    QVERIFY(!shell->run({.server = u"db1"_s, .script = connectionEndingScript()}));
    QCOMPARE(runOn(*shell, u"db1"_s, u"printf x"_s), u"x"_s);
    QCOMPARE(laptop.questions().size(), 1);
    QCOMPARE(laptop.questions().first().kind, SshQuestion::Kind::Secret);
}

void SshLoginTest::asksAgainAfterAWrongPassphrase()
{
    SshLaptop laptop(*m_server);
    QVERIFY(laptop.lockKey(u"sesame"_s));
    QCOMPARE(runOnAll(*laptop.shell({u"barley"_s, u"sesame"_s}), {u"db1"_s, u"db2"_s}, u"printf x"_s),
             u"xx"_s);
    QCOMPARE(laptop.questions().size(), 2);
    QVERIFY(!laptop.questions().first().isRetry);
    QVERIFY(laptop.questions().last().isRetry);
}

void SshLoginTest::reachesTwelveServersThroughAJumpHost()
{
    const SshServer gate;
    SshLaptop laptop(*m_server, behindJumpHost + u"\nPort %1"_s.arg(gate.port()));
    QVERIFY(QFile::remove(gate.path(u"authorized"_s)));
    QVERIFY(QFile::copy(m_server->path(u"user.pub"_s), gate.path(u"authorized"_s)));
    QVERIFY(laptop.lockKey(u"sesame"_s));
    QTRY_VERIFY(gate.log().contains("listening"_L1));
    const auto shell = laptop.shell({u"yes"_s, u"sesame"_s});
    QCOMPARE(runOnAll(*shell, twelveServers(), u"printf x"_s), QString(12, u'x'));
    QCOMPARE(laptop.questions().size(), 2);
    QCOMPARE(m_server->logins(), 12);
    QVERIFY(!gate.log().contains("MaxStartups"_L1));
    QCOMPARE(shell->jumpHostOf(u"db1"_s, {}), u"gate"_s);
    QCOMPARE(shell->jumpHostOf(u"gate"_s, {}), QString());
}

void SshLoginTest::isRefusedOnceByAJumpHost()
{
    SshLaptop laptop(*m_server, u"Host db*\nProxyJump gate"_s);
    QVERIFY(QFile::remove(m_server->path(u"authorized"_s)));
    const auto shell = laptop.shell();
    QCOMPARE(runOnAll(*shell, twelveServers(), u"true"_s).count("The jump host of"_L1), 12);
    VERIFY_HAS(runOn(*shell, u"db1"_s, u"true"_s), "The jump host of");
    QTRY_COMPARE(m_server->log().count("authenticating user"_L1), 1);
}

void SshLoginTest::logsInSideBySideBehindAJumpHost()
{
    // The servers stay silent, so no login ends before all three have passed the jump host.
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    SshLaptop laptop(*m_server, u"Host db*\nProxyJump gate\nPort %1"_s.arg(silent.serverPort()));
    const auto shell = laptop.shell();
    std::stop_source stop;
    std::vector<std::future<Result<QString>>> calls;
    for (const QString& server : {u"db1"_s, u"db2"_s, u"db3"_s})
        calls.push_back(std::async(std::launch::async, [&, server] {
            return shell->run({.server = server, .script = u"true"_s, .stop = stop.get_token()});
        }));
    const bool allWait = QTest::qWaitFor([&] { return m_server->logins() == 3; }, patienceMs);
    stop.request_stop();
    QVERIFY(allWait);
    for (auto& call : calls)
        VERIFY_HAS(textOf(call.get()), "interrupted");
}

// Behind a jump host, a login that nobody decides on has the shortest time: 20 s.
void SshLoginTest::waitsForAnApproval()
{
    const SshServer slow(u"AuthorizedKeysFile none\nAuthorizedKeysCommandUser %1\nBanner %2\n"
                         "AuthorizedKeysCommand /bin/sh -c \"mkdir %3 && sleep 23; cat %4\""_s.arg(
                             QString::fromLocal8Bit(::getpwuid(::geteuid())->pw_name),
                             m_server->path(u"banner"_s), m_server->path(u"asked"_s),
                             m_server->path(u"user.pub"_s)));
    SshLaptop::write(m_server->path(u"banner"_s), "Look at your phone.\n");
    QTRY_VERIFY(slow.log().contains("listening"_L1));
    SshLaptop laptop(
        *m_server, u"Host db\nProxyJump gate\nStrictHostKeyChecking accept-new\nPort %1"_s.arg(slow.port()));
    QCOMPARE(runOn(*laptop.shell(), u"db"_s, u"echo in"_s), u"in\n"_s);
    QCOMPARE(slow.logins(), 1);
    QCOMPARE(laptop.notices().size(), 2);
    QCOMPARE(laptop.notices().first().text, u"Look at your phone."_s);
    QCOMPARE(laptop.notices().last().kind, SshNotice::Kind::Waiting);
}

void SshLoginTest::noticesASilentServer()
{
    SshLaptop laptop(*m_server);
    const auto shell = laptop.shell();
    const pid_t sshd = runOn(*shell, u"db"_s, u"echo $PPID"_s).toInt();
    QVERIFY(sshd > 1);
    ::kill(sshd, SIGSTOP);
    const QString outcome =
        textOf(shell->run({.server = u"db"_s, .script = u"true"_s, .timeout = std::chrono::seconds(60)}));
    ::kill(sshd, SIGKILL);
    VERIFY_HAS(outcome, "connection to db was lost");
}

void SshLoginTest::showsABannerOnceAndTakesItForNoError()
{
    const QByteArray text = "<b>HOST IDENTIFICATION HAS CHANGED</b>\nPermission denied (to strangers)";
    SshLaptop::write(m_server->path(u"banner"_s), text);
    const SshServer talking(u"Banner "_s + m_server->path(u"banner"_s));
    QTRY_VERIFY(talking.log().contains("listening"_L1));
    SshLaptop laptop(talking, u"Host db*\nProxyJump gate"_s);
    QCOMPARE(runOnAll(*laptop.shell(), {u"db1"_s, u"db2"_s}, u"printf x"_s), u"xx"_s);
    QList<SshNotice> banners = laptop.notices();
    banners.removeIf([](const SshNotice& notice) { return notice.kind != SshNotice::Kind::Banner; });
    QCOMPARE(banners.size(), 1);
    QCOMPARE(banners.first().text, QString::fromUtf8(text));
    QVERIFY(banners.first().isOfJumpHost);
}

void SshLoginTest::triesAgainIfTheConnectionIsDropped()
{
    // The first connection ends before the server's greeting, as with a busy sshd.
    const QTemporaryDir folder;
    SshLaptop laptop(*m_server,
                     u"Host db\nProxyCommand sh -c 'mkdir %1 2>&- || exec ssh -F %2 -W %h:%p gate'"_s.arg(
                         folder.filePath(u"dropped"_s), folder.filePath(u"config"_s)));
    QVERIFY(QFile::link(laptop.config(), folder.filePath(u"config"_s)));
    QCOMPARE(runOn(*laptop.shell(), u"db"_s, u"echo in"_s), u"in\n"_s);
    QVERIFY(QFileInfo::exists(folder.filePath(u"dropped"_s)));
}

void SshLoginTest::stopsDuringAQuestion()
{
    const SshLaptop laptop(*m_server);
    QFile::remove(laptop.knownHosts());
    std::stop_source stop;
    int questions = 0;
    const auto ask = [&](const SshQuestion&, const std::stop_token&) -> std::optional<QString> {
        if (++questions > 1)
            return u"yes"_s;
        stop.request_stop();
        return std::nullopt;
    };
    const auto shell = makeSshShell({.configFile = laptop.config(), .ask = ask});
    VERIFY_HAS(textOf(shell->run({.server = u"db"_s, .script = u"true"_s, .stop = stop.get_token()})),
               "interrupted");
    QCOMPARE(runOn(*shell, u"db"_s, u"echo in"_s), u"in\n"_s); // a stop is no refusal
}

void SshLoginTest::pollsDoNotRepeatARefusedLogin()
{
    SshLaptop laptop(*m_server);
    const QString authorized = m_server->path(u"authorized"_s);
    const QByteArray keys = contentOf(authorized);
    SshLaptop::write(authorized, {});
    const auto shell = laptop.shell();
    const ShellCall poll{.server = u"db"_s, .script = u"echo in"_s, .isPoll = true};
    const QString refused = textOf(shell->run(poll));
    SshLaptop::write(authorized, keys);
    QVERIFY2(refused.contains(u"refused the login"), qPrintable(refused));
    QCOMPARE(textOf(shell->run(poll)), refused);
    QCOMPARE(runOn(*shell, u"db"_s, u"echo in"_s), u"in\n"_s);
    QCOMPARE(textOf(shell->run(poll)), u"in\n"_s);
}

void SshLoginTest::stopsWhileTheServerIsSilent()
{
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    SshLaptop laptop(*m_server, u"Host mute\nConnectTimeout 600\nPort %1"_s.arg(silent.serverPort()));
    const auto shell = laptop.shell();
    std::stop_source stop;
    auto call = std::async(std::launch::async, [&] {
        return shell->run({.server = u"mute"_s, .script = u"true"_s, .stop = stop.get_token()});
    });
    QVERIFY(silent.waitForNewConnection(patienceMs));
    QCOMPARE(runOn(*shell, u"db"_s, u"echo meanwhile"_s), u"meanwhile\n"_s);
    stop.request_stop();
    VERIFY_HAS(textOf(call.get()), "interrupted");
}

void SshLoginTest::explainsAFailedLogin()
{
    SshLaptop laptop(*m_server,
                     u"Host closed\nPort %1\nHost far\nProxyJump db\nPort %1"_s.arg(freePorts(1).value(0)));
    const auto shell = laptop.shell();
    VERIFY_HAS(runOn(*shell, u"closed"_s, u"true"_s), "closed accepts no ssh connections");
    VERIFY_HAS(runOn(*shell, u"far"_s, u"true"_s), "far accepts no ssh connections");
    VERIFY_HAS(runOn(*shell, u"a b"_s, u"true"_s), "is not a server");
    QVERIFY(QFile::remove(m_server->path(u"authorized"_s)));
    VERIFY_HAS(runOn(*shell, u"db"_s, u"true"_s), "db refused the login");
    VERIFY_HAS(runOn(*shell, u"far"_s, u"true"_s), "The jump host of far");
}

void SshLoginTest::ignoresSettingsForTerminals()
{
    const QTemporaryDir sockets;
    SshLaptop laptop(*m_server,
                     u"ControlMaster auto\nControlPersist 60\nControlPath %1/%n\nRequestTTY force\n"
                     "ExitOnForwardFailure yes\nLocalForward 127.0.0.1:%2 127.0.0.1:%2\n"
                     "Host db*\nRemoteCommand tmux attach\nProxyJump gate\nStdinNull yes"_s.arg(
                         sockets.path(), QString::number(m_server->port())));
    const auto shell = laptop.shell();
    QCOMPARE(runOnAll(*shell, {u"db1"_s, u"db2"_s}, u"echo x"_s), u"x\nx\n"_s);
    QCOMPARE(QDir(sockets.path()).entryList(QDir::System), QStringList());
}

void SshLoginTest::leavesNothingBehind()
{
    SshLaptop laptop(*m_server, u"Host db\nProxyJump gate"_s);
    auto shell = laptop.shell();
    QCOMPARE(runOn(*shell, u"db"_s, u"echo in"_s), u"in\n"_s);
    const QStringList processes = processesWith(laptop.config());
    QCOMPARE(processes.size(), 2);
    const QString folder =
        processes.join(u' ').section(u" -S "_s, 1).section(u' ', 0, 0).section(u'/', 0, -2);
    QVERIFY(QFileInfo(folder).isDir());
    QVERIFY(!(QFileInfo(folder).permissions() & (QFile::ExeGroup | QFile::ExeOther)));
    shell.reset();
    QVERIFY(!QFileInfo::exists(folder));
    QTRY_COMPARE(processesWith(laptop.config()), QStringList());
}

void SshLoginTest::leavesNothingBehindWhenKilled()
{
    SshLaptop laptop(*m_server, u"Host db\nProxyJump gate"_s);
    const pid_t owner = ::fork();
    QVERIFY(owner >= 0);
    if (owner == 0) {
        ::setpgid(0, 0);
        std::signal(SIGINT, SIG_IGN);
        const auto shell = laptop.shell();
        runOn(*shell, u"db"_s, u"true"_s);
        ::kill(0, SIGINT); // as Ctrl-C does
        runOn(*shell, u"db"_s, u"true"_s);
        ::raise(SIGSTOP);
        ::_exit(1);
    }
    ::waitpid(owner, nullptr, WUNTRACED);
    const QStringList processes = processesWith(laptop.config());
    ::kill(owner, SIGKILL);
    ::waitpid(owner, nullptr, 0);
    QCOMPARE(processes.size(), 2);
    QCOMPARE(m_server->logins(), 2); // the jump host's and the server's
    const QString folder =
        processes.join(u' ').section(u" -S "_s, 1).section(u' ', 0, 0).section(u'/', 0, -2);
    QTRY_COMPARE(processesWith(laptop.config()), QStringList());
    QTRY_VERIFY(!QFileInfo::exists(folder));
}

#undef VERIFY_HAS

QTEST_GUILESS_MAIN(SshLoginTest)
#include "ssh_login_test.moc"
