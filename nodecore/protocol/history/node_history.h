// SPDX-License-Identifier: GPL-3.0-or-later
// What one node remembers of the last week: the findings of the cluster, and its own figures. Plain values,
// and their JSON for the API and for the node's file.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "nodecore/protocol/history/node_figures.h"

#include <QList>

#include <chrono>

namespace ringmaster {

namespace history_word {
inline constexpr QLatin1StringView findings("findings");
inline constexpr QLatin1StringView figures("figures"); // also the parameter that leaves them out
} // namespace history_word

// A finding from its begin to its end, or for as long as it had one severity.
struct Episode {
    // A finding that returns within this time continues its episode.
    static constexpr std::chrono::seconds longestBreak{60};

    Finding finding; // as it was last; planned only if it always was
    QDateTime until; // UTC; when the finding was last known to hold
    bool isOpen = false;

    // True if both are about the same thing and as grave, with at most longestBreak between them.
    bool touches(const Episode& other) const;
    // Makes one episode of both. REQUIRES: touches(other).
    void join(const Episode& other);
    friend bool operator==(const Episode&, const Episode&) = default;
};

// A time in which the node ran without a break. It lies within one hour of the node's clock.
struct FigureSpan {
    qint64 fromMs = 0; // since the epoch
    NodeFigures figures;

    qint64 toMs() const { return fromMs + figures.ms; }
    friend bool operator==(const FigureSpan&, const FigureSpan&) = default;
};

struct NodeHistory {
    static constexpr std::chrono::milliseconds kept = std::chrono::days(7);
    static constexpr qsizetype mostEpisodes = 500;
    static constexpr qsizetype mostSpans = 1000; // a week without restarts needs some 400

    QList<Episode> episodes = {};
    QList<FigureSpan> spans = {}; // the oldest first; they do not overlap
    friend bool operator==(const NodeHistory&, const NodeHistory&) = default;
};

QJsonObject toJson(const Episode& episode);
// These return compact JSON objects.
QByteArray jsonTextOf(const Episode& episode);
QByteArray jsonTextOf(const FigureSpan& span);
QByteArray jsonTextOf(const NodeHistory& history);
// These take untrusted JSON, and return nothing for an invalid object.
std::optional<Episode> episodeFrom(const QJsonObject& object);
std::optional<FigureSpan> figureSpanFrom(const QJsonObject& object);
std::optional<NodeHistory> nodeHistoryFrom(const QJsonObject& object);

} // namespace ringmaster
