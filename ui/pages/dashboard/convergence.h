// SPDX-License-Identifier: GPL-3.0-or-later
// How far the cluster is from "all replicas are equal", and why. Pure: made from the nodes' latest
// statistics.
#pragma once

#include "ui/pages/dashboard/figures/figure_sampler.h"

#include <QStringList>

#include <deque>
#include <optional>

namespace ringmaster {

struct Convergence {
    enum class State {
        Unknown, // some replicas have not been compared, or cannot be
        Equal,
        Differing,
    };
    State state = State::Unknown;
    qint64 hints = 0;      // writes that have not reached one of their replicas
    qint64 slotsLeft = 0;  // that differ between the two nodes that differ most
    qint64 tombstones = 0; // that cannot be reaped; they do not make replicas unequal
    QStringList pair;      // two nodes whose trees differ, if known; an empty name stands for any node
    QString headline;
    QStringList reasons; // the most important first
};

// Slots that differ between each two nodes, by both names. Clients write some of them at the moment of the
// comparison, so only what several comparisons in a row report counts. Nodes compare themselves less often
// than they are asked: answers about the same comparison count once.
class SlotDifferences {
public:
    static constexpr size_t comparisons = 3;
    using Pair = std::pair<QString, QString>; // sorted

    void take(const std::map<QString, StatsAnswer>& answers, qint64 nowMs);
    // The least of the last comparisons. Nothing if both nodes have not been compared yet, or if that is not
    // clear.
    std::optional<qint64> between(const QString& a, const QString& b) const;

private:
    struct Comparison {
        qint64 atMs = 0; // since the epoch
        qint64 slotsLeft = 0;
    };
    std::map<Pair, std::deque<Comparison>> m_pairs; // the latest comparison last
};

Convergence convergenceOf(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers,
                          const SlotDifferences& differences);

// When the state has changed, during the last hour.
class ConvergenceLog {
public:
    struct Stretch {
        TimeSpan span;
        Convergence::State state = Convergence::State::Unknown;
    };
    static constexpr size_t mostStretches = 1000;

    // longestMs: between two observations. After a longer time, for example because this computer slept, the
    // time between is Unknown. If the clock was set back, everything before is dropped.
    void add(Convergence::State state, qint64 nowMs, qint64 longestMs);
    // The oldest first; each begins where the one before it ends.
    const std::deque<Stretch>& stretches() const { return m_stretches; }
    // For example "no difference in the 13 s seen". Counts only the time in which the state was known.
    QString summary() const;
    qint64 sinceMs() const { return m_stretches.empty() ? 0 : m_stretches.back().span.fromMs; }

private:
    std::deque<Stretch> m_stretches;
};

} // namespace ringmaster
