// SPDX-License-Identifier: GPL-3.0-or-later
// A node's week of findings and figures, its file, and the merge of several members' weeks.
#include "nodecore/base/json_document.h"
#include "nodecore/base/utc.h"
#include "nodecore/client/history/cluster_history.h"
#include "nodecore/server/health/history/cached_answer.h"
#include "nodecore/server/health/history/history_file.h"
#include "nodecore/server/health/history/minute_meter.h"
#include "tests/support/file_content.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 minute = 60'000;
constexpr qint64 hour = 60 * minute;
constexpr qint64 day = 24 * hour;
constexpr qint64 midnight = 20'000 * day;

QDateTime after(qint64 ms)
{
    return QDateTime::fromMSecsSinceEpoch(midnight + ms, utcZone);
}

Finding down(const QString& node, qint64 sinceMs, FindingSeverity severity = FindingSeverity::Warning)
{
    return {.code = FindingCode::NodeDown,
            .severity = severity,
            .subjects = {node},
            .since = after(sinceMs),
            .title = node + u" does not answer"_s,
            .effect = textOf(severity)};
}

NodeFigures reading(qint64 ms, qint64 reads)
{
    LatencyHistogram latencies;
    latencies.add(80, static_cast<quint64>(reads));
    return {.ms = ms, .reads = reads, .failures = {1}, .readLatencies = LatencyCounts(latencies)};
}

FigureSpan minuteAt(qint64 ms, qint64 reads = 60)
{
    return {.fromMs = midnight + ms, .figures = reading(minute, reads)};
}

// A node that served one read a second.
NodeHistory ranFrom(qint64 fromMs, qint64 toMs)
{
    Week week;
    for (qint64 ms = fromMs; ms < toMs; ms += minute)
        week.add(minuteAt(ms));
    week.thinOut(midnight + toMs);
    return week.history();
}

// "n2 0-10 open": the subjects, and the minutes of the begin and the end.
QString summaryOf(const QList<Episode>& episodes)
{
    QStringList texts;
    for (const Episode& episode : episodes)
        texts.append(u"%1 %2-%3%4"_s.arg(episode.finding.subjects.join(u','))
                         .arg(after(0).msecsTo(episode.finding.since) / minute)
                         .arg(after(0).msecsTo(episode.until) / minute)
                         .arg(episode.isOpen ? u" open"_s : QString()));
    return texts.join(u"; "_s);
}

struct EventLog final : Log {
    void write(const LogEntry& entry) override { events.append(QString::fromLatin1(entry.event)); }
    QStringList events;
};

// One run of a node in a folder.
struct Run {
    explicit Run(const QString& folder)
        : file(folder, week, log)
    {
        file.load();
    }
    void add(const FigureSpan& span)
    {
        week.add(span);
        file.append({}, span);
    }
    void observe(const QList<Finding>& findings, qint64 ms)
    {
        file.append(week.observe(findings, after(ms)));
    }

    Week week;
    EventLog log;
    HistoryFile file;
};

NodeHistory storedIn(const QString& folder)
{
    return Run(folder).week.history();
}

} // namespace

class HealthHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readersGetAHundredthOfTheTimeAtMost()
    {
        using namespace std::chrono_literals;
        CachedAnswer::Time now;
        CachedAnswer answer([&now] { return now; });
        int made = 0;
        const auto make = [&] {
            now += 10ms;
            return QByteArray::number(++made);
        };
        for (; now < CachedAnswer::Time(10s); now += 1ms)
            QVERIFY(!answer.get(make).isEmpty());
        QCOMPARE(made, 10);
    }

    void anEpisodeEndsWhenItsFindingWasLastSeen()
    {
        Week week;
        QCOMPARE(summaryOf(week.observe({down(u"n2"_s, 0)}, after(minute))), u"n2 0-1 open"_s);
        QCOMPARE(summaryOf(week.observe({down(u"n2"_s, 0)}, after(10 * minute))), QString());
        QCOMPARE(summaryOf(week.observe({}, after(5 * hour))), u"n2 0-10"_s);
        week.observe({down(u"n2"_s, 6 * hour)}, after(6 * hour));
        QCOMPARE(summaryOf(week.history().episodes), u"n2 0-10; n2 360-360 open"_s);
    }

    void aFindingThatFlapsIsOneEpisode()
    {
        Week week;
        for (qint64 ms = 0; ms <= 10 * minute; ms += 20'000) {
            week.observe({down(u"n2"_s, ms)}, after(ms));
            week.observe({}, after(ms + 5000));
        }
        QCOMPARE(summaryOf(week.history().episodes), u"n2 0-10"_s);
    }

    void aFindingIsCriticalOnlyForAsLongAsItWas()
    {
        Week week;
        for (qint64 ms = 0; ms <= 10 * minute; ms += 5000) {
            const bool isCritical = ms > 4 * minute && ms <= 6 * minute;
            week.observe(
                {down(u"n2"_s, 0, isCritical ? FindingSeverity::Critical : FindingSeverity::Warning)},
                after(ms));
        }
        QCOMPARE(summaryOf(week.history().episodes), u"n2 0-4; n2 4-6; n2 6-10 open"_s);
        QCOMPARE(week.history().episodes.at(1).finding.effect, u"critical"_s);
    }

    void manySlightFindingsDoNotPushOutTheOutage()
    {
        Week week;
        week.observe({down(u"n2"_s, 0, FindingSeverity::Critical)}, after(hour));
        for (int i = 0; i < 2 * NodeHistory::mostEpisodes; ++i) {
            Finding slight = down(QString::number(i), hour + (i * minute));
            slight.effect = QString(i, u'x');
            week.observe({slight}, slight.since);
        }
        QVERIFY(week.history().episodes.size() <= NodeHistory::mostEpisodes);
        QVERIFY(jsonTextOf(week.history()).size() < 2 * Week::mostLetters);
        QCOMPARE(summaryOf(week.history().episodes.first(1)), u"n2 0-60"_s);
        week.thinOut(midnight + (9 * day));
        QVERIFY(week.history().episodes.isEmpty());
    }

    void aWeekIsKeptAndNothingIsLostByJoining()
    {
        Week week;
        for (qint64 ms = 0; ms < 8 * day; ms += minute) {
            week.add(minuteAt(ms));
            if (ms % hour == 0)
                week.thinOut(midnight + ms);
        }
        const QList<FigureSpan>& spans = week.history().spans;
        QVERIFY(spans.size() < 500);
        QVERIFY(spans.first().fromMs <= midnight + day && spans.first().fromMs > midnight + day - (4 * hour));
        QCOMPARE(spans.first().figures.ms, hour);
        QCOMPARE(spans.last().figures.ms, minute);
        for (qsizetype i = 1; i < spans.size(); ++i) {
            QCOMPARE(spans.at(i).fromMs, spans.at(i - 1).toMs());
            QCOMPARE(spans.at(i).figures.reads * 1000, spans.at(i).figures.ms);
        }
        QCOMPARE(nodeHistoryFrom(documentFrom(jsonTextOf(week.history())).object()), week.history());
    }

    void aNodeThatRestartsAllTheTimeStaysWithinItsBound()
    {
        Week week;
        for (qint64 i = 0; i < 2 * NodeHistory::mostSpans; ++i)
            week.add(minuteAt(2 * i * minute));
        week.thinOut(week.history().spans.last().toMs());
        QCOMPARE(week.history().spans.size(), NodeHistory::mostSpans - 1);
    }

    void aClockThatIsSetBackOverwritesNothing()
    {
        Week week;
        QVERIFY(week.add(minuteAt(hour, 7)));
        QVERIFY(!week.add(minuteAt(hour)));
        QVERIFY(week.add(minuteAt(0)));
        QCOMPARE(week.history().spans, (QList{minuteAt(0), minuteAt(hour, 7)}));
    }

    void spansEndAtFullMinutesAndAFrozenProcessLeavesAGap()
    {
        MinuteMeter meter(reading(1, 0), midnight + 45'000);
        const FigureSpan first =
            meter.cut(reading(15'030, 15), midnight + minute + 30).value_or(FigureSpan());
        QCOMPARE(first.toMs(), midnight + minute);
        QCOMPARE(first.figures.reads, 15);
        const FigureSpan frozen = meter.cut(reading(hour, 20), midnight + hour + 500).value_or(FigureSpan());
        QCOMPARE(frozen.fromMs, midnight + minute);
        QCOMPARE(frozen.figures.ms, minute);
        QCOMPARE(frozen.figures.reads, 5);
        QCOMPARE(meter.dueMs(), midnight + hour + minute);
        QVERIFY(!meter.cut(reading(2 * hour, 20), midnight)); // the clock was set back
    }

    void invalidFiguresAreRefused_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::newRow("no time") << QByteArray(R"({"from_ms":1})");
        QTest::newRow("no length") << QByteArray(R"({"from_ms":1,"ms":0})");
        QTest::newRow("negative") << QByteArray(R"({"from_ms":1,"ms":1,"reads":-1})");
        QTest::newRow("no bucket") << QByteArray(
            R"({"from_ms":1,"ms":1,"latency_ms":{"get":{"counts":[216,1]}}})");
        QTest::newRow("half a pair") << QByteArray(
            R"({"from_ms":1,"ms":1,"latency_ms":{"get":{"counts":[1]}}})");
    }

    void invalidFiguresAreRefused()
    {
        QFETCH(const QByteArray, json);
        QVERIFY(!figureSpanFrom(documentFrom(json).object()));
    }

    void theFileIsCompleteWhileTheNodeRuns()
    {
        const QTemporaryDir folder;
        Run run(folder.path());
        run.observe({down(u"n2"_s, 0), down(u"n3"_s, 0)}, minute);
        run.add(minuteAt(0));
        run.observe({down(u"n2"_s, 0)}, minute);
        QTRY_COMPARE(summaryOf(storedIn(folder.path()).episodes), u"n2 0-1 open; n3 0-1"_s);
        QCOMPARE(storedIn(folder.path()), run.week.history());
    }

    void theFileDoesNotGrowWithoutEnd()
    {
        const QTemporaryDir folder;
        Run run(folder.path());
        Finding wordy = down(u"n2"_s, 0);
        wordy.effect = QString(2000, u'x');
        for (qint64 i = 0; i < 400; ++i) {
            run.observe({wordy}, i);
            run.observe({}, i);
        }
        QTRY_COMPARE(storedIn(folder.path()), run.week.history());
        QVERIFY(contentOf(folder.filePath(u"health-history"_s)).size() <
                HistoryFile::mostAppendedBytes + 5000);
    }

    void onlyDamagedLinesAreLost()
    {
        const QTemporaryDir folder;
        {
            Run first(folder.path());
            for (int i = 0; i < 4; ++i)
                first.add(minuteAt(i * minute, 100 + i));
        }
        QFile file(folder.filePath(u"health-history"_s));
        const QByteArray damaged =
            contentOf(file.fileName()).replace("\"reads\":101", "\"reads\":901").chopped(9);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(damaged) > 0 && file.flush());
        {
            Run second(folder.path());
            QCOMPARE(second.log.events, QStringList{u"history-damaged"_s});
            second.add(minuteAt(hour));
        }
        const Run third(folder.path());
        QCOMPARE(third.week.history().spans,
                 (QList{minuteAt(0, 100), minuteAt(2 * minute, 102), minuteAt(hour)}));
        QVERIFY(third.log.events.isEmpty());
    }

    void whatCouldNotBeWrittenIsWrittenLater()
    {
        const QTemporaryDir folder;
        const QString data = folder.filePath(u"data"_s);
        Run run(data);
        run.observe({down(u"n2"_s, 0)}, minute);
        QTRY_COMPARE(run.log.events, QStringList{u"history-not-stored"_s});
        QVERIFY(QDir().mkdir(data));
        run.add(minuteAt(0));
        QTRY_COMPARE(storedIn(data), run.week.history());
    }

    void membersThatSawTheSameFindingGiveOneEpisode()
    {
        const auto saw = [](qint64 fromMs, qint64 toMs, bool isOpen) {
            return Episode{.finding = down(u"n3"_s, fromMs), .until = after(toMs), .isOpen = isOpen};
        };
        const ClusterHistory merged = mergeHistories({
            {u"n1"_s, {.episodes = {saw(0, 10 * minute, false), saw(2 * hour, 3 * hour, true)}}},
            {u"n2"_s, {.episodes = {saw(minute, hour, false), saw(2 * hour, 150 * minute, false)}}},
        });
        QCOMPARE(summaryOf(merged.episodes), u"n3 120-180 open; n3 0-60"_s);
    }

    // n2 has started later, and n1 has stopped earlier and so has joined fewer of its minutes.
    void aNodeThatWasDownHasAGapAndNoZero()
    {
        const ClusterHistory merged =
            mergeHistories({{u"n1"_s, ranFrom(0, 4 * hour)}, {u"n2"_s, ranFrom(hour, 6 * hour)}});
        qint64 endMs = midnight;
        for (const FigureFrame& frame : merged.frames) {
            QCOMPARE(frame.fromMs, endMs);
            endMs = frame.toMs;
            QVERIFY(frame.toMs - frame.fromMs <= 10 * minute);
            QCOMPARE(frame.nodes.contains(u"n1"_s), frame.fromMs < midnight + (4 * hour));
            QCOMPARE(frame.nodes.contains(u"n2"_s), frame.fromMs >= midnight + hour);
            for (const auto& [name, figures] : frame.nodes)
                QCOMPARE(figures.reads * 1000, frame.toMs - frame.fromMs);
        }
        QCOMPARE(endMs, midnight + (6 * hour));
    }
};

QTEST_GUILESS_MAIN(HealthHistoryTest)
#include "history_test.moc"
