// SPDX-License-Identifier: GPL-3.0-or-later
// Scripts and files through a real sshd.
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "tests/cluster/servers/ssh_laptop.h"

#include <QRandomGenerator>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class SshScriptsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void logsInOnceForManyCalls();
    void passesEveryCharacterOfAScript();
    void keepsTheScriptOutOfCommandLines();
    void reportsAFailedScript_data();
    void reportsAFailedScript();
    void movesFilesBothWays();
    void ignoresInputThatTheScriptDoesNotRead();
    void namesAMissingFile();
    void limitsTheOutput();
    void givesUpAfterTheTimeout();
    void waitsWhileBytesMove();
    void stopsAtOnce();
    void logsInAgainAfterALostConnection();
    void waitsForAFreeSession();
    void freesTheSessionsOfAbandonedScripts();
    void stripsWhatLoginScriptsPrint();
    void explainsAnAccountWithoutShell();

private:
    // Runs until the test function's laptop is removed.
    QString endlessScript() const
    {
        return u": >%1; while [ -e %1 ]; do sleep 0.1; done"_s.arg(m_laptop->path("running"));
    }
    [[nodiscard]] bool useServerWith(const QString& settings)
    {
        m_shell.reset();
        m_server = std::make_unique<SshServer>(settings);
        m_laptop = std::make_unique<SshLaptop>(*m_server);
        m_shell = m_laptop->shell();
        return m_server->waitUntilListening();
    }
    QString run(const QString& script) { return runOn(*m_shell, u"db"_s, script); }

    std::unique_ptr<SshServer> m_server;
    std::unique_ptr<SshLaptop> m_laptop;
    std::shared_ptr<ServerShell> m_shell;
};

void SshScriptsTest::initTestCase()
{
    if (!SshServer::isInstalled())
        QSKIP("sshd is not installed");
}

void SshScriptsTest::init()
{
    QVERIFY(useServerWith({}));
}

void SshScriptsTest::logsInOnceForManyCalls()
{
    QCOMPARE(runOnAll(*m_shell, QStringList(30, u"db"_s), u"printf x"_s), QString(30, u'x'));
    QCOMPARE(run(u"echo again"_s), u"again\n"_s);
    QCOMPARE(m_server->logins(), 1);
}

void SshScriptsTest::passesEveryCharacterOfAScript()
{
    QString text = u"\n\nä€ '\"$n\"' \\\n"_s;
    for (char16_t code = 1; code < 128; ++code)
        text += QChar(code);
    text = text.repeated(1500); // more than a command line could hold
    QCOMPARE(run(u"# a comment\nprintf %s "_s + shellQuoted(text) + u"\ncat\ncat <<'END'\n$a\nEND\n"_s),
             text + u"$a\n"_s);
}

void SshScriptsTest::keepsTheScriptOutOfCommandLines()
{
    const QString seen =
        run(u"secret=tulip-4711; cat /proc/[0-9]*/cmdline /proc/$$/environ | tr '\\0' ' '"_s);
    QVERIFY(seen.contains("ControlMaster"_L1));
    QVERIFY(!seen.contains("tulip-4711"_L1));
}

void SshScriptsTest::reportsAFailedScript_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("message");
    QTest::newRow("last line") << u"echo first >&2; echo the disk is full >&2; exit 3"_s
                               << u"the disk is full"_s;
    QTest::newRow("the code of ssh") << u"echo no >&2; exit 255"_s << u"no"_s;
    QTest::newRow("silent") << u"set -e; false; echo unreached"_s << u"a command has ended with code 1"_s;
}

void SshScriptsTest::reportsAFailedScript()
{
    QFETCH(QString, script);
    const Result<QString> output = m_shell->run({.server = u"db"_s, .script = script});
    QVERIFY(!output);
    QCOMPARE(output.error().code, ErrorCode::Conflict);
    QTEST(output.error().message, "message");
}

void SshScriptsTest::movesFilesBothWays()
{
    QByteArray bytes(qsizetype{35} * 1000 * 1000, '\0');
    QRandomGenerator(1).fillRange(reinterpret_cast<quint32*>(bytes.data()), bytes.size() / 4);
    SshLaptop::write(m_laptop->path("in"), bytes);
    QCOMPARE(textOf(m_shell->run({.server = u"db"_s,
                                  .script = u"cat"_s,
                                  .inputFile = m_laptop->path("in"),
                                  .outputFile = m_laptop->path("out")})),
             QString());
    QVERIFY(contentOf(m_laptop->path("out")) == bytes);
}

