// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_spec.h"

#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringmaster {

namespace {

QString chartText(const char* text)
{
    return QCoreApplication::translate("Dashboard", text);
}

QString perSecondWords(double value)
{
    return chartText("%1/s").arg(rateWords(value));
}

QString rateMark(double value)
{
    return chartText("%1/s").arg(grouped(std::llround(value)));
}

QString countWords(double value)
{
    return grouped(std::llround(value));
}

ChartWords describeRequests(const FigurePoint& now, const QList<FigurePoint>&, bool isOneNode)
{
    if (!isOneNode)
        return {perSecondWords(now.reads + now.writes),
                {chartText("reads %1, writes %2").arg(rateWords(now.reads), rateWords(now.writes)),
                 chartText("one curve for each node")}};
    return {perSecondWords(now.reads + now.writes),
            {chartText("━ reads %1/s").arg(rateWords(now.reads)),
             chartText("╌ writes %1/s").arg(rateWords(now.writes))}};
}

ChartWords describeLatency(double p50, double p99)
{
    return {latencyWords(p99),
            {chartText("━ p99, 1 in 100 is slower"), chartText("╌ p50 %1").arg(latencyWords(p50))}};
}

struct PauseWords {
    QString idle; // nothing has failed meanwhile
    QString failing;
};

// Says for how long before `now` no request has succeeded, and the latency before that.
ChartWords describePause(const FigurePoint& now, const QList<FigurePoint>& all, double FigurePoint::*p99,
                         const PauseWords& words)
{
    const FigurePoint* first = &now;
    bool hasFailures = now.failed > 0;
    QStringList notes;
    for (auto point = all.rbegin(); point != all.rend() && !first->followsGap; ++point) {
        if (point->span.fromMs >= now.span.fromMs)
            continue;
        if (!std::isnan((*point).*p99)) {
            notes.append(chartText("before that, p99 %1").arg(latencyWords((*point).*p99)));
            break;
        }
        first = &*point;
        hasFailures = hasFailures || point->failed > 0;
    }
    const QString& noneFor = hasFailures ? words.failing : words.idle;
    notes.prepend(noneFor.arg(durationWords(std::max<qint64>(1000, now.span.toMs - first->span.fromMs))));
    return {QStringLiteral("–"), notes};
}

ChartWords describeFailures(const FigurePoint& now, const QList<FigurePoint>& all, bool)
{
    const std::array<quint64, failureKinds> failures = failuresIn(all);
    std::array<size_t, failureKinds> kinds{};
    std::iota(kinds.begin(), kinds.end(), size_t{0});
    std::stable_sort(kinds.begin(), kinds.end(),
                     [&](size_t a, size_t b) { return failures.at(a) > failures.at(b); });
    QStringList notes;
    for (const size_t kind : kinds) {
        if (failures.at(kind) > 0)
            notes.append(chartText("%1 %2").arg(grouped(static_cast<qint64>(failures.at(kind))),
                                                failureWords(FailureKind(kind))));
    }
    qint64 seenMs = 0; // the chart may reach back to before the first figures
    for (const FigurePoint& point : all)
        seenMs += point.span.length();
    const QString seen = chartText("in the %1 seen").arg(durationWords(std::max<qint64>(1000, seenMs)));
    if (notes.isEmpty())
        return {chartText("none"), {seen}};
    // The rate is that of one moment, and may be 0.
    return {perSecondWords(now.failed), {chartText("%1: %2").arg(seen, notes.join(QStringLiteral(", ")))}};
}

ChartWords describeHints(const FigurePoint& now, const QList<FigurePoint>&, bool isOneNode)
{
    if (now.hints <= 0)
        return {countWords(0), {chartText("nothing to deliver")}};
    const QString whenHome = now.hintsDelivered > 0
                                 ? chartText("home in about %1")
                                       .arg(durationWords(std::max<qint64>(
                                           1000, std::llround(1000 * now.hints / now.hintsDelivered))))
                                 : chartText("none is being delivered");
    return {
        countWords(now.hints),
        {isOneNode ? chartText("writes that it keeps for others") : chartText("writes kept for other nodes"),
         whenHome}};
}

ChartWords describeRepair(const FigurePoint& now, const QList<FigurePoint>&, bool)
{
    return {perSecondWords(now.copied + now.readRepairs),
            {chartText("━ keys copied %1/s").arg(rateWords(now.copied)),
             chartText("╌ read repairs %1/s").arg(rateWords(now.readRepairs))}};
}

ChartWords describeDisk(const FigurePoint& now, const QList<FigurePoint>&, bool isOneNode)
{
    if (now.disk <= 0)
        return {QStringLiteral("–"), {chartText("not known")}};
    QStringList notes{chartText("%1 free").arg(volumeWords(now.diskFree))};
    if (!isOneNode)
        notes.prepend(chartText("on %1, the largest").arg(now.diskNode));
    return {volumeWords(now.disk), notes};
}

ChartWords describeMemory(const FigurePoint& now, const QList<FigurePoint>&, bool isOneNode)
{
    if (now.memory <= 0)
        return {QStringLiteral("–"), {chartText("not known")}};
    QStringList notes;
    if (!isOneNode)
        notes.append(chartText("on %1, the largest").arg(now.memoryNode));
    return {volumeWords(now.memory), notes};
}

} // namespace

