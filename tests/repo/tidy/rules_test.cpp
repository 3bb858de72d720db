// SPDX-License-Identifier: GPL-3.0-or-later
// Each rule is shown something bad, which it must find at the right line, and something good that looks
// like it, which it must leave alone. A rule that cannot fail keeps nothing.
#include "tests/repo/tidy/house.h"
#include "tests/repo/tidy/layout.h"
#include "tests/repo/tidy/rules.h"

#include <QLibraryInfo>
#include <QTest>

using namespace ringmaster::tidy;

namespace {

SourceFile file(const char* path, const char* text)
{
    return {QLatin1String(path), QString::fromUtf8(text)};
}

// The lines at which the rule found something, as text: "2 5".
QString linesOf(const Findings& findings)
{
    QStringList lines;
    for (const Finding& each : findings) {
        lines.append(QString::number(each.line));
    }
    return lines.join(QLatin1Char(' '));
}

QString ofLines(int count)
{
    return QStringLiteral("    x();\n").repeated(count);
}

} // namespace

class RulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsIncludesOfOtherFloors_data();
    void findsIncludesOfOtherFloors();
    void findsWhatReachesOutside_data();
    void findsWhatReachesOutside();
    void leavesTheUpperFloorsTheOutside();
    void findsWindowHeadersInHeadlessCode_data();
    void findsWindowHeadersInHeadlessCode();
    void findsLinuxCalls_data();
    void findsLinuxCalls();
    void findsWhatTheLinuxModuleIncludesBesidesBase();
    void findsFixedWaits_data();
    void findsFixedWaits();
    void findsFilesThatAFullDiskTakes();
    void findsChildrenWithTheProgramsOwnVariables();
    void findsTheUsersLocale();
    void findsReadersOfQt();
    void findsWritesBesideTheWriter();
    void findsDialogsWithButtonsOfTheirOwn();
    void findsAMissingLicence();
    void findsAMissingPragma();
    void findsWhatIsLeftForLater_data();
    void findsWhatIsLeftForLater();
    void findsLongFiles();
    void findsLongFunctions();
    void findsNamesThatAreNotSnakeCase();
    void findsStrangersAtTheTop();
    void findsMissingReadmes();
    void agreementsCloseNoCircle();
    void findsAClassThatIsDefinedTwice();
    void addsUpAClassOverItsFiles();
    void keepsTheLinesOfWhatItBlanks();
};

