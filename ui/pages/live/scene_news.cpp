// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/scene_news.h"

#include <QCoreApplication>

namespace ringmaster {
namespace {

struct NewsText {
    Q_DECLARE_TR_FUNCTIONS(SceneNews)
};

std::optional<SceneMark> newsOfNode(const ShownNode* before, const ShownNode& now, bool othersRun)
{
    const auto mark = [&](const QString& label, const QString& sentence, Health tone) {
        return SceneMark{label.arg(now.name), {sentence.arg(now.name), tone}};
    };
    if (before != nullptr && !before->hasRanges && now.hasRanges)
        return mark(NewsText::tr("%1 joined"), NewsText::tr("%1 has joined the ring, and serves its ranges."),
                    Health::Good);
    switch (now.state) {
    case NodeState::Down:
    case NodeState::Stopped:
        // The process of a new node counts as stopped until it has been started.
        if (!now.hasRanges && now.state == NodeState::Stopped && before == nullptr)
            return std::nullopt;
        if (!now.hasRanges)
            return mark(NewsText::tr("%1 down"), NewsText::tr("%1 is down. It holds no ranges."),
                        Health::Warning);
        if (!othersRun)
            return mark(NewsText::tr("%1 down"), NewsText::tr("%1 is down, and no other node runs."),
                        Health::Bad);
        return mark(NewsText::tr("%1 down"),
                    NewsText::tr("%1 is down. Its ranges are hatched, and other nodes keep the writes that "
                                 "it misses as hints."),
                    Health::Bad);
    case NodeState::Paused:
        return mark(
            NewsText::tr("%1 paused"),
            NewsText::tr(
                "%1 is paused. It keeps its connections and answers nothing, like a machine that hangs."),
            Health::Warning);
    case NodeState::Joining:
        return mark(NewsText::tr("%1 joins"),
                    NewsText::tr("%1 joins the ring. It copies its ranges from the nodes that have them."),
                    Health::Unknown);
    case NodeState::Leaving:
        return mark(NewsText::tr("%1 leaves"),
                    NewsText::tr("%1 leaves the ring. It hands its ranges over first."), Health::Unknown);
    case NodeState::Up:
        return mark(NewsText::tr("%1 up"), NewsText::tr("%1 is up."), Health::Good);
    default:
        return std::nullopt;
    }
}

QList<QStringList> membersBySide(const ClusterScene& scene)
{
    QList<QStringList> sides;
    for (const SceneSide& side : scene.sides)
        sides.append(side.members);
    return sides;
}

std::optional<SceneMark> newsOfNetwork(const ClusterScene& before, const ClusterScene& now)
{
    const QList<QStringList> sides = membersBySide(now);
    if (sides.size() == before.sides.size())
        return std::nullopt;
    if (sides.size() > 2)
        return SceneMark{
            NewsText::tr("split"),
            {NewsText::tr("The network is split into %1 sides.").arg(sides.size()), Health::Bad}};
    if (sides.size() == 2)
        return SceneMark{
            NewsText::tr("split"),
            {NewsText::tr("The network is split: %1 cannot reach %2. Each side takes the other for dead.")
                 .arg(groupWords(sides.last()), groupWords(sides.first())),
             Health::Bad}};
    // A split also ends when all nodes of a side stop.
    const bool allRun = std::ranges::all_of(before.sides, [&](const SceneSide& side) {
        return std::ranges::any_of(side.members, [&](const QString& name) {
            return now.node(name) != nullptr && now.node(name)->isRunning();
        });
    });
    if (!allRun)
        return std::nullopt;
    return SceneMark{NewsText::tr("healed"),
                     {NewsText::tr("The network is whole again. The sides exchange what they have missed."),
                      Health::Good}};
}

} // namespace

QList<SceneMark> newsBetween(const ClusterScene& before, const ClusterScene& now)
{
    QList<SceneMark> news;
    if (before.ring.isEmpty()) // the cluster has only begun to be seen
        return news;
    const bool othersRun = std::ranges::any_of(now.nodes, &ShownNode::isRunning);
    for (qsizetype at = 0; at < now.nodes.size(); ++at) {
        const ShownNode& node = now.nodes.at(at);
        const bool hasStayed = at < before.nodes.size() && before.nodes.at(at).name == node.name;
        const ShownNode* earlier = hasStayed ? &before.nodes.at(at) : before.node(node.name);
        if (earlier != nullptr && earlier->state == node.state && earlier->hasRanges == node.hasRanges)
            continue;
        if (const std::optional<SceneMark> mark = newsOfNode(earlier, node, othersRun))
            news.append(*mark);
    }
    for (qsizetype at = 0; at < before.nodes.size(); ++at) {
        const ShownNode& node = before.nodes.at(at);
        const bool hasStayed = at < now.nodes.size() && now.nodes.at(at).name == node.name;
        if (node.hasRanges && !hasStayed && !now.ring.isEmpty() && now.node(node.name) == nullptr)
            news.append({NewsText::tr("%1 off").arg(node.name),
                         {NewsText::tr("%1 is off the ring. Other nodes have taken over its ranges.")
                              .arg(node.name)}});
    }
    if (const std::optional<SceneMark> mark = newsOfNetwork(before, now))
        news.append(*mark);
    return news;
}

} // namespace ringmaster
