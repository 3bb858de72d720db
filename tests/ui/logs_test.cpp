// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/log_model.h"
#include "ui/flows/logs/remote_log.h"

#include <QAbstractItemModelTester>
#include <QFile>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

namespace {

constexpr auto strict = QAbstractItemModelTester::FailureReportingMode::QtTest;

LogRecord record(qint64 atMs, const char* text, Severity severity = Severity::Info, const char* node = "n1")
{
    return {atMs, severity, QString::fromLatin1(node), QString::fromLatin1(text)};
}

QString shown(const LogModel& model)
{
    QStringList texts;
    for (int row = 0; row < model.rowCount(); ++row)
        texts.append(model.index(row).data().toString());
    return texts.join(QLatin1Char(' '));
}

} // namespace

class LogsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void linesComeOnceAndWhole();
    void aLogOfAnySizeIsReadFromItsEnd();
    void aFileThatIsCutOffStartsAnew();
    void aFileThatIsNotThereIsEmpty();
    void whatIsNoTextDoesNoHarm();
    void theLogsOfAllNodesAreOneByTime();
    void anAnswerBecomesRecordsInOrder();
    void aMalformedAnswerIsRefused();
    void aLateLineComesAtItsTime();
    void aFilterHidesLines_data();
    void aFilterHidesLines();
    void theOldestLinesGo();
    void aSelectedLineIsFoundAgain();

private:
    void append(const QByteArray& bytes);
    QTemporaryDir m_folder;
    QString m_path = m_folder.filePath(QStringLiteral("node.log"));
};

void LogsTest::append(const QByteArray& bytes)
{
    QFile file(m_path);
    QVERIFY(file.open(QIODevice::Append));
    file.write(bytes);
}

void LogsTest::linesComeOnceAndWhole()
{
    QFile::remove(m_path);
    LogTail tail(m_path);
    append("one\ntwo\nthr");
    QCOMPARE(tail.takeNew(), QStringList({QStringLiteral("one"), QStringLiteral("two")}));
    QCOMPARE(tail.takeNew(), QStringList());
    append("ee\n");
    QCOMPARE(tail.takeNew(), QStringList{QStringLiteral("three")});
}

void LogsTest::aLogOfAnySizeIsReadFromItsEnd()
{
    QFile::remove(m_path);
    for (int i = 0; i < 100; ++i)
        append(QByteArray(9999, 'x') + '\n');
    append("the end\n");
    LogTail tail(m_path);
    const QStringList lines = tail.takeNew();
    QVERIFY(lines.size() < 30);
    QCOMPARE(lines.last(), QStringLiteral("the end"));
    QVERIFY(lines.first().size() <= 4000);
}

void LogsTest::aFileThatIsCutOffStartsAnew()
{
    QFile::remove(m_path);
    LogTail tail(m_path);
    append("a long first line\n");
    tail.takeNew();
    QVERIFY(!tail.restarted());
    QFile::resize(m_path, 0);
    append("new\n");
    QCOMPARE(tail.takeNew(), QStringList{QStringLiteral("new")});
    QVERIFY(tail.restarted());
}

void LogsTest::aFileThatIsNotThereIsEmpty()
{
    LogTail tail(m_folder.filePath(QStringLiteral("none")));
    QCOMPARE(tail.takeNew(), QStringList());
}

void LogsTest::whatIsNoTextDoesNoHarm()
{
    QFile::remove(m_path);
    append("\x1b[31mred\xff\n");
    LogTail tail(m_path);
    const QStringList lines = tail.takeNew();
    QCOMPARE(lines.size(), 1);
    QVERIFY(lines.first().startsWith(QStringLiteral("\\u001b[31mred")));
}

void LogsTest::theLogsOfAllNodesAreOneByTime()
{
    const QTemporaryDir folder;
    const auto write = [&](const QString& name, const QByteArray& bytes) {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::Append));
        file.write(bytes);
    };
    write(QStringLiteral("a"), "2026-12-17T15:57:25.100Z info n1 one\n"
                               "2026-12-17T15:57:25.300Z error n1 three\n"
                               "Segmentation fault\n");
    write(QStringLiteral("b"), "2026-12-17T15:57:25.200Z warning n2 two\n");
    ClusterLog log;
    log.follow(QStringLiteral("n1"), folder.filePath(QStringLiteral("a")));
    log.follow(QStringLiteral("n2"), folder.filePath(QStringLiteral("b")));
    log.follow(QStringLiteral("n1"), folder.filePath(QStringLiteral("a")));
    LogModel model;
    const QAbstractItemModelTester tester(&model, strict);
    model.add(log.takeNew());
    QCOMPARE(shown(model), QStringLiteral("one two three Segmentation fault"));
    QCOMPARE(model.lineAt(1), QStringLiteral("2026-12-17T15:57:25.200Z warning n2 two"));
    QCOMPARE(model.index(3).data(LogModel::RecordRole).value<LogRecord>().severity, Severity::Warning);
    QVERIFY(log.takeNew().isEmpty());
    write(QStringLiteral("b"), "2026-12-17T15:57:25.400Z info n2 four\n");
    model.add(log.takeNew());
    QCOMPARE(shown(model), QStringLiteral("one two three Segmentation fault four"));
}

