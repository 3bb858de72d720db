// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/history/week.h"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace ringmaster {

namespace {

// Returns the length of the step in which figures of this age are joined.
qint64 stepMsAt(std::chrono::milliseconds age)
{
    using namespace std::chrono_literals;
    std::chrono::milliseconds step = 1min;
    if (age > 25h)
        step = 1h;
    else if (age > 2h)
        step = 10min;
    return step.count();
}

qsizetype lettersOf(const Episode& episode)
{
    const Finding& finding = episode.finding;
    return finding.identity().size() + finding.title.size() + finding.effect.size() +
           finding.remedy.advice.size() + finding.remedy.targets.join(u',').size();
}

// A finding that comes and goes all day must not push out the outage of the night.
auto importanceOf(const Episode& episode)
{
    return std::tuple(episode.isOpen, !episode.finding.isPlanned, episode.finding.severity,
                      episode.finding.since.secsTo(episode.until), episode.until);
}

bool differsInKind(const Episode& before, const Episode& after)
{
    return before.isOpen != after.isOpen || before.finding.isPlanned != after.finding.isPlanned;
}

} // namespace

QList<Finding> Week::openFindings() const
{
    QList<Finding> findings;
    for (const Episode& episode : m_history.episodes) {
        if (episode.isOpen)
            findings.append(episode.finding);
    }
    return findings;
}

QList<Episode> Week::observe(const QList<Finding>& findings, const QDateTime& now)
{
    QList<Episode>& episodes = m_history.episodes;
    QList<Episode> changed;
    QList<bool> holds(episodes.size() + findings.size(), false);
    for (const Finding& finding : findings) {
        Episode seen{.finding = finding, .until = now, .isOpen = true};
        if (!finding.since.isValid() || finding.since > now) // the leader's clock may be ahead
            seen.finding.since = now;
        for (const Episode& old : std::as_const(episodes)) {
            if (old.finding.severity != finding.severity && old.finding.code == finding.code &&
                old.finding.subjects == finding.subjects)
                seen.finding.since = std::clamp(old.until, seen.finding.since, now);
        }
        const auto known =
            std::ranges::find_if(episodes, [&](const Episode& old) { return old.touches(seen); });
        holds[known - episodes.begin()] = true;
        if (known == episodes.end()) {
            episodes.append(seen);
            changed.append(seen);
            continue;
        }
        Episode joined = *known;
        joined.join(seen);
        if (differsInKind(*known, joined))
            changed.append(joined);
        *known = std::move(joined);
    }
    for (qsizetype i = 0; i < episodes.size(); ++i) {
        if (!episodes.at(i).isOpen || holds.at(i))
            continue;
        episodes[i].isOpen = false;
        changed.append(episodes.at(i));
    }
    if (!changed.isEmpty())
        thinOutEpisodes(now.toMSecsSinceEpoch());
    return changed;
}

void Week::restore(const Episode& episode)
{
    m_history.episodes.removeIf([&](const Episode& old) { return old.touches(episode); });
    m_history.episodes.append(episode);
}

bool Week::add(const FigureSpan& span)
{
    QList<FigureSpan>& spans = m_history.spans;
    const auto next = std::ranges::partition_point(
        std::as_const(spans), [&](const FigureSpan& old) { return old.toMs() <= span.fromMs; });
    if (next != spans.cend() && next->fromMs < span.toMs())
        return false;
    spans.insert(next, span);
    return true;
}

void Week::thinOut(qint64 nowMs)
{
    thinOutSpans(nowMs);
    thinOutEpisodes(nowMs);
}

void Week::thinOutSpans(qint64 nowMs)
{
    QList<FigureSpan> kept;
    for (FigureSpan& span : m_history.spans) {
        const std::chrono::milliseconds age(nowMs - span.toMs());
        if (age > NodeHistory::kept)
            continue;
        const qint64 stepMs = stepMsAt(age);
        const bool continuesStep = !kept.isEmpty() && kept.last().toMs() == span.fromMs &&
                                   kept.last().fromMs / stepMs == (span.toMs() - 1) / stepMs;
        if (continuesStep)
            extend(kept.last().figures, span.figures);
        else
            kept.append(std::move(span));
    }
    // One place stays free for the minute that has begun.
    m_history.spans = kept.last(std::min(kept.size(), NodeHistory::mostSpans - 1));
}

void Week::thinOutEpisodes(qint64 nowMs)
{
    QList<Episode>& episodes = m_history.episodes;
    episodes.removeIf([&](const Episode& episode) {
        return nowMs - episode.until.toMSecsSinceEpoch() > NodeHistory::kept.count();
    });
    qsizetype letters =
        std::transform_reduce(episodes.cbegin(), episodes.cend(), qsizetype{0}, std::plus(), lettersOf);
    while (episodes.size() > NodeHistory::mostEpisodes || letters > mostLetters) {
        const auto least = std::ranges::min_element(std::as_const(episodes), {}, importanceOf);
        letters -= lettersOf(*least);
        episodes.erase(least);
    }
}

} // namespace ringmaster
