// SPDX-License-Identifier: GPL-3.0-or-later
// Tests ringctl's messages: they use the names of command-line options, give the actual cause, and are safe
// on a terminal.
#include "tests/cluster/fake_store.h"

#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RingctlWordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRefusedParameterIsNamedAsTheOption_data();
    void aRefusedParameterIsNamedAsTheOption();
    void aGroupOfCommandsHasHelp_data();
    void aGroupOfCommandsHasHelp();
    void whatIsMistypedIsGuessed_data();
    void whatIsMistypedIsGuessed();
    void nothingTypedReachesTheTerminalAsAControl();
    void withoutAHomeNothingIsMadeAtTheRoot();
    void stoppingSaysWhetherSomethingRan();
    void aFileInTheWayIsNamed();
    void aLargeValueIsShownByItsBeginning();
};

void RingctlWordsTest::aRefusedParameterIsNamedAsTheOption_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QString>("said"); // the node's message
    QTest::addColumn<QByteArray>("shown");
    QTest::newRow("r") << u"$RINGCTL get k --quorum 9"_s
                       << u"The parameter \"r\" is \"9\". It must be a number from 1 to 3."_s
                       << QByteArray("ringctl: --quorum is \"9\". It must be a number from 1 to 3.\n");
    QTest::newRow("w") << u"$RINGCTL put k v --quorum 9"_s
                       << u"The parameter \"w\" is \"9\". It must be a number from 1 to 3."_s
                       << QByteArray("ringctl: --quorum is \"9\". It must be a number from 1 to 3.\n");
    QTest::newRow("timeout_ms") << u"$RINGCTL get k --timeout 7"_s
                                << u"The parameter \"timeout_ms\" is \"7\"."_s
                                << QByteArray("ringctl: --timeout is \"7\".\n");
    QTest::newRow("context") << u"$RINGCTL put k v --context x"_s << u"The X-Ring-Context \"x\" is none."_s
                             << QByteArray("ringctl: The --context \"x\" is none.\n");
}

void RingctlWordsTest::aRefusedParameterIsNamedAsTheOption()
{
    QFETCH(QString, script);
    QFETCH(QString, said);
    FakeStore store;
    store.node.setHandler([&](const FakeRequest&) {
        return FakeAnswer::json(400, {{u"error"_s, u"malformed"_s}, {u"message"_s, said}});
    });
    const RingctlResult result = store.runInShell(script);
    QTEST(result.errors, "shown");
    QCOMPARE(result.exitCode, 2);
}

void RingctlWordsTest::aGroupOfCommandsHasHelp_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<int>("code");
    QTest::addColumn<QByteArray>("part");
    QTest::newRow("--help") << u"$RINGCTL cluster --help"_s << 0 << QByteArray("  cluster start ");
    QTest::newRow("-h") << u"$RINGCTL fault -h"_s << 0 << QByteArray("  fault cut ");
    QTest::newRow("help") << u"$RINGCTL help cluster"_s << 0 << QByteArray("  cluster stop ");
    QTest::newRow("help of a command")
        << u"$RINGCTL help cluster start"_s << 0 << QByteArray("Usage: ringctl cluster start ");
    QTest::newRow("a topic") << u"$RINGCTL help nodes"_s << 0 << QByteArray("  cluster retire ");
    QTest::newRow("options") << u"$RINGCTL help options"_s << 0 << QByteArray("\nExit codes:\n");
    const auto leadsTo = [](const char* typed, int code, const char* command) {
        QTest::newRow(typed) << u"$RINGCTL "_s + QLatin1String(typed) << code << QByteArray(command);
    };
    leadsTo("counter get visits", 2, "ringctl get KEY");
    leadsTo("set members tags", 2, "ringctl get KEY");
    leadsTo("set greeting hello", 2, "ringctl put KEY VALUE --replace");
    leadsTo("set ad tags red", 2, "did you mean set add?");
    leadsTo("put a b --w 3", 2, "did you mean --quorum?");
    leadsTo("get a -R 1", 2, "did you mean --quorum?");
    leadsTo("get a --x", 2, "There is no option --x. See");
    leadsTo("get a --url 8101", 2, "Write 127.0.0.1:8101");
    leadsTo("del a", 2, "did you mean delete?");
    leadsTo("kill n3", 2, "ringctl cluster kill");
    leadsTo("cluster set history=16", 2, "ringctl cluster configure --set");
    leadsTo("cluster configure --replicas 5", 2, "ringctl cluster set");
    leadsTo("cluster leave --help", 0, "ringctl cluster remove");
    leadsTo("cluster remove", 2, "ringctl cluster retire");
    QTest::newRow("none of them") << u"$RINGCTL cluster"_s << 2 << QByteArray("needs a subcommand: start, ");
}

void RingctlWordsTest::aGroupOfCommandsHasHelp()
{
    QFETCH(QString, script);
    QFETCH(QByteArray, part);
    const RingctlResult result = ringctlInShell(script, {});
    QTEST(result.exitCode, "code");
    QVERIFY2((result.output + result.errors).contains(part), (result.output + result.errors).constData());
}

void RingctlWordsTest::whatIsMistypedIsGuessed_data()
{
    QTest::addColumn<QString>("script");
    QTest::addColumn<QByteArray>("shown");
    QTest::newRow("command") << u"$RINGCTL exprot x"_s
                             << QByteArray("ringctl: There is no command \"exprot\"; did you mean export? "
                                           "See \"ringctl --help\".\n");
    QTest::newRow("of a group")
        << u"$RINGCTL cluster strat --nodes 3"_s
        << QByteArray("ringctl: There is no command \"cluster strat\"; did you mean cluster start? See "
                      "\"ringctl --help\".\n");
    QTest::newRow("nothing near") << u"$RINGCTL xyzzy 1 2"_s
                                  << QByteArray(
                                         "ringctl: There is no command \"xyzzy\". See \"ringctl --help\".\n");
    QTest::newRow("nothing") << u"$RINGCTL"_s
                             << QByteArray("ringctl: No command given. See \"ringctl --help\".\n");
}