void LogsTest::anAnswerBecomesRecordsInOrder()
{
    const QByteArray answer = R"({"next_cursor": "7:5", "dropped": 3, "entries": [
        {"at_ms": 20, "level": "info", "message": "a\nb"}, {"at_ms": 10, "level": "error", "message": "c"}]})";
    const auto page = remoteLogPageFrom(QJsonDocument::fromJson(answer).object(), QStringLiteral("n1"));
    QVERIFY(page);
    QCOMPARE(page->nextCursor, QStringLiteral("7:5"));
    QCOMPARE(page->records,
             QList<LogRecord>(
                 {record(20, "[3 earlier lines only in the log on the node's machine]", Severity::Warning),
                  record(20, "a\\nb"), record(20, "c", Severity::Error)}));
}

void LogsTest::aMalformedAnswerIsRefused()
{
    const QByteArray answer = R"({"next_cursor": "7:5", "entries": [{"message": 1}]})";
    const auto page = remoteLogPageFrom(QJsonDocument::fromJson(answer).object(), QStringLiteral("n1"));
    QVERIFY(!page);
    QVERIFY(page.error().contains(QStringLiteral("entries[0].message")));
}

void LogsTest::aLateLineComesAtItsTime()
{
    LogModel model;
    const QAbstractItemModelTester tester(&model, strict);
    model.add({record(10, "a"), record(30, "c")});
    model.add({record(5, "first"), record(20, "b"), record(30, "d"), record(40, "e")});
    QCOMPARE(shown(model), QStringLiteral("first a b c d e"));
    model.add(QList<LogRecord>(1000, record(15, "x", Severity::Info, "n2")));
    QCOMPARE(model.rowCount(), 1006);
    QCOMPARE(model.index(1).data().toString(), QStringLiteral("a"));
    QCOMPARE(model.index(1002).data().toString(), QStringLiteral("b"));
}

void LogsTest::aFilterHidesLines_data()
{
    QTest::addColumn<LogFilter>("filter");
    QTest::addColumn<QString>("left");
    QTest::newRow("none") << LogFilter() << QStringLiteral("up slow down");
    QTest::newRow("level") << LogFilter{.least = Severity::Warning} << QStringLiteral("slow down");
    QTest::newRow("node") << LogFilter{.node = QStringLiteral("n2")} << QStringLiteral("down");
    QTest::newRow("text") << LogFilter{.text = QStringLiteral("OW")} << QStringLiteral("slow down");
}

void LogsTest::aFilterHidesLines()
{
    QFETCH(LogFilter, filter);
    LogModel model;
    const QAbstractItemModelTester tester(&model, strict);
    model.add({record(1, "up"), record(2, "slow", Severity::Warning)});
    model.setFilter(filter);
    model.add({record(3, "down", Severity::Error, "n2")});
    QTEST(shown(model), "left");
    model.setFilter({});
    QCOMPARE(model.rowCount(), 3);
}

void LogsTest::theOldestLinesGo()
{
    LogModel model;
    const QAbstractItemModelTester tester(&model, strict);
    QList<LogRecord> many;
    for (int i = 0; i < LogModel::mostLines; ++i)
        many.append(record(i, "old", i % 2 == 0 ? Severity::Info : Severity::Error));
    model.add(many);
    model.setFilter({.least = Severity::Error});
    QCOMPARE(model.rowCount(), LogModel::mostLines / 2);
    model.add({record(LogModel::mostLines, "new", Severity::Error),
               record(LogModel::mostLines, "newest", Severity::Error)});
    QCOMPARE(model.rowCount(), LogModel::mostLines / 2 + 1);
    QCOMPARE(model.index(model.rowCount() - 1).data().toString(), QStringLiteral("newest"));
    model.setFilter({});
    QCOMPARE(model.rowCount(), LogModel::mostLines);
}

void LogsTest::aSelectedLineIsFoundAgain()
{
    LogModel model;
    model.add({record(1, "a"), record(1, "b", Severity::Error), record(1, "c")});
    QCOMPARE(model.rowOf(record(1, "b", Severity::Error)), 1);
    model.setFilter({.least = Severity::Error});
    QCOMPARE(model.rowOf(record(1, "b", Severity::Error)), 0);
    QCOMPARE(model.rowOf(record(1, "a")), -1);
}

QTEST_GUILESS_MAIN(LogsTest)
#include "logs_test.moc"
