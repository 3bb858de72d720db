// SPDX-License-Identifier: GPL-3.0-or-later
// The Dashboard's figures and charts.
#include "tests/ui/sample_cluster.h"
#include "ui/pages/dashboard/charts/chart_grid.h"
#include "ui/pages/dashboard/charts/chart_scale.h"
#include "ui/pages/dashboard/charts/chart_spec.h"
#include "ui/pages/dashboard/figures/figure_table.h"
#include "ui/pages/dashboard/node_lines.h"

#include <QAbstractItemModelTester>
#include <QChart>
#include <QLineSeries>
#include <QSignalSpy>
#include <QTest>

#include <cmath>

using namespace ringmaster;

namespace {

constexpr qint64 start = 1'700'000'000'000;

const QString n1 = QStringLiteral("n1");
const QString n2 = QStringLiteral("n2");
const QString n3 = QStringLiteral("n3");

// A node that has answered `gets` reads, each within `took`.
ClientStats served(qint64 uptimeMs, int gets, Duration took)
{
    LatencyHistogram latencies;
    for (int i = 0; i < gets; ++i)
        latencies.add(took);
    ClientStats stats;
    stats.uptimeMs = uptimeMs;
    stats.requests.gets = gets;
    for (int bucket = 0; bucket < LatencyHistogram::buckets; ++bucket) {
        if (latencies.count(bucket) > 0)
            stats.requests.getLatencies.append({bucket, static_cast<qint64>(latencies.count(bucket))});
    }
    return stats;
}

NodeFigures figures(int gets, Duration took = std::chrono::milliseconds(1))
{
    return *figuresBetween(served(0, 0, took), served(1000, gets, took));
}

FigureFrame frame(qint64 second, std::map<QString, NodeFigures> nodes)
{
    return {start + (second - 1) * 1000, start + second * 1000, std::move(nodes)};
}

QString plain(double value)
{
    return QString::number(value);
}

QString labelsOf(const QList<AxisMark>& marks)
{
    QStringList words;
    for (const AxisMark& mark : marks)
        words.append(mark.words);
    return words.join(QLatin1Char(' '));
}

} // namespace

class DashboardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void percentilesOfSeveralNodesComeFromAllTheirRequests();
    void figuresAreTheDifferenceOfTwoAnswers();
    void aRestartedNodeHasNoFiguresAtFirst();
    void anHourIsKeptAndNothingIsLostByJoining();
    void aNodeThatWasAwayLeavesAGap();
    void nobodyIsAbsentWhileNothingIsObserved();
    void axesHaveRoundMarks();
    void zoomingStaysWithinTheHour();
    void theTableHasALineForEachNodeAndTime();

    void eachNodeHasALine();
    void draggingOverAChartChoosesATime();
    void anHourIsDrawnWithFewPoints();
    void curvesHaveTheHuesOfTheirNodes();
    void ofManyNodesTheBusiestGetACurve();
    void fourChartsHaveRoomAndTheOthersComeOnDemand();
    void errorsAreNoneOnlyIfTheTimeShownHasNone();
    void aPauseOfTheWritesIsSaidWithItsLength();
    void wordsAreOnlyAboutTheVisibleTime();
};

// 90 fast requests on one node, 10 slow ones on another: the p50 of all is fast, the p99 is slow. An average
// of both nodes' percentiles would be wrong in both cases.
void DashboardTest::percentilesOfSeveralNodesComeFromAllTheirRequests()
{
    using std::chrono::milliseconds;
    const FigureFrame both =
        frame(1, {{n1, figures(90, milliseconds(1))}, {n2, figures(10, milliseconds(100))}});
    const auto all = pointOf(both, {});
    QVERIFY(all);
    QVERIFY(std::abs(all->readP50 - 1) < 0.13);
    QVERIFY(std::abs(all->readP99 - 100) < 13);
    QCOMPARE(all->reads, 100.0);
    QVERIFY(std::isnan(all->writeP99));
    QVERIFY(std::abs(pointOf(both, n1)->readP99 - 1) < 0.13);
    QVERIFY(!pointOf(both, n3));
}