void RulesTest::findsIncludesOfOtherFloors_data()
{
    QTest::addColumn<SourceFile>("source");
    QTest::addColumn<QString>("lines");

    QTest::newRow("up") << file("nodecore/engine/ring/a.h", "\n#include \"nodecore/engine/node/node.h\"\n")
                        << "2";
    QTest::newRow("up, from the engine to the outside")
        << file("nodecore/engine/node/a.cpp", "#include \"nodecore/server/api/http_server.h\"\n") << "1";
    QTest::newRow("up, to the window")
        << file("nodecore/server/http/a.cpp", "#include \"ui/theme/theme.h\"\n") << "1";
    QTest::newRow("up, within the window")
        << file("ui/session/a.h", "#include \"ui/widgets/ring/ring_picture.h\"\n") << "1";
    QTest::newRow("one part of the window by another")
        << file("ui/widgets/forms/a.h", "#include \"ui/widgets/ring/ring_picture.h\"\n") << "1";
    QTest::newRow("one page by another")
        << file("ui/pages/keys/a.h", "#include \"ui/pages/ring/ring_page.h\"\n") << "1";
    QTest::newRow("a page by what all pages are")
        << file("ui/pages/page.h", "#include \"ui/pages/ring/ring_page.h\"\n") << "1";
    QTest::newRow("same floor") << file("nodecore/engine/request/a.h",
                                        "#include \"nodecore/engine/membership/identity.h\"\n")
                                << "1";
    QTest::newRow("an agreement goes one way")
        << file("nodecore/engine/storage/a.h", "#include \"nodecore/engine/wire/message.h\"\n") << "1";
    QTest::newRow("not from the top")
        << file("nodecore/engine/ring/a.cpp", "#include \"hash_ring.h\"\n") << "1";
    QTest::newRow("the client uses the server")
        << file("nodecore/client/a.h", "#include \"nodecore/server/http/answer.h\"\n") << "1";
    QTest::newRow("the engine uses the lab")
        << file("nodecore/engine/node/a.h", "#include \"nodecore/lab/staleness/samples.h\"\n") << "1";
    QTest::newRow("ringctl uses the server")
        << file("app/ringctl/a.h", "#include \"nodecore/server/http/answer.h\"\n") << "1";
    QTest::newRow("HTTP uses the Redis port")
        << file("nodecore/server/api/native/a.h", "#include \"nodecore/server/api/resp/steps.h\"\n") << "1";
    QTest::newRow("the host uses the Redis port")
        << file("nodecore/server/host/a.h", "#include \"nodecore/server/api/resp/server.h\"\n") << "";
    QTest::newRow("ringnode uses the server")
        << file("app/ringnode/a.h", "#include \"nodecore/server/http/answer.h\"\n") << "";
    QTest::newRow("a folder within another one has its own floor")
        << file("nodecore/engine/storage/a.h", "#include \"nodecore/engine/storage/restore/set_records.h\"\n")
        << "1";
    QTest::newRow("no floor") << file("nodecore/attic/a.h", "") << "0";
    QTest::newRow("code at the top") << file("main.cpp", "") << "0";

    QTest::newRow("down") << file("nodecore/engine/node/a.h",
                                  "#include \"nodecore/engine/ring/hash_ring.h\"\n")
                          << "";
    QTest::newRow("own room") << file("nodecore/engine/ring/a.h",
                                      "#include \"nodecore/engine/ring/hash_ring.h\"\n")
                              << "";
    QTest::newRow("what all pages are")
        << file("ui/pages/ring/ring_page.h", "#include \"ui/pages/page.h\"\n") << "";
    QTest::newRow("a page's own folder")
        << file("ui/pages/ring/a.cpp", "#include \"ui/pages/ring/ring_page.h\"\n") << "";
    QTest::newRow("agreed") << file("nodecore/engine/wire/a.h",
                                    "#include \"nodecore/engine/storage/store.h\"\n")
                            << "";
    QTest::newRow("a library") << file("nodecore/engine/ring/a.h", "#include <QHash>\n") << "";
    QTest::newRow("generated") << file("tests/unit/engine/ring/a_test.cpp", "#include \"a_test.moc\"\n")
                               << "";
    QTest::newRow("beside a test") << file("tests/unit/server/http/a_test.cpp", "#include \"recorder.h\"\n")
                                   << "";
    QTest::newRow("commented out") << file("nodecore/engine/ring/a.h",
                                           "// #include \"nodecore/engine/node/node.h\"\n")
                                   << "";
    QTest::newRow("no C++") << file("nodecore/README.md", "#include \"nodecore/engine/node/node.h\"\n") << "";
}

void RulesTest::findsIncludesOfOtherFloors()
{
    QFETCH(SourceFile, source);
    QFETCH(QString, lines);
    QCOMPARE(linesOf(checkFloors(source)), lines);
}

void RulesTest::findsWhatReachesOutside_data()
{
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("found");

    for (const char* bad : {"auto t = std::chrono::steady_clock::now();",
                            "QDateTime::currentMSecsSinceEpoch()",
                            "QElapsedTimer t;",
                            "std::time(nullptr)",
                            "time(nullptr)",
                            "time( 0 )",
                            "QRandomGenerator::global()->bounded(3)",
                            "std::random_device device;",
                            "int x = rand();",
                            "QUuid::createUuid()",
                            "std::thread worker;",
                            "QThread* t;",
                            "std::shared_mutex m;",
                            "QMutex m;",
                            "QtConcurrent::run(f);",
                            "QTcpSocket s;",
                            "#include <QNetworkAccessManager>",
                            "QFile f;",
                            "QSqlQuery q;",
                            "class A : public QObject {",
                            "Q_OBJECT",
                            "QTimer::singleShot(0, f);",
                            "QCoreApplication::processEvents();"}) {
        QTest::newRow(bad) << QString::fromUtf8(bad) << true;
    }
    for (const char* good :
         {"// steady_clock is not ours to read", "/* QObject */", "QStringLiteral(\"QTimer\")", "clock.now()",
          "value.time(0)", "restart(time)", "QRandomGenerator generator(seed);", "operand(2)",
          "std::chrono::milliseconds wait{5};", "R\"(QFile)\"", "Timers& timers;"}) {
        QTest::newRow(good) << QString::fromUtf8(good) << false;
    }
}

