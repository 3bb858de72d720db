// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/link_figures.h"

#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

QString linkText(const char* text)
{
    return QCoreApplication::translate("LinkFigures", text);
}

} // namespace

const LinkFigure* LinkFigures::link(qsizetype from, qsizetype to) const
{
    const auto found = links.find({from, to});
    return found == links.end() ? nullptr : &found->second;
}

double LinkFigures::slowestMs() const
{
    double slowest = 0;
    for (const auto& [ends, figure] : links)
        slowest = std::max(slowest, figure.isReachable ? figure.ms.value_or(0) : 0);
    return slowest;
}

QString LinkFigures::words(qsizetype from, qsizetype to) const
{
    if (from == to)
        return linkText("%1 itself").arg(nodes.value(from));
    const LinkFigure* figure = link(from, to);
    const QString ends = linkText("%1 to %2").arg(nodes.value(from), nodes.value(to));
    if (figure == nullptr)
        return linkText("%1: not known").arg(ends);
    if (!figure->isReachable)
        return figure->problem.isEmpty() ? linkText("%1: broken").arg(ends)
                                         : linkText("%1: broken. %2").arg(ends, visibleText(figure->problem));
    return figure->ms ? linkText("%1: %2").arg(ends, latencyWords(*figure->ms))
                      : linkText("%1: not measured yet").arg(ends);
}

QString LinkFigures::summary() const
{
    const auto broken =
        std::count_if(links.begin(), links.end(), [](const auto& each) { return !each.second.isReachable; });
    const double slowest = slowestMs();
    const auto found = std::find_if(links.begin(), links.end(), [&](const auto& each) {
        return each.second.isReachable && each.second.ms == slowest;
    });
    QStringList said;
    if (found != links.end())
        said.append(
            linkText("Slowest: %1 to %2, %3.")
                .arg(nodes.at(found->first.first), nodes.at(found->first.second), latencyWords(slowest)));
    if (broken > 0)
        said.append(linkText("Broken: %1.").arg(counted(broken, linkText("link"), linkText("links"))));
    return said.isEmpty() ? linkText("No link has been measured yet.") : said.join(QLatin1Char(' '));
}

LinkFigures linkFigures(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers)
{
    LinkFigures figures;
    for (const NodeRow& node : facts.nodes) {
        if (!node.inRing)
            continue;
        figures.nodes.append(node.name);
        figures.hues.append(node.hue);
    }
    for (qsizetype from = 0; from < figures.nodes.size(); ++from) {
        const auto answer = answers.find(figures.nodes.at(from));
        const MemberSnapshot* member = facts.member(figures.nodes.at(from));
        if (answer == answers.end() || member == nullptr || !member->reachable)
            continue; // what it last said is old
        for (const ClientLink& link : answer->second.stats.links) {
            const qsizetype to = figures.nodes.indexOf(link.to);
            if (to < 0)
                continue;
            LinkFigure figure{link.reachable, {}, link.reachable ? QString() : link.lastError};
            if (link.measurements > 0)
                figure.ms = link.roundTripMs;
            figures.links.emplace(std::pair(from, to), figure);
        }
    }
    return figures;
}

} // namespace ringmaster
