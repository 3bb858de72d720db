// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the scripts with this machine's /bin/sh, as sshd would.
#include "nodecore/admin/launch/ssh/remote_node.h"
#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

const QStringList& hostileWords()
{
    static const QStringList words{
        u""_s,         u" "_s,       u"a b"_s,  u"it's"_s, u"''"_s, u"\"$HOME\""_s, u"$(touch hacked)"_s,
        u"`reboot`"_s, u"a;b&c|d"_s, u"a\nb"_s, u"*"_s,    u"~"_s,  u"\\"_s,        u"\\'"_s,
        u"%1 %2"_s,    u"a=b"_s,     u"#x"_s,   u"-n"_s,   u"!!"_s, u"ä €"_s,       u"<x>"_s};
    return words;
}

struct Output {
    int code = -1;
    QString text;
};

Output runInShell(const QString& script, const QString& home)
{
    QProcess shell;
    shell.setWorkingDirectory(home);
    shell.start(u"/bin/sh"_s, QStringList());
    shell.write(script.toUtf8());
    shell.closeWriteChannel();
    shell.waitForFinished(30000);
    return {shell.exitCode(), QString::fromUtf8(shell.readAllStandardOutput())};
}

} // namespace

class RemoteScriptsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void quotedWordsComeBackUnchanged();
    void hostileNamesStayNames_data();
    void hostileNamesStayNames();
    void anIncompleteAnswerIsAnError();
    void anObstacleSaysWhatToDo_data();
    void anObstacleSaysWhatToDo();
    void stoppingSparesAnotherProcessWithThePid();

private:
    static RemoteNode node()
    {
        return {.server = u"stage-1"_s,
                .name = u"n1"_s,
                .cluster = u"shop"_s,
                .folder = u"ring/n1"_s,
                .program = u"ringnode"_s,
                .address = u"127.0.0.1"_s,
                .httpPort = 1,
                .peerPort = 2,
                .join = {},
                .arguments = {}};
    }
    QTemporaryDir m_home;
};

void RemoteScriptsTest::quotedWordsComeBackUnchanged()
{
    const QStringList words = hostileWords();
    const Output output = runInShell(u"printf '%s\\0' "_s + shellCommand(words), m_home.path());
    QCOMPARE(output.text.split(QChar(0)), words + QStringList(QString()));
    QVERIFY(QDir(m_home.path()).isEmpty());
}

void RemoteScriptsTest::hostileNamesStayNames_data()
{
    QTest::addColumn<QString>("word");
    for (const QString& word : hostileWords()) {
        if (!word.trimmed().isEmpty() && !word.contains(u'\n'))
            QTest::newRow(qPrintable(word)) << word;
    }
}