void RulesTest::findsWhatReachesOutside()
{
    QFETCH(QString, code);
    QFETCH(bool, found);
    const SourceFile source{QStringLiteral("nodecore/engine/request/a.cpp"), QStringLiteral("\n") + code};
    QCOMPARE(linesOf(checkPurity(source)), found ? QStringLiteral("2") : QString());
}

void RulesTest::leavesTheUpperFloorsTheOutside()
{
    for (const char* path : {"nodecore/server/http/a.cpp", "nodecore/io/sqlite/a.cpp", "ui/a.cpp",
                             "tests/unit/server/http/a_test.cpp"}) {
        QVERIFY(checkPurity(file(path, "QThread* thread = new QThread;")).isEmpty());
    }
}

void RulesTest::findsWindowHeadersInHeadlessCode_data()
{
    QTest::addColumn<SourceFile>("source");
    QTest::addColumn<QString>("lines");

    QTest::newRow("Gui") << file("nodecore/server/http/a.h", "\n#include <QColor>\n") << "2";
    QTest::newRow("Widgets") << file("app/ringnode/main.cpp", "#include <QWidget>\n") << "1";
    QTest::newRow("by its module") << file("app/common/a.cpp", "#include <QtGui/QColor>\n") << "1";
    QTest::newRow("the window itself") << file("ui/a.h", "#include <QWidget>\n") << "";
    QTest::newRow("the window's program")
        << file("app/ringmaster/main.cpp", "#include <QApplication>\n") << "";
    QTest::newRow("Core") << file("nodecore/server/http/a.h", "#include <QObject>\n#include <vector>\n")
                          << "";
}

void RulesTest::findsWindowHeadersInHeadlessCode()
{
    QFETCH(SourceFile, source);
    QFETCH(QString, lines);
    QCOMPARE(linesOf(checkHeadless(source, QLibraryInfo::path(QLibraryInfo::HeadersPath))), lines);
}

void RulesTest::findsLinuxCalls_data()
{
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("found");

    for (const char* bad :
         {"::epoll_wait(a, b, 1, 0);", "if (pipe2(ends, 0))", "return ::syscall(SYS_x);",
          "pthread_setname_np(t, n);", "::nice(5);", "open(p, O_TMPFILE);", "#include <linux/fs.h>",
          "#include <sys/eventfd.h>", "QFile f(u\"/proc/locks\"_s);", "QDir(u\"/proc\"_s)"}) {
        QTest::newRow(bad) << QString::fromUtf8(bad) << true;
    }
    for (const char* good :
         {"::pipe(ends);", "list.splice(at, other);", "List::splice(at)", "open(p, O_DIRECTORY);",
          "// epoll_wait() on /proc/self", "say(\"fallocate(2) failed\");", "#include <sys/socket.h>",
          "get(\"/process\");", "get(\"/api/sys/a\");"}) {
        QTest::newRow(good) << QString::fromUtf8(good) << false;
    }
}

void RulesTest::findsLinuxCalls()
{
    QFETCH(QString, code);
    QFETCH(bool, found);
    const auto linesIn = [&code](const char* path) {
        return linesOf(checkLinuxCalls({QLatin1String(path), QStringLiteral("\n") + code}));
    };
    QCOMPARE(linesIn("nodecore/io/stream/a.cpp"), found ? QStringLiteral("2") : QString());
    QCOMPARE(linesIn("app/ringnode/a.cpp"), found ? QStringLiteral("2") : QString());
    QCOMPARE(linesIn("nodecore/io/os/a.cpp"), QString());
    QCOMPARE(linesIn("tests/cluster/a_test.cpp"), QString());
}

void RulesTest::findsWhatTheLinuxModuleIncludesBesidesBase()
{
    const SourceFile source = file("nodecore/io/os/a.cpp", "#include \"nodecore/io/os/a.h\"\n"
                                                           "#include \"nodecore/base/types.h\"\n"
                                                           "#include \"nodecore/engine/ring/hash_ring.h\"\n");
    QCOMPARE(linesOf(checkLinuxCalls(source)), QStringLiteral("3"));
}

