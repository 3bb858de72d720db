// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/link_summary.h"

#include "ui/session/words.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

QString linkText(const char* text)
{
    return QCoreApplication::translate("Dashboard", text);
}

} // namespace

QString linkSummary(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers)
{
    QStringList said;
    double slowestMs = -1;
    QSet<std::pair<QString, QString>> broken; // in one direction or in both
    for (const auto& [from, answer] : answers) {
        const MemberSnapshot* member = facts.member(from);
        if (member == nullptr || !member->reachable || hasLeftRing(*member))
            continue; // its last answer is old
        for (const ClientLink& link : answer.stats.links) {
            if (const NodeRow* to = facts.node(link.to); to == nullptr || !to->inRing)
                continue;
            if (!link.reachable) {
                broken.insert(std::minmax(from, link.to));
            } else if (link.measurements > 0 && link.roundTripMs > slowestMs) {
                slowestMs = link.roundTripMs;
                said = {linkText("Slowest: %1 to %2, %3.").arg(from, link.to, latencyWords(slowestMs))};
            }
        }
    }
    if (!broken.isEmpty())
        said.append(linkText("Broken: %1.").arg(counted(broken.size(), linkText("link"), linkText("links"))));
    return said.isEmpty() ? linkText("No link has been measured yet.") : said.join(QLatin1Char(' '));
}

} // namespace ringmaster