void DashboardTest::figuresAreTheDifferenceOfTwoAnswers()
{
    ClientStats before = served(5000, 100, std::chrono::milliseconds(1));
    ClientStats now = served(7000, 130, std::chrono::milliseconds(1));
    before.requests.failures = {{ErrorWord::QuorumNotMet, 3}};
    now.requests.failures = {{ErrorWord::DeadlinePassed, 2}, {ErrorWord::QuorumNotMet, 8}};
    const auto between = figuresBetween(before, now);
    QVERIFY(between);
    QCOMPARE(between->reads, 30);
    QCOMPARE(between->failures.at(size_t(FailureKind::Quorum)), 5);
    QCOMPARE(between->failures.at(size_t(FailureKind::Deadline)), 2);
    LatencyHistogram latencies;
    between->readLatencies.addTo(latencies);
    quint64 counted = 0;
    for (int bucket = 0; bucket < LatencyHistogram::buckets; ++bucket)
        counted += latencies.count(bucket);
    QCOMPARE(counted, quint64{30});
    QCOMPARE(pointOf(frame(2, {{n1, *between}}), {})->reads, 15.0); // a second
}

void DashboardTest::aRestartedNodeHasNoFiguresAtFirst()
{
    QVERIFY(!figuresBetween(served(5000, 100, std::chrono::milliseconds(1)),
                            served(1000, 3, std::chrono::milliseconds(1))));
    ClientStats failing = served(1000, 3, std::chrono::milliseconds(1));
    failing.requests.failures = {{ErrorWord::QuorumNotMet, 9}};
    QVERIFY(!figuresBetween(failing, served(5000, 100, std::chrono::milliseconds(1))));
}

void DashboardTest::anHourIsKeptAndNothingIsLostByJoining()
{
    FigureHistory history;
    constexpr int seconds = 3600;
    for (int second = 1; second <= seconds; ++second)
        history.add(frame(second, {{n1, figures(second % 7)}}));
    qint64 reads = 0;
    for (const FigureFrame& each : history.frames())
        reads += each.nodes.at(n1).reads;
    qint64 expected = 0;
    for (int second = 1; second <= seconds; ++second)
        expected += second % 7;
    QCOMPARE(reads, expected);
    QVERIFY(history.frames().size() < 700);
    for (int second = seconds + 1; second <= 2 * seconds; ++second)
        history.add(frame(second, {{n1, figures(1)}}));
    QVERIFY(history.frames().size() < 700);
    QVERIFY(history.frames().front().toMs >= start + seconds * 1000);
}

