// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/settings_words.h"

#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/protocol/words/discovery_words.h"
#include "nodecore/protocol/words/kafka_words.h"
#include "ui/session/words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

TextCell featureOff(const QString& option)
{
    return {NodeFeatures::tr("off; ringnode %1 turns it on").arg(option), FontRole::Secondary,
            Health::Unknown};
}

TextCell changeLogState(const NodeFeatures& node)
{
    const qint64 bytes = node.stats.value("change_log"_L1)["capacity_bytes"_L1].toInteger();
    if (bytes <= 0)
        return featureOff(u"--change-log"_s);
    return {NodeFeatures::tr("keeps the latest %1 MiB of changes").arg(grouped(bytes >> 20)), FontRole::Body,
            Health::Good};
}

TextCell historyState(const NodeFeatures& node)
{
    if (!node.historyKept)
        return {NodeFeatures::tr("not known"), FontRole::Secondary, Health::Unknown};
    if (*node.historyKept == 0)
        return featureOff(u"--history"_s);
    return {NodeFeatures::tr("keeps %1 of each key")
                .arg(counted(*node.historyKept, NodeFeatures::tr("earlier version"),
                             NodeFeatures::tr("earlier versions"))),
            FontRole::Body, Health::Good};
}

TextCell kafkaState(const NodeFeatures& node)
{
    const QJsonValue kafka = node.stats.value(kafka_word::section);
    if (!kafka.isObject())
        return featureOff(u"--log"_s);
    const QString topic = visibleText(kafka[kafka_word::topic].toString());
    if (const QString problem = kafka[kafka_word::problem].toString(); !problem.isEmpty())
        return {NodeFeatures::tr("cannot deliver to %1: %2").arg(topic, visibleText(problem)), FontRole::Body,
                Health::Bad};
    if (kafka[kafka_word::tooLarge].toInteger() > 0 || kafka[kafka_word::damaged].toInteger() > 0)
        return {NodeFeatures::tr("%1 lacks values that were too large or damaged").arg(topic), FontRole::Body,
                Health::Warning};
    if (kafka[kafka_word::scanSlotsLeft].toInteger() > 0)
        return {NodeFeatures::tr("%1 still lacks older keys").arg(topic), FontRole::Body, Health::Warning};
    const qint64 behind = kafka[kafka_word::behindChanges].toInteger();
    return {behind == 0
                ? NodeFeatures::tr("no change waits for %1").arg(topic)
                : NodeFeatures::tr("%1 is %2 behind")
                      .arg(topic, counted(behind, NodeFeatures::tr("change"), NodeFeatures::tr("changes"))),
            FontRole::Body, Health::Good};
}

TextCell discoveryState(const NodeFeatures& node)
{
    const QJsonValue discovery = node.stats.value(DiscoveryStats::objectName);
    if (!discovery.isObject())
        return featureOff(u"--discover"_s);
    const QString registry = visibleText(discovery[DiscoveryStats::registryField].toString());
    if (const QString problem = discovery[DiscoveryStats::problemField].toString(); !problem.isEmpty())
        return {NodeFeatures::tr("cannot use %1: %2").arg(registry, visibleText(problem)), FontRole::Body,
                Health::Bad};
    if (const QString why = discovery[DiscoveryStats::complaintField].toString(); !why.isEmpty())
        return {NodeFeatures::tr("ignores entries of %1: %2").arg(registry, visibleText(why)), FontRole::Body,
                Health::Warning};
    return {NodeFeatures::tr("%1 lists %2")
                .arg(registry, counted(discovery[DiscoveryStats::listedField].toInteger(),
                                       NodeFeatures::tr("node"), NodeFeatures::tr("nodes"))),
            FontRole::Body, Health::Good};
}

// Nodes with equal cells, in the order of their first node.
class NodeGroups {
public:
    void add(const QString& node, const QList<TextCell>& cells)
    {
        const auto found = std::ranges::find(m_groups, cells, &Group::cells);
        (found == m_groups.end() ? m_groups.emplace_back(Group{cells, {}}) : *found)
            .nodes.append(visibleText(node));
    }

    // before: the cells to the left of the nodes.
    QList<TextRow> rows(const QList<TextCell>& before) const
    {
        QList<TextRow> rows;
        for (const Group& group : m_groups) {
            const TextCell nodes{m_groups.size() == 1 ? NodeFeatures::tr("all") : group.nodes.join(u", "_s)};
            rows.append(
                {(before.value(0).text + group.nodes.first()).toUtf8(), before + QList{nodes} + group.cells});
        }
        return rows;
    }

private:
    struct Group {
        QList<TextCell> cells;
        QStringList nodes;
    };
    QList<Group> m_groups;
};

} // namespace

QList<TextRow> featureRows(const QStringList& members, const std::map<QString, NodeFeatures>& answers)
{
    const TextCell silent{NodeFeatures::tr("no answer"), FontRole::Secondary, Health::Unknown};
    QList<TextRow> rows;
    for (const auto& [title, stateOf] : {std::pair{NodeFeatures::tr("Change log"), &changeLogState},
                                         {NodeFeatures::tr("History"), &historyState},
                                         {NodeFeatures::tr("Kafka"), &kafkaState},
                                         {NodeFeatures::tr("Discovery"), &discoveryState}}) {
        NodeGroups groups;
        for (const QString& member : members) {
            const auto answer = answers.find(member);
            groups.add(member, {answer == answers.end() ? silent : stateOf(answer->second)});
        }
        rows += groups.rows({{title}});
    }
    return rows;
}

QList<TextRow> versionRows(const ClusterVersions& versions)
{
    NodeGroups groups;
    for (const ClusterVersions::Member& member : versions.members) {
        const QString protocols =
            member.newestProtocol == 0 ? NodeFeatures::tr("not reachable")
            : member.oldestProtocol == member.newestProtocol
                ? QString::number(member.newestProtocol)
                : NodeFeatures::tr("%1 to %2").arg(member.oldestProtocol).arg(member.newestProtocol);
        groups.add(member.name, {{visibleText(member.program)}, {protocols}});
    }
    return groups.rows({});
}

QString upgradeWords(const ClusterVersions& versions)
{
    if (!isUpgrading(versions))
        return NodeFeatures::
            tr("No upgrade is under way. The cluster uses peer protocol %1, the newest one of its members.")
                .arg(versions.inUse);
    const QString next = versions.cannotFinalize.isEmpty() ? NodeFeatures::tr("All members are upgraded.")
                                                           : visibleText(versions.cannotFinalize);
    return NodeFeatures::tr("An upgrade is under way. Until you finalize it, the cluster uses peer protocol "
                            "%1, and each node can go back to the older ringnode. %2")
        .arg(versions.inUse)
        .arg(next);
}

} // namespace ringmaster