// The folder and the program have the hostile name. The program is a script that writes its arguments.
void RemoteScriptsTest::hostileNamesStayNames()
{
    QFETCH(QString, word);
    const QTemporaryDir home;
    QVERIFY(QDir(home.path()).mkdir(u"bin"_s));
    RemoteNode hostile = node();
    hostile.program = home.filePath(u"bin/"_s + word);
    hostile.folder = u"./"_s + word + u"/n1"_s;
    QFile program(hostile.program);
    QVERIFY(program.open(QIODevice::WriteOnly));
    program.write("#!/bin/sh\n[ \"$1\" = --version ] && echo ringnode 1 || printf '%s|' \"$@\"\n");
    program.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    program.close();

    const Result<RemoteFindings> before = findingsFrom(runInShell(lookScript(hostile), home.path()).text);
    QVERIFY(before);
    QCOMPARE(before->version, u"ringnode 1"_s);
    QVERIFY(!obstacle(hostile, *before));
    QCOMPARE(runInShell(startScript(hostile, {u"ca"_s, u"crt"_s, u"$key `x`\n"_s}), home.path()).code, 0);
    QFile key(home.filePath(word + u"/n1/tls/node.key"_s));
    QVERIFY(key.open(QIODevice::ReadOnly));
    QCOMPARE(key.readAll(), "$key `x`\n");
    QVERIFY(!key.permissions().testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
    QFile log(home.filePath(word + u"/n1/node.log"_s));
    QTRY_VERIFY_WITH_TIMEOUT(log.size() > 0, 20000);
    QVERIFY(log.open(QIODevice::ReadOnly));
    QTRY_VERIFY_WITH_TIMEOUT(log.seek(0) && log.readAll().endsWith("127.0.0.1:2|"), 20000);
    QVERIFY(log.seek(0));
    QCOMPARE(QString::fromUtf8(log.readAll()), hostile.command().mid(1).join(u'|') + u'|');
    QCOMPARE(runInShell(stopScript(hostile), home.path()).code, 0);
    // Nothing else came into being.
    QCOMPARE(QDir(home.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot).size(), 2);
}

void RemoteScriptsTest::anIncompleteAnswerIsAnError()
{
    const QString whole = runInShell(lookScript(node()), m_home.path()).text;
    QVERIFY(findingsFrom(u"Welcome!\n"_s + whole));
    QVERIFY(!findingsFrom(whole.left(whole.size() / 2)));
    QVERIFY(!findingsFrom({}));
}

void RemoteScriptsTest::anObstacleSaysWhatToDo_data()
{
    QTest::addColumn<RemoteFindings>("found");
    QTest::addColumn<QString>("advice");
    RemoteFindings good;
    good.version = u"ringnode 1"_s;
    const auto with = [&](const auto& change) {
        RemoteFindings found = good;
        change(found);
        return found;
    };
    QTest::newRow("nothing") << good << QString();
    QTest::newRow("own data") << with([](auto& f) { f.holdsData = true, f.cluster = u"shop"_s; })
                              << QString();
    QTest::newRow("another cluster") << with([](auto& f) { f.holdsData = true, f.cluster = u"test"_s; })
                                     << u"a node of the cluster test. Choose another folder"_s;
    QTest::newRow("other files") << with([](auto& f) { f.holdsOther = true; })
                                 << u"Choose an empty or a new folder"_s;
    QTest::newRow("not writable") << with([](auto& f) { f.unwritable = u"/srv"_s; }) << u"/srv on stage-1"_s;
    QTest::newRow("port in use") << with([](auto& f) { f.portsInUse = {8101}; }) << u"Choose other ports"_s;
    QTest::newRow("the port is its own")
        << with([](auto& f) { f.portsInUse = {8101}, f.pid = 7; }) << QString();
    QTest::newRow("a library is missing") << with([](auto& f) {
        f.version.clear();
        f.programProblem = u"libQt6Core.so.6: cannot open shared object file"_s;
    }) << u"libQt6Core.so.6"_s;
}

void RemoteScriptsTest::anObstacleSaysWhatToDo()
{
    QFETCH(RemoteFindings, found);
    QFETCH(QString, advice);
    const std::optional<QString> why = obstacle(node(), found);
    QCOMPARE(why.has_value(), !advice.isEmpty());
    QVERIFY2(advice.isEmpty() || why->contains(advice), qPrintable(why.value_or(QString())));
}

void RemoteScriptsTest::stoppingSparesAnotherProcessWithThePid()
{
    QProcess other;
    other.start(u"sleep"_s, {u"60"_s});
    QVERIFY(other.waitForStarted());
    QVERIFY(QDir(m_home.path()).mkpath(u"ring/n1"_s));
    QFile pid(m_home.filePath(u"ring/n1/node.pid"_s));
    QVERIFY(pid.open(QIODevice::WriteOnly));
    pid.write(QByteArray::number(other.processId()));
    pid.close();
    QCOMPARE(runInShell(stopScript(node()), m_home.path()).code, 0);
    QVERIFY(!other.waitForFinished(200));
    other.kill();
    other.waitForFinished();
}

QTEST_GUILESS_MAIN(RemoteScriptsTest)
#include "remote_scripts_test.moc"