void DashboardTest::aNodeThatWasAwayLeavesAGap()
{
    FigureHistory history;
    constexpr int seconds = 900; // n2 is away for 20 s, ten minutes ago
    for (int second = 1; second <= seconds; ++second) {
        std::map<QString, NodeFigures> nodes{{n1, figures(5)}};
        if (second <= 200 || second > 220)
            nodes.emplace(n2, figures(5));
        history.add(frame(second, std::move(nodes)));
    }
    const TimeSpan all{start, start + seconds * 1000};
    const QList<FigurePoint> points = figurePoints(history, n2, all);
    QCOMPARE(std::count_if(points.begin() + 1, points.end(),
                           [](const FigurePoint& point) { return point.followsGap; }),
             1);
    QVERIFY(pointAt(points, start + 199'500) != nullptr);
    QVERIFY(pointAt(points, start + 210'000) == nullptr);
    QVERIFY(pointAt(points, start + 220'500) != nullptr);
    QCOMPARE(pointAt(figurePoints(history, {}, all), start + 210'000)->reads, 5.0);
    const QList<Absence> absences = absencesIn(history, {n1, n2, n3}, all);
    QCOMPARE(absences.size(), 1);
    QCOMPARE(absences.first().node, n2);
    QCOMPARE(absences.first().span, (TimeSpan{start + 200'000, start + 220'000}));
}

// This computer sleeps from second 20 to second 500; n2 is away when it falls asleep.
void DashboardTest::nobodyIsAbsentWhileNothingIsObserved()
{
    FigureHistory history;
    for (int second = 1; second <= 520; ++second) {
        if (second <= 20 || second > 500)
            history.add(frame(second, second <= 10 || second > 500
                                          ? std::map<QString, NodeFigures>{{n1, figures(5)}, {n2, figures(5)}}
                                          : std::map<QString, NodeFigures>{{n1, figures(5)}}));
    }
    const QList<Absence> absences = absencesIn(history, {n1, n2}, {start, start + 520'000});
    QCOMPARE(absences.size(), 1);
    QCOMPARE(absences.first().node, n2);
    QCOMPARE(absences.first().span, (TimeSpan{start + 10'000, start + 20'000}));
}

void DashboardTest::axesHaveRoundMarks()
{
    QCOMPARE(labelsOf(linearScale(713, plain).marks), QStringLiteral("0 400 800"));
    QCOMPARE(labelsOf(linearScale(0, plain).marks), QStringLiteral("0 1 2"));
    QCOMPARE(linearScale(1000, plain).high, 1000.0);
    const ValueScale latencies = logarithmicScale(0.4, 48, plain);
    QCOMPARE(labelsOf(latencies.marks), QStringLiteral("0.1 1 10 100"));
    QCOMPARE(latencies.position(10), 1.0);
    QCOMPARE(latencies.position(0), -1.0);

    const TimeSpan fiveMinutes{start + 5000, start + 305'000};
    const QList<AxisMark> marks = timeMarks(fiveMinutes, 6, 0);
    QCOMPARE(labelsOf(marks), QStringLiteral("22:14 22:15 22:16 22:17 22:18"));
    QCOMPARE(static_cast<qint64>(marks.first().at) % 60'000, 0);
    QCOMPARE(labelsOf(timeMarks({start, start + 10'000}, 3, 0)),
             QStringLiteral("22:13:20 22:13:25 22:13:30"));
    QCOMPARE(labelsOf(timeMarks({start, start + 86'400'000}, 3, 0)), QStringLiteral("Wed 12:00"));
}

void DashboardTest::zoomingStaysWithinTheHour()
{
    const TimeSpan hour{start, start + 3'600'000};
    const TimeSpan last{hour.toMs - 300'000, hour.toMs};
    const TimeSpan nearer = zoomed(last, 0.5, last.toMs, hour);
    QCOMPARE(nearer, (TimeSpan{hour.toMs - 150'000, hour.toMs}));
    QCOMPARE(zoomed(last, 100, last.toMs, hour), hour);
    QCOMPARE(zoomed(last, 0.00001, last.toMs, hour).length(), shortestSpanMs);
    QCOMPARE(within({start - 60'000, start + 60'000}, hour), (TimeSpan{start, start + 120'000}));
}

void DashboardTest::theTableHasALineForEachNodeAndTime()
{
    FigureHistory history;
    history.add(frame(1, {{n1, figures(1)}, {n2, figures(2)}}));
    history.add(frame(2, {{n1, figures(3)}}));
    const TimeSpan all{start, start + 2000};
    const QList<QByteArray> lines = figureTable(history, {}, all).trimmed().split('\n');
    QCOMPARE(lines.size(), 1 + 3 + 2);
    for (const QByteArray& line : lines)
        QCOMPARE(line.count(','), lines.first().count(','));
    QVERIFY(lines.at(1).startsWith("2023-11-14T22:13:21.000Z,all,1.000,3.000,0.000,"));
    QCOMPARE(figureTable(history, n2, all).trimmed().count('\n'), 1);
    const QString odd = QStringLiteral("a,\"b\"");
    history.add(frame(3, {{odd, figures(1)}}));
    QVERIFY(figureTable(history, odd, {start, start + 3000}).contains(",\"a,\"\"b\"\"\",1.000,"));
}

void DashboardTest::eachNodeHasALine()
{
    NodeLineModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    FigureHistory history;
    history.add(frame(1, {{n1, figures(30)}, {n2, figures(12)}}));
    const auto text = [&model](int row, int column) { return model.index(row, column).data().toString(); };
    ClusterSnapshot withoutN3 = sample::snapshot();
    withoutN3.members[2].reachable = false;
    model.setLines(nodeLines(sample::facts(withoutN3), {})); // nothing is measured yet
    QCOMPARE(text(0, NodeLineModel::Requests), QStringLiteral("–"));
    QCOMPARE(text(1, NodeLineModel::Requests), QStringLiteral("–"));
    model.setLines(nodeLines(sample::facts(withoutN3), history));
    QCOMPARE(model.rowCount(), 4);
    QCOMPARE(text(0, NodeLineModel::Requests), QStringLiteral("42"));
    QCOMPARE(text(1, NodeLineModel::Requests), QStringLiteral("30"));
    QCOMPARE(text(3, NodeLineModel::Requests), QStringLiteral("away"));
    model.setLines(nodeLines(sample::facts(withoutN3), history), {NodeLineModel::Requests});
    QCOMPARE((QList{model.rowOf({}), model.rowOf(n2), model.rowOf(n1), model.rowOf(n3)}),
             (QList{0, 1, 2, 3}));
    history.add(frame(2, {{n3, figures(7)}}));
    model.setLines(nodeLines(sample::facts(sample::snapshot()), history));
    QCOMPARE(text(model.rowOf(n3), NodeLineModel::Requests), QStringLiteral("7.0"));
    QCOMPARE(text(model.rowOf(n1), NodeLineModel::Requests), QStringLiteral("away"));
}

void DashboardTest::draggingOverAChartChoosesATime()
{
    const Theme theme(ThemeMode::Light);
    ChartGrid charts(theme, nullptr);
    charts.resize(850, 640);
    charts.show();
    const TimeSpan minute{start, start + 60'000};
    charts.showContent({{}, minute, {}, false});
    QSignalSpy chosen(&charts, &ChartGrid::chosen);
    auto* canvas = charts.findChild<ChartCanvas*>();
    const int left = ChartCanvas::axisLeft;
    const int width = canvas->width() - left - ChartCanvas::axisRight;
    QTest::mousePress(canvas->viewport(), Qt::LeftButton, {}, {left + width / 4, 30});
    QTest::mouseRelease(canvas->viewport(), Qt::LeftButton, {}, {left + width / 2, 30});
    QCOMPARE(chosen.size(), 1);
    const auto span = chosen.first().first().value<TimeSpan>();
    QVERIFY(std::abs(span.fromMs - start - 15'000) < 200);
    QVERIFY(std::abs(span.toMs - start - 30'000) < 200);
    QTest::mouseClick(canvas->viewport(), Qt::LeftButton, {}, {left + width / 2, 30});
    QCOMPARE(chosen.size(), 1);
}

// The charts change once a second, so their work must not grow with every second of the hour.
void DashboardTest::anHourIsDrawnWithFewPoints()
{
    FigureHistory history;
    for (int second = 1; second <= 3600; ++second)
        history.add(frame(second, {{n1, figures(40 + second * 7919 % 37)}}));
    const Theme theme(ThemeMode::Light);
    ChartGrid charts(theme, nullptr);
    charts.showMore(true);
    const TimeSpan hour{start, start + 3'600'000};
    charts.showContent({figurePoints(history, {}, hour), hour, {}, false});
    for (const ChartCanvas* canvas : charts.findChildren<ChartCanvas*>()) {
        qsizetype drawn = 0;
        for (const QAbstractSeries* series : canvas->chart()->series())
            drawn += qobject_cast<const QLineSeries*>(series)->count();
        QVERIFY2(drawn < 1500, qPrintable(canvas->accessibleName()));
    }
}

void DashboardTest::wordsAreOnlyAboutTheVisibleTime()
{
    FigureHistory history;
    for (int second = 1; second <= 30; ++second)
        history.add(frame(second, {{n1, figures(second)}}));
    const TimeSpan span{start + 10'000, start + 20'000};
    const QList<FigurePoint> visible =
        ChartContent{figurePoints(history, {}, span), span, {}, false}.visiblePoints();
    QCOMPARE(visible.size(), 10);
    QCOMPARE(visible.first().reads, 11.0);
    QCOMPARE(visible.last().reads, 20.0);
}

void DashboardTest::curvesHaveTheHuesOfTheirNodes()
{
    FigureHistory history;
    history.add(frame(1, {{n1, figures(5)}, {n2, figures(7)}, {n3, figures(9)}}));
    const Theme theme(ThemeMode::Light);
    ChartGrid charts(theme, nullptr);
    const auto colours = [&] {
        QList<QColor> found;
        for (const QAbstractSeries* series : charts.findChild<ChartCanvas*>()->chart()->series())
            found.append(qobject_cast<const QLineSeries*>(series)->pen().color());
        return found;
    };
    const TimeSpan minute{start, start + 60'000};
    ChartContent all{figurePoints(history, {}, minute), minute, {}, false};
    for (const QString& node : {n1, n2, n3})
        all.nodes.append({node, static_cast<int>(all.nodes.size()), figurePoints(history, node, minute)});
    charts.showContent(all);
    const Palette& palette = theme.palette();
    QCOMPARE(colours(), (QList{palette.node(0), palette.node(1), palette.node(2)}));
    charts.showContent({figurePoints(history, n3, minute), minute, {}, true, 2});
    QCOMPARE(colours(), (QList{palette.node(2), palette.node(2)}));
}

void DashboardTest::ofManyNodesTheBusiestGetACurve()
{
    QStringList nodes;
    std::map<QString, NodeFigures> second;
    for (int number = 1; number <= 60; ++number) {
        nodes.append(QStringLiteral("n%1").arg(number));
        second.emplace(nodes.last(), figures(number));
    }
    FigureHistory history;
    history.add(frame(1, second));
    QCOMPARE(busiestNodes(history, nodes, {start, start + 60'000}), nodes.mid(60 - mostNodeCurves));
}

void DashboardTest::fourChartsHaveRoomAndTheOthersComeOnDemand()
{
    const Theme theme(ThemeMode::Light);
    ChartGrid charts(theme, nullptr);
    charts.resize(850, 480);
    charts.show();
    FigureHistory history;
    history.add(frame(60, {{n1, figures(5)}}));
    const TimeSpan minute{start, start + 60'000};
    charts.showContent({figurePoints(history, {}, minute), minute, {}, false});
    const auto whollyVisible = [&] {
        QStringList names;
        for (const ChartCard* card : charts.findChildren<ChartCard*>()) {
            if (card->visibleRegion().boundingRect() == card->rect())
                names.append(card->canvas()->accessibleName());
        }
        return names.join(u'|');
    };
    const QString mainCharts = QStringLiteral("Requests|Errors|Read latency|Write latency");
    QTRY_COMPARE(whollyVisible(), mainCharts);
    QVERIFY(charts.findChild<ChartCanvas*>()->height() >= 120);
    charts.showMore(true);
    QTRY_COMPARE(whollyVisible(), QStringLiteral("Hints owed|Repair, transfers|Disk|Memory"));
    QCOMPARE(charts.findChildren<ChartCard*>().at(mainChartCount)->words(), QStringLiteral("Hints owed 0"));
    QVERIFY(charts.picture().height() > charts.height());
    QTest::keyClick(&charts, Qt::Key_PageUp);
    QCOMPARE(whollyVisible(), mainCharts);
    // The last figures of nodes that have gone silent are not the present ones.
    const TimeSpan twoMinutes{start, start + 120'000};
    charts.showContent({figurePoints(history, {}, twoMinutes), twoMinutes, {}, false});
    QCOMPARE(charts.findChild<ChartCard*>()->words(), QStringLiteral("Requests –"));
}

void DashboardTest::errorsAreNoneOnlyIfTheTimeShownHasNone()
{
    const QList<ChartSpec> specs = chartSpecs();
    const auto errors = std::ranges::find(specs, QStringLiteral("errors"), &ChartSpec::id);
    const FigurePoint calm;
    FigurePoint failed;
    failed.failures.at(size_t(FailureKind::Quorum)) = 1;
    QCOMPARE(errors->words(calm, {calm}, false).value, QStringLiteral("none"));
    const ChartWords words = errors->words(calm, {failed, calm}, false);
    QCOMPARE(words.value, QStringLiteral("0/s"));
    QCOMPARE(words.notes.join(u' '), QStringLiteral("in the 1 s seen: 1 quorum not met"));
}

void DashboardTest::aPauseOfTheWritesIsSaidWithItsLength()
{
    const QList<ChartSpec> specs = chartSpecs();
    const auto writes = std::ranges::find(specs, QStringLiteral("writeLatency"), &ChartSpec::id);
    QList<FigurePoint> points(20);
    for (qsizetype second = 0; second < points.size(); ++second) {
        points[second].span = {start + 1000 * second, start + 1000 * (second + 1)};
        points[second].writeP99 = second == 6 ? 2.5 : std::nan("");
    }
    const auto notesAt = [&](int second) {
        return writes->words(points.at(second), points, false).notes.join(u'|');
    };
    QCOMPARE(notesAt(19), QStringLiteral("no writes for 13 s|before that, p99 2.5 ms"));
    points[17].failed = 1;
    QCOMPARE(notesAt(19), QStringLiteral("no write succeeded for 13 s|before that, p99 2.5 ms"));
    QCOMPARE(notesAt(3), QStringLiteral("no writes for 4 s"));
    points[15].followsGap = true;
    QCOMPARE(notesAt(19), QStringLiteral("no write succeeded for 5 s"));
}

QTEST_MAIN(DashboardTest)
#include "dashboard_test.moc"