QString volumeWords(double bytes)
{
    constexpr std::array<const char*, 5> units{"%1 B", "%1 kB", "%1 MB", "%1 GB", "%1 TB"};
    size_t unit = 0;
    while (bytes >= 999.5 && unit + 1 < units.size()) {
        bytes /= 1000;
        ++unit;
    }
    const bool isWhole = bytes >= 99.95 || std::abs(bytes - std::round(bytes)) < 0.05;
    return chartText(units.at(unit)).arg(bytes, 0, 'f', isWhole ? 0 : 1);
}

QString failureWords(FailureKind kind)
{
    switch (kind) {
    case FailureKind::Quorum:
        return chartText("quorum not met");
    case FailureKind::Deadline:
        return chartText("deadline passed");
    case FailureKind::ReadOnly:
        return chartText("disk full");
    case FailureKind::Unavailable:
        return chartText("unavailable");
    case FailureKind::Refused:
        return chartText("refused");
    case FailureKind::Internal:
        break;
    }
    return chartText("internal");
}

QList<ChartSpec> chartSpecs()
{
    using P = FigurePoint;
    return {
        {.id = QStringLiteral("requests"),
         .title = chartText("Requests"),
         .curves = {{&P::writes, true}, {&P::reads}},
         .ofEachNode = &P::requests,
         .axisWords = rateMark,
         .words = describeRequests},
        {.id = QStringLiteral("errors"),
         .title = chartText("Errors"),
         .isBad = true,
         .curves = {{&P::failed}},
         .axisWords = rateMark,
         .words = describeFailures},
        {.id = QStringLiteral("readLatency"),
         .title = chartText("Read latency"),
         .isLogarithmic = true,
         .curves = {{&P::readP50, true}, {&P::readP99}},
         .axisWords = roundTimeWords,
         .words =
             [](const P& now, const QList<P>& all, bool) {
                 return std::isnan(now.readP99) ? describePause(now, all, &P::readP99,
                                                                {chartText("no reads for %1"),
                                                                 chartText("no read succeeded for %1")})
                                                : describeLatency(now.readP50, now.readP99);
             }},
        {.id = QStringLiteral("writeLatency"),
         .title = chartText("Write latency"),
         .isLogarithmic = true,
         .curves = {{&P::writeP50, true}, {&P::writeP99}},
         .axisWords = roundTimeWords,
         .words =
             [](const P& now, const QList<P>& all, bool) {
                 return std::isnan(now.writeP99) ? describePause(now, all, &P::writeP99,
                                                                 {chartText("no writes for %1"),
                                                                  chartText("no write succeeded for %1")})
                                                 : describeLatency(now.writeP50, now.writeP99);
             }},
        {.id = QStringLiteral("hints"),
         .title = chartText("Hints owed"),
         .curves = {{&P::hints}},
         .axisWords = countWords,
         .words = describeHints},
        {.id = QStringLiteral("repair"),
         .title = chartText("Repair, transfers"),
         .curves = {{&P::readRepairs, true}, {&P::copied}},
         .axisWords = rateMark,
         .words = describeRepair},
        {.id = QStringLiteral("disk"),
         .title = chartText("Disk"),
         .curves = {{&P::disk}},
         .axisWords = volumeWords,
         .words = describeDisk},
        {.id = QStringLiteral("memory"),
         .title = chartText("Memory"),
         .curves = {{&P::memory}},
         .axisWords = volumeWords,
         .words = describeMemory},
    };
}

} // namespace ringmaster