void RulesTest::findsFixedWaits_data()
{
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("found");

    for (const char* bad : {"QTest::qWait(100);", "QTest::qSleep(1);", "std::this_thread::sleep_for(1s);",
                            "QThread::msleep(5);", "usleep(10);", "sleep(1);"}) {
        QTest::newRow(bad) << QString::fromUtf8(bad) << true;
    }
    for (const char* good : {"QTRY_VERIFY(done);", "QTest::qWaitFor(condition)", "// never sleep(1)",
                             "spy.wait(100)", "wasAsleep(1)"}) {
        QTest::newRow(good) << QString::fromUtf8(good) << false;
    }
}

void RulesTest::findsFixedWaits()
{
    QFETCH(QString, code);
    QFETCH(bool, found);
    const SourceFile source{QStringLiteral("tests/unit/server/http/a_test.cpp"), QStringLiteral("\n") + code};
    QCOMPARE(linesOf(checkWaits(source)), found ? QStringLiteral("2") : QString());
}

void RulesTest::findsFilesThatAFullDiskTakes()
{
    QCOMPARE(linesOf(checkQtTraps(file("app/a.cpp", "// No QSaveFile\nQFile f;\nQSaveFile s(path);\n"))),
             QStringLiteral("3"));
}

void RulesTest::findsChildrenWithTheProgramsOwnVariables()
{
    const char* code = "Subprocess a;\nQProcess b;\nvoid f(QProcess& c);\nqputenv(n, v);\n::execv(p, w);\n";
    QCOMPARE(linesOf(checkQtTraps(file("ui/a.cpp", code))), QStringLiteral("2 4 5"));
    QCOMPARE(linesOf(checkQtTraps(file("tests/a.cpp", code))), QString());
}

void RulesTest::findsTheUsersLocale()
{
    const char* code = "QLocale::c();\nQLocale::system();\n";
    QCOMPARE(linesOf(checkQtTraps(file("ui/a.cpp", code))), QStringLiteral("2"));
    QCOMPARE(linesOf(checkQtTraps(file("app/common/utf8_locale.cpp", code))), QString());
}

void RulesTest::findsReadersOfQt()
{
    const char* json = "documentFrom(a);\nQJsonDocument::fromJson(a);\n";
    QCOMPARE(linesOf(checkQtTraps(file("nodecore/a.cpp", json))), QStringLiteral("2"));
    QCOMPARE(linesOf(checkQtTraps(file("nodecore/base/json_document.h", json))), QString());
    const char* pictures = "QImageReader a;\nRasterReader b;\nc.loadFromData(d);\n";
    QCOMPARE(linesOf(checkQtTraps(file("ui/a.cpp", pictures))), QStringLiteral("1 3"));
}

void RulesTest::findsWritesBesideTheWriter()
{
    const char* bad =
        "source.client().put(k);\nclientFor(k, s.source(), f)\n.remove(k);\nm_client->update(k);\n"
        "source().port().write(o);\nsaveKeyEdit(c);\nnew DeleteJob(n);\n";
    QCOMPARE(linesOf(checkWindowWrites(file("ui/pages/a.cpp", bad))), QStringLiteral("1 3 4 5 6 7"));
    QVERIFY(checkWindowWrites(file("ui/session/writes/a.cpp", bad)).isEmpty());
    const char* good = "client.get(k);\nm_keys.remove(k);\nm_session.port().write(o);\nm_file.write(b);\n"
                       "writer.update(client, o);\nwriter.permitJob(q, this, [] { new DeleteJob(n); });\n";
    QVERIFY(checkWindowWrites(file("ui/pages/a.cpp", good)).isEmpty());
}

void RulesTest::findsDialogsWithButtonsOfTheirOwn()
{
    const char* bad = "\nd = new QDialog(p);\nb->setProperty(\"kind\", u\"good\"_s);\n"
                      "connect(b, &QPushButton::clicked, d, &QDialog::reject);\n";
    QCOMPARE(linesOf(checkDialogs(file("ui/a.cpp", bad))), QStringLiteral("3 4 1"));
    QVERIFY(checkDialogs(file("ui/a.cpp", "d = new QDialog(p);\nnew DialogButtons(d);\n")).isEmpty());
}

