// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/past_figures.h"

#include "ui/session/health/health_watch.h"
#include "ui/session/words.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

// Returns the frame for a part of its time. The rates stay, so the failures are counted in proportion.
FigureFrame partOf(FigureFrame frame, TimeSpan part)
{
    const double share = static_cast<double>(part.length()) / static_cast<double>(frame.toMs - frame.fromMs);
    const auto shrink = [share](qint64& count) { count = std::llround(static_cast<double>(count) * share); };
    for (auto& [name, figures] : frame.nodes) {
        for (qint64* count : {&figures.ms, &figures.reads, &figures.writes, &figures.copied,
                              &figures.readRepairs, &figures.hintsDelivered})
            shrink(*count);
        std::ranges::for_each(figures.failures, shrink);
        figures.ms = std::max<qint64>(figures.ms, 1);
    }
    frame.fromMs = part.fromMs;
    frame.toMs = part.toMs;
    return frame;
}

void appendWithin(std::deque<FigureFrame>& frames, const QList<FigureFrame>& past, TimeSpan gap)
{
    for (const FigureFrame& frame : past) {
        const TimeSpan part{std::max(frame.fromMs, gap.fromMs), std::min(frame.toMs, gap.toMs)};
        if (part.length() > 0)
            frames.push_back(partOf(frame, part));
    }
}

// Joins frames that would be narrower than a few pixels. The last one stays, because it has the present
// values.
std::deque<FigureFrame> coarsened(std::deque<FigureFrame> frames, TimeSpan span)
{
    constexpr qint64 pointsInSpan = 144; // ten minutes in a day
    const qint64 stepMs = span.length() / pointsInSpan;
    std::deque<FigureFrame> joined;
    for (FigureFrame& frame : frames) {
        const bool isInStep = !joined.empty() && &frame != &frames.back() &&
                              joined.back().fromMs / stepMs == (frame.toMs - 1) / stepMs;
        if (!isInStep || !joinInto(joined.back(), frame))
            joined.push_back(std::move(frame));
    }
    return joined;
}

} // namespace

FigureHistory withPast(const FigureHistory& gathered, const QList<FigureFrame>& past, TimeSpan span)
{
    // The charts lead their curves to the frames beside the span.
    const qint64 marginMs = std::min(span.length(), FigureHistory::keptMs);
    const TimeSpan wanted{span.fromMs - marginMs, span.toMs + marginMs};
    const bool prefersPast = span.length() > FigureHistory::keptMs && !past.isEmpty();
    const qint64 gatheredFromMs = std::max(wanted.fromMs, prefersPast ? past.last().toMs : 0);
    std::deque<FigureFrame> frames;
    qint64 coveredMs = wanted.fromMs;
    for (const FigureFrame& frame : gathered.frames()) {
        // A frame without nodes says only that this window did not reach them.
        if (frame.toMs <= gatheredFromMs || frame.fromMs >= wanted.toMs || frame.nodes.empty())
            continue;
        if (frame.fromMs > coveredMs)
            appendWithin(frames, past, {coveredMs, frame.fromMs});
        frames.push_back(frame);
        coveredMs = frame.toMs;
    }
    appendWithin(frames, past, {coveredMs, wanted.toMs});
    return FigureHistory(prefersPast ? coarsened(std::move(frames), span) : std::move(frames));
}

QList<ChartMark> findingMarks(const QList<Finding>& present, const QList<Episode>& past, TimeSpan span)
{
    QList<Finding> findings = present;
    for (const Episode& episode : past) {
        const auto isSame = [&](const Finding& finding) {
            return finding.identity() == episode.finding.identity();
        };
        if (!episode.isOpen || std::ranges::none_of(present, isSame))
            findings.append(episode.finding);
    }
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    QList<ChartMark> marks;
    for (const Finding& finding : std::as_const(findings)) {
        const qint64 atMs = finding.since.toMSecsSinceEpoch();
        const bool matters = finding.severity != FindingSeverity::Notice && !finding.isPlanned;
        if (matters && atMs >= span.fromMs && atMs <= span.toMs)
            marks.append(
                {.atMs = atMs, .sign = signOf(finding.severity), .title = visibleText(finding.title)});
    }
    return marks;
}

} // namespace ringmaster
