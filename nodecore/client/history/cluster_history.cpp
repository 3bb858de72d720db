// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/history/cluster_history.h"

#include "nodecore/protocol/route.h"

#include <QHash>

#include <algorithm>

namespace ringmaster {

namespace {

QList<Episode> mergeEpisodes(const std::map<QString, NodeHistory>& members)
{
    QList<Episode> all;
    for (const auto& [name, history] : members)
        all += history.episodes;
    std::ranges::stable_sort(all, {}, [](const Episode& episode) { return episode.finding.since; });
    QList<Episode> merged;
    QHash<QString, qsizetype> latest; // places in merged, by severity and identity
    for (const Episode& episode : std::as_const(all)) {
        const QString kind = textOf(episode.finding.severity) + episode.finding.identity();
        const qsizetype place = latest.value(kind, -1);
        if (place >= 0 && merged.at(place).touches(episode)) {
            merged[place].join(episode);
            continue;
        }
        latest.insert(kind, merged.size());
        merged.append(episode);
    }
    std::ranges::stable_sort(merged, std::greater(), &Episode::until);
    return merged;
}

// Spans that overlap become one frame. All members cut at round times, so a frame is no longer than the
// longest of its spans' steps.
QList<FigureFrame> mergeSpans(const std::map<QString, NodeHistory>& members)
{
    std::vector<std::pair<const FigureSpan*, QString>> all;
    for (const auto& [name, history] : members) {
        for (const FigureSpan& span : history.spans)
            all.emplace_back(&span, name);
    }
    std::ranges::stable_sort(all, {}, [](const auto& each) { return each.first->fromMs; });
    QList<FigureFrame> frames;
    for (const auto& [span, name] : all) {
        if (frames.isEmpty() || span->fromMs >= frames.last().toMs)
            frames.append(FigureFrame{.fromMs = span->fromMs, .toMs = span->toMs(), .nodes = {}});
        FigureFrame& frame = frames.last();
        frame.toMs = std::max(frame.toMs, span->toMs());
        extend(frame.nodes[name], span->figures);
    }
    return frames;
}

} // namespace

ClusterHistory mergeHistories(const std::map<QString, NodeHistory>& members)
{
    return {.episodes = mergeEpisodes(members), .frames = mergeSpans(members)};
}

void askForHistory(NodeClient& member, HistoryParts parts, QObject* context, ClientCallback<NodeHistory> done)
{
    QString path = route::findingsHistory;
    if (parts == HistoryParts::Findings)
        path += QStringLiteral("?%1=false").arg(history_word::figures);
    member.json(path, context, [done = std::move(done)](const ClientResult<QJsonObject>& answer) {
        if (!answer)
            return done(std::unexpected(answer.error()));
        if (std::optional<NodeHistory> history = nodeHistoryFrom(*answer))
            return done(std::move(*history));
        ClientError error;
        error.word = ErrorWord::BadAnswer;
        error.message = QStringLiteral("The node has sent a history that cannot be read.");
        done(std::unexpected(error));
    });
}

} // namespace ringmaster
