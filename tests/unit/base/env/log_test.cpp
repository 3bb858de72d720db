// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/env/log_line.h"

#include <QTest>

using namespace ringmaster;

class LogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLineIsTheSentenceAndThenWhatItDoesNotName_data();
    void aLineIsTheSentenceAndThenWhatItDoesNotName();
    void aLineOfALogFileCanBeRead();
};

void LogTest::aLineIsTheSentenceAndThenWhatItDoesNotName_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const LogEntry& entry, const char* expected) {
        QTest::newRow(name) << lineOf(entry) << QString::fromUtf8(expected);
    };
    row("an event without a text", {.event = "serving", .fields = {{"http", QStringLiteral("h:1")}}},
        "serving http=h:1");
    row("named in the sentence",
        {.text = QStringLiteral("{peer} is down for {seconds} s"),
         .fields = {{"seconds", 3}, {"peer", QStringLiteral("n2")}, {"zone", QStringLiteral("a b")}}},
        "n2 is down for 3 s zone=\"a b\"");
    row("a value that looks like a field",
        {.text = QStringLiteral("{a} and {b} {c}"),
         .fields = {{"a", QStringLiteral("{b}")}, {"b", QStringLiteral("2")}}},
        "{b} and 2 {c}");
    row("a value with a line of its own",
        {.text = QStringLiteral("closed: {why}"), .fields = {{"why", QStringLiteral("x\n2026 error n1")}}},
        "closed: x\\u000a2026 error n1");
}

void LogTest::aLineIsTheSentenceAndThenWhatItDoesNotName()
{
    QFETCH(QString, line);
    QTEST(line, "expected");
}

void LogTest::aLineOfALogFileCanBeRead()
{
    const LogEntry entry{Severity::Error, "full", QStringLiteral("the disk is full"), {{"mib", 3}}};
    const auto parts =
        readTextLine(textLineOf(entry, QDateTime::fromMSecsSinceEpoch(1234), QStringLiteral("n1")));
    QVERIFY(parts);
    QCOMPARE(parts->atMs, 1234);
    QCOMPARE(parts->severity, Severity::Error);
    QCOMPARE(parts->node, QStringLiteral("n1"));
    QCOMPARE(parts->text, QStringLiteral("the disk is full mib=3"));
    QVERIFY(!readTextLine(QStringLiteral("Segmentation fault")));
}

QTEST_GUILESS_MAIN(LogTest)
#include "log_test.moc"
