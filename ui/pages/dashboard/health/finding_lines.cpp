// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/finding_lines.h"

#include "ui/session/health/health_watch.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace ringmaster {

namespace {

QString findingText(const char* text)
{
    return QCoreApplication::translate("Findings", text);
}

QString severityWords(const Finding& finding)
{
    if (finding.isPlanned)
        return findingText("Planned");
    switch (finding.severity) {
    case FindingSeverity::Critical:
        return findingText("Critical");
    case FindingSeverity::Warning:
        return findingText("Warning");
    case FindingSeverity::Notice:
        break;
    }
    return findingText("Notice");
}

// In whole minutes, so that the text does not change every second.
QString ageWords(const QDateTime& since, const QDateTime& now)
{
    if (!since.isValid())
        return {};
    const auto age = std::chrono::floor<std::chrono::minutes>(std::chrono::milliseconds(since.msecsTo(now)));
    if (age.count() < 1)
        return findingText("just now");
    return findingText("for %1").arg(durationWords(std::chrono::milliseconds(age).count()));
}

QString momentWords(const QDateTime& moment, const QDateTime& now)
{
    const QDateTime local = moment.toLocalTime();
    const QString time = local.toString(QStringLiteral("HH:mm"));
    const qint64 days = local.daysTo(now.toLocalTime());
    if (days <= 0)
        return findingText("today %1").arg(time);
    if (days == 1)
        return findingText("yesterday %1").arg(time);
    return findingText("%1 %2").arg(QLocale().toString(local.date(), QStringLiteral("ddd d MMM")), time);
}

FindingLine lineWithoutTime(const Finding& finding)
{
    return {.id = finding.identity(),
            .sign = signOf(finding.severity),
            .severity = severityWords(finding),
            .title = visibleText(finding.title),
            .text = visibleLines(finding.effect)};
}

} // namespace

FindingLine lineOf(const Finding& finding, const QDateTime& now)
{
    FindingLine line = lineWithoutTime(finding);
    line.text = (line.text + u' ' + visibleLines(finding.remedy.advice)).trimmed();
    line.time = ageWords(finding.since, now);
    return line;
}

FindingLine lineOf(const Episode& episode, const QDateTime& now)
{
    const QDateTime& since = episode.finding.since;
    FindingLine line = lineWithoutTime(episode.finding);
    line.id += u'@' + QString::number(since.toMSecsSinceEpoch());
    const QString lasted = durationWords(std::max<qint64>(1000, since.msecsTo(episode.until)));
    line.time = findingText("%1, for %2").arg(momentWords(since, now), lasted);
    line.button = findingText("Show in the charts");
    return line;
}

QList<FindingLine> inShownOrder(const QList<FindingLine>& wanted, const QList<FindingLine>& shown)
{
    QList<FindingLine> lines = shown;
    for (FindingLine& line : lines) {
        line.sign = Health::Good;
        line.time = findingText("has ended");
        line.whyNot = findingText("This finding has ended.");
        line.isDismissible = false;
    }
    for (const FindingLine& line : wanted) {
        if (const auto known = std::ranges::find(lines, line.id, &FindingLine::id); known != lines.end())
            *known = line;
        else
            lines.append(line);
    }
    return lines;
}

QString recentWords(const QList<Episode>& ended, const QDateTime& now)
{
    const auto count = std::ranges::count_if(ended, [&](const Episode& episode) {
        const Finding& finding = episode.finding;
        return episode.until > now.addDays(-1) && !finding.isPlanned &&
               finding.severity != FindingSeverity::Notice;
    });
    if (count == 0)
        return {};
    return findingText("%1 ended in the last 24 hours.")
        .arg(counted(count, findingText("finding"), findingText("findings")));
}

} // namespace ringmaster
