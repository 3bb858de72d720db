// SPDX-License-Identifier: GPL-3.0-or-later
// Round trips between all nodes, as a matrix. Pure.
#pragma once

#include "ui/pages/dashboard/figures/figure_sampler.h"

#include <map>

namespace ringmaster {

// A link as `from` sees it.
struct LinkFigure {
    bool isReachable = false;
    std::optional<double> ms; // the latest round trip; nothing before the first one
    QString problem;          // why it cannot be reached; may be empty
};

struct LinkFigures {
    QStringList nodes;
    QList<int> hues;                                             // of the nodes
    std::map<std::pair<qsizetype, qsizetype>, LinkFigure> links; // by the numbers of both nodes

    const LinkFigure* link(qsizetype from, qsizetype to) const;
    // The longest round trip; 0 without links.
    double slowestMs() const;
    // One link: "n1 to n5: 1.0 ms"
    QString words(qsizetype from, qsizetype to) const;
    // All of them: "Slowest: n1 to n5, 1.0 ms. Broken: 1 link."
    QString summary() const;
};

LinkFigures linkFigures(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers);

} // namespace ringmaster