void SshScriptsTest::ignoresInputThatTheScriptDoesNotRead()
{
    SshLaptop::write(m_laptop->path("in"), QByteArray(qsizetype{20} * 1000 * 1000, 'x'));
    QCOMPARE(textOf(m_shell->run(
                 {.server = u"db"_s, .script = u"head -c 3"_s, .inputFile = m_laptop->path("in")})),
             u"xxx"_s);
}

void SshScriptsTest::namesAMissingFile()
{
    const QString error =
        textOf(m_shell->run({.server = u"db"_s, .script = u"cat"_s, .inputFile = m_laptop->path("none")}));
    QVERIFY2(error.startsWith(u"error: Cannot read "_s + m_laptop->path("none")), qPrintable(error));
}

void SshScriptsTest::limitsTheOutput()
{
    QCOMPARE(run(u"yes"_s), u"error: db has answered with more than 4 MiB."_s);
}

void SshScriptsTest::givesUpAfterTheTimeout()
{
    const Result<QString> output = m_shell->run(
        {.server = u"db"_s, .script = endlessScript(), .outputFile = m_laptop->path("out"), .timeout = 1s});
    QVERIFY(!output);
    QCOMPARE(output.error().code, ErrorCode::DeadlinePassed);
    QVERIFY(!QFile::exists(m_laptop->path("out")));
    QCOMPARE(run(u"echo on"_s), u"on\n"_s);
    QCOMPARE(m_server->logins(), 1);
}

void SshScriptsTest::waitsWhileBytesMove()
{
    QCOMPARE(textOf(m_shell->run({.server = u"db"_s,
                                  .script = u"for i in 1 2 3 4 5 6 7 8; do printf $i; sleep 0.5; done"_s,
                                  .outputFile = m_laptop->path("out"),
                                  .timeout = 3s})),
             QString());
    QCOMPARE(contentOf(m_laptop->path("out")), "12345678");
}

void SshScriptsTest::stopsAtOnce()
{
    std::stop_source stop;
    auto call = std::async(std::launch::async, [&] {
        return m_shell->run({.server = u"db"_s, .script = endlessScript(), .stop = stop.get_token()});
    });
    QTRY_VERIFY(QFile::exists(m_laptop->path("running")));
    stop.request_stop();
    QCOMPARE(textOf(call.get()), u"error: The work on db was interrupted."_s);
}

void SshScriptsTest::logsInAgainAfterALostConnection()
{
    QCOMPARE(run(connectionEndingScript()), u"error: The ssh connection to db was lost."_s);
    QCOMPARE(run(u"echo back"_s), u"back\n"_s);
    QCOMPARE(m_server->logins(), 2);
}

void SshScriptsTest::waitsForAFreeSession()
{
    QVERIFY(useServerWith(u"MaxSessions 2"_s));
    QCOMPARE(runOnAll(*m_shell, QStringList(8, u"db"_s), u"sleep 0.2; printf x"_s), QString(8, u'x'));
    QCOMPARE(m_server->logins(), 1);
}

void SshScriptsTest::freesTheSessionsOfAbandonedScripts()
{
    QVERIFY(useServerWith(u"MaxSessions 1"_s));
    QVERIFY(!m_shell->run({.server = u"db"_s, .script = endlessScript(), .timeout = 2s}));
    QCOMPARE(run(u"echo free"_s), u"free\n"_s);
}

void SshScriptsTest::stripsWhatLoginScriptsPrint()
{
    QVERIFY(useServerWith(
        uR"(ForceCommand printf 'Welcome\nno end'; echo hint >&2; eval "$SSH_ORIGINAL_COMMAND")"_s));
    QCOMPARE(run(u"echo mine"_s), u"mine\n"_s);
    QCOMPARE(run(u"exit 4"_s), u"error: a command has ended with code 4"_s);
    QVERIFY(m_shell->run({.server = u"db"_s, .script = u"printf a"_s, .outputFile = m_laptop->path("out")}));
    QCOMPARE(contentOf(m_laptop->path("out")), "a");
}

void SshScriptsTest::explainsAnAccountWithoutShell()
{
    QVERIFY(useServerWith(u"ForceCommand echo This account is not available.; exit 1"_s));
    const Result<QString> output = m_shell->run({.server = u"db"_s, .script = u"true"_s});
    QVERIFY2(textOf(output).endsWith("The server says: This account is not available."_L1),
             qPrintable(textOf(output)));
    QCOMPARE(output.error().code, ErrorCode::Unavailable);
}

QTEST_GUILESS_MAIN(SshScriptsTest)
#include "ssh_scripts_test.moc"
