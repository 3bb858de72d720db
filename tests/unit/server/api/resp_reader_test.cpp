// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/command_reader.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/side_by_side.h"

#include <QTest>

using namespace ringmaster;

namespace {

// Reads all commands, with the words joined by "|".
QByteArrayList commandsIn(RespCommandReader& reader, QByteArrayView bytes, qsizetype step)
{
    QByteArrayList commands;
    QByteArray kept;
    while (!bytes.isEmpty()) {
        kept += bytes.first(std::min(step, bytes.size()));
        bytes = bytes.sliced(std::min(step, bytes.size()));
        QByteArrayView rest = kept;
        while (const std::optional<RespCommand> command = reader.next(rest)) {
            QByteArrayList words(command->words.begin(), command->words.end());
            commands.append(words.join('|') + (command->isWhole ? "" : " cut"));
        }
        kept = rest.toByteArray();
    }
    return commands;
}

} // namespace

class RespReaderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void commandsAreRead_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QByteArrayList>("commands");
        QTest::newRow("an array") << QByteArray("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n") << QByteArrayList{"GET|k"};
        QTest::newRow("bytes of all kinds")
            << QByteArray("*1\r\n$5\r\n\r\n\0*$\r\n", 15) << QByteArrayList{QByteArray("\r\n\0*$", 5)};
        QTest::newRow("an empty word") << QByteArray("*2\r\n$1\r\na\r\n$0\r\n\r\n") << QByteArrayList{"a|"};
        QTest::newRow("no words") << QByteArray("*0\r\n*-1\r\n\r\nPING\r\n") << QByteArrayList{"PING"};
        QTest::newRow("typed") << QByteArray("set  k \"a b\\n\\x41\"\nget 'it\\'s'\r\n")
                               << QByteArrayList{"set|k|a b\nA", "get|it's"};
        QTest::newRow("a quote within a word")
            << QByteArray("a\"b 'c\" d'e \"f'\n") << QByteArrayList{"ab 'c|de \"f"};
        QTest::newRow("empty quotes") << QByteArray("\ta \"\" '' \n") << QByteArrayList{"a||"};
        QTest::newRow("backslashes") << QByteArray("a\\n 'b\\n' \"\\\\\\\"\\x4\"\n")
                                     << QByteArrayList{"a\\n|b\\n|\\\"x4"};
        QTest::newRow("too large") << QByteArray("*2\r\n$3\r\nSET\r\n$30\r\n" + QByteArray(30, 'v') +
                                                 "\r\nPING\r\n")
                                   << QByteArrayList{"SET|" + QByteArray(17, 'v') + " cut", "PING"};
    }
    void commandsAreRead()
    {
        QFETCH(QByteArray, bytes);
        for (const qsizetype step : {bytes.size(), qsizetype{1}, qsizetype{3}}) {
            RespCommandReader reader(20);
            QTEST(commandsIn(reader, bytes, step), "commands");
            QCOMPARE(reader.problem(), QString());
            QVERIFY(!reader.isInCommand());
        }
    }

    void otherBytesAreRefused_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char* bytes, const char* problem) {
            QTest::newRow(bytes) << QByteArray(bytes) << QString::fromLatin1(problem);
        };
        row("*x\r\n", "invalid multibulk length");
        row("*99999999\r\n", "invalid multibulk length");
        row("*1\r\n$-1\r\n", "invalid bulk length");
        row("*1\r\n$999999999999\r\n", "invalid bulk length");
        row("*1\r\n:5\r\n", "expected '$', got ':'");
        row("*1\r\n$1\r\nabc\r\n", "does not end where its length says");
        row("get \"open\\\r\n", "unbalanced quotes");
        row("get a'\r\n", "unbalanced quotes");
        row("get \"open\r\n", "unbalanced quotes");
        row("get \"a\"b\r\n", "unbalanced quotes");
    }
    void otherBytesAreRefused()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, problem);
        for (const qsizetype step : {bytes.size(), qsizetype{1}}) {
            RespCommandReader reader(100);
            QCOMPARE(commandsIn(reader, bytes + "PING\r\n", step), QByteArrayList());
            QVERIFY2(reader.problem().contains(problem), qPrintable(reader.problem()));
        }
    }

    void aLineIsBounded()
    {
        RespCommandReader reader(100);
        const QByteArray line(RespCommandReader::maxLineBytes, 'x');
        QByteArrayView rest = line;
        QVERIFY(!reader.next(rest));
        QVERIFY(!reader.problem().isEmpty());
    }

    void keysAreFoundAmongTheWords()
    {
        const std::vector<QByteArray> words{"mset", "a", "1", "b", "2"};
        QCOMPARE(keysOf(*respCommand("MSET"), words), (std::vector<QByteArray>{"a", "b"}));
        QCOMPARE(keysOf(*respCommand("set"), words), (std::vector<QByteArray>{"a"}));
        QCOMPARE(keysOf(*respCommand("del"), words), (std::vector<QByteArray>{"a", "1", "b", "2"}));
        QCOMPARE(keysOf(*respCommand("ping"), words), std::vector<QByteArray>());
        QVERIFY(!respCommand("shutdown"));
    }

    void patternsMatchAsInRedis_data()
    {
        QTest::addColumn<QByteArray>("pattern");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<bool>("isMatch");
        const auto row = [](const char* pattern, const char* text, bool isMatch) {
            QTest::addRow("%s %s", pattern, text) << QByteArray(pattern) << QByteArray(text) << isMatch;
        };
        row("*", "", true);
        row("user:*", "user:7", true);
        row("user:*", "use", false);
        row("*b*d", "abcbd", true);
        row("*b*d", "abcbe", false);
        row("h?llo", "hello", true);
        row("h?llo", "hllo", false);
        row("[a-c]x", "bx", true);
        row("[^a-c]x", "bx", false);
        row("[^a-c]x", "dx", true);
        row("[c-a]", "b", true);
        row("[\\]]", "]", true);
        row("\\*", "*", true);
        row("\\*", "a", false);
        row("a[", "a", false);
        row("", "a", false);
    }
    void patternsMatchAsInRedis()
    {
        QFETCH(QByteArray, pattern);
        QFETCH(QByteArray, text);
        QTEST(Glob(pattern).matches(text), "isMatch");
    }

    void theLongestPatternsMatch()
    {
        const QByteArray letters(Glob::maxBytes, 'a');
        QVERIFY(Glob(letters).matches(letters));
        QVERIFY(!Glob(letters).matches(letters + 'a'));
        QVERIFY(!Glob(letters + '*').matches(letters));
        const Glob stars(QByteArray("a*").repeated(127) + 'b');
        QVERIFY(!stars.matches(QByteArray(20'000, 'a')));
        QVERIFY(stars.matches(QByteArray(20'000, 'a') + 'b'));
    }

    void partsRunSideBySideUpToALimit()
    {
        std::vector<std::function<void()>> waiting;
        size_t begun = 0;
        int done = 0;
        runSideBySide(
            5, 2,
            [&](size_t i, std::function<void()> finished) {
                QCOMPARE(i, begun++);
                waiting.push_back(std::move(finished));
            },
            [&] { ++done; });
        QCOMPARE(begun, size_t{2});
        for (size_t i = 0; i < 5; ++i) {
            QCOMPARE(done, 0);
            std::exchange(waiting[i], {})();
        }
        QCOMPARE(begun, size_t{5});
        QCOMPARE(done, 1);
        runSideBySide(
            100'000, 2, [](size_t, const std::function<void()>& finished) { finished(); },
            [&] { ++done; }); // must not recurse
        QCOMPARE(done, 2);
        runSideBySide(0, 2, {}, [&] { ++done; });
        QCOMPARE(done, 3);
    }
};

QTEST_APPLESS_MAIN(RespReaderTest)
#include "resp_reader_test.moc"