void RulesTest::findsAMissingLicence()
{
    const char* said = "// SPDX-License-Identifier: GPL-3.0-or-later\n";
    QCOMPARE(linesOf(checkHeading(file("ui/a.cpp", "int x;\n"))), QStringLiteral("1"));
    QCOMPARE(linesOf(checkHeading(file("packaging/run", "#!/bin/sh\necho\n"))), QStringLiteral("1"));
    QVERIFY(checkHeading(file("ui/a.cpp", said)).isEmpty());
    QVERIFY(checkHeading(file("packaging/run", "#!/bin/sh\n# SPDX-License-Identifier: GPL-3.0-or-later\n"))
                .isEmpty());
    QVERIFY(checkHeading(file("README.md", "# Words\n")).isEmpty());
    const char* mit = "# SPDX-License-Identifier: MIT\n";
    QVERIFY(checkHeading(file("resources/clients/python/a.py", mit)).isEmpty());
    QVERIFY(checkHeading(file("resources/examples/ring_client.py", mit)).isEmpty());
    QCOMPARE(linesOf(checkHeading(file("resources/examples/chat.py", mit))), QStringLiteral("1"));
    QCOMPARE(linesOf(checkHeading(file("resources/clients/python/a.py", said))), QStringLiteral("1"));
}

void RulesTest::findsAMissingPragma()
{
    const char* without = "// SPDX-License-Identifier: GPL-3.0-or-later\nint x;\n";
    const char* with = "// SPDX-License-Identifier: GPL-3.0-or-later\n#pragma once\n";
    QCOMPARE(linesOf(checkHeading(file("ui/a.h", without))), QStringLiteral("0"));
    QVERIFY(checkHeading(file("ui/a.cpp", without)).isEmpty());
    QVERIFY(checkHeading(file("ui/a.h", with)).isEmpty());
}

void RulesTest::findsWhatIsLeftForLater_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("found");

    for (const char* bad :
         {"// TODO: bounds", "int x; // FIXME", "# XXX", "cd /home/you/ring", "(/root/x)"}) {
        QTest::newRow(bad) << QString::fromUtf8(bad) << true;
    }
    for (const char* good : {"toDo()", "api/v1/work/", "https://example.org/home/page", "~/work/x"}) {
        QTest::newRow(good) << QString::fromUtf8(good) << false;
    }
}

void RulesTest::findsWhatIsLeftForLater()
{
    QFETCH(QString, text);
    QFETCH(bool, found);
    const SourceFile source{QStringLiteral("app/README.md"), QStringLiteral("\n") + text};
    QCOMPARE(linesOf(checkWords(source)), found ? QStringLiteral("2") : QString());
}

void RulesTest::findsLongFiles()
{
    const auto ofLength = [](int lines) {
        return SourceFile{QStringLiteral("ui/a.cpp"), QStringLiteral("int x;\n").repeated(lines)};
    };
    QCOMPARE(linesOf(checkLength(ofLength(mostLinesInAFile + 1))), QStringLiteral("0"));
    QVERIFY(checkLength(ofLength(mostLinesInAFile)).isEmpty());
}

void RulesTest::findsLongFunctions()
{
    const auto function = [](int lines) {
        return SourceFile{
            QStringLiteral("ui/a.cpp"),
            QStringLiteral("void f()\n{\n%1}\n\nvoid g()\n{\n    x();\n}\n").arg(ofLines(lines))};
    };
    QCOMPARE(linesOf(checkLength(function(mostLinesInAFunction + 1))), QStringLiteral("2"));
    QVERIFY(checkLength(function(mostLinesInAFunction)).isEmpty());

    const SourceFile member{QStringLiteral("ui/a.h"),
                            QStringLiteral("class A {\n    void f()\n    {\n%1    }\n};\n").arg(ofLines(90))};
    QCOMPARE(linesOf(checkLength(member)), QStringLiteral("3"));
}

