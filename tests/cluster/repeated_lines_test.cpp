// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/log/repeated_lines.h"

#include <QTest>

using ringmaster::Severity;
using ringmaster::cli::LogLine;
using ringmaster::cli::RepeatedLines;
using std::chrono::seconds;

namespace {

LogLine line(const QString& text, const QString& subject = {})
{
    return {{.severity = Severity::Warning, .text = text, .subject = subject}};
}

// Formats the output with the numbers of suppressed repeats: "n2 is down +3, n2 is alive".
QString text(const QList<RepeatedLines::Output>& told)
{
    QStringList lines;
    for (const auto& [one, suppressed] : told)
        lines.append(one.entry.text + (suppressed > 0 ? QStringLiteral(" +%1").arg(suppressed) : QString()));
    return lines.join(QStringLiteral(", "));
}

} // namespace

class RepeatedLinesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLineThatComesBackIsCounted();
    void aCountIsToldAlsoWhereTheLineStaysAway();
    void aChangeOfStateIsAlwaysNews();
    void aStateThatIsToldAgainIsCounted();
    void linesAreTheSameButForTheirNumbers_data();
    void linesAreTheSameButForTheirNumbers();
    void aLineThatStayedAwayIsNews();
    void theMemoryIsBounded();
};

// The same line every 2 s for a day: the intervals grow, and every repeat is counted.
void RepeatedLinesTest::aLineThatComesBackIsCounted()
{
    RepeatedLines lines;
    qint64 written = 0;
    qint64 suppressed = 0;
    const int came = 24 * 60 * 60 / 2;
    for (int i = 0; i < came; ++i) {
        for (const auto& told : lines.take(seconds(2 * i), line(QStringLiteral("the disk is full")))) {
            ++written;
            suppressed += told.suppressed;
        }
        if (i == 29)
            QCOMPARE(written, 1);
        if (i == 30) { // a minute
            QCOMPARE(written, 2);
            QCOMPARE(suppressed, 29);
        }
    }
    QVERIFY2(written > 20 && written < 35, QByteArray::number(written).constData());
    for (const auto& told : lines.due(RepeatedLines::Time::max())) {
        ++written;
        suppressed += told.suppressed;
    }
    QCOMPARE(written + suppressed, came);
}

void RepeatedLinesTest::aCountIsToldAlsoWhereTheLineStaysAway()
{
    RepeatedLines lines;
    for (int i = 0; i < 4; ++i)
        lines.take(seconds(i), line(QStringLiteral("the disk is full")));
    QCOMPARE(text(lines.due(seconds(59))), QString());
    QCOMPARE(text(lines.due(seconds(60))), QStringLiteral("the disk is full +2"));
    QCOMPARE(text(lines.due(seconds(600))), QString());
}

void RepeatedLinesTest::aChangeOfStateIsAlwaysNews()
{
    RepeatedLines lines;
    for (int i = 0; i < 10; ++i) {
        for (const QString& state : {QStringLiteral("n2 is down"), QStringLiteral("n2 is alive")})
            QCOMPARE(text(lines.take(seconds(i), line(state, QStringLiteral("n2")))), state);
    }
}

void RepeatedLinesTest::aStateThatIsToldAgainIsCounted()
{
    RepeatedLines lines;
    const QString subject = QStringLiteral("n2");
    const LogLine down = line(QStringLiteral("n2 is down"), subject);
    QCOMPARE(text(lines.take(seconds(1), down)), down.entry.text);
    QCOMPARE(text(lines.take(seconds(2), down)), QString());
    QCOMPARE(text(lines.take(seconds(3), down)), QString());
    QCOMPARE(text(lines.take(seconds(4), line(QStringLiteral("n3 is down"), QStringLiteral("n3")))),
             QStringLiteral("n3 is down"));
    QCOMPARE(text(lines.take(seconds(5), line(QStringLiteral("n2 is alive"), subject))),
             QStringLiteral("n2 is down +1, n2 is alive"));
}

void RepeatedLinesTest::linesAreTheSameButForTheirNumbers_data()
{
    QTest::addColumn<QString>("one");
    QTest::addColumn<QString>("other");
    QTest::addColumn<bool>("same");
    const auto row = [](const char* one, const char* other, bool same) {
        QTest::addRow("%s | %s", one, other) << QString::fromUtf8(one) << QString::fromUtf8(other) << same;
    };
    row("12 MiB are free", "9 MiB are free", true);
    row("waited 1.5 s.", "waited 20 s.", true);
    row("slots: 12, 13", "slots: 1, 2", true);
    row("tries=3", "tries=4", true);
    row("n1 is silent", "n2 is silent", false);
    row("no link to 127.0.0.1:7101", "no link to 127.0.0.1:7102", false);
    row("no link to 10.0.0.1", "no link to 10.0.0.2", false);
    row("the disk is full", "the disk is slow", false);
}

void RepeatedLinesTest::linesAreTheSameButForTheirNumbers()
{
    QFETCH(QString, one);
    QFETCH(QString, other);
    RepeatedLines lines;
    QCOMPARE(text(lines.take(seconds(1), line(one))), one);
    QFETCH(bool, same);
    QCOMPARE(text(lines.take(seconds(2), line(other))), same ? QString() : other);
}

void RepeatedLinesTest::aLineThatStayedAwayIsNews()
{
    RepeatedLines lines;
    const LogLine full = line(QStringLiteral("the disk is full"));
    QCOMPARE(text(lines.take(seconds(0), full)), full.entry.text);
    QCOMPARE(text(lines.take(seconds(59), full)), QString());
    QCOMPARE(text(lines.take(seconds(59 + 60), full)),
             QStringLiteral("the disk is full, the disk is full")); // the suppressed repeat and the new line
    QCOMPARE(text(lines.take(seconds(121), full)), QString());
}

void RepeatedLinesTest::theMemoryIsBounded()
{
    RepeatedLines lines;
    for (int i = 0; i < 10 * RepeatedLines::maxRemembered; ++i)
        QCOMPARE(lines.take(seconds(i), line(QStringLiteral("line-%1x").arg(i))).size(), 1);
    const seconds now(10 * RepeatedLines::maxRemembered);
    QCOMPARE(lines.take(now, line(QStringLiteral("line-0x"))).size(), 1);
}

QTEST_GUILESS_MAIN(RepeatedLinesTest)
#include "repeated_lines_test.moc"