void RingctlWordsTest::whatIsMistypedIsGuessed()
{
    QFETCH(QString, script);
    const RingctlResult result = ringctlInShell(script, {});
    QTEST(result.errors, "shown");
    QCOMPARE(result.exitCode, 2);
}

void RingctlWordsTest::nothingTypedReachesTheTerminalAsAControl()
{
    QTemporaryDir folder;
    FakeStore store;
    const QString escape = u"\x1b]0;title\x07\u202e"_s;
    for (const QStringList& arguments : {QStringList{escape},
                                         {u"cluster"_s, escape},
                                         {u"get"_s, u"--"_s + escape},
                                         {u"get"_s, escape},
                                         {u"get"_s, u"k"_s, u"--quorum"_s, escape},
                                         {u"put"_s, escape, escape},
                                         {u"import"_s, escape},
                                         {u"export"_s, u"/no/"_s + escape},
                                         {u"keys"_s, u"--url"_s, u"http://"_s + escape},
                                         {u"get"_s, escape, u"--key-base64"_s},
                                         {u"cluster"_s, u"stop"_s, u"--dir"_s, escape},
                                         {u"trace"_s, escape},
                                         {u"resolve"_s, escape, u"--take"_s, escape}}) {
        const RingctlResult result = store.run(arguments);
        const QByteArray all = result.output + result.errors;
        QVERIFY(!all.isEmpty());
        QVERIFY2(!all.contains('\x1b') && !all.contains('\x07') && !all.contains("\u202e"),
                 all.toHex().constData());
    }
}

void RingctlWordsTest::withoutAHomeNothingIsMadeAtTheRoot()
{
    for (const QString& command : {u"start"_s, u"stop"_s, u"status"_s}) {
        const RingctlResult result =
            ringctlInShell(u"unset HOME XDG_DATA_HOME; $RINGCTL cluster %1"_s.arg(command), {});
        QCOMPARE(result.exitCode, 2);
        QCOMPARE(result.errors,
                 QByteArray("ringctl: $HOME is not set, so there is no default folder for the cluster. "
                            "Choose one with --dir.\n"));
    }
    const RingctlResult empty = ringctlInShell(u"$RINGCTL cluster start --dir ''"_s, {});
    QCOMPARE(empty.exitCode, 2);
    QCOMPARE(empty.errors, QByteArray("ringctl: --dir needs the name of a folder.\n"));
}

void RingctlWordsTest::stoppingSaysWhetherSomethingRan()
{
    QTemporaryDir folder;
    const QString at = u"export XDG_DATA_HOME=%1; $RINGCTL cluster %2 --dir %1/c"_s;
    const RingctlResult started =
        ringctlInShell(at.arg(folder.path(), u"start --nodes 1 --base-port 0 --detach"_s), {});
    QVERIFY2(started.exitCode == 0, started.errors.constData());
    const QByteArray where = folder.filePath(u"c"_s).toUtf8() + '\n';
    for (const char* said : {"stopped 1 node in ", "no node was running in "}) {
        const RingctlResult stopped = ringctlInShell(at.arg(folder.path(), u"stop"_s), {});
        QCOMPARE(stopped.exitCode, 0);
        QCOMPARE(stopped.output, said + where);
    }
}

void RingctlWordsTest::aFileInTheWayIsNamed()
{
    QTemporaryDir folder;
    const QString path = folder.filePath(u"file"_s);
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    for (const QString& wanted : {path, path + u"/below"_s, path + u"/far/below"_s}) {
        const RingctlResult result = ringctlInShell(u"$RINGCTL cluster start --dir '%1'"_s.arg(wanted), {});
        QCOMPARE(result.exitCode, 1);
        QCOMPARE(QString::fromUtf8(result.errors),
                 u"ringctl: The folder %1 cannot be created: %2 is a file. Choose another folder.\n"_s.arg(
                     wanted, path));
    }
}

void RingctlWordsTest::aLargeValueIsShownByItsBeginning()
{
    FakeStore store;
    store.values.insert("binary", QByteArray(300000, '\xfe'));
    store.values.insert("text", "first line\n" + QByteArray(300000, 'x'));
    QCOMPARE(store.run({u"get"_s, u"binary"_s, u"--raw"_s}).output, store.values.value("binary"));
    QCOMPARE(store.run({u"get"_s, u"text"_s}).output, store.values.value("text"));
    const QString onTerminal = u"script -qec '$RINGCTL get %1' /dev/null </dev/null"_s;
    const RingctlResult text = store.runInShell(onTerminal.arg(u"text"_s));
    if (text.exitCode == 127)
        QSKIP("there is no script(1) here");
    QCOMPARE(text.output, QByteArray("first line…\r\n(300011 bytes; --raw prints all of them)\r\n"));
    const RingctlResult binary = store.runInShell(onTerminal.arg(u"binary"_s));
    QVERIFY2(binary.output.size() < 300, QByteArray::number(binary.output.size()).constData());
    QVERIFY(binary.output.endsWith("\r\n(300000 bytes; --raw prints all of them)\r\n"));
}

QTEST_GUILESS_MAIN(RingctlWordsTest)
#include "ringctl_words_test.moc"