void RulesTest::findsNamesThatAreNotSnakeCase()
{
    for (const char* bad : {"ui/HashRing.cpp", "ui/hash-ring.h", "nodecore/Ring/hash_ring.h"}) {
        QCOMPARE(checkName(file(bad, "")).size(), 1);
    }
    for (const char* good :
         {"ui/hash_ring.cpp", "nodecore/engine/ring/md5.h", "README.md", "nodecore/server/api/API.md"}) {
        QVERIFY(checkName(file(good, "")).isEmpty());
    }
}

void RulesTest::findsStrangersAtTheTop()
{
    const QStringList good{QStringLiteral("app"), QStringLiteral(".ci"), QStringLiteral("build")};
    QVERIFY(checkTopLevel(good).isEmpty());
    QCOMPARE(checkTopLevel(good + QStringList{QStringLiteral("docs")}).size(), 1);
}

void RulesTest::findsMissingReadmes()
{
    QList<SourceFile> files{file("nodecore/README.md", "engine/"),
                            file("nodecore/engine/ring/reach/a.h", "")};
    QCOMPARE(checkReadmes(files).size(), 1);
    QCOMPARE(checkReadmes(files).first().path, QStringLiteral("nodecore/engine/README.md"));

    files.append(file("nodecore/engine/README.md", "wire/"));
    QCOMPARE(checkReadmes(files).size(), 1);
    QCOMPARE(checkReadmes(files).first().message, QStringLiteral("does not say what ring/ is"));

    files.last().text = QStringLiteral("ring/");
    QVERIFY(checkReadmes(files).isEmpty());
}

void RulesTest::agreementsCloseNoCircle()
{
    QStringList folders;
    for (const Room& room : rooms()) {
        folders.append(room.folder);
    }
    for (const Agreement& each : agreements()) {
        QVERIFY2(folders.contains(each.to), qPrintable(each.to));
        QVERIFY2(folders.indexOf(each.to) < folders.indexOf(each.from), qPrintable(each.from));
    }
}

void RulesTest::findsAClassThatIsDefinedTwice()
{
    const SourceFile first = file("ui/a.h", "namespace a {\nstruct Page {\n");
    const SourceFile second = file("ui/b.h", "namespace a {\nclass Page;\nnamespace b {\nclass Page {\n"
                                             "} // namespace b\nclass Page : public B {\n");
    QCOMPARE(linesOf(checkClassNames({first, second})), QStringLiteral("6"));
}

void RulesTest::addsUpAClassOverItsFiles()
{
    const auto part = [](const char* path, int functions, int lines) {
        const QString body = QStringLiteral("    Other::call();\n").repeated(lines - 3);
        return SourceFile{
            QLatin1String(path),
            QStringLiteral("const A& Big::f(int a) const\n{\n%1}\n\n").arg(body).repeated(functions)};
    };
    const int half = mostFunctionsInAClass / 2;
    QVERIFY(checkClassSizes({part("ui/a.cpp", half, 3), part("ui/b.cpp", half, 3)}).isEmpty());
    QCOMPARE(checkClassSizes({part("ui/a.cpp", half, 3), part("ui/b.cpp", half + 1, 3)}).size(), 1);
    const SourceFile large = part("ui/a.cpp", 10, mostLinesInAClass / 10);
    QVERIFY(checkClassSizes({large, part("app/b.cpp", 1, 3)}).isEmpty());
    QCOMPARE(checkClassSizes({large, part("ui/b.cpp", 1, 3)}).size(), 1);
}

void RulesTest::keepsTheLinesOfWhatItBlanks()
{
    const SourceFile source = file("ui/a.cpp", "/* a\n b */ int x; // '\n"
                                               "QString s = \"// no comment\"; int y = 1'000;\n"
                                               "auto r = R\"(\n\" QObject\n)\"; char c = '\"'; int z;\n");
    const QStringList code = source.codeLines();
    QCOMPARE(code.size(), source.lines().size());
    QCOMPARE(code.at(1).trimmed(), QStringLiteral("int x;"));
    QVERIFY(code.at(2).endsWith(QStringLiteral("; int y = 1'000;")));
    QVERIFY(!code.at(4).contains(QStringLiteral("QObject")));
    QVERIFY(code.at(5).endsWith(QStringLiteral("int z;")));
    QVERIFY(source.linesWithoutComments().at(2).contains(QStringLiteral("// no comment")));
}

QTEST_GUILESS_MAIN(RulesTest)
#include "rules_test.moc"
