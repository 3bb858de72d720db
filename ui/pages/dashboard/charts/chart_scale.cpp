// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_scale.h"

#include "nodecore/base/utc.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringmaster {

double ValueScale::position(double value) const
{
    if (!isLogarithmic)
        return value;
    return std::clamp(std::log10(std::max(value, 1e-9)), low, high);
}

ValueScale linearScale(double most, const std::function<QString(double)>& words)
{
    ValueScale scale;
    const double unit = std::pow(10, std::floor(std::log10(std::max(most, 1.0))));
    for (const double factor : {1.0, 2.0, 4.0, 6.0, 8.0, 10.0}) {
        scale.high = factor * unit;
        if (scale.high >= most)
            break;
    }
    scale.high = std::max(scale.high, 2.0);
    for (const double at : {0.0, scale.high / 2, scale.high})
        scale.marks.append({at, words(at)});
    return scale;
}

ValueScale logarithmicScale(double least, double most, const std::function<QString(double)>& words)
{
    ValueScale scale;
    scale.isLogarithmic = true;
    scale.low = std::floor(std::log10(std::max(least, 1e-3)));
    scale.high = std::max(scale.low + 1, std::ceil(std::log10(std::max(most, 1e-3))));
    const double step = std::ceil((scale.high - scale.low) / 3); // there is room for four marks
    for (double at = scale.low; at <= scale.high; at += step)
        scale.marks.append({at, words(std::pow(10, at))});
    return scale;
}

QList<AxisMark> timeMarks(TimeSpan span, int most, qint64 utcOffsetMs)
{
    constexpr qint64 hour = 3600;
    constexpr qint64 day = 24 * hour;
    constexpr auto stepsInSeconds = std::to_array<qint64>(
        {1,    2,    5,    10,       15,       30,       60,        120, 300,     600,
         1200, 1800, hour, 2 * hour, 3 * hour, 6 * hour, 12 * hour, day, 2 * day, 4 * day});
    const auto fits = [&](qint64 step) { return span.length() / (step * 1000) < most; };
    const auto found = std::find_if(stepsInSeconds.begin(), stepsInSeconds.end(), fits);
    const qint64 step = (found != stepsInSeconds.end() ? *found : stepsInSeconds.back()) * 1000;
    const QString format = step < 60'000 ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm");
    QList<AxisMark> marks;
    const qint64 first = (span.fromMs + utcOffsetMs + step - 1) / step * step - utcOffsetMs;
    for (qint64 at = first; at <= span.toMs && marks.size() < most; at += step) {
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(at + utcOffsetMs, utcZone);
        const bool namesDay = step >= hour * 1000 && local.time() == QTime(0, 0);
        marks.append({static_cast<double>(at),
                      namesDay ? QLocale().toString(local, QStringLiteral("ddd")) : local.toString(format)});
    }
    return marks;
}

QString markerWords(qint64 ms)
{
    const QDateTime moment = QDateTime::fromMSecsSinceEpoch(ms);
    const bool isToday = moment.date() == QDate::currentDate();
    return QLocale().toString(moment, isToday ? QStringLiteral("HH:mm:ss") : QStringLiteral("ddd HH:mm"));
}

TimeSpan within(TimeSpan span, TimeSpan whole)
{
    const qint64 length = std::clamp(span.length(), std::min(shortestSpanMs, whole.length()), whole.length());
    const qint64 from = std::clamp(span.fromMs, whole.fromMs, whole.toMs - length);
    return {from, from + length};
}

TimeSpan zoomed(TimeSpan span, double factor, qint64 fixedMs, TimeSpan whole)
{
    const double length =
        std::clamp(static_cast<double>(span.length()) * factor, static_cast<double>(shortestSpanMs),
                   static_cast<double>(whole.length()));
    const double share =
        static_cast<double>(fixedMs - span.fromMs) / static_cast<double>(std::max<qint64>(span.length(), 1));
    const qint64 from = fixedMs - std::llround(share * length);
    return within({from, from + std::llround(length)}, whole);
}

} // namespace ringmaster
